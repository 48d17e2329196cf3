/// run.hpp - run: keeps services running until the program is told to end.
///
///     eventbroker::run(broker.serve("orders", "billing", bill), broker.serve("orders", "mail", confirm));
#pragma once

#include <eventbroker/service.hpp>
#include <eventbroker/workers.hpp>

#include <iterator>
#include <memory>
#include <type_traits>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

// Both functions are templates with const parameters, so that a program's own function named run is preferred.

/// Waits for Ctrl-C or SIGTERM, until a service fails, or until all services have ended. Then all stop taking records
/// at once. run() waits for their handlers, and they leave their groups. After a signal, it returns normally. If a
/// service has failed, it throws the first failure, like Service::wait. An exception of a handler is only a failed
/// attempt, and does not end run(). The services may belong to several brokers.
///
/// run() replaces your handlers of SIGINT and SIGTERM until a second after the first signal, or until it returns. So a
/// signal that arrives twice is one stop, and a later signal does what it would have done without run(). It takes the
/// signals only from its call on, so call it directly after the services have started. While a handler is in
/// std::system, Ctrl-C reaches run() only on the main thread of Linux.
///
/// It stops no service if it throws closed_error for a Service that was moved, or timed_out_error because a handler has
/// called it and would wait for itself.
template <typename... More, typename = std::enable_if_t<(std::is_convertible_v<const More &, const Service &> && ...)>>
void run(const Service &service, const More &...more) {
    detail::Workers::run({detail::workers_of(service), detail::workers_of(more)...});
}

/// Does the same for a container of services, such as std::vector<Service>. Throws std::invalid_argument if it is
/// empty.
template <typename Services, typename = decltype(detail::workers_of(*std::begin(std::declval<const Services &>())))>
void run(const Services &services) {
    std::vector<std::shared_ptr<detail::Workers>> all;
    for (const Service &service : services) {
        all.push_back(detail::workers_of(service));
    }
    detail::Workers::run(all);
}

} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
