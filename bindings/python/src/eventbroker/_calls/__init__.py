"""Makes calls for all brokers: buffers, waits that Ctrl-C can end, executor threads and asyncio.

It knows the base class Broker, but no particular broker.
"""
