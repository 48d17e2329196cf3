"""Makes calls for all brokers: buffers, waits that Ctrl-C can end, helper threads and asyncio.

It knows the base class Broker, but no particular broker.
"""
