// ThreadSanitizer must know that the records of a key are handled in order, and must still see a race of two keys.
//
//     key_races ordered|racing
#include <eventbroker/broker.hpp>

#include <array>
#include <atomic>
#include <functional>
#include <string>
#include <string_view>
#include <thread>

namespace {

void serve_records(int count, const std::function<void(const eventbroker::HeldRecord &)> &handler) {
    auto broker = eventbroker::Broker::at("memory:");
    broker.create("orders", {"billing"});
    eventbroker::Broker::ServeOptions options;
    options.workers = 10;
    auto service = broker.serve("orders", "billing", handler, options);
    for (int i = 0; i < count; ++i) {
        broker.send("orders", "a book", {std::to_string(i % 4)});
    }
    service.drain();
}

int count_by_key() {
    std::array<int, 4> totals{};
    serve_records(2000, [&](const auto &record) { ++totals.at(std::stoul(record.key())); });
    return totals == std::array{500, 500, 500, 500} ? 0 : 1;
}

// The two handlers wait for each other before they write. A relaxed counter does that without ordering the writes.
int write_across_keys() {
    std::atomic<int> arrivals{0};
    static int shared;
    serve_records(2, [&](const auto &) {
        arrivals.fetch_add(1, std::memory_order_relaxed);
        while (arrivals.load(std::memory_order_relaxed) < 2) {
            std::this_thread::yield();
        }
        shared = 1;
    });
    return shared == 1 ? 0 : 1;
}

} // namespace

int main(int count, char **arguments) {
    return count == 2 && std::string_view(arguments[1]) == "racing" ? write_across_keys() : count_by_key();
}
