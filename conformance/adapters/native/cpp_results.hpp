// Code generated from package base by cabi/generate. DO NOT EDIT.
// It converts the results that can grow to values of the protocol.
// clang-format off
#pragma once

#include "cpp_fields.hpp"

namespace eventbroker {

inline void to_json(adapter::json &json, const TopicHistory &value) {
    json["duration"] = field_of(value.duration);
    json["max_bytes"] = field_of(value.max_bytes);
    json["records"] = field_of(value.records);
    json["bytes"] = field_of(value.bytes);
    json["oldest"] = field_of(value.oldest);
    json["since"] = field_of(value.since);
}

inline void to_json(adapter::json &json, const PendingRecord &value) {
    json["record"] = field_of(value.record);
    json["member"] = field_of(value.member);
    json["since"] = field_of(value.since);
    json["rests_until"] = field_of(value.rests_until);
    json["reason"] = field_of(value.reason);
}

inline void to_json(adapter::json &json, const GroupStatus &value) {
    json["name"] = field_of(value.name);
    json["order"] = field_of(value.order);
    json["members"] = field_of(value.members);
    json["lag"] = field_of(value.lag);
    json["in_flight"] = field_of(value.in_flight);
    json["retrying"] = field_of(value.retrying);
    json["dead_letters"] = field_of(value.dead_letters);
    json["oldest"] = field_of(value.oldest);
    json["since"] = field_of(value.since);
    json["acknowledged"] = field_of(value.acknowledged);
    json["failed"] = field_of(value.failed);
    json["reason"] = field_of(value.reason);
    json["failed_at"] = field_of(value.failed_at);
    json["damaged"] = field_of(value.damaged);
    json["redeliveries"] = field_of(value.redeliveries);
    json["waiting_since"] = field_of(value.waiting_since);
    json["paused_since"] = field_of(value.paused_since);
    json["replaying"] = field_of(value.replaying);
    json["full_windows"] = field_of(value.full_windows);
    json["held_back"] = field_of(value.held_back);
}

inline void to_json(adapter::json &json, const Blocked &value) {
    json["by_bytes"] = field_of(value.by_bytes);
    json["by_batch"] = field_of(value.by_batch);
    json["for_delays"] = field_of(value.for_delays);
}

inline void to_json(adapter::json &json, const TopicStatus &value) {
    json["partitions"] = field_of(value.partitions);
    json["capacity"] = field_of(value.capacity);
    json["full"] = field_of(value.full);
    json["retained"] = field_of(value.retained);
    json["sent"] = field_of(value.sent);
    json["delayed"] = field_of(value.delayed);
    json["next_due"] = field_of(value.next_due);
    json["groups"] = field_of(value.groups);
    json["blocked"] = field_of(value.blocked);
    json["ids"] = field_of(value.ids);
    json["id_window"] = field_of(value.id_window);
    json["history"] = field_of(value.history);
    json["history_cut_at"] = field_of(value.history_cut_at);
    json["used_bytes"] = field_of(value.used_bytes);
    json["broker_max_bytes"] = field_of(value.broker_max_bytes);
    json["duplicates"] = field_of(value.duplicates);
}

inline void to_json(adapter::json &json, const HeadStatus &value) {
    json["offset"] = field_of(value.offset);
    json["id"] = field_of(value.id);
    json["attempt"] = field_of(value.attempt);
    json["reason"] = field_of(value.reason);
    json["member"] = field_of(value.member);
    json["since"] = field_of(value.since);
    json["rests_until"] = field_of(value.rests_until);
}

inline void to_json(adapter::json &json, const GroupRecordStatus &value) {
    json["name"] = field_of(value.name);
    json["state"] = field_of(value.state);
    json["attempt"] = field_of(value.attempt);
    json["reason"] = field_of(value.reason);
    json["delivery"] = field_of(value.delivery);
    json["waits_for"] = field_of(value.waits_for);
    json["head"] = field_of(value.head);
}

inline void to_json(adapter::json &json, const RecordStatus &value) {
    json["state"] = field_of(value.state);
    json["partition"] = field_of(value.partition);
    json["offset"] = field_of(value.offset);
    json["due"] = field_of(value.due);
    json["groups"] = field_of(value.groups);
    json["record"] = field_of(value.record);
}

inline void to_json(adapter::json &json, const Problem &value) {
    json["kind"] = field_of(value.kind);
    json["topic"] = field_of(value.topic);
    json["group"] = field_of(value.group);
    json["text"] = field_of(value.text);
    json["advice"] = field_of(value.advice);
    json["records"] = field_of(value.records);
    json["reason"] = field_of(value.reason);
    json["record"] = field_of(value.record);
}

} // namespace eventbroker
