/* eb_event_consumer_next settles and waits; what wakes a thread that waits; buffers that are too small. */
#include "check.h"

#include <pthread.h>

/* One more record than the buffer has room for. */
enum { ROOM = sizeof(eb_event_consumer_record) + EB_EVENT_DEFAULT_PAYLOAD + EB_EVENT_MIN_ATTRIBUTES, PARTITIONS = 64 };

static int64_t buf[ROOM / 8];

/* A thread that rejects the only record and waits for the next one. */
struct worker {
    uint64_t broker, consumer;
    eb_event_settlement done;
    int64_t taken;
    pthread_t thread;
};

static void *work(void *argument) {
    struct worker *w = argument;
    int64_t own[ROOM / 8];
    w->taken = eb_event_consumer_next(w->consumer, &w->done, 1, 1, -1, own, sizeof own);
    return NULL;
}

/* Returns when the thread has settled the record, after which it waits. */
static void start(struct worker *w) {
    int32_t partition;
    w->broker = broker_with_topic(1, 1);
    w->consumer = consumer_of(topic_of(w->broker));
    CHECK_EQ(eb_event_consumer_join(w->consumer, &partition, 1), 1);
    CHECK_EQ(eb_event_publish(w->broker, S("t"), 0, S("first")), 0);
    CHECK_EQ(eb_event_consumer_next(w->consumer, NULL, 0, 1, -1, buf, sizeof buf), 1);
    w->done = (eb_event_settlement){.delivery = 1, .outcome = EB_EVENT_REJECT};
    CHECK_EQ(pthread_create(&w->thread, NULL, work, w), 0);
    while (eb_event_failures(w->broker, S("t"), S("g"), buf, sizeof buf) == 0)
        usleep(100);
}

static void finish(struct worker *w, int64_t taken) {
    CHECK_EQ(pthread_join(w->thread, NULL), 0);
    CHECK_EQ(w->taken, taken);
    CHECK_EQ(w->done.result, 1);
}

static void waking(void) {
    struct worker w;
    start(&w);
    CHECK_EQ(eb_event_publish(w.broker, S("t"), 0, S("second")), 1);
    finish(&w, 1);

    start(&w);
    CHECK_EQ(eb_event_consumer_leave(w.consumer), 1);
    finish(&w, 0);
    CHECK_REFUSES(eb_event_consumer_next(w.consumer, NULL, 0, 1, -1, buf, sizeof buf), "member");

    start(&w);
    CHECK_EQ(eb_event_delete_topic(w.broker, S("t")), 1);
    finish(&w, 0);
    CHECK_REFUSES(eb_event_consumer_next(w.consumer, NULL, 0, 1, -1, buf, sizeof buf), "topic");

    start(&w);
    CHECK_EQ(eb_event_consumer_close(w.consumer), EB_OK);
    finish(&w, 0);

    start(&w);
    CHECK_EQ(eb_event_close(w.broker), EB_OK);
    finish(&w, 0);
    CHECK_EQ(eb_event_consumer_next(w.consumer, NULL, 0, 1, -1, buf, sizeof buf), EB_CLOSED);
    CHECK_EQ(eb_event_consumer_next(w.consumer, NULL, 0, 1, -1, buf, 8), EB_CLOSED);
}

/* Without room for the longest payload, nothing happens. Otherwise the records that do not fit come later. */
static void buffers(void) {
    static char payload[EB_EVENT_DEFAULT_PAYLOAD];
    int32_t partitions[PARTITIONS];
    eb_event_settlement done[PARTITIONS] = {0};
    const eb_event_consumer_record *record = (const eb_event_consumer_record *)buf;
    uint64_t broker = broker_with_topic(1, PARTITIONS);
    uint64_t consumer = consumer_of(topic_of(broker));
    memset(payload, 'x', sizeof payload);
    CHECK_EQ(eb_event_consumer_join(consumer, partitions, PARTITIONS), PARTITIONS);
    for (int p = 0; p < PARTITIONS; p++)
        CHECK_EQ(eb_event_publish(broker, S("t"), p, payload, sizeof payload), 0);
    for (int p = 0; p < PARTITIONS; p++) {
        const int64_t settled = p == 0 ? 0 : 1;
        CHECK_EQ(eb_event_consumer_next(consumer, done, settled, 64, -1, buf, ROOM - 1), EB_BUFFER_TOO_SMALL);
        CHECK_EQ(eb_needed(), ROOM);
        CHECK_EQ(eb_event_consumer_next(consumer, done, settled, 64, -1, buf, ROOM), 1);
        CHECK_EQ(done[0].result, settled);
        CHECK_EQ(record->partition, p);
        CHECK_EQ(record->payload_len, sizeof payload);
        CHECK(memcmp(record + 1, payload, sizeof payload) == 0);
        done[0] = (eb_event_settlement){.partition = p, .delivery = record->delivery};
    }
    CHECK_EQ(eb_event_consumer_next(consumer, done, 1, 0, -1, buf, 0), 0); /* takes nothing, so it needs no buffer */
    CHECK_EQ(done[0].result, 1);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

static void arguments(void) {
    eb_event_settlement done[1025];
    int32_t partition;
    uint64_t broker = broker_with_topic(1, 1);
    uint64_t consumer = consumer_of(topic_of(broker));
    CHECK_EQ(eb_event_consumer_join(consumer, &partition, 1), 1);
    for (int i = 0; i < 1025; i++)
        done[i] = (eb_event_settlement){.delivery = 1};
    CHECK_EQ(eb_event_consumer_next(consumer, done, 1024, 1, 0, buf, sizeof buf), 0);
    CHECK_REFUSES(eb_event_consumer_next(consumer, done, 1025, 1, 0, buf, sizeof buf), "settlements");
    CHECK_REFUSES(eb_event_consumer_next(consumer, done, INT64_MAX, 1, 0, buf, sizeof buf), "settlements");
    CHECK_REFUSES(eb_event_consumer_next(consumer, done, 1, 65, 0, buf, sizeof buf), "max_records");
    CHECK_REFUSES(eb_event_consumer_next(consumer, done, 1, 1, -2, buf, sizeof buf), "timeout");
    CHECK_REFUSES(eb_event_consumer_next(consumer, done, 1, 1, INT64_MIN, buf, sizeof buf), "timeout");
    CHECK_REFUSES(eb_event_consumer_next(consumer, done, 1, 1, INT64_MAX, buf, sizeof buf), "timeout");
    CHECK_REFUSES(eb_event_consumer_next_at(consumer, done, 1, 1, INT64_MIN, buf, sizeof buf), "now");
    CHECK_REFUSES(eb_event_consumer_next_at(consumer, done, 1, 1, INT64_MAX, buf, sizeof buf), "now");
    CHECK_REFUSES(eb_event_consumer_next_at(consumer, done, 1, 1, INT64_C(-62135596800000), buf, sizeof buf), "now");
    const int64_t outcomes[] = {-1, 5, INT64_MIN, INT64_MAX, INT64_C(1) << 32};
    for (size_t i = 0; i < sizeof outcomes / sizeof *outcomes; i++) {
        done[0].outcome = outcomes[i];
        CHECK_REFUSES(eb_event_consumer_next(consumer, done, 1, 1, 0, buf, sizeof buf), "settlements");
    }
    done[0] = (eb_event_settlement){.delivery = 1, .rest_ms = INT64_MAX};
    CHECK_REFUSES(eb_event_consumer_next(consumer, done, 1, 1, 0, buf, sizeof buf), "settlements");
    uint64_t revoked = 2;
    uint64_t assigned = 3;
    CHECK_EQ(eb_event_consumer_leave(consumer), 1);
    CHECK_REFUSES(eb_event_consumer_next_rebalance(consumer, 0, &revoked, &assigned), "member");
    CHECK(revoked == 2 && assigned == 3);
    CHECK_EQ(eb_event_close(broker), EB_OK);
    CHECK_EQ(eb_event_consumer_next(consumer, done, 1, 65, 0, buf, sizeof buf), EB_CLOSED);
}

/* The count is refused before it is used. */
static void wrong_counts(void) {
    const uint64_t broker = broker_with_topic(1, 1);
    const int64_t deliveries[] = {1};
    CHECK_REFUSES(eb_event_redeliver(broker, S("t"), S("g"), deliveries, INT64_MAX), "deliveries");
    CHECK_REFUSES(eb_event_discard(broker, S("t"), S("g"), deliveries, INT64_MAX), "deliveries");
    CHECK_EQ(eb_event_discard(broker, S("t"), S("g"), deliveries, 1), 0);
}

static void wrong_times(void) {
    const uint64_t broker = broker_with_topic(1, 1);
    const int64_t times[] = {-2, INT64_MIN, INT64_MAX, INT64_C(-62135596800000)}; /* the last is the zero time of Go */
    eb_event_settlement done = {.delivery = 1};
    uint64_t partitions;
    CHECK_EQ(eb_event_join_with(broker, S("t"), S("g"), S("m"), NULL, &partitions), EB_OK);
    for (size_t i = 0; i < sizeof times / sizeof *times; i++)
        CHECK_REFUSES(eb_event_settle_with(broker, S("t"), S("g"), S("m"), &done, S(""), times[i]), "now");
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

int main(void) {
    wrong_times();
    wrong_counts();
    waking();
    buffers();
    arguments();
    return 0;
}
