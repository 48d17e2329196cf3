"""The Python part of the example."""

from eventbroker import EventBroker

mine = EventBroker(8)  # open until the interpreter ends
mine.create("greetings", 1)


def answer(handle: int) -> None:
    """Poll an order that C++ has published and publish a reply, in the broker of C++."""
    broker = EventBroker.from_handle(handle)  # borrowed: C++ closes it
    broker.join("orders", "shop", "python")
    for record in broker.poll("orders", "shop", "python", 64):
        broker.publish("shipped", 0, f"{record.payload}, shipped from Python")
        broker.ack("orders", "shop", "python", record.partition, record.offset)


def greet() -> int:
    """Publish a record in the broker of Python and return its handle."""
    mine.join("greetings", "hosts", "cpp")
    mine.publish("greetings", 0, "hello from Python")
    return mine.handle


def replies() -> str:
    """Return what C++ has published in the broker of Python."""
    mine.join("greetings", "guests", "python")
    return ", ".join(record.payload for record in mine.poll("greetings", "guests", "python", 64))
