// c_frame.hpp - reads frames of 8-byte words, which eventbroker.h describes.
#pragma once

#include "c_function.hpp"

namespace adapter {

/// The type of a frame, for example {"id": "text", "topics": ["text"]}. A list has its element's type in brackets; the
/// fields of a struct are in their order.
using nlohmann::ordered_json;

inline ordered_json list_of(const ordered_json &type) { return ordered_json::array({type}); }

/// Returns the type of a string that holds a frame.
inline ordered_json frame_of(const ordered_json &type) { return {{"(frame)", type}}; }

/// Returns the type of a list of 0 or 1 elements, which is read as null or the element.
inline ordered_json optional_of(const ordered_json &type) { return {{"(optional)", type}}; }

inline json read(const std::string &bytes, const ordered_json &type);
inline json read_record_frame(const std::string &bytes);

inline json read(Output &frame, const ordered_json &type) {
    json value;
    if (type.is_object() && !type.contains("(frame)") && !type.contains("(optional)")) {
        for (const auto &[name, field] : type.items()) {
            value[name] = read(frame, field);
        }
        return value;
    }
    const std::int64_t number = *frame.read<std::int64_t>();
    if (type.is_array()) {
        value = json::array();
        for (std::int64_t i = 0; i < number; ++i) {
            value.push_back(read(frame, type[0]));
        }
    } else if (type == "number") {
        value = number;
    } else if (type == "truth") {
        value = number == 1;
    } else if (type == "order") {
        value = json{"partition", "key"}.at(static_cast<std::size_t>(number - EB_EVENT_BY_PARTITION));
    } else if (type.contains("(frame)")) {
        value = read(frame.read_text(number), type["(frame)"]);
    } else if (type.contains("(optional)")) {
        value = number == 0 ? json() : read(frame, type["(optional)"]);
    } else if (type == "record") {
        value = read_record_frame(frame.read_text(number));
    } else if (type == "int32s") {
        const auto *numbers = frame.read<std::int32_t>(number + number % 2);
        value = std::vector(numbers, numbers + number);
    } else if (number >= 0) { // otherwise null
        const std::string string = frame.read_text(number);
        frame.read<char>(-number & 7);
        value = type == "bytes" ? bytes(string) : text(string);
    }
    return value;
}

inline json read(const std::string &bytes, const ordered_json &type) {
    Output frame(bytes);
    json value = read(frame, type);
    if (!frame.ended()) {
        throw Misuse("the length of a frame differs from that of its fields: " + type.dump());
    }
    return value;
}

/// Reads the frame "attributes" of a record.
inline json read_attributes(const std::string &bytes) {
    static const ordered_json type =
        ordered_json::parse(R"({"time": "number", "key": "text", "headers": [{"name": "text", "value": "text"}]})");
    Output frame(bytes);
    json attributes = read(frame, type);
    if (!frame.ended()) {
        attributes["id"] = read(frame, ordered_json("text"));
    }
    for (json &header : attributes["headers"]) {
        header = json::array({header["name"], header["value"]});
    }
    return attributes;
}

/// Reads the frame "consumer_record".
inline json read_record_frame(const std::string &bytes) {
    static const ordered_json type = ordered_json::parse(R"({"topic": "text", "partition": "number", "offset": "number",
        "payload": "text", "attributes": "bytes", "attempt": "number", "delivery": "number"})");
    json record = read(bytes, type);
    const String attributes(record["attributes"]);
    record.erase("attributes");
    if (attributes.size() > 0) {
        record["attributes"] = read_attributes(attributes.bytes());
    }
    return record;
}

/// Reads the payload and the attributes of a record. Returns all its fields except the number of the delivery.
inline json read_record_fields(const eb_event_consumer_record &r, Output &output, const json &topic) {
    json record = {{"topic", topic},
                   {"partition", r.partition},
                   {"offset", r.offset},
                   {"payload", text(output.read_text(r.payload_len))},
                   {"attempt", r.attempt}};
    if (r.attributes_len > 0) {
        record["attributes"] = read_attributes(output.read_text(r.attributes_len));
    }
    return record;
}

template <const ordered_json &type>
json decoded(std::int64_t, Output &output, const json &) {
    return read(output, type);
}

} // namespace adapter
