/* eb_event_send_many and its senders. The cases test the rules of a batch, and frames.c malformed frames. */
#include "check.h"

#include <pthread.h>

/* A frame of records. */
struct frame {
    int64_t words[64], used, count;
};

#define FRAME(f) (f).words, 8 * (f).used, (f).count

static void add_string(struct frame *f, const char *text) {
    const int64_t len = (int64_t)strlen(text);
    f->words[f->used++] = len;
    memcpy(f->words + f->used, text, (size_t)len);
    f->used += (len + 7) / 8;
}

static void add_record(struct frame *f, const char *payload, const char *key) {
    f->words[f->used++] = -1; /* the key chooses the partition */
    add_string(f, payload);
    f->words[f->used++] = EB_EVENT_NOW;
    add_string(f, key);
    f->words[f->used++] = 0; /* headers */
    f->count++;
}

static struct frame batch;
static eb_event_position positions[3];

/* The topic has room for one of the two records of the batch. */
static uint64_t almost_full(void) {
    int64_t buf[16];
    int32_t partition;
    const uint64_t broker = broker_with_topic(2, 1);
    CHECK_EQ(eb_event_join(broker, S("t"), S("g"), S("m"), &partition, 1), 1);
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("first")), 0);
    CHECK_EQ(eb_event_poll(broker, S("t"), S("g"), S("m"), 1, buf, sizeof buf), 1);
    for (int i = 0; i < 3; i++)
        positions[i].offset = 42;
    return broker;
}

static void make_room(uint64_t broker) { CHECK_EQ(eb_event_ack(broker, S("t"), S("g"), S("m"), 0, 0), 1); }

/* Nothing is published, and positions does not change. */
static void refusals(void) {
    static const int64_t null_payload[] = {-1, 0, 7, 0, 0, -1, -1, 7, 0, 0};
    static const int64_t null_name[] = {-1, 0, 7, 0, 1, -1, 0};
    const uint64_t broker = almost_full();
    CHECK_FAILS(eb_event_send_many(broker, S("t"), null_payload, sizeof null_payload, 2, 0, positions),
                EB_INVALID_ARGUMENT, "invalid argument: records: payload of record 1: is null");
    CHECK_REFUSES(eb_event_send_many(broker, S("t"), null_name, sizeof null_name, 1, 0, positions), "records");
    const int64_t counts[] = {0, 1, 3, EB_EVENT_MAX_BATCH + 1, INT64_MAX};
    for (size_t i = 0; i < sizeof counts / sizeof *counts; i++)
        CHECK_REFUSES(eb_event_send_many(broker, S("t"), batch.words, 8 * batch.used, counts[i], 0, positions),
                      "records");
    CHECK_REFUSES(eb_event_send_many(broker, S("t"), FRAME(batch), -2, positions), "timeout");
    CHECK_REFUSES(eb_event_sender_many(broker, S("other"), FRAME(batch), &(uint64_t){0}), "topic");
    CHECK_EQ(eb_event_send_many(broker, S("t"), FRAME(batch), 1, positions), EB_FULL);
    CHECK_EQ(eb_event_send_many(broker, S("t"), "", 0, 0, 0, positions), EB_OK);
    CHECK_EQ(positions[0].offset, 42);
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("x")), 1);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

static void *send_batch(void *topic) {
    CHECK_EQ(eb_event_topic_send_many(*(uint64_t *)topic, FRAME(batch), -1, positions), EB_OK);
    return NULL;
}

static void waiting(void) {
    pthread_t thread;
    const uint64_t broker = almost_full();
    uint64_t topic = topic_of(broker);
    CHECK_EQ(pthread_create(&thread, NULL, send_batch, &topic), 0);
    make_room(broker);
    CHECK_EQ(pthread_join(thread, NULL), 0);
    CHECK(positions[0].offset == 1 && positions[1].offset == 2 && positions[2].offset == 42);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

static void senders(void) {
    int64_t buf[16];
    uint64_t stopped, sender, other;
    struct frame changed = batch;
    struct frame later = {0};
    const uint64_t broker = almost_full();
    CHECK_EQ(eb_event_sender_many(broker, S("t"), FRAME(batch), &stopped), EB_OK);
    CHECK_EQ(eb_event_sender_many(broker, S("t"), FRAME(changed), &sender), EB_OK);
    memset(changed.words, 0, sizeof changed.words); /* the library has a copy, which later calls leave alone */
    add_record(&later, "a lamp", "cem");
    CHECK_EQ(eb_event_sender_many(broker, S("t"), FRAME(later), &other), EB_OK);
    CHECK_EQ(eb_event_sender_stop_many(stopped, positions, 2), EB_FULL);
    CHECK_EQ(eb_event_sender_stop_many(stopped, positions, 2), EB_CLOSED);
    CHECK_EQ(eb_event_sender_wait(sender, 1), 0);
    make_room(broker);
    CHECK_EQ(eb_event_sender_wait(sender, -1), 1);
    CHECK_EQ(eb_event_sender_stop_many(sender, positions, 1), 2); /* the array is too short for the second */
    CHECK(positions[0].offset == 1 && positions[1].offset == 42);
    CHECK_EQ(eb_event_sender_stop(other, &positions[0].offset), EB_FULL);
    CHECK_EQ(eb_event_poll(broker, S("t"), S("g"), S("m"), 1, buf, sizeof buf), 1);
    CHECK(memcmp((const eb_event_record *)buf + 1, "a book", 6) == 0);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

int main(void) {
    add_record(&batch, "a book", "ann");
    add_record(&batch, "a pen", "");
    refusals();
    waiting();
    senders();
    return 0;
}
