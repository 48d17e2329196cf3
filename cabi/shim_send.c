/* shim_send.c - the functions that send, whose options and receipts can be NULL. Go checks the options and the
 * records while it copies them. */
#include "_cgo_export.h"
#include "shim.h"

#define CHECK(handle, argument, problem) SHIM_CHECK_ON(shim_go_event_##handle##_check, handle, argument, problem)
#define CHECK_STRING(handle, s) CHECK(handle, #s, shim_check_string(s, s##_len))

int64_t eb_event_send(uint64_t broker, const char *topic, int64_t topic_len, const char *payload, int64_t payload_len,
                      const eb_event_send_options *options, int64_t timeout_ms, eb_event_receipt *receipt) {
    SHIM_ENTER();
    CHECK_STRING(broker, topic);
    CHECK_STRING(broker, payload);
    CHECK(broker, "receipt", shim_check_optional(receipt));
    return shim_go_event_send(broker, SHIM_STRING(topic), SHIM_STRING(payload), (void *)options, timeout_ms, receipt);
}

int64_t eb_event_topic_send(uint64_t topic, const char *payload, int64_t payload_len,
                            const eb_event_send_options *options, int64_t timeout_ms, eb_event_receipt *receipt) {
    SHIM_ENTER();
    CHECK_STRING(topic, payload);
    CHECK(topic, "receipt", shim_check_optional(receipt));
    return shim_go_event_topic_send(topic, SHIM_STRING(payload), (void *)options, timeout_ms, receipt);
}

int64_t eb_event_start_send(uint64_t broker, const char *topic, int64_t topic_len, const char *payload,
                            int64_t payload_len, const eb_event_send_options *options, int64_t timeout_ms,
                            uint64_t *sender) {
    SHIM_ENTER();
    CHECK_STRING(broker, topic);
    CHECK_STRING(broker, payload);
    CHECK(broker, "sender", shim_check_pointer(sender, 8));
    return shim_go_event_start_send(broker, SHIM_STRING(topic), SHIM_STRING(payload), (void *)options, timeout_ms,
                                    sender);
}

int64_t eb_event_send_many(uint64_t broker, const char *topic, int64_t topic_len,
                           const eb_event_producer_record *records, int64_t count, int64_t timeout_ms,
                           eb_event_receipt *receipts) {
    SHIM_ENTER();
    CHECK_STRING(broker, topic);
    CHECK(broker, "records", shim_check_array(records, count));
    CHECK(broker, "count", shim_check_size(count));
    CHECK(broker, "receipts", shim_check_optional(receipts));
    return shim_go_event_send_many(broker, SHIM_STRING(topic), (void *)records, count, timeout_ms, receipts);
}

int64_t eb_event_start_send_many(uint64_t broker, const char *topic, int64_t topic_len,
                                 const eb_event_producer_record *records, int64_t count, int64_t timeout_ms,
                                 uint64_t *sender) {
    SHIM_ENTER();
    CHECK_STRING(broker, topic);
    CHECK(broker, "records", shim_check_array(records, count));
    CHECK(broker, "count", shim_check_size(count));
    CHECK(broker, "sender", shim_check_pointer(sender, 8));
    return shim_go_event_start_send_many(broker, SHIM_STRING(topic), (void *)records, count, timeout_ms, sender);
}
