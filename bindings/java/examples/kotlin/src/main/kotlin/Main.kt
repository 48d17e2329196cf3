import io.github.eventbroker.EventBroker

fun main() {
    EventBroker(100).use { broker ->
        broker.create("orders", 1)
        broker.join("orders", "billing", "worker")
        broker.publish("orders", 0, "book")
        for (record in broker.poll("orders", "billing", "worker", 10)) {
            println("billed ${record.payload}")
            broker.ack("orders", "billing", "worker", record.partition, record.offset)
        }
    }
}
