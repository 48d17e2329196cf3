"""Sends or runs messages with each option of the adapter for dramatiq.

python tasks.py PATH send|work
"""

import sys
import uuid

import dramatiq
from eventbroker.dramatiq import Broker

broker = Broker(sys.argv[1], middleware=[dramatiq.middleware.Retries()], capacity=100, timeout=120)
dramatiq.set_broker(broker)
billed = []


@dramatiq.actor(key=lambda customer, item: customer, max_retries=0)
def bill(customer, item):
    if item == "yacht":
        raise ValueError("no credit")
    billed.append(item)


def send():
    bill.send("ann", "book")
    bill.send(7, "yacht")
    bill.send_with_options(args=("bob", "pen"), key="shop")
    keyed = dramatiq.actor(print, actor_name="keyed", queue_name="other", key=lambda: uuid.UUID(int=1))
    keyed.send()
    bill.send_with_options(args=(None, "lamp"), delay=3_600_000)


def work():
    client = broker.client
    client.end_delays("default")
    for queue in client.topics():
        print(queue, client.groups(queue), [record.key for record in client.peek(queue, "dramatiq", 0)])
    worker = dramatiq.Worker(broker, worker_threads=1, worker_timeout=50)
    worker.start()
    broker.join("default", timeout=120_000)
    worker.stop()
    print(sorted(billed), [failure.reason for failure in client.failures("default", "dramatiq")])
    print("capacity", client.inspect("default").capacity)


{"send": send, "work": work}[sys.argv[2]]()
broker.close()
