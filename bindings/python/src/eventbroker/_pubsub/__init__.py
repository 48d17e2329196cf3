"""PubSub, and the threads that call its handlers."""
