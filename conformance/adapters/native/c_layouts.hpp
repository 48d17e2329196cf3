// c_layouts.hpp - the frames that grow.
// Generated from the Go structs by cabi/generate; do not edit.
// clang-format off
#pragma once

#include "c_frame.hpp"

namespace adapter::layout {

inline const ordered_json history = {
    {"duration", "number"},
    {"max_bytes", "number"},
    {"records", "number"},
    {"bytes", "number"},
    {"oldest", list_of("number")},
    {"since", "number"},
};

inline const ordered_json pending_record = {
    {"record", "record"},
    {"member", "text"},
    {"since", "number"},
    {"rests_until", "number"},
    {"reason", "text"},
};

inline const ordered_json group_status = {
    {"name", "text"},
    {"order", "order"},
    {"members", list_of("text")},
    {"lag", "number"},
    {"in_flight", "number"},
    {"retrying", "number"},
    {"dead_letters", "number"},
    {"oldest", "number"},
    {"since", "number"},
    {"acknowledged", "number"},
    {"failed", "number"},
    {"reason", "text"},
    {"failed_at", "number"},
    {"damaged", "number"},
    {"redeliveries", "number"},
    {"waiting_since", "number"},
    {"paused_since", "number"},
    {"replaying", "truth"},
    {"full_windows", "number"},
    {"held_back", "number"},
};

inline const ordered_json blocked = {
    {"by_bytes", "number"},
    {"by_batch", "number"},
    {"for_delays", "number"},
};

inline const ordered_json topic_status = {
    {"partitions", "number"},
    {"capacity", "number"},
    {"full", "number"},
    {"retained", "number"},
    {"sent", "number"},
    {"delayed", "number"},
    {"next_due", "number"},
    {"groups", list_of(frame_of(group_status))},
    {"blocked", frame_of(blocked)},
    {"ids", "number"},
    {"id_window", "number"},
    {"history", frame_of(history)},
    {"history_cut_at", "number"},
    {"used_bytes", "number"},
    {"broker_max_bytes", "number"},
    {"duplicates", "number"},
};

inline const ordered_json head_status = {
    {"offset", "number"},
    {"id", "text"},
    {"attempt", "number"},
    {"reason", "text"},
    {"member", "text"},
    {"since", "number"},
    {"rests_until", "number"},
};

inline const ordered_json group_record_status = {
    {"name", "text"},
    {"state", "text"},
    {"attempt", "number"},
    {"reason", "text"},
    {"delivery", "number"},
    {"waits_for", "text"},
    {"head", optional_of(frame_of(head_status))},
};

inline const ordered_json record_status = {
    {"state", "text"},
    {"partition", "number"},
    {"offset", "number"},
    {"due", "number"},
    {"groups", list_of(frame_of(group_record_status))},
    {"record", optional_of("record")},
};

inline const ordered_json problem = {
    {"kind", "text"},
    {"topic", "text"},
    {"group", "text"},
    {"text", "text"},
    {"advice", "text"},
    {"records", "number"},
    {"reason", "text"},
    {"record", optional_of(frame_of(pending_record))},
};

} // namespace adapter::layout
