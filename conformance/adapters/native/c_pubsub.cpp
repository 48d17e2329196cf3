// c_pubsub.cpp - the functions eb_pubsub_*.
#include "c_function.hpp"
#include "subscriber.hpp"

#include <algorithm>
#include <iostream>
#include <list>
#include <mutex>
#include <thread>
#include <vector>

namespace adapter {
namespace {

/// A broker with its handlers and the threads that call them.
class Running : public Received {
  public:
    Running() = default;
    Running(const Running &) = delete;
    Running &operator=(const Running &) = delete;
    ~Running() {
        end_case();
        eb_pubsub_close(handle, 0); // no case can see the messages that wait
        for (std::thread &thread : threads_) {
            thread.join();
        }
        for (const std::uint64_t worker : workers_) {
            eb_pubsub_end(worker);
        }
    }

    /// Keeps the subscriber. Returns its cookie, which is its address.
    std::uint64_t add(Subscriber subscriber) {
        const std::lock_guard guard(mutex_);
        return reinterpret_cast<std::uintptr_t>(&subscribers_.emplace_back(std::move(subscriber)));
    }

    /// Starts threads that take deliveries from the worker until it ends.
    void start(std::int64_t threads, std::uint64_t worker) {
        const std::lock_guard guard(mutex_);
        workers_.push_back(worker);
        while (threads-- > 0) {
            threads_.emplace_back(work, worker);
        }
    }

    std::uint64_t handle = 0;

  private:
    static void work(std::uint64_t worker);

    std::mutex mutex_; // guards the rest
    std::list<Subscriber> subscribers_;
    std::vector<std::uint64_t> workers_;
    std::vector<std::thread> threads_;
};

struct PubSubTarget : Running {
    explicit PubSubTarget(const json &arguments) {
        const json given = arguments.empty() ? json::object() : arguments[0];
        eb_pubsub_options options{};
        options.size = sizeof options;
        options.dispatcher = choose(given.value("dispatcher", "synchronous"), {"synchronous", "lanes", "pool"});
        options.workers = given.value("workers", std::int64_t{0});
        options.max_attempts = given.value("max_attempts", json()) == 0 ? EB_PUBSUB_NO_LIMIT
                                                                        : given.value("max_attempts", std::int64_t{0});
        options.block_timeout = given.value("block_timeout", std::int64_t{0});
        options.max_payload = given.value("max_payload", std::int64_t{0});
        options.binary = given.value("binary", false);
        idle_timeout = options.dispatcher == EB_PUBSUB_SYNCHRONOUS ? 0 : 60000;
        check(eb_pubsub_new(given.empty() ? nullptr : &options, &handle));
        std::uint64_t worker = 0;
        if (const std::int64_t threads = eb_pubsub_pool(handle, &worker); threads > 0) {
            start(threads, worker);
        }
    }

    std::int64_t idle_timeout; // of wait_idle, in milliseconds; 0 if nobody else drains
};

json create_topic(PubSubTarget &broker, const json &call, Span &span) {
    const json options = call.size() > 2 ? call[2] : json::object();
    return invoke_and_convert(eb_pubsub_create_topic, truth, broker.handle,
                              {"", call.at(1), options.value("retain", std::int64_t{0})}, 1, span);
}

std::int64_t publish(std::uint64_t broker, const char *topic, std::int64_t topic_len, const char *payload,
                     std::int64_t payload_len) {
    const std::int64_t offset = eb_pubsub_publish(broker, topic, topic_len, payload, payload_len);
    return offset != EB_TIMED_OUT ? offset : eb_pubsub_publish_wait(broker, topic, topic_len, payload, payload_len, -1);
}

json subscribe(PubSubTarget &broker, const json &call, Span &span);

/// Calls the handler. Returns the outcome of the delivery, and sets error to the text of an exception.
std::int64_t handle(const eb_pubsub_delivery &delivery, Output &output, std::string &error) {
    auto &subscriber = *reinterpret_cast<Subscriber *>(delivery.cookie);
    const json topic = output.read_text(delivery.topic_len), payload = text(output.read_text(delivery.payload_len));
    try {
        if (!subscriber.accepts(topic, delivery.offset, payload, delivery.attempt)) {
            return EB_PUBSUB_FILTERED;
        }
        return subscriber.handle(topic, delivery.offset, payload, delivery.attempt) ? EB_PUBSUB_CONFIRMED
                                                                                    : EB_PUBSUB_FAILED;
    } catch (const std::exception &thrown) {
        error = thrown.what();
        return EB_PUBSUB_FAILED;
    }
}

/// A thread holds it while it settles and logs a failed attempt, because wait_idle and close may return in between.
std::mutex settling;

json read_whole_log(PubSubTarget &, const json &call, Span &) {
    settling.lock();
    settling.unlock();
    return read_log(call);
}

/// Settles the delivery without eb_pubsub_confirm, and returns the status.
std::int64_t settle(std::uint64_t token, std::int64_t outcome, const std::string &error) {
    const String why(error.empty() ? json() : json(error));
    std::unique_lock guard(settling, std::defer_lock);
    if (outcome == EB_PUBSUB_FAILED) {
        guard.lock();
    }
    return eb_pubsub_settle(token, outcome, why.data(), why.size());
}

/// Calls the handlers for the delivery in the output, and for those that follow at once. Returns how many messages they
/// have confirmed.
std::int64_t deliver(Output &output) {
    constexpr std::int64_t has_next = 2;
    std::int64_t confirmed = 0;
    for (std::int64_t status = has_next; status == has_next;) {
        const auto delivery = *output.read<eb_pubsub_delivery>();
        std::string error;
        const std::int64_t outcome = handle(delivery, output, error);
        output.resize(output.size());
        // Some confirmations take the other function, so that the cases judge both.
        const bool goes_on = outcome == EB_PUBSUB_CONFIRMED && delivery.offset % 3 != 2;
        status = goes_on ? eb_pubsub_confirm(delivery.token, output.data(), output.size())
                         : settle(delivery.token, outcome, error);
        confirmed += status >= 0 && outcome == EB_PUBSUB_CONFIRMED;
    }
    output.resize(0);
    return confirmed;
}

void Running::work(std::uint64_t worker) {
    const json wait = {"wait", 60000};
    Output output;
    Span span(true);
    try {
        for (;;) {
            if (invoke(eb_pubsub_wait, worker, wait, 1, output, span) == 1) {
                deliver(output);
            }
        }
    } catch (const NamedError &error) {
        if (error.name != "EB_CLOSED") { // otherwise the broker or the subscription has ended
            std::cerr << "a worker has ended: " << error.what() << std::endl;
        }
    }
}

/// Calls the handlers for all deliveries of the walk, which may be 0. Returns how many messages they have confirmed.
std::int64_t deliver_all(std::uint64_t walk, Span &span) {
    const json next = {"next"};
    Output output;
    std::int64_t confirmed = 0;
    try {
        while (walk != 0 && invoke(eb_pubsub_next, walk, next, 1, output, span) == 1) {
            confirmed += deliver(output);
        }
    } catch (const NamedError &error) {
        eb_pubsub_end(walk);
        if (error.name != "EB_CLOSED") { // otherwise a handler has closed the broker, which only ends the drain
            throw;
        }
    }
    return confirmed;
}

json drain(PubSubTarget &broker, const json &call, Span &span) {
    Output walk;
    invoke(eb_pubsub_drain, broker.handle, call, 1, walk, span);
    return deliver_all(*walk.read<std::uint64_t>(), span);
}

json finish_and_close(PubSubTarget &broker, const json &, Span &) {
    Span span(true);
    for (std::int64_t status = EB_TIMED_OUT; status != EB_OK;) {
        std::uint64_t walk = 0;
        status = eb_pubsub_finish(broker.handle, EB_PUBSUB_MAX_TIMEOUT, &walk);
        if (status != EB_TIMED_OUT && check(status) == 1) {
            deliver_all(walk, span);
        }
    }
    eb_report_unhandled(broker.handle, Logged().entry());
    check(eb_pubsub_close(broker.handle, EB_PUBSUB_MAX_TIMEOUT));
    return nullptr;
}

json read_dead_letters(std::int64_t count, Output &output, const json &) {
    return read_frame<eb_pubsub_dead_letter>(count, output, [&](const eb_pubsub_dead_letter &l) -> json {
        const json payload = text(output.read_text(l.payload_len));
        output.read_text(l.error_len);
        return {{"offset", l.offset}, {"payload", payload}, {"attempts", l.attempts}};
    });
}

json letter_errors(std::int64_t count, Output &output, const json &call) {
    return read_frame<eb_pubsub_dead_letter>(count, output, [&](const eb_pubsub_dead_letter &l) {
        output.read_text(l.payload_len);
        return json::array({call[1], output.read_text(l.error_len)});
    });
}

json read_status(std::int64_t subscribed, Output &output, const json &) {
    const auto &s = *output.read<eb_pubsub_subscription_status>();
    return {{"subscribed", subscribed == 1},
            {"offset", s.offset},
            {"attempts", s.attempts},
            {"lost", s.lost},
            {"disconnected", !output.read_text(s.reason_len).empty()}};
}

json wait_until_idle(PubSubTarget &broker, const json &, Span &) {
    check(eb_pubsub_wait_idle(broker.handle, broker.idle_timeout));
    return nullptr;
}

json calls_of(PubSubTarget &broker, const json &call, Span &) { return broker.by_handlers.of(call.at(1), call.at(2)); }

json filter_calls(PubSubTarget &broker, const json &call, Span &) {
    return broker.by_filters.of(call.at(1), call.at(2));
}

const Operations<PubSubTarget> pubsub_operations = {
    {"create_topic", create_topic},
    {"subscribe", subscribe},
    {"unsubscribe", function(eb_pubsub_unsubscribe, truth)},
    {"publish", function(publish, number)},
    {"drain", drain},
    {"wait_idle", wait_until_idle},
    {"seek", function(eb_pubsub_seek, truth)},
    {"offset", function(eb_pubsub_offset, number)},
    {"dead_letters", function(eb_pubsub_dead_letters, read_dead_letters)},
    {"letter_errors", function(eb_pubsub_dead_letters, letter_errors)},
    {"calls_of", calls_of},
    {"filter_calls", filter_calls},
    {"redeliver", function(eb_pubsub_redeliver, number)},
    {"discard", function(eb_pubsub_discard, number)},
    {"status", function(eb_pubsub_status, read_status)},
    {"gate", [](PubSubTarget &broker, const json &call, Span &) { return broker.gates.gate(call); }},
    {"reached", [](PubSubTarget &broker, const json &call, Span &) { return broker.gates.reached(call); }},
    {"open", [](PubSubTarget &broker, const json &call, Span &) { return broker.gates.open(call); }},
    {"close", finish_and_close},
    {"log", read_whole_log},
};

json subscribe(PubSubTarget &broker, const json &call, Span &) {
    const json given = call.size() > 4 ? call[4] : json::object();
    const String topic(call.at(1)), name(call.at(2)), group(given.value("group", json()));
    const auto perform = [&broker](const json &call) {
        Span span(true);
        adapter::perform(pubsub_operations, broker, call, span);
    };
    const eb_pubsub_subscription options = {
        sizeof options, group.data(), group.size(),
        choose(given.value("policy", "keep"), {"keep", "drop", "disconnect", "block"}), given.contains("filter")};
    std::uint64_t worker = 0;
    const std::uint64_t cookie = broker.add(Subscriber(broker, perform, call));
    check(eb_pubsub_subscribe(broker.handle, topic.data(), topic.size(), name.data(), name.size(), cookie,
                              given.empty() ? nullptr : &options, &worker));
    if (worker != 0) { // a lane
        broker.start(1, worker);
    }
    return nullptr;
}

} // namespace

const Construct pubsub = system(pubsub_operations);

} // namespace adapter
