/// handle.hpp - base classes that own a handle of the C interface.
#pragma once

#include <eventbroker.h>
#include <eventbroker/argument.hpp>
#include <eventbroker/error.hpp>
#include <eventbroker/log.hpp>
#include <eventbroker/options.hpp>

#include <atomic>
#include <cstdint>
#include <optional>

namespace eventbroker::EVENTBROKER_DETAIL {

/// A function of the C interface that creates a broker.
template <typename Options>
using Create = std::int64_t (*)(std::int64_t argument, const Options *options, std::uint64_t *broker);

/// A function of the C interface that connects to an existing broker.
template <typename Options>
using ConnectExisting = std::int64_t (*)(const char *url, std::int64_t url_len, const char *name, std::int64_t name_len,
                                         const eb_connect_options *options, Options *adopted, std::uint64_t *broker);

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
    /// Returns the option max_payload, or its highest value if the broker is borrowed.
    [[nodiscard]] std::int64_t payload_limit() const noexcept { return payload_limit_; }

    /// Creates a broker.
    template <typename Options>
    Owner(Create<Options> create, std::int64_t argument, const BrokerOptions &options, Integer max_bytes)
        : Owner(open(create, argument, options, max_bytes), options) {}

    /// Connects to a broker in a cluster.
    static Broker open_connection(decltype(eb_event_connect) *connect, Text url, Text name, std::int64_t argument,
                                  const ConnectOptions &given, Integer max_bytes) {
        Log log;
        const eb_connect_options options = to_options(given, max_bytes, log);
        std::uint64_t handle = 0;
        check(connect(url.data(), url.size(), name.data(), name.size(), argument, &options, &handle));
        return Broker(Owner(handle, given));
    }

    /// Connects to a broker that exists in a cluster, and adopts its options.
    template <typename Options>
    static Broker open_existing(ConnectExisting<Options> connect, Text url, Text name, const ConnectOptions &given) {
        Log log;
        eb_connect_options options = to_options(given, 0, log);
        if (options.max_payload == BrokerOptions{}.max_payload) { // the library takes only 0 for "not set"
            options.max_payload = 0;
        }
        Options adopted{};
        adopted.size = sizeof adopted;
        std::uint64_t handle = 0;
        check(connect(url.data(), url.size(), name.data(), name.size(), &options, &adopted, &handle));
        return Broker(Owner(handle, BrokerOptions{adopted.max_payload}));
    }

    /// Opens an event broker in a file, and adopts its options.
    static Broker open_file(Text path, const FileOptions &given) {
        require_abi(eb_abi_version());
        const std::int64_t timeout = given.timeout.count();
        if (timeout == 0) { // the library would take the default
            refuse("timeout", "must be more than 0");
        }
        Log log;
        const eb_file_options options{sizeof options,
                                      zero_if_omitted("capacity_per_partition", given.capacity_per_partition),
                                      given.max_payload.value_or(0).value("max_payload"),
                                      to_switch(given.binary),
                                      to_switch(given.kafka_limits),
                                      given.max_bytes.value_or(0).value("max_bytes"),
                                      !given.create,
                                      to_sync(given.sync, given.sync_sends),
                                      timeout,
                                      log.entry()};
        eb_event_options adopted{};
        adopted.size = sizeof adopted;
        std::uint64_t handle = 0;
        check(eb_event_open(path.data(), path.size(), &options, &adopted, &handle));
        return Broker(Owner(handle, BrokerOptions{adopted.max_payload}));
    }

    /// Opens the event broker at an address, and adopts its options.
    static Broker open_address(Text address, const AtOptions &wanted) {
        require_abi(eb_abi_version());
        Log log;
        const eb_at_options options{sizeof options,
                                    zero_if_omitted("capacity", wanted.capacity),
                                    wanted.max_payload.value_or(0).value("max_payload"),
                                    to_switch(wanted.binary),
                                    wanted.max_bytes.value_or(0).value("max_bytes"),
                                    to_sync(wanted.sync, wanted.sync_sends),
                                    zero_if_omitted("timeout", wanted.timeout),
                                    zero_if_omitted("lease", wanted.lease),
                                    wanted.credentials.data(),
                                    Text(wanted.credentials).size(),
                                    wanted.ca.data(),
                                    Text(wanted.ca).size(),
                                    wanted.certificate.data(),
                                    Text(wanted.certificate).size(),
                                    wanted.key.data(),
                                    Text(wanted.key).size(),
                                    log.entry()};
        eb_event_options adopted{};
        adopted.size = sizeof adopted;
        std::uint64_t handle = 0;
        check(eb_event_at(address.data(), address.size(), &options, &adopted, &handle));
        return Broker(Owner(handle, BrokerOptions{adopted.max_payload}));
    }

  private:
    using Handle<Close>::Handle;

    static std::int64_t to_switch(std::optional<bool> on) { return !on ? 0 : *on ? EB_ON : EB_OFF; }

    /// Refuses a value of 0, because the library would take the default.
    static std::int64_t zero_if_omitted(const char *name, std::optional<Integer> option) {
        const std::int64_t value = option.value_or(0).value(name);
        if (option && value == 0) {
            refuse(name, "must be more than 0");
        }
        return value;
    }

    static std::int64_t zero_if_omitted(const char *name, std::optional<Duration> option) {
        return option ? zero_if_omitted(name, option->count()) : 0;
    }

    /// Returns options that point into given and log.
    static eb_connect_options to_options(const ConnectOptions &given, Integer max_bytes, Log &log) {
        require_abi(eb_abi_version());
        const Text credentials = given.credentials;
        const Text ca = given.ca;
        const Text certificate = given.certificate;
        const Text key = given.key;
        const std::int64_t timeout = given.timeout.count();
        const std::int64_t lease = given.lease.count();
        if (timeout == 0 || lease == 0) { // the library would take the default
            refuse(timeout == 0 ? "timeout" : "lease", "must be more than 0");
        }
        return {sizeof(eb_connect_options),
                given.max_payload,
                given.binary,
                given.kafka_limits,
                timeout,
                lease,
                credentials.data(),
                credentials.size(),
                ca.data(),
                ca.size(),
                certificate.data(),
                certificate.size(),
                key.data(),
                key.size(),
                max_bytes.value("max_bytes"),
                log.entry()};
    }

    Owner(std::uint64_t handle, const BrokerOptions &options) noexcept
        : Handle<Close>(handle, true),
          payload_limit_(options.max_payload == 0 ? EB_EVENT_DEFAULT_PAYLOAD : options.max_payload) {}

    template <typename Options>
    static std::uint64_t open(Create<Options> create, std::int64_t argument, const BrokerOptions &given,
                              Integer max_bytes) {
        require_abi(eb_abi_version());
        const Options options{sizeof(Options), given.max_payload, given.binary, given.kafka_limits,
                              max_bytes.value("max_bytes")};
        std::uint64_t handle = 0;
        check(create(argument, &options, &handle));
        return handle;
    }

    std::int64_t payload_limit_ = EB_EVENT_MAX_PAYLOAD;
};

} // namespace eventbroker::EVENTBROKER_DETAIL
