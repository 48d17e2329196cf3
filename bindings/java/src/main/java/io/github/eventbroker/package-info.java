/**
 * Message brokers that behave the same in Go, C, Python, C++ and Java. An event broker keeps its records in memory, in
 * a file or on a cluster. Start with {@link EventBroker#at}.
 *
 * <ul>
 *   <li>{@link EventBroker}: topics with bounded partitions, which the members of a consumer group divide among them
 *   <li>{@link MessageBroker}: each group reads every message of a topic, with a limited number of attempts
 *   <li>{@link PubSub}: calls your handlers with the messages of a topic
 *   <li>{@link Assign}: Kafka's range assignment
 * </ul>
 *
 * <p><b>Errors.</b> Methods throw {@link IllegalArgumentException} if an argument is malformed or out of range, or if
 * it is null and its description does not allow that. Brokers, topics and consumers throw {@link IllegalStateException}
 * after {@code close}. Other failures are a {@link BrokerException}. A failed call changes nothing, except in two
 * cases: a call with an {@link UnknownOutcomeException} may still take effect, and {@link PubSub#drain}
 * and {@link PubSub#close} do their work before they throw a {@link StorageException}.
 *
 * <p><b>Limits.</b> In a broker that {@link EventBroker#at} has created, a record has up to 1 MiB of text in UTF-8,
 * with its key and headers, and a partition holds 1,000,000 records. In memory and in a cluster, the broker is full at
 * 256 MiB. {@link ConnectOptions} change these limits. Names of topics, groups and members have 1 to 249 characters:
 * letters A-Z and a-z, digits, dots, _ and -. {@link MessageBroker} and {@link PubSub} allow the same names, and
 * payloads of up to 1 MiB. With a constructor of {@link EventBroker}, a record has up to 1,024 bytes, and a name up to
 * 64 characters without dots, unless you pass {@link BrokerOptions}.
 *
 * <p><b>Values.</b> Durations are rounded up to milliseconds, and may be up to 24 hours, unless a method allows more.
 * The options of a service refuse a duration between 0 and 1 ms. Results are immutable, or copies. A method reads its
 * options when you call it, so you can change them afterwards.
 *
 * <p><b>Threads.</b> Any number of platform threads and virtual threads may use the same broker. Each call is atomic.
 * Virtual threads free their carrier while they wait; with a file or a cluster, each of their calls borrows a platform
 * thread. A thread dump shows a waiting loop on a platform thread as RUNNABLE, because it waits in the library.
 * Handlers share threads: the interrupt is cleared before each call, but a {@link ThreadLocal} and other settings stay.
 *
 * <p><b>Interrupts</b> end a wait, except the wait for a cluster's answer or a file's lock. A loop then ends, {@link
 * PubSub#publish} throws {@link BrokerException}, and most other methods throw {@link InterruptedException}. If {@code
 * send} has already published its record, it returns normally, and the thread stays interrupted. So it does after
 * {@code close}, which closes nevertheless.
 *
 * <p><b>Memory.</b> Records are outside the heap, so {@link BrokerOptions#maxBytes} limits them, and {@code -Xmx} does
 * not. Close a broker to free them, because the garbage collector does not know its size. An {@link OutOfMemoryError}
 * or a {@link StackOverflowError} can end a call after it has taken effect. {@link EventBroker#describe} then shows the
 * record or member that is left over, and {@link EventBroker#leave} frees it.
 *
 * <p><b>Warnings</b> go to the {@link System.Logger} named {@code io.github.eventbroker}. A damaged block and the end
 * of a failed service have the level ERROR. While a broker is open, the daemon thread {@code eventbroker-log} logs the
 * warnings of files, clusters and calls such as {@code create}, so they may come after the call has returned. {@code
 * close} returns after the last warning. Warnings go to standard error if more than 4,096 wait for a slow logger, or if
 * the JVM is shutting down. At the start of a shutdown, one may appear in both places.
 *
 * <p><b>The library</b> is loaded once in a process, from {@code EVENTBROKER_LIBRARY} or from a copy in {@code
 * java.io.tmpdir}. On Windows, one copy of each version stays in {@code %LOCALAPPDATA%\eventbroker}; you can delete it
 * while no program uses it.
 */
package io.github.eventbroker;
