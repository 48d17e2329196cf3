from eventbroker import EventBroker, PubSub

# BLOCK
for name, test in list(globals().items()):
    if name.startswith("test_"):
        test()
