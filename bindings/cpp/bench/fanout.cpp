// Publishes messages to subscribers in C++. ci/suites/bench/experiment/fanout.go starts this program, and describes its
// arguments, input and output.
#include <eventbroker/pubsub.hpp>

#include <boost/signals2/signal.hpp>

#include <chrono>
#include <iostream>
#include <string>

namespace {

const std::string topic = "orders";
const std::string payload(100, 'x');
constexpr int retain = 1000;

long counted = 0; // all handlers run on the main thread

/// Answers the lines of the input. publish gets a number of messages, and returns when they are handled.
template <typename Publish>
void answer(int subscribers, Publish publish) {
    using Clock = std::chrono::steady_clock;
    long due = 0;
    for (long messages = 0, pause = 0, duration = 0; std::cin >> messages >> pause >> duration;) {
        const auto end = Clock::now() + std::chrono::nanoseconds(duration);
        do {
            publish(messages);
            due += messages * subscribers;
        } while (Clock::now() < end);
        std::cout << due << ' ' << counted << " 0" << std::endl;
    }
}

void drain(int subscribers) {
    eventbroker::PubSub b;
    b.create_topic(topic, {retain});
    for (int i = 0; i < subscribers; ++i) {
        b.subscribe(topic, "s" + std::to_string(i), [](const eventbroker::Message &) {
            ++counted;
            return true;
        });
    }
    answer(subscribers, [&](long messages) {
        for (long i = 0; i < messages; ++i) {
            b.publish(topic, payload);
        }
        b.drain();
    });
}

void signals2(int subscribers) {
    boost::signals2::signal<void(const std::string &)> signal;
    for (int i = 0; i < subscribers; ++i) {
        signal.connect([](const std::string &) { ++counted; });
    }
    answer(subscribers, [&](long messages) {
        for (long i = 0; i < messages; ++i) {
            signal(payload);
        }
    });
}

} // namespace

int main(int argc, char **argv) {
    const std::string queue = argc == 3 ? argv[1] : "";
    if (queue == "drain") {
        drain(std::stoi(argv[2]));
    } else if (queue == "signals2") {
        signals2(std::stoi(argv[2]));
    } else {
        std::cerr << "usage: fanout drain|signals2 SUBSCRIBERS\n";
        return 2;
    }
}
