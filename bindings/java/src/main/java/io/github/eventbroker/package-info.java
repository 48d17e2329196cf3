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
 * <p><b>Values.</b> Names of topics, groups, members and subscriptions have 1 to 64 characters: letters A-Z and a-z,
 * digits, _ and -. Payloads have up to 1,024 bytes in UTF-8. {@link BrokerOptions} lift these limits, and a broker
 * from {@link EventBroker#at} takes Kafka's names and 1 MiB by default. Durations are rounded up to milliseconds, and
 * may be up to 24 hours. Results are immutable, or copies. A method reads its options when you call it, so you can
 * change them afterwards.
 *
 * <p><b>Threads.</b> Any number of platform threads and virtual threads may use the same broker. Each call is atomic.
 */
package io.github.eventbroker;
