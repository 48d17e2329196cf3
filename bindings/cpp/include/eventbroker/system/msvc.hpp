/// msvc.hpp - the names of types with Microsoft's compiler and clang-cl. itanium.hpp describes the interface.
#pragma once

#include <cstring>
#include <exception>
#include <typeinfo>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {
namespace detail {

inline const std::type_info *caught_type([[maybe_unused]] const std::exception *caught) noexcept {
#ifdef _CPPRTTI
    try {
        return caught == nullptr ? nullptr : &typeid(*caught);
    } catch (const std::bad_typeid &) { // the exception comes from code without RTTI
    }
#endif
    return nullptr;
}

class TypeName {
  public:
    explicit TypeName(const std::type_info &type) noexcept : name_(type.name()) {}

    /// Leaves out the first word of "class std::runtime_error".
    [[nodiscard]] const char *text() const noexcept {
        const char *space = name_ == nullptr ? nullptr : std::strchr(name_, ' ');
        return space == nullptr ? "exception" : space + 1;
    }

  private:
    const char *name_; // null without memory
};

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
