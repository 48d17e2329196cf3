// cpp_assign.cpp - eventbroker::assign.
#include "values.hpp"

#include <eventbroker/assign.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace eventbroker::assign {
namespace {

using adapter::json;

std::string string(const json &value) { return adapter::String(value).bytes(); }

/// Reads a field that may be null or missing.
std::optional<std::string> optional_string(const json &object, const char *name) {
    const json value = object.value(name, json());
    return value.is_null() ? std::nullopt : std::optional(string(value));
}

std::vector<std::string> strings(const json &list) {
    std::vector<std::string> values;
    for (const json &value : list) {
        values.push_back(string(value));
    }
    return values;
}

std::vector<json> texts(const std::vector<std::string> &values) {
    std::vector<json> list;
    for (const std::string &value : values) {
        list.push_back(adapter::text(value));
    }
    return list;
}

} // namespace

static void to_json(json &value, const TopicPartitions &t) {
    value = {{"topic", adapter::text(t.topic)}, {"partitions", t.partitions}};
}

static void from_json(const json &value, TopicPartitions &t) {
    t = {string(value.at("topic")), value.at("partitions")};
}

static void to_json(json &value, const Subscription &s) {
    value = {{"version", s.version},
             {"topics", texts(s.topics)},
             {"user_data", s.user_data ? adapter::bytes(*s.user_data) : json()},
             {"owned_partitions", s.owned_partitions},
             {"generation_id", s.generation_id},
             {"rack_id", s.rack_id ? adapter::text(*s.rack_id) : json()}};
}

static void from_json(const json &value, Subscription &s) {
    s = {value.at("version"),          strings(value.at("topics")), optional_string(value, "user_data"),
         value.at("owned_partitions"), value.at("generation_id"),   optional_string(value, "rack_id")};
}

static void to_json(json &value, const Assignment &a) {
    value = {{"version", a.version},
             {"partitions", a.partitions},
             {"user_data", a.user_data ? adapter::bytes(*a.user_data) : json()}};
}

static void from_json(const json &value, Assignment &a) {
    a = {value.at("version"), value.at("partitions"), optional_string(value, "user_data")};
}

static void from_json(const json &value, Member &m) {
    m = {string(value.at("id")), strings(value.at("topics")), optional_string(value, "instance_id")};
}

} // namespace eventbroker::assign

namespace adapter {
namespace {

using namespace eventbroker::assign;

template <typename Message>
json decode(NoBroker &, const json &call, Span &) {
    return Message::decode(String(call.at(1)).bytes());
}

template <typename Message>
json encode(NoBroker &, const json &call, Span &) {
    return bytes(call.at(1).get<Message>().encode());
}

const Operations<NoBroker> assign_operations = {
    {"decode_subscription", decode<Subscription>},
    {"encode_subscription", encode<Subscription>},
    {"decode_assignment", decode<Assignment>},
    {"encode_assignment", encode<Assignment>},
    {"range_assign",
     [](NoBroker &, const json &call, Span &) -> json {
         return range_assign(call.at(1).get<std::map<std::string, std::int64_t>>(), call.at(2));
     }},
};

} // namespace

const Construct assign = system(assign_operations);

} // namespace adapter
