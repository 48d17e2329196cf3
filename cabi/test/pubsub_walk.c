/* A walk: the program takes the deliveries of a drain one by one. */
#include "check.h"

#include <pthread.h>

/* Takes the next delivery of the walk, which must have this offset, and returns its token. */
static uint64_t take(uint64_t walk, int64_t offset) {
    struct delivery d;
    CHECK_EQ(eb_pubsub_next(walk, &d, sizeof d), 1);
    CHECK_EQ(d.header.offset, offset);
    return d.header.token;
}

/* Returns a walk over three messages of the members a and b of a group, whose cookies are 1 and 2. */
static uint64_t walk_over_group(uint64_t broker) {
    const eb_pubsub_subscription in_group = {sizeof in_group, S("g"), EB_PUBSUB_DROP, 0};
    uint64_t walk = 0;
    CHECK_EQ(eb_pubsub_subscribe(broker, S("t"), S("a"), 1, &in_group, NULL), EB_OK);
    CHECK_EQ(eb_pubsub_subscribe(broker, S("t"), S("b"), 2, &in_group, NULL), EB_OK);
    for (int i = 0; i < 3; i++)
        CHECK_EQ(eb_pubsub_publish(broker, S("t"), S("x")), i);
    CHECK_EQ(eb_pubsub_drain(broker, &walk), EB_OK);
    return walk;
}

static void *confirm(void *argument) {
    struct delivery *d = argument;
    CHECK_EQ(eb_pubsub_confirm(d->header.token, d, sizeof *d), 2);
    return NULL;
}

static void confirm_takes_the_next_delivery(void) {
    struct delivery d;
    pthread_t other;
    const uint64_t broker = pubsub_broker_with_topic(EB_PUBSUB_SYNCHRONOUS, 1);
    const uint64_t walk = walk_over_group(broker);
    const uint64_t token = take(walk, 0);
    CHECK_REFUSES(eb_pubsub_confirm(token, NULL, sizeof d), "buf");
    CHECK_REFUSES(eb_pubsub_confirm(token, &d, -1), "cap");
    CHECK_EQ(eb_pubsub_confirm(token, &d, sizeof d.header + 1), 1); /* the next one does not fit */
    CHECK_EQ(eb_pubsub_confirm(token, &d, sizeof d), EB_CLOSED);

    d.header.token = take(walk, 1);
    CHECK_EQ(pthread_create(&other, NULL, confirm, &d), 0);
    CHECK_EQ(pthread_join(other, NULL), 0);
    CHECK(d.header.offset == 2 && d.header.cookie == 1);
    CHECK_EQ(eb_pubsub_offset(broker, S("t"), S("a")), 2);
    CHECK_EQ(eb_pubsub_close(broker, 0), EB_TIMED_OUT); /* the other thread is inside the handler, not this one */
    CHECK_EQ(eb_pubsub_confirm(d.header.token, &d, sizeof d), 1);
    CHECK_EQ(eb_pubsub_end(walk), EB_OK);
    CHECK_EQ(eb_pubsub_close(broker, 0), EB_OK);
}

/* Begins a walk over this many messages in a new broker, and confirms up to the offset. The payload of message i has
 * i % 500 bytes. The library reads ahead from the first confirmation on. */
static uint64_t walk_to(int64_t offset, int count, struct delivery *d, uint64_t *walk) {
    static const char payload[500];
    const uint64_t broker = pubsub_broker_with_topic(EB_PUBSUB_SYNCHRONOUS, 2);
    CHECK_EQ(eb_pubsub_subscribe(broker, S("t"), S("n"), 1, NULL, NULL), EB_OK);
    for (int i = 0; i < count; i++)
        CHECK_EQ(eb_pubsub_publish(broker, S("t"), payload, i % 500), i);
    CHECK_EQ(eb_pubsub_drain(broker, walk), EB_OK);
    d->header.token = take(*walk, 0);
    for (int64_t i = 1; i <= offset; i++) {
        confirm(d);
        CHECK(d->header.offset == i && d->header.payload_len == i % 500);
        CHECK(d->header.attempt == 1 && d->header.cookie == 1 && d->text[0] == 't');
    }
    return broker;
}

static void calls_between_confirmations(void) {
    enum { WALKS = 40 }; /* more than can read ahead at once */
    static struct delivery all[WALKS];
    uint64_t brokers[WALKS], walks[WALKS];
    pthread_t other;
    for (int i = 0; i < WALKS; i++)
        brokers[i] = walk_to(5, 20, &all[i], &walks[i]);
    for (int i = 0; i < WALKS; i++) {
        struct delivery *d = &all[i];
        const uint64_t token = d->header.token;
        switch (i % 7) {
        case 0:
            CHECK_EQ(eb_pubsub_seek(brokers[i], S("t"), S("n"), 2), 1);
            confirm(d);
            CHECK_EQ(d->header.offset, 2);
            CHECK_EQ(eb_pubsub_settle(token, EB_PUBSUB_NOT_CALLED, NULL, 0), 1);
            break;
        case 1:
            CHECK_EQ(eb_pubsub_unsubscribe(brokers[i], S("t"), S("n")), 1);
            CHECK_EQ(eb_pubsub_confirm(token, d, sizeof *d), 1);
            break;
        case 2:
            CHECK_EQ(eb_pubsub_close(brokers[i], 0), EB_OK);
            CHECK_EQ(eb_pubsub_confirm(token, d, sizeof *d), 1);
            break;
        case 3:
            CHECK_EQ(eb_pubsub_end(walks[i]), EB_OK);
            CHECK_EQ(eb_pubsub_confirm(token, d, sizeof *d), 1);
            break;
        case 4:
            CHECK_EQ(eb_pubsub_settle(token, EB_PUBSUB_FAILED, NULL, 0), 1);
            CHECK_EQ(eb_pubsub_offset(brokers[i], S("t"), S("n")), 5);
            break;
        case 5:
            CHECK_EQ(eb_pubsub_confirm(token, d, sizeof d->header + 1 + 5), 1); /* one byte too few */
            CHECK_EQ(eb_pubsub_offset(brokers[i], S("t"), S("n")), 6);
            break;
        default:
            CHECK_EQ(pthread_create(&other, NULL, confirm, d), 0);
            CHECK_EQ(pthread_join(other, NULL), 0);
            CHECK_EQ(d->header.offset, 6);
            CHECK_EQ(eb_pubsub_settle(token, EB_PUBSUB_CONFIRMED, NULL, 0), 1);
        }
        CHECK_EQ(eb_pubsub_confirm(token, d, sizeof *d), EB_CLOSED);
        CHECK_EQ(eb_pubsub_end(walks[i]), EB_OK);
        CHECK_EQ(eb_pubsub_close(brokers[i], 0), EB_OK);
    }
}

enum { MANY = 50000 };
static int64_t reached; /* the offset of the last delivery that the walk has returned */

/* The offset is always that of the running handler. */
static void *watch_offset(void *broker) {
    for (int64_t offset = 0; offset < MANY - 1;) {
        const int64_t before = __atomic_load_n(&reached, __ATOMIC_SEQ_CST);
        offset = eb_pubsub_offset(*(uint64_t *)broker, S("t"), S("n"));
        CHECK(before <= offset && offset <= __atomic_load_n(&reached, __ATOMIC_SEQ_CST) + 1);
    }
    return NULL;
}

static void another_thread_sees_each_confirmation(void) {
    struct delivery d;
    uint64_t walk = 0;
    pthread_t other;
    uint64_t broker = walk_to(reached = 2000, MANY, &d, &walk);
    CHECK_EQ(pthread_create(&other, NULL, watch_offset, &broker), 0);
    while (d.header.offset < MANY - 1) {
        confirm(&d);
        CHECK_EQ(d.header.offset, __atomic_add_fetch(&reached, 1, __ATOMIC_SEQ_CST));
    }
    CHECK_EQ(pthread_join(other, NULL), 0);
    CHECK_EQ(eb_pubsub_confirm(d.header.token, &d, sizeof d), 1);
    CHECK_EQ(eb_pubsub_end(walk), EB_OK);
    CHECK_EQ(eb_pubsub_close(broker, 0), EB_OK);
}

static void a_handler_is_not_called(void) {
    eb_log log;
    struct delivery d;
    const uint64_t broker = pubsub_broker_with_topic(EB_PUBSUB_SYNCHRONOUS, 1);
    const uint64_t walk = walk_over_group(broker);
    const uint64_t token = take(walk, 0);
    CHECK_EQ(eb_pubsub_unsubscribe(broker, S("t"), S("a")), 1);
    CHECK_EQ(eb_next_log(0, &log), 0);
    CHECK_EQ(eb_pubsub_settle(token, EB_PUBSUB_NOT_CALLED, NULL, 0), 1);
    CHECK_EQ(eb_next_log(0, &log), 0); /* no attempt has failed */
    CHECK_EQ(eb_next_log(0, NULL), -1);

    CHECK_EQ(eb_pubsub_next(walk, &d, sizeof d), 1);
    CHECK(d.header.cookie == 2 && d.header.offset == 0 && d.header.attempt == 1);
    CHECK_EQ(eb_pubsub_settle(d.header.token, EB_PUBSUB_NOT_CALLED, NULL, 0), 1);
    CHECK_EQ(eb_pubsub_next(walk, &d, sizeof d), 0);       /* b still exists, so its turn ends */
    CHECK_EQ(eb_pubsub_offset(broker, S("t"), S("b")), 0); /* the only attempt would have left a dead letter */
    CHECK_EQ(eb_pubsub_end(walk), EB_OK);
    CHECK_EQ(eb_pubsub_close(broker, 0), EB_OK);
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
    CHECK_REFUSES(eb_pubsub_settle(token, EB_PUBSUB_NOT_CALLED + 1, NULL, 0), "outcome");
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
    confirm_takes_the_next_delivery();
    a_handler_is_not_called();
    calls_between_confirmations();
    another_thread_sees_each_confirmation();
    return 0;
}
