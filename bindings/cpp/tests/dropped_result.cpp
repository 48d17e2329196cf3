// Must not compile, because the handlers have results.
#include <eventbroker/broker.hpp>

#include <future>

void serve(eventbroker::Broker &broker) {
    const auto with_bool = broker.serve("t", "g", [](const auto &) { return false; });
    const auto with_future = broker.serve("t", "g", [](const auto &) { return std::future<void>(); });
}
