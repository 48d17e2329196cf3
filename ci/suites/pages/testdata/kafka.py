# BLOCK
def report(error, message):
    print("produced", message.topic(), message.partition(), message.offset())


producer = Producer({"bootstrap.servers": "kafka"})
headers = {"currency": "EUR"}
producer.produce("orders.created", "a book", key=b"customer-7", headers=headers, on_delivery=report)
producer.produce("orders.created", b"a pen", key="customer-7", partition=-1, callback=report)
assert producer.flush() == len(producer) == 0
for _ in range(2):  # the second consumer continues after the first
    consumer = Consumer({"group.id": "billing", "auto.offset.reset": "earliest"})
    consumer.subscribe(["orders.created"])
    polled = consumer.poll(-1)
    if polled and polled.error() is None:
        print(polled.key(), polled.value(), polled.headers())
    consumer.close()
