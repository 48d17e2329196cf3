/// batch.hpp - converts batches of an EventBroker for the C interface.
#pragma once

#include <eventbroker.h>
#include <eventbroker/error.hpp>
#include <eventbroker/record.hpp>

#include <array>
#include <cstdint>
#include <cstring>
#include <memory>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// Returns how many elements of a batch need a copy: none if the library refuses it for its size.
constexpr std::size_t count_to_copy(std::size_t size) { return size > EB_EVENT_MAX_BATCH ? 0 : size; }

/// The messages as eb_event_publish_many expects them: first all headers, then all payloads.
class MessageFrame {
  public:
    /// The library refuses a batch with too many bytes for its headers alone, so that gets no payloads.
    MessageFrame(const BrokerMessage *messages, std::size_t count, bool has_payloads)
        : size_(has_payloads ? measure(messages, count) : count * sizeof(eb_event_message)),
          large_(size_ > sizeof small_ ? new char[size_] : nullptr) {
        char *header = large_ ? large_.get() : small_;
        char *payload = header + count * sizeof(eb_event_message);
        for (std::size_t i = 0; i < count; ++i) {
            const BrokerMessage &message = messages[i];
            const bool null = message.payload.data() == nullptr;
            const eb_event_message head{message.partition, null ? -1 : message.payload.size()};
            std::memcpy(header, &head, sizeof head);
            header += sizeof head;
            if (!null && has_payloads) {
                std::memcpy(payload, message.payload.data(), static_cast<std::size_t>(head.payload_len));
                payload += head.payload_len;
            }
        }
    }

    [[nodiscard]] const void *data() const noexcept { return large_ ? large_.get() : small_; }
    [[nodiscard]] std::int64_t size() const noexcept { return static_cast<std::int64_t>(size_); }

  private:
    static std::size_t measure(const BrokerMessage *messages, std::size_t count) noexcept {
        std::size_t size = count * sizeof(eb_event_message);
        for (std::size_t i = 0; i < count; ++i) {
            size += static_cast<std::size_t>(messages[i].payload.size());
        }
        return size;
    }

    std::size_t size_;
    alignas(eb_event_message) char small_[8192]; // avoids an allocation for most batches
    std::unique_ptr<char[]> large_;
};

/// Returns list.data(), but never null, which the C interface refuses.
template <typename Value>
Value *data_of(std::vector<Value> &list) {
    list.reserve(1);
    return list.data();
}

/// Returns the offsets that publish(frame, size, count, offsets) writes.
template <typename Publish>
std::vector<std::int64_t> publish_many(const std::vector<BrokerMessage> &messages, std::int64_t payload_limit,
                                       Publish publish) {
    std::size_t count = messages.size();
    std::int64_t total = 0;
    for (std::size_t i = 0; i < count_to_copy(count) && total <= EB_EVENT_MAX_BATCH_BYTES; ++i) {
        if (messages[i].payload.size() > payload_limit) {
            count = i + 1; // the library refuses the batch here, so the rest needs no copy
        } else {
            total += messages[i].payload.size();
        }
    }
    const MessageFrame frame(messages.data(), count_to_copy(count), total <= EB_EVENT_MAX_BATCH_BYTES);
    std::vector<std::int64_t> offsets(count_to_copy(count));
    check(publish(frame.data(), frame.size(), static_cast<std::int64_t>(count), data_of(offsets)));
    return offsets;
}

/// Returns the results that ack(positions, count, acked) writes.
template <typename Ack>
std::vector<bool> ack_many(const std::vector<BrokerPosition> &positions, Ack ack) {
    std::vector<eb_event_position> list;
    list.reserve(count_to_copy(positions.size()));
    for (std::size_t i = 0; i < count_to_copy(positions.size()); ++i) {
        list.push_back({positions[i].partition, positions[i].offset});
    }
    std::vector<bool> results(list.size()); // allocates before the call, whose results must not get lost
    std::array<std::uint8_t, EB_EVENT_MAX_BATCH> acked;
    check(ack(data_of(list), static_cast<std::int64_t>(positions.size()), acked.data()));
    for (std::size_t i = 0; i < results.size(); ++i) {
        results[i] = acked[i] == 1;
    }
    return results;
}

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
