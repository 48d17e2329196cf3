/// member.hpp - what a loop and a service have in common: a new member of a group.
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/error.hpp>

#include <cstdint>
#include <string>

namespace eventbroker::detail {

/// Owns a service of the C interface. The destructor leaves the group.
struct Member {
    /// Validates ServeOptions or ConsumeOptions, but does not join.
    template <typename Options>
    Member(std::uint64_t broker, Text topic_name, Text group, const Options &given, std::int64_t workers,
           std::int64_t flags)
        : topic(topic_name.data() == nullptr ? "" : topic_name.string()) {
        const Text name = given.member ? Text(*given.member) : Text(nullptr);
        const eb_event_service_options options{
            sizeof options, workers,    given.max_attempts, given.backoff.count(), flags | EB_EVENT_NO_DEFAULTS,
            name.data(),    name.size()};
        buffer_size = check(eb_event_service(broker, topic_name.data(), topic_name.size(), group.data(), group.size(),
                                             &options, &handle));
    }
    Member(const Member &) = delete;
    Member &operator=(const Member &) = delete;
    ~Member() { eb_event_service_close(handle); }

    const std::string topic;
    std::uint64_t handle = 0;
    std::int64_t buffer_size = 0; ///< bytes for any record
};

} // namespace eventbroker::detail
