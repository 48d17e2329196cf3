import io.github.eventbroker.EventBroker
import kotlin.concurrent.thread

fun main(args: Array<String>) {
    EventBroker.at(args.firstOrNull() ?: "memory:").use { broker ->
        broker.create("orders", listOf("billing"))
        broker.create("invoices", listOf("printer"))
        broker.send("orders", "book")
        val billing = broker.serve("orders", "billing") { record -> broker.send("invoices", record.payload()) }
        val printer = broker.serve("invoices", "printer") { invoice -> println("billed ${invoice.payload()}") }
        // Without this thread, the program would wait for more orders until Ctrl-C or SIGTERM.
        thread {
            billing.drain()
            printer.drain()
        }
        EventBroker.run(billing, printer)
    }
}
