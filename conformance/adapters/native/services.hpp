// services.hpp - services and loops whose handlers do what a case says. services.cpp has their operations.
#pragma once

#include "adapter.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

namespace adapter {

/// What a handler or a callback throws if the case says so.
class HandlerError : public std::runtime_error {
  public:
    using std::runtime_error::runtime_error;
};

/// What precedes the text of a HandlerError in the reason of a failure.
inline const std::string handler_error_type = "adapter::HandlerError: ";

/// A record that a handler holds.
struct Record {
    using Reason = std::optional<std::string>;

    std::int32_t partition;
    std::int64_t offset;
    std::string payload;
    std::int32_t attempt;
    /// Takes an eb_event_outcome.
    std::function<bool(std::int64_t outcome, std::int64_t backoff, const Reason &)> settle;
    std::function<json()> fields;                        ///< returns the result of the step record
    std::function<json(const std::string &name)> header; ///< returns the result of the step header
};

/// The records of a batch that a handler or the body of a loop holds.
struct HeldBatch {
    std::vector<Record> records;
    std::function<void(std::int64_t outcome, const Record::Reason &)> settle; ///< takes EB_EVENT_ACK or EB_EVENT_FAIL
};

/// The arguments of the operations serve and consume. The callbacks are empty unless the case gives them.
struct Job {
    std::string topic, group;
    json options;
    std::function<bool(const Record &)> handler;          ///< returns false to break out of a loop
    std::function<bool(const HeldBatch &)> batch_handler; ///< the same for each record of a batch
    std::function<void(const Record &, const std::string &error)> on_error;
    std::function<void(const std::vector<std::int32_t> &)> on_assigned, on_revoked;
};

/// A service that a case has started. The destructor stops it and waits for its threads, also overdue ones.
class Started {
  public:
    using Limit = std::optional<std::int64_t>; ///< in milliseconds

    virtual ~Started() = default;

    virtual json stop(Limit limit) = 0; ///< returns the late records, each like the step record
    virtual void drain(Limit limit) = 0;
    virtual void wait_idle(Limit limit) = 0;
    virtual void wait(Limit limit) = 0;
    virtual void close() = 0;
    virtual bool running() = 0;
};

/// Gets the function that stops a loop, before the first record. The function remains valid after the loop.
using Announce = std::function<void(std::function<void()> stop)>;

// c_service.cpp and cpp_service.cpp define these three functions.
std::shared_ptr<Started> serve(std::uint64_t broker, const Job &job);
void consume(std::uint64_t broker, const Job &job, const Announce &announce);
void run_services(const std::vector<std::shared_ptr<Started>> &services);

/// Does what a program in C does before eb_event_close. Only c_service.cpp defines it.
void close_services(std::uint64_t broker);

/// Adds the operations of services and loops to the system of an event broker.
System with_services(System system, std::uint64_t broker);

/// Returns the constructor of an event broker with these operations and those of services and loops.
template <typename Broker>
Construct system_with_services(const Operations<Broker> &operations) {
    return [&operations](const json &arguments) {
        const auto broker = std::make_shared<Broker>(arguments);
        return with_services(
            [&operations, broker](const json &call, Span &span) { return perform(operations, *broker, call, span); },
            broker->id());
    };
}

} // namespace adapter
