/* A walk: the program takes the deliveries of a drain one by one. */
#include "check.h"

/* Takes the next delivery of the walk, which must have this offset, and returns its token. */
static uint64_t take(uint64_t walk, int64_t offset) {
    struct delivery d;
    CHECK_EQ(eb_pubsub_next(walk, &d, sizeof d), 1);
    CHECK_EQ(d.header.offset, offset);
    return d.header.token;
}

int main(void) {
    struct delivery d;
    uint64_t broker = pubsub_broker_with_topic(EB_PUBSUB_SYNCHRONOUS, 1);
    uint64_t outer = 0;
    uint64_t inner = 0;
    CHECK_EQ(eb_pubsub_subscribe(broker, S("t"), S("n"), 1, NULL, NULL), EB_OK);
    for (int i = 0; i < 3; i++)
        CHECK_EQ(eb_pubsub_publish(broker, S("t"), S("x")), i);
    CHECK_EQ(eb_pubsub_drain(broker, &outer), EB_OK);
    uint64_t token = take(outer, 0);
    CHECK_REFUSES(eb_pubsub_next(outer, &d, sizeof d), "walk"); /* settle first */
    CHECK_EQ(eb_pubsub_drain(broker, &inner), EB_OK);
    CHECK_EQ(eb_pubsub_next(inner, &d, sizeof d), 0); /* the outer walk serves the subscription */
    CHECK_EQ(eb_pubsub_next(inner, &d, sizeof d), EB_CLOSED);
    CHECK_REFUSES(eb_pubsub_settle(token, EB_PUBSUB_FILTERED + 1, NULL, 0), "outcome");
    CHECK_REFUSES(eb_pubsub_settle(token, INT64_C(1) << 32, NULL, 0), "outcome");
    CHECK_EQ(eb_pubsub_settle(token, EB_PUBSUB_CONFIRMED, NULL, 0), 1);
    CHECK_EQ(eb_pubsub_settle(token, EB_PUBSUB_CONFIRMED, NULL, 0), EB_CLOSED);

    token = take(outer, 1);
    CHECK_EQ(eb_pubsub_end(outer), EB_OK);
    CHECK_EQ(eb_pubsub_end(outer), EB_OK);
    CHECK_EQ(eb_pubsub_next(outer, &d, sizeof d), EB_CLOSED);
    CHECK_EQ(eb_pubsub_settle(token, EB_PUBSUB_CONFIRMED, (const char *)4096, 5), 1); /* text is not read */

    CHECK_EQ(eb_pubsub_drain(broker, &outer), EB_OK);
    token = take(outer, 2);
    /* Inside a handler, these calls do not wait. */
    CHECK_EQ(eb_pubsub_wait_idle(broker, -1), EB_TIMED_OUT);
    CHECK_EQ(eb_pubsub_close(broker, 1000000), EB_OK);
    CHECK_EQ(eb_pubsub_settle(token, EB_PUBSUB_CONFIRMED, NULL, 0), 1);
    CHECK_EQ(eb_pubsub_next(outer, &d, sizeof d), EB_CLOSED);
    CHECK_EQ(eb_pubsub_close(broker, 0), EB_OK);
    return 0;
}
