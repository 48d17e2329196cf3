/// broker.hpp - Broker: consumer groups, retries and dead letters, in memory, in a file or on a cluster.
///
///     auto broker = eventbroker::Broker::at("shop.db");
///     broker.create("orders", {"billing"});
///     broker.send("orders", "a book", {.key = "ann", .id = "order-17"});
///     eventbroker::run(broker.serve("orders", "billing", bill, {.workers = 10})); // until Ctrl-C or SIGTERM
///
/// Needs C++17, and C++20 to name options in braces. Link with libeventbroker and threads.
#pragma once

#include <eventbroker.h>
#include <eventbroker/event.hpp>
#include <eventbroker/logger.hpp>
#include <eventbroker/named_options.hpp>
#include <eventbroker/plain_options.hpp>

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <initializer_list>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace eventbroker {

/// An event broker. Each consumer group gets every record of its topic, and its members divide the work among them.
///
/// The everyday calls:
///
///     at                    opens the broker at an address
///     create                declares a topic with its groups
///     send, send_many       send records, now or later
///     serve, consume        handle records, with threads or in a loop
///     eventbroker::run      keeps services running until Ctrl-C or SIGTERM
///
/// The base class in event.hpp describes the errors, the rules for threads, and all other calls, such as:
///
///     cancel                removes a delayed record
///     retain                keeps a history
///     inspect               returns the totals of a topic and its groups
///     find                  returns what has become of the record with an id
///     problems              returns what is wrong, for a health check
///     failures, redeliver   list dead letters, and deliver them again
class Broker : public EventBroker {
    // A parameter of this type alone would make each call with a string ambiguous.
    template <typename Path>
    using IfPath = std::enable_if_t<std::is_same_v<Path, std::filesystem::path>>;

  public:
    using Options = AtOptions;
    using SendOptions = detail::named::SendOptions;
    using ServeOptions = detail::named::ServeOptions;
    using ConsumeOptions = detail::named::ConsumeOptions;
    using JoinOptions = detail::named::JoinOptions;

    /// Opens the broker at the address, and creates it if it is missing:
    ///
    ///     memory: or :memory:   a new broker in the memory of this process
    ///     a path                a file that the processes of one machine share
    ///     nats://HOST/NAME      a broker in a cluster, also with tls://, ws:// or wss://
    ///     nats:///NAME          the same, with the servers in the environment variable NATS_URL
    ///
    /// Throws std::invalid_argument if the address is mistyped, or if an option differs from the broker's.
    /// EventBroker::open and EventBroker::connect describe the errors of a file and of a cluster.
    [[nodiscard]] static Broker at(Text address, const AtOptions &options = {}) {
        return Broker(EventBroker::at(address, options));
    }

    /// Does the same for a std::filesystem::path. It counts as its text, but never means memory.
    template <typename Path, typename = IfPath<Path>>
    [[nodiscard]] static Broker at(const Path &file, const AtOptions &options = {}) {
        Broker broker = at(utf8(file), options);
        if ((broker.handle() & EB_CONNECTED) == 0) {
            detail::refuse("address", "a path cannot name a broker in memory; pass a string");
        }
        return broker;
    }

    /// Returns an object for a broker that exists in this process, like EventBroker::from_handle. Omitted options have
    /// the defaults of the call that has opened the broker.
    [[nodiscard]] static Broker from_handle(std::uint64_t handle) { return Broker(EventBroker::from_handle(handle)); }

    /// Adds the topic if it is missing, and each missing group, at one instant. Returns whether the topic is new. The
    /// topic keeps each record until all its groups have handled it, so name them before you send.
    ///
    /// There may be up to 1,024 groups. A new group is ordered by key, and a group that exists stays as it is. A new
    /// topic gets partition_count partitions, from 1 through 64, or by default 1.
    bool create(Text topic, std::initializer_list<Text> groups = {}, std::optional<Integer> partition_count = {}) {
        return create_with(topic, groups, partition_count);
    }

    /// Does the same for a container of std::string.
    template <typename Strings, typename = std::enable_if_t<std::is_same_v<detail::ElementOf<Strings>, std::string>>>
    bool create(Text topic, const Strings &groups, std::optional<Integer> partition_count = {}) {
        return create_with(topic, groups, partition_count);
    }

    /// Does the same without groups.
    bool create(Text topic, Integer partition_count) { return create(topic, {}, partition_count); }

    /// Adds a group, by default ordered by key, and returns true. If the group exists, it returns false and changes
    /// nothing; if you give another order than the group's, it throws std::invalid_argument.
    bool create_group(Text topic, Text group, std::optional<Order> order = {}) {
        return EventBroker::create_group(topic, group, order.value_or(default_order));
    }

    /// Does the same for a group that begins at the start; see retain(). A group that exists stays where it is.
    bool create_group_at(Text topic, Text group, Start start, std::optional<Order> order = {}) {
        return EventBroker::create_group_at(topic, group, start, order.value_or(default_order));
    }

    /// Sends a record. If the partition is full, it waits for SendOptions::timeout, and then throws full_error.
    ///
    /// If the topic remembers the id, nothing changes, and you get the first send's receipt, with duplicate set.
    /// So with an id, you can repeat a call that has thrown.
    Receipt send(Text topic, Text payload, const SendOptions &options = {}) {
        if (options.id || options.replace || options.latest) {
            return send_with_receipt(topic, record_of(payload, options), options.timeout);
        }
        const BrokerPosition position = detail::send(options, [&](std::int64_t partition, auto... rest) {
            return eb_event_send_later(handle(), topic.data(), topic.size(), partition, payload.data(), payload.size(),
                                       rest...);
        });
        return {position.partition, position.offset, false};
    }

    /// Sends up to 1,024 records, all or none:
    ///
    ///     broker.send_many("orders", {"a pen", {"a book", "ann"}, ProducerRecord("ink").set_id("order-17")}, 10s);
    ///
    /// It waits until there is room for all records: up to 24 h, or with std::nullopt without limit. Then it throws
    /// full_error. A record is also a duplicate if an earlier record of the batch has its id.
    std::vector<Receipt> send_many(Text topic, const std::vector<ProducerRecord> &records,
                                   std::optional<std::chrono::milliseconds> timeout = std::chrono::milliseconds(0)) {
        return send_many_with_receipts(topic, records, timeout);
    }

    /// Joins the group as a new member, and starts threads that call handler(const HeldRecord &) with its records.
    ///
    /// If the handler returns, the record is acknowledged. If it throws, the record is retried, by default for an hour,
    /// and then becomes a dead letter. Other keys go on meanwhile. A handler with a result does not compile, because
    /// its record would be acknowledged even after `return false`, or before a future is ready.
    ///
    /// A temporary Broker has neither serve() nor consume(), because its destructor would end them at once.
    ///
    /// Throws std::system_error if the system has no thread left.
    template <typename Handler>
    EVENTBROKER_VERSIONED [[nodiscard]] Service serve(Text topic, Text group, Handler handler,
                                                      ServeOptions options = {}) & {
        static_assert(std::is_invocable_v<Handler &, const HeldRecord &>, "a handler takes a const HeldRecord &");
        static_assert(std::is_void_v<std::invoke_result_t<Handler &, const HeldRecord &>>,
                      "the handler's result would be dropped: return nothing, throw to fail, and wait for a future");
        return EventBroker::serve(topic, group, std::move(handler), detail::plain_options(std::move(options)));
    }

    /// Joins the group as a new member, and returns a loop over its records. EventBroker::consume describes it.
    EVENTBROKER_VERSIONED [[nodiscard]] Records consume(Text topic, Text group, const ConsumeOptions &options = {}) & {
        return EventBroker::consume(topic, group, detail::plain_options(options));
    }

    /// Low-level: adds a member with rules for failed attempts. EventBroker::join_with describes it.
    std::vector<std::int32_t> join_with(Text topic, Text group, Text member, const JoinOptions &options = {}) {
        return EventBroker::join_with(topic, group, member, detail::plain_options(options));
    }

    using EventBroker::backup;

    /// Does the same as EventBroker::backup for a std::filesystem::path.
    template <typename Path, typename = IfPath<Path>>
    void backup(const Path &file) {
        backup(utf8(file));
    }

  private:
    // These would return an EventBroker. Use at().
    using EventBroker::connect;
    using EventBroker::connect_existing;
    using EventBroker::connect_with;
    using EventBroker::open;

    explicit Broker(EventBroker &&broker) noexcept : EventBroker(std::move(broker)) {}

    static std::string utf8(const std::filesystem::path &file) {
        const auto text = file.u8string(); // its type depends on the version of C++
        return std::string(text.begin(), text.end());
    }

    static ProducerRecord record_of(Text payload, const SendOptions &options) {
        if (payload.data() == nullptr) {
            detail::refuse("payload", "is null");
        }
        ProducerRecord record(payload.string(), options.key.value_or(Key()), options.headers);
        record.partition = options.partition;
        record.time = options.time;
        record.set_id(detail::text_of(options.id));
        record.set_delay(options.delay.value_or(record.delay()));
        record.set_not_before(options.not_before);
        record.set_replace(options.replace);
        record.set_latest(options.latest);
        return record;
    }
};

} // namespace eventbroker
