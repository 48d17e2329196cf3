/// deprecated.hpp - names that keep working and do not warn, but that new programs do not need.
#pragma once

#include <eventbroker.h>
#include <eventbroker/batch.hpp>
#include <eventbroker/dead_letter.hpp>
#include <eventbroker/handle.hpp>
#include <eventbroker/record.hpp>

#include <cstdint>
#include <vector>

namespace eventbroker {

/// Deprecated: use DeadLetter.
using Letter = DeadLetter;

namespace EVENTBROKER_DETAIL {

/// Base class of Topic with its deprecated methods.
class DeprecatedTopic : public Handle<eb_event_topic_close> {
  public:
    /// Deprecated: use EventBroker::publish_many, which does the same.
    [[nodiscard]] std::vector<std::int64_t> publish_many(const std::vector<BrokerMessage> &messages) {
        return detail::publish_many(messages, payload_limit_,
                                    [&](auto... rest) { return eb_event_topic_publish_many(handle(), rest...); });
    }

  protected:
    DeprecatedTopic(std::uint64_t handle, std::int64_t payload_limit) noexcept
        : Handle(handle, true), payload_limit_(payload_limit) {}

  private:
    std::int64_t payload_limit_;
};

/// Base class of Consumer with its deprecated methods.
class DeprecatedConsumer : public Handle<eb_event_consumer_close> {
  public:
    /// Deprecated: use EventBroker::ack_many, which does the same.
    std::vector<bool> ack_many(const std::vector<BrokerPosition> &positions) {
        return detail::ack_many(positions, [&](auto... rest) { return eb_event_consumer_ack_many(handle(), rest...); });
    }

  protected:
    using Handle::Handle;
};

} // namespace EVENTBROKER_DETAIL
} // namespace eventbroker
