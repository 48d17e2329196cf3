// Sends records through one queue to workers in C++. ci/suites/bench/experiment/serve.go starts this program, and
// describes its arguments, input and output. With EARLIER defined, it uses only calls that every release has.
#include <eventbroker/event.hpp>

#include <atomic>
#include <condition_variable>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <functional>
#include <iostream>
#include <mutex>
#include <thread>

namespace {

using eventbroker::EventBroker;

const std::string topic = "orders";
const std::string group = "billing";
const std::string member = "m1";
constexpr int partitions = 6;
constexpr int capacity = 1000;

alignas(64) std::atomic<long> handled;
alignas(64) std::mutex delays_mutex;
std::vector<long> delays;

long now() { return std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count(); }

/// The handler of every queue. A payload of digits is the time at which it was sent.
void handle(const std::string &payload) {
    if (payload[0] != 'x') {
        const long at = now();
        const std::lock_guard guard(delays_mutex);
        delays.push_back(at - std::stol(payload));
    }
    ++handled;
}

/// Answers the lines of the input, and ends the process. send gets a payload and a count.
[[noreturn]] void answer(const std::function<void(const std::string &, int)> &send) {
    long sent = 0;
    int step = 0;
    for (long pause = 0, duration = 0; std::cin >> step >> pause >> duration;) {
        std::string payload(100, 'x');
        const long end = now() + duration;
        do {
            if (pause != 0) {
                std::this_thread::sleep_for(std::chrono::nanoseconds(pause));
                std::snprintf(payload.data(), payload.size() + 1, "%0100ld", now());
            }
            send(payload, step);
            sent += step;
        } while (now() < end);
        while (handled < sent) {
            std::this_thread::sleep_for(std::chrono::microseconds(200));
        }
        std::cout << sent << ' ' << handled << " 0";
        for (const long delay : delays) {
            std::cout << ' ' << delay;
        }
        std::cout << std::endl;
        delays.clear();
    }
    std::_Exit(0); // the workers still run
}

template <typename Send>
[[noreturn]] void answer_singly(Send send) {
    answer([&](const std::string &payload, int count) {
        for (int i = 0; i < count; ++i) {
            send(payload);
        }
    });
}

/// A deque with a mutex and two condition variables.
[[noreturn]] void plain(int workers) {
    std::mutex mutex;
    std::condition_variable room;
    std::condition_variable filled;
    std::deque<std::string> items;
    for (int i = 0; i < workers; ++i) {
        std::thread([&] {
            for (;;) {
                std::unique_lock guard(mutex);
                filled.wait(guard, [&] { return !items.empty(); });
                const std::string item = std::move(items.front());
                items.pop_front();
                guard.unlock();
                room.notify_one();
                handle(item);
            }
        }).detach();
    }
    answer_singly([&](const std::string &payload) {
        std::unique_lock guard(mutex);
        room.wait(guard, [&] { return items.size() < partitions * capacity; });
        items.push_back(payload);
        guard.unlock();
        filled.notify_one();
    });
}

/// Publishes, polls and acknowledges each record on the sender's thread.
[[noreturn]] void calls(bool with_handles) {
    EventBroker b(capacity);
    b.create(topic, 1);
    b.join(topic, group, member);
    if (with_handles) {
        eventbroker::Topic orders = b.topic(topic);
        eventbroker::Consumer billing = orders.consumer(group, member);
        answer_singly([&](const std::string &payload) {
            (void)orders.publish(0, payload);
            for (const auto &record : billing.poll(1)) {
                handle(record.payload);
                billing.ack(0, record.offset);
            }
        });
    }
    answer_singly([&](const std::string &payload) {
        (void)b.publish(topic, 0, payload);
        for (const auto &record : b.poll(topic, group, member, 1)) {
            handle(record.payload);
            b.ack(topic, group, member, 0, record.offset);
        }
    });
}

EventBroker open(const std::string &home, const std::string &place) {
    if (home == "memory") {
        return EventBroker(capacity);
    }
    if (home == "cluster") {
        return EventBroker::connect(place, topic, capacity);
    }
#ifndef EARLIER
    if (home == "at") {
        eventbroker::AtOptions options;
        options.capacity = capacity;
        return EventBroker::at(place, options);
    }
    if (home == "file") {
        eventbroker::FileOptions options;
        options.capacity_per_partition = capacity;
        return EventBroker::open(place, options);
    }
#endif
    throw std::invalid_argument("there is no queue " + home);
}

[[noreturn]] void serve(const std::string &queue, int workers, const std::string &place) {
    const std::string home = queue.substr(0, queue.find('+'));
    const std::string way = queue.substr(home.size());
    EventBroker b = open(way == "+at" ? "at" : home, place);
    b.create(topic, partitions);
    eventbroker::ServeOptions options;
    options.workers = workers;
#ifndef EARLIER
    if (way == "+bykey") {
        options.order = eventbroker::Order::key;
    }
#endif
    const auto service = b.serve(
        topic, group, [](const eventbroker::HeldRecord &r) { handle(r.payload); }, options);

    eventbroker::SendOptions waiting;
    waiting.timeout.reset();
    if (!way.empty()) {
        std::vector<eventbroker::SendOptions> keyed(1000, waiting);
        for (std::size_t i = 0; i < keyed.size(); ++i) {
            keyed[i].key = "customer-" + std::to_string(i);
        }
        std::size_t sent = 0;
        answer_singly([&](const std::string &payload) { b.send(topic, payload, keyed[++sent % keyed.size()]); });
    }
    answer_singly([&](const std::string &payload) { b.send(topic, payload, waiting); });
}

} // namespace

int main(int argc, char **argv) {
    if (argc != 4) {
        std::cerr << "usage: side QUEUE WORKERS PLACE\n";
        return 2;
    }
    const std::string queue = argv[1];
    const int workers = std::stoi(argv[2]);
    if (queue == "plain") {
        plain(workers);
    }
    if (queue == "calls" || queue == "handles") {
        calls(queue == "handles");
    }
    serve(queue, workers, argv[3]);
}
