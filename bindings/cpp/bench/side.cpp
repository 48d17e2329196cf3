// Sends records through one queue to workers in C++. ci/suites/bench/experiment/serve.go starts this program, and
// describes its arguments, input and output.
#include "plain_broker.hpp"

#include <eventbroker/broker.hpp>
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

/// Returns names whose first is member. Up to 9 of them are sorted, so the one at index p owns partition p.
std::vector<std::string> name_members(int count) {
    std::vector<std::string> members;
    for (int i = 1; i <= count; ++i) {
        members.push_back("m" + std::to_string(i));
    }
    return members;
}

/// Divides each step among a thread for each member. The first thread is the sender's own.
template <typename Broker>
[[noreturn]] void call_by_names(Broker &b, const std::vector<std::string> &members) {
    const int threads = static_cast<int>(members.size());
    answer([&](const std::string &payload, int count) {
        const auto send = [&](int p) {
            for (int left = (count + p) / threads; left > 0; --left) {
                (void)b.publish(topic, p, payload);
                for (const auto &record : b.poll(topic, group, members[p], 1)) {
                    handle(record.payload);
                    b.ack(topic, group, members[p], p, record.offset);
                }
            }
        };
        std::vector<std::thread> others;
        for (int p = 1; p < threads; ++p) {
            others.emplace_back(send, p);
        }
        send(0);
        for (std::thread &other : others) {
            other.join();
        }
    });
}

/// Publishes, polls and acknowledges each record on one thread.
[[noreturn]] void calls(bool with_handles, int threads) {
    const std::vector<std::string> members = name_members(threads);
    EventBroker b(capacity);
    b.create(topic, threads);
    for (const std::string &name : members) {
        b.join(topic, group, name);
    }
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
    call_by_names(b, members);
}

/// Sends records to a service. The way is keys, bykey, or empty for records without keys.
[[noreturn]] void serve(const std::string &address, const std::string &way, int workers) {
    using eventbroker::Broker;
    Broker::Options limits;
    limits.capacity = capacity;
    auto b = Broker::at(address, limits);
    b.create(topic, partitions);
    Broker::ServeOptions options;
    options.workers = workers;
    options.order = way == "bykey" ? eventbroker::Order::key : eventbroker::Order::partition;
    const auto service = b.serve(topic, group, [](const eventbroker::HeldRecord &r) { handle(r.payload); }, options);

    std::vector<Broker::SendOptions> sends(way.empty() ? 1 : 1000);
    for (std::size_t i = 0; i < sends.size(); ++i) {
        if (!way.empty()) {
            sends[i].key = "customer-" + std::to_string(i);
        }
        sends[i].timeout.reset();
    }
    std::size_t sent = 0;
    answer_singly([&](const std::string &payload) { b.send(topic, payload, sends[++sent % sends.size()]); });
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
        calls(queue == "handles", workers);
    }
    if (queue == "plain-calls") {
        PlainBroker b(capacity, topic, group, name_members(workers));
        call_by_names(b, name_members(workers));
    }
    if (queue == "memory") {
        serve(argv[3], "", workers);
    }
    const std::string way = queue.substr(queue.find('+') + 1);
    if (way == "keys" || way == "bykey") {
        serve(argv[3], way, workers);
    }
    std::cerr << "there is no queue " << queue << '\n';
    return 2;
}
