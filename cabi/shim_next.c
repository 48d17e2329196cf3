/* shim_next.c - functions for workers that differ from those in shim_gen.c: settlements and buf can be NULL, and
 * eb_event_poller creates a handle. */
#include "_cgo_export.h"
#include "shim.h"

#define CHECK(argument, problem) SHIM_CHECK_ON(shim_go_event_consumer_check, consumer, argument, problem)
#define CHECK_NEXT()                                                                    \
    do {                                                                                \
        CHECK("count", shim_check_size(count));                                         \
        CHECK("settlements", count == 0 ? NULL : shim_check_pointer(settlements, 8));   \
        CHECK("buf", max_records == 0 && cap == 0 ? NULL : shim_check_pointer(buf, 8)); \
        CHECK("cap", shim_check_size(cap));                                             \
    } while (0)

int64_t eb_event_consumer_next(uint64_t consumer, eb_event_settlement *settlements, int64_t count, int64_t max_records,
                               int64_t timeout_ms, void *buf, int64_t cap) {
    SHIM_ENTER();
    CHECK_NEXT();
    return shim_go_event_consumer_next(consumer, settlements, count, max_records, timeout_ms, buf, cap);
}

int64_t eb_event_consumer_next_at(uint64_t consumer, eb_event_settlement *settlements, int64_t count,
                                  int64_t max_records, int64_t now_ms, void *buf, int64_t cap) {
    SHIM_ENTER();
    CHECK_NEXT();
    return shim_go_event_consumer_next_at(consumer, settlements, count, max_records, now_ms, buf, cap);
}

int64_t eb_event_poller(int64_t fd, uint64_t *poller) {
    SHIM_ENTER();
    SHIM_CHECK_ARGUMENT("poller", shim_check_pointer(poller, 8));
    return shim_go_event_poller(fd, poller);
}
