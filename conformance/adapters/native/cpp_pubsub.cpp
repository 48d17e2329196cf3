// cpp_pubsub.cpp - eventbroker::PubSub.
#include "cpp_method.hpp"
#include "subscriber.hpp"

#include <eventbroker/pubsub.hpp>

#include <chrono>
#include <string>
#include <vector>

namespace eventbroker {

static void to_json(adapter::json &value, const Status &s) {
    value = {{"subscribed", s.subscribed},
             {"offset", s.offset},
             {"attempts", s.attempts},
             {"lost", s.lost},
             {"disconnected", !s.reason.empty()}};
}

} // namespace eventbroker

namespace adapter {
namespace {

using namespace eventbroker;

template <typename Enum>
Enum choose(const json &name, const std::vector<std::string> &names) {
    return static_cast<Enum>(adapter::choose(name, names));
}

PubSubOptions broker_options(const json &arguments) {
    PubSubOptions options;
    const json given = arguments.empty() ? json::object() : arguments[0];
    options.dispatcher = choose<Dispatcher>(given.value("dispatcher", "synchronous"), {"synchronous", "lanes", "pool"});
    options.workers = given.value("workers", options.workers);
    options.max_attempts = given.value("max_attempts", options.max_attempts);
    read_limits(given, options);
    if (given.contains("block_timeout")) {
        options.block_timeout = std::chrono::milliseconds(integer(given["block_timeout"]));
    }
    return options;
}

/// The order of the base classes matters: the destructor closes PubSub first, because its handlers use the other.
struct PubSubTarget : Received, PubSub {
    explicit PubSubTarget(const json &arguments) : PubSubTarget(broker_options(arguments)) {}
    explicit PubSubTarget(const PubSubOptions &options)
        : PubSub(options), idle_timeout(options.dispatcher == Dispatcher::synchronous ? 0 : 60000) {}
    PubSubTarget(const PubSubTarget &) = delete;
    PubSubTarget &operator=(const PubSubTarget &) = delete;
    ~PubSubTarget() {
        end_case();
        try {
            drain();                     // ends the back-offs, for which closing would wait
        } catch (const closed_error &) { // the case has closed the broker
        }
    }

    std::chrono::milliseconds idle_timeout; // of wait_idle; 0 if nobody else drains
};

json create_topic(PubSubTarget &broker, const json &call, Span &) {
    const TextArgument topic(call.at(1));
    return call.size() > 2 ? broker.create_topic(topic, {call[2].at("retain")}) : broker.create_topic(topic);
}

json subscribe(PubSubTarget &broker, const json &call, Span &span);

json calls_of(PubSubTarget &broker, const json &call, Span &) { return broker.by_handlers.of(call.at(1), call.at(2)); }

json filter_calls(PubSubTarget &broker, const json &call, Span &) {
    return broker.by_filters.of(call.at(1), call.at(2));
}

json wait_idle(PubSubTarget &broker, const json &, Span &) {
    broker.wait_idle(broker.idle_timeout);
    return nullptr;
}

/// Removes the field "topic", because the protocol has none in the dead letters of this system.
json dead_letters(PubSubTarget &broker, const json &call, Span &span) {
    json letters = method(&PubSub::dead_letters)(broker, call, span);
    for (json &letter : letters) {
        letter.erase("topic");
    }
    return letters;
}

json letter_errors(PubSubTarget &broker, const json &call, Span &) {
    json list = json::array();
    for (const DeadLetter &letter : broker.dead_letters(TextArgument(call.at(1)), TextArgument(call.at(2)))) {
        list.push_back(json::array({letter.topic, letter.error}));
    }
    return list;
}

const Operations<PubSubTarget> pubsub_operations = {
    {"create_topic", create_topic},
    {"subscribe", subscribe},
    {"unsubscribe", method(&PubSub::unsubscribe)},
    {"publish", method(&PubSub::publish)},
    {"drain", method(&PubSub::drain)},
    {"wait_idle", wait_idle},
    {"seek", method(&PubSub::seek)},
    {"offset", method(&PubSub::offset)},
    {"dead_letters", dead_letters},
    {"letter_errors", letter_errors},
    {"calls_of", calls_of},
    {"filter_calls", filter_calls},
    {"redeliver", method(&PubSub::redeliver)},
    {"discard", method(&PubSub::discard)},
    {"status", method(&PubSub::status)},
    {"gate", [](PubSubTarget &broker, const json &call, Span &) { return broker.gates.gate(call); }},
    {"reached", [](PubSubTarget &broker, const json &call, Span &) { return broker.gates.reached(call); }},
    {"open", [](PubSubTarget &broker, const json &call, Span &) { return broker.gates.open(call); }},
    {"close", [](PubSubTarget &broker, const json &, Span &) { return broker.close(), json(); }},
    {"log", [](PubSubTarget &, const json &call, Span &) { return read_log(call); }},
};

json subscribe(PubSubTarget &broker, const json &call, Span &) {
    const json given = call.size() > 4 ? call[4] : json::object();
    const auto perform = [&broker](const json &call) {
        Span span(false);
        adapter::perform(pubsub_operations, broker, call, span);
    };
    Subscriber subscriber(broker, perform, call);
    SubscribeOptions options;
    if (given.contains("policy")) {
        options.policy = choose<Policy>(given["policy"], {"keep", "drop", "disconnect", "block"});
    }
    if (given.contains("group")) {
        options.group = String(given["group"]).bytes();
    }
    if (given.contains("filter")) {
        options.filter = [subscriber](const Message &m) {
            return subscriber.accepts(m.topic, m.offset, text(m.payload), m.attempt);
        };
    }
    const TextArgument topic(call.at(1)), name(call.at(2));
    const auto handler = [subscriber](const Message &m) mutable {
        return subscriber.handle(m.topic, m.offset, text(m.payload), m.attempt);
    };
    given.empty() ? broker.subscribe(topic, name, handler) : broker.subscribe(topic, name, handler, options);
    return nullptr;
}

} // namespace

const Construct pubsub = system(pubsub_operations);

} // namespace adapter
