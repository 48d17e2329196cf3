/// handle.hpp - base classes that own a handle of the C interface.
#pragma once

#include <eventbroker.h>
#include <eventbroker/error.hpp>
#include <eventbroker/options.hpp>

#include <atomic>
#include <cstdint>
#include <type_traits>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// A function of the C interface that creates a broker.
template <typename Options>
using Create = std::int64_t (*)(std::int64_t argument, const Options *options, std::uint64_t *broker);

/// Owns a handle and closes it with Close, unless the handle is borrowed.
template <auto Close>
class Handle {
  public:
    Handle(Handle &&other) noexcept : handle_(other.handle_.exchange(0)), owned_(other.owned_) {}
    Handle &operator=(Handle &&other) noexcept {
        if (this != &other) {
            close();
            handle_ = other.handle_.exchange(0);
            owned_ = other.owned_;
        }
        return *this;
    }

    /// Returns the handle, with which other languages in this process can use the same object. It is 0 after
    /// close() or a move.
    [[nodiscard]] std::uint64_t handle() const noexcept { return handle_.load(std::memory_order_relaxed); }

    /// Closes the object. Calls in progress finish; later calls throw closed_error. Closing twice is allowed. If
    /// the object was created with from_handle(), its owner can continue to use it.
    void close() noexcept {
        if (owned_) {
            Close(handle());
        }
        handle_ = 0; // not earlier: a closed object must not have an open broker
    }

  protected:
    Handle(std::uint64_t handle, bool owned) noexcept : handle_(handle), owned_(owned) {}
    ~Handle() { close(); }

    /// Returns the handle, or 0 if it is borrowed.
    [[nodiscard]] std::uint64_t owned_handle() const noexcept { return owned_ ? handle() : 0; }

  private:
    std::atomic<std::uint64_t> handle_;
    bool owned_;
};

/// Base class of EventBroker and MessageBroker.
template <typename Broker, auto Close>
class Owner : public Handle<Close> {
  public:
    /// Returns an object for a broker that already exists in this process, possibly created by another language.
    /// Its destructor does not close the broker. If the handle is wrong, the calls throw closed_error.
    [[nodiscard]] static Broker from_handle(std::uint64_t handle) {
        require_abi(eb_abi_version());
        return Broker(Owner(handle, false));
    }

  protected:
    /// Returns an EventBroker's option max_payload, or its highest value if the broker is borrowed.
    [[nodiscard]] std::int64_t payload_limit() const noexcept { return payload_limit_; }

    /// Creates a broker in memory.
    template <typename Options>
    Owner(Create<Options> create, std::int64_t argument, const BrokerOptions &options)
        : Owner(open(create, argument, options), options) {}

    /// Returns a broker that owns the handle.
    static Broker adopt(std::uint64_t handle, std::int64_t max_payload = 0) noexcept {
        return Broker(Owner(handle, BrokerOptions{max_payload}));
    }

  private:
    using Handle<Close>::Handle;

    Owner(std::uint64_t handle, const BrokerOptions &options) noexcept
        : Handle<Close>(handle, true),
          payload_limit_(options.max_payload == 0 ? EB_EVENT_DEFAULT_PAYLOAD : options.max_payload) {}

    template <typename Options>
    static std::uint64_t open(Create<Options> create, std::int64_t argument, const BrokerOptions &given) {
        require_abi(eb_abi_version());
        Options options{};
        options.size = sizeof options;
        options.max_payload = given.max_payload;
        options.binary = given.binary;
        options.max_bytes = given.max_bytes;
        if constexpr (std::is_same_v<Options, eb_event_options>) {
            options.kafka_limits = given.kafka_limits;
        }
        std::uint64_t handle = 0;
        check(create(argument, &options, &handle));
        return handle;
    }

    std::int64_t payload_limit_ = EB_EVENT_MAX_PAYLOAD;
};

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
