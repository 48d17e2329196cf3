"""EventBroker, with its handles Topic and Consumer."""
