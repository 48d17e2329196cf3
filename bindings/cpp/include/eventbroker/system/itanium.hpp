/// itanium.hpp - the names of types with GCC and Clang, which follow the Itanium C++ ABI.
#pragma once

#include <cxxabi.h>

#include <cstdlib>
#include <exception>
#include <typeinfo>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

/// Returns the type of the exception that the caller has caught, or null if it is unknown. The argument is that
/// exception, or null if it is no std::exception.
inline const std::type_info *caught_type(const std::exception *) noexcept {
    return abi::__cxa_current_exception_type();
}

/// The name of a type as in the source code. Without memory, it is the mangled name.
class TypeName {
  public:
    explicit TypeName(const std::type_info &type) noexcept
        : mangled_(type.name()), plain_(abi::__cxa_demangle(mangled_, nullptr, nullptr, nullptr)) {}
    TypeName(const TypeName &) = delete;
    TypeName &operator=(const TypeName &) = delete;
    ~TypeName() { std::free(plain_); }

    [[nodiscard]] const char *text() const noexcept { return plain_ == nullptr ? mangled_ : plain_; }

  private:
    const char *mangled_;
    char *plain_;
};

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
