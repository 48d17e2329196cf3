/// delivery.hpp - takes deliveries from the library, calls their handlers and settles them.
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/error.hpp>
#include <eventbroker/handler.hpp>
#include <eventbroker/reason.hpp>

#include <cstdint>
#include <exception>
#include <memory>
#include <string>
#include <utility>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// The number of handlers and filters that this thread is running, in all shared libraries of the program.
EVENTBROKER_VISIBLE inline thread_local int handlers_entered = 0;

/// Counts a handler while it runs.
class Inside {
  public:
    Inside() noexcept { ++handlers_entered; }
    Inside(const Inside &) = delete;
    Inside &operator=(const Inside &) = delete;
    ~Inside() { --handlers_entered; }
};

/// A buffer for a delivery. It is small unless it was enlarged, so that an idle thread keeps little memory.
class DeliveryFrame {
  public:
    [[nodiscard]] eb_pubsub_delivery *data() const noexcept { return (large_ ? large_ : small_).get(); }
    [[nodiscard]] std::int64_t size() const noexcept {
        return static_cast<std::int64_t>((large_ ? large_units : small_units) * sizeof(eb_pubsub_delivery));
    }

    const eb_pubsub_delivery *operator->() const noexcept { return data(); }

    /// Makes room for any delivery. The system provides memory only for the part that is used.
    void enlarge() { large_.reset(new eb_pubsub_delivery[large_units]); }
    void shrink() noexcept { large_.reset(); }

    /// Overwrites the message, so that its strings can keep their memory.
    void read(Message &message) const {
        const auto &delivery = *data();
        const char *topic = reinterpret_cast<const char *>(data() + 1);
        const auto topic_size = static_cast<std::size_t>(delivery.topic_len);
        message.topic.assign(topic, topic_size);
        message.offset = delivery.offset;
        message.payload.assign(topic + topic_size, static_cast<std::size_t>(delivery.payload_len));
        message.attempt = delivery.attempt;
    }

  private:
    static constexpr std::size_t small_units = 32768 / sizeof(eb_pubsub_delivery);
    static constexpr std::size_t large_units =
        (EB_PUBSUB_MAX_IDENTIFIER + EB_PUBSUB_MAX_PAYLOAD) / sizeof(eb_pubsub_delivery) + 2;

    std::unique_ptr<eb_pubsub_delivery[]> small_{new eb_pubsub_delivery[small_units]}; // make_unique would clear it
    std::unique_ptr<eb_pubsub_delivery[]> large_;
};

/// Calls the subscriber's filter and handler, and returns the outcome. Destroying the last reference to the
/// subscriber may run the destructor of a broker that the handler owns. So the reference is destroyed here, before
/// the delivery is settled: the thread still counts as inside a handler, where no destructor waits.
inline std::int64_t call_subscriber(std::shared_ptr<const Subscriber> &&found, const DeliveryFrame &delivery,
                                    Message &message) {
    const Inside inside;
    const std::shared_ptr<const Subscriber> subscriber = std::move(found);
    if (subscriber == nullptr) {
        return EB_PUBSUB_NOT_CALLED;
    }
    delivery.read(message);
    if (subscriber->filter && !subscriber->has_ended && !subscriber->filter(message)) {
        return EB_PUBSUB_FILTERED;
    }
    if (subscriber->has_ended) { // last, because unsubscribe or close may have returned meanwhile (PS-08)
        return EB_PUBSUB_NOT_CALLED;
    }
    return subscriber->handler(message) ? EB_PUBSUB_CONFIRMED : EB_PUBSUB_FAILED;
}

/// The result of a delivery.
struct Settled {
    bool confirmed = false;
    std::int64_t status = 1; ///< result of eb_pubsub_confirm or eb_pubsub_settle

    /// Returns whether the frame has the next delivery.
    [[nodiscard]] bool has_next() const noexcept { return status == 2; }
};

inline Settled settle(DeliveryFrame &frame, std::int64_t outcome, Text text) noexcept {
    if (outcome == EB_PUBSUB_CONFIRMED) {
        const std::int64_t status = eb_pubsub_confirm(frame->token, frame.data(), frame.size());
        return {status >= 0, status};
    }
    return {false, eb_pubsub_settle(frame->token, outcome, text.data(), text.size())};
}

/// Settles the delivery as failed by the current exception. The log also gets its type and its cause.
inline Settled fail(const DeliveryFrame &frame, const char *what) noexcept {
    const Text text = what == nullptr ? "" : what;
    const Reason reason(std::current_exception());
    return {false, eb_pubsub_fail(frame->token, text.data(), text.size(), reason.text().data(), reason.text().size(),
                                  nullptr)};
}

/// Settles the delivery with the outcome that call() returns, or as failed if call() throws (PS-03). It is also a
/// failure if call() ends the thread, for example with pthread_exit. glibc does this with an exception, which must be
/// rethrown, because glibc otherwise aborts the program.
template <typename Call>
void settle_with(DeliveryFrame &frame, Settled &settled, Call call) {
    try {
        settled = settle(frame, call(), "the handler returned false"); // the text is only used for a failure
    } catch (const std::exception &error) {
        settled = fail(frame, error.what());
    } catch (...) {
        if (std::current_exception() == nullptr) { // the thread ends
            settled = settle(frame, EB_PUBSUB_FAILED, "the handler ended its thread");
            throw;
        }
        settled = fail(frame, "unknown exception");
    }
}

/// The deliveries of one drain. A Walk converts to false if the library has given none, as with lanes and pool.
class Walk {
  public:
    explicit Walk(std::uint64_t walk) noexcept : walk_(walk) {}
    Walk(const Walk &) = delete;
    Walk &operator=(const Walk &) = delete;
    ~Walk() { eb_pubsub_end(walk_); }

    explicit operator bool() const noexcept { return walk_ != 0; }

    /// Takes the next delivery and returns the result of eb_pubsub_next.
    std::int64_t next(DeliveryFrame &frame) noexcept { return eb_pubsub_next(walk_, frame.data(), frame.size()); }

  private:
    std::uint64_t walk_;
};

/// Saves a drain the lock of Handlers while it stays with one subscription. Its result may be a subscriber that has
/// ended, which call_subscriber() checks.
class LastSubscriber {
  public:
    std::shared_ptr<const Subscriber> find(Handlers &handlers, std::uint64_t cookie) noexcept {
        if (cookie == cookie_) {
            return subscriber_.lock();
        }
        std::shared_ptr<const Subscriber> found = handlers.find(cookie);
        cookie_ = cookie;
        subscriber_ = found;
        return found;
    }

  private:
    std::uint64_t cookie_ = 0;
    std::weak_ptr<const Subscriber> subscriber_;
};

/// Returns whether the broker's file could not be changed. Then only one subscription is affected.
inline bool is_file_error(std::int64_t status) noexcept {
    return status == EB_DISK_FULL || status == EB_STORAGE || status == EB_DAMAGED;
}

/// Calls the handlers for all deliveries of the walk, and returns how many messages were confirmed. If the
/// broker's file cannot be changed, it continues with the other subscriptions and throws the error at the end. It calls
/// release_ended() after the walk if subscriptions have ended.
template <typename Release>
std::int64_t drain(Walk &walk, Handlers &handlers, Release release_ended) {
    DeliveryFrame frame;
    frame.enlarge();
    LastSubscriber last;
    Message message{}; // for all deliveries, which saves an allocation for each
    std::int64_t confirmed = 0;
    std::exception_ptr failure;
    for (Settled settled;;) {
        std::int64_t status = settled.has_next() ? 1 : walk.next(frame);
        if (status == 1) {
            settle_with(frame, settled,
                        [&] { return call_subscriber(last.find(handlers, frame->cookie), frame, message); });
            confirmed += settled.confirmed;
            status = settled.status;
        } else if (!is_file_error(status)) {
            if (status == EB_PUBSUB_ENDED) {
                release_ended();
            } else if (status != EB_CLOSED) { // a handler may have closed the broker
                check(status);
            }
            break;
        }
        if (status < 0 && !failure) {
            failure = error_of(status);
        }
    }
    if (failure) {
        std::rethrow_exception(failure);
    }
    return confirmed;
}

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
