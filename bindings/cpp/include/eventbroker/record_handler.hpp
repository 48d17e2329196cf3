/// record_handler.hpp - RecordHandler: the handler of a Service.
#pragma once

#include <eventbroker/held_record.hpp>

#include <cstddef>
#include <functional>
#include <memory>
#include <type_traits>
#include <utility>

namespace eventbroker {

/// Handles a record. If it returns, the record is acknowledged. If it throws, or ends its thread, the attempt has
/// failed.
///
/// You can pass a function, a lambda or any other callable, even if it can only be moved. A handler with a result does
/// not compile, because its record would be acknowledged even after `return false`, or before a future is ready.
///
/// Handlers share threads, so undo your changes to thread_local variables, the signal mask and other settings. A
/// handler may end its thread only on Linux, because other systems then run no destructors. With Microsoft's compiler,
/// the reason of a failure has the exception's type only for a std::exception, and only with RTTI.
class RecordHandler {
  public:
    RecordHandler() = default;
    RecordHandler(std::nullptr_t) noexcept {}

    template <typename Callable, typename = std::enable_if_t<!std::is_same_v<Callable, RecordHandler>>>
    RecordHandler(Callable handler) {
        static_assert(std::is_invocable_v<Callable &, const HeldRecord &>, "a handler takes a const HeldRecord &");
        static_assert(std::is_void_v<std::invoke_result_t<Callable &, const HeldRecord &>>,
                      "the handler's result would be dropped: return nothing, throw to fail, and wait for a future");
        if constexpr (std::is_copy_constructible_v<Callable>) {
            function_ = std::move(handler);
        } else { // a std::function must be able to copy its target
            function_ = [shared = std::make_shared<Callable>(std::move(handler))](const HeldRecord &record) {
                (*shared)(record);
            };
        }
    }

    void operator()(const HeldRecord &record) const { function_(record); }

    /// Returns whether there is a handler to call.
    explicit operator bool() const noexcept { return static_cast<bool>(function_); }

  private:
    std::function<void(const HeldRecord &)> function_;
};

} // namespace eventbroker
