/// record_handler.hpp - RecordHandler and BatchHandler: the handlers of a Service.
#pragma once

#include <eventbroker/batches.hpp>
#include <eventbroker/held_record.hpp>

#include <cstddef>
#include <functional>
#include <memory>
#include <type_traits>
#include <utility>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

/// Handles a HeldRecord or a Batch. If it returns, the records are acknowledged. If it throws, or ends its thread, the
/// attempt has failed.
///
/// You can pass a function, a lambda or any other callable, even if it can only be moved. A handler with a result does
/// not compile, because its record would be acknowledged even after `return false`, or before a future is ready.
///
/// Handlers share threads, so undo your changes to thread_local variables, the signal mask and other settings. A
/// handler may end its thread only on Linux, because other systems then run no destructors. With Microsoft's compiler,
/// the reason of a failure has the exception's type only for a std::exception, and only with RTTI.
template <typename Work>
class ServiceHandler {
  public:
    ServiceHandler() = default;
    ServiceHandler(std::nullptr_t) noexcept {}

    template <typename Callable, typename = std::enable_if_t<!std::is_same_v<Callable, ServiceHandler>>>
    ServiceHandler(Callable handler) {
        static_assert(std::is_invocable_v<Callable &, const Work &>,
                      "serve passes a const HeldRecord &, and serve_batches a const Batch &");
        static_assert(std::is_void_v<std::invoke_result_t<Callable &, const Work &>>,
                      "the handler's result would be dropped: return nothing, throw to fail, and wait for a future");
        if constexpr (std::is_copy_constructible_v<Callable>) {
            function_ = std::move(handler);
        } else { // a std::function must be able to copy its target
            function_ = [shared = std::make_shared<Callable>(std::move(handler))](const Work &work) {
                (*shared)(work);
            };
        }
    }

    void operator()(const Work &work) const { function_(work); }

    /// Returns whether there is a handler to call.
    explicit operator bool() const noexcept { return static_cast<bool>(function_); }

  private:
    std::function<void(const Work &)> function_;
};

using RecordHandler = ServiceHandler<HeldRecord>; ///< for EventBroker::serve
using BatchHandler = ServiceHandler<Batch>;       ///< for EventBroker::serve_batches

} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
