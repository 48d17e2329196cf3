// Must not compile, because the handlers have results.
#include <eventbroker/event.hpp>

#include <functional>
#include <future>

void serve(eventbroker::EventBroker &broker) {
    const auto with_bool = broker.serve("t", "g", [](const auto &) { return false; });
    const auto with_future = broker.serve("t", "g", [](const auto &) { return std::future<void>(); });
    const auto wrapped = broker.serve("t", "g", std::function<bool(const eventbroker::HeldRecord &)>());
    const auto batches = broker.serve_batches("t", "g", [](const auto &batch) { return batch.size(); });
    const eventbroker::RecordHandler kept = [](const auto &) { return -1; };
}
