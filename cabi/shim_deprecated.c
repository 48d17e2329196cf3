/* shim_deprecated.c - the deprecated functions that take their arguments in a struct. */
#include "shim.h"

#define CHECK_CALL()                                              \
    do {                                                          \
        SHIM_ENTER();                                             \
        SHIM_CHECK_ARGUMENT("call", shim_check_pointer(call, 8)); \
    } while (0)

int64_t eb_event_topic_publish_packed(const eb_event_publish_call *call, const char *payload) {
    CHECK_CALL();
    return eb_event_topic_publish(call->topic, call->partition, payload, call->payload_len);
}

int64_t eb_event_consumer_poll_packed(const eb_event_poll_call *call) {
    CHECK_CALL();
    return eb_event_consumer_poll(call->consumer, call->max_records, (void *)(uintptr_t)call->buf, call->cap);
}

int64_t eb_event_consumer_ack_packed(const eb_event_settle_call *call) {
    CHECK_CALL();
    return eb_event_consumer_ack(call->consumer, call->partition, call->offset);
}

int64_t eb_event_consumer_retry_packed(const eb_event_settle_call *call) {
    CHECK_CALL();
    return eb_event_consumer_retry(call->consumer, call->partition, call->offset);
}
