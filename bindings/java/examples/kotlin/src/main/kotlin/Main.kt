import io.github.eventbroker.EventBroker

fun main(args: Array<String>) {
    EventBroker.at(args.firstOrNull() ?: "memory:").use { broker ->
        broker.create("orders", listOf("billing"))
        broker.create("invoices", listOf("printer"))
        broker.send("orders", "book")
        val billing = broker.serve("orders", "billing") { record -> broker.send("invoices", record.payload()) }
        val printer = broker.serve("invoices", "printer") { invoice -> println("billed ${invoice.payload()}") }
        // A worker that waits for more orders calls EventBroker.run(billing, printer) instead.
        billing.drain()
        printer.drain()
    }
}
