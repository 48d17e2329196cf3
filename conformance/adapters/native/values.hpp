// values.hpp - converts strings and integers of the protocol.
#pragma once

#include "adapter.hpp"

#include <eventbroker.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

namespace adapter {

/// A string argument: null, a string, or {"hex": "ff00"}.
class String {
  public:
    explicit String(const json &value) : null_(value.is_null()) {
        if (value.is_object()) {
            const std::string hex = value.at("hex"), digits = "0123456789abcdef";
            for (std::size_t i = 0; i + 1 < hex.size(); i += 2) {
                bytes_ += static_cast<char>(digits.find(hex[i]) * 16 + digits.find(hex[i + 1]));
            }
        } else if (!null_) {
            bytes_ = value.get<std::string>();
        }
    }

    [[nodiscard]] bool null() const { return null_; }
    [[nodiscard]] const std::string &bytes() const { return bytes_; } ///< empty if null
    [[nodiscard]] const char *data() const { return null_ ? nullptr : bytes_.data(); }
    [[nodiscard]] std::int64_t size() const { return static_cast<std::int64_t>(bytes_.size()); }

  private:
    bool null_;
    std::string bytes_;
};

inline std::int64_t integer(const json &value) {
    if (!value.is_number_integer()) {
        throw Misuse("not an integer: " + value.dump());
    }
    return value;
}

/// Returns the position of the name, which is the value of its enumerator, or -1 if the name is unknown.
inline std::int64_t choose(const json &name, const std::vector<std::string> &names) {
    const auto found = std::ranges::find_if(names, [&](const std::string &known) { return name == json(known); });
    return found == names.end() ? -1 : found - names.begin();
}

/// Returns the value of eb_event_outcome.
inline std::int64_t outcome(const json &name) {
    return choose(name, {"ack", "retry", "reject", "release", "keep", "fail"});
}

/// Returns the value of eb_event_order. The empty name means that the order is omitted.
inline std::int64_t order(const json &name) {
    static_assert(EB_EVENT_BY_PARTITION == 1 && EB_EVENT_BY_KEY == 2);
    return choose(name, {"", "partition", "key"});
}

/// Reports whether the arguments of the event broker's constructor have the option at.
inline bool has_address(const json &arguments) { return arguments.size() > 1 && arguments[1].contains("at"); }

/// Returns that option. Only in memory can it be empty, because the adapters of files and clusters fill it in.
inline json address(const json &options) { return options.at("at") == "" ? "memory:" : options["at"]; }

/// Returns the result of send. Only a duplicate has the field "duplicate".
inline json sent(std::int64_t partition, std::int64_t offset, bool duplicate = false) {
    json result = {{"partition", partition}, {"offset", offset}};
    if (duplicate) {
        result["duplicate"] = true;
    }
    return result;
}

/// Returns {"hex": "ff00"}.
inline json bytes(const std::string &bytes) {
    std::string hex;
    for (const unsigned char byte : bytes) {
        hex += "0123456789abcdef"[byte / 16];
        hex += "0123456789abcdef"[byte % 16];
    }
    return {{"hex", hex}};
}

/// Returns a string, or {"hex": "ff00"} if the text is not valid UTF-8.
inline json text(const std::string &text) {
    try {
        (void)json(text).dump();
        return text;
    } catch (const json::type_error &) {
        return bytes(text);
    }
}

} // namespace adapter
