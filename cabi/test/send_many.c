/* eb_event_send_many and its senders. The cases test the rules of a batch, and send_options.c wrong records. */
#include "check.h"

#include <pthread.h>

static const eb_event_send_options by_ann = {.size = sizeof by_ann, .key = S("ann")};
static const eb_event_producer_record batch[] = {{S("a book"), &by_ann}, {S("a pen"), NULL}};

static eb_event_receipt receipts[3];

/* The topic has room for one of the two records of the batch. */
static uint64_t almost_full(void) {
    int64_t buf[16];
    int32_t partition;
    const uint64_t broker = broker_with_topic(2, 1);
    CHECK_EQ(eb_event_join(broker, S("t"), S("g"), S("m"), &partition, 1), 1);
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("first")), 0);
    CHECK_EQ(eb_event_poll(broker, S("t"), S("g"), S("m"), 1, buf, sizeof buf), 1);
    for (int i = 0; i < 3; i++)
        receipts[i].offset = 42;
    return broker;
}

static void make_room(uint64_t broker) { CHECK_EQ(eb_event_ack(broker, S("t"), S("g"), S("m"), 0, 0), 1); }

/* Nothing is published, and receipts does not change. */
static void refusals(void) {
    static const int64_t counts[] = {EB_EVENT_MAX_BATCH + 1, INT64_C(1) << 32, INT64_MAX};
    const eb_event_producer_record null_payload[] = {batch[0], {NULL, 0, NULL}};
    const uint64_t broker = almost_full();
    CHECK_FAILS(eb_event_send_many(broker, S("t"), null_payload, 2, 0, receipts), EB_INVALID_ARGUMENT,
                "invalid argument: records: payload of record 1: is null");
    const eb_event_producer_record *unreadable = (const void *)guarded_end();
    CHECK(unreadable != NULL);
    for (int64_t i = 0; i < LENGTH(counts); i++) {
        CHECK_REFUSES(eb_event_send_many(broker, S("t"), unreadable, counts[i], 0, receipts), "records");
        CHECK_REFUSES(eb_event_start_send_many(broker, S("t"), unreadable, counts[i], 0, &(uint64_t){0}), "records");
    }
    CHECK_REFUSES(eb_event_start_send_many(broker, S("t"), batch, 2, -2, &(uint64_t){0}), "timeout");
    CHECK_REFUSES(eb_event_send_many(broker, S("t"), batch, 2, -2, receipts), "timeout");
    CHECK_REFUSES(eb_event_start_send_many(broker, S("other"), batch, 2, -1, &(uint64_t){0}), "topic");
    CHECK_EQ(eb_event_send_many(broker, S("t"), batch, 2, 1, receipts), EB_FULL);
    CHECK_EQ(eb_event_send_many(broker, S("t"), NULL, 0, 0, receipts), EB_OK);
    CHECK_EQ(receipts[0].offset, 42);
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("x")), 1);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* The payloads are not readable, so the library must refuse the batch for their lengths. */
static void too_many_bytes(void) {
    enum { COUNT = EB_EVENT_MAX_BATCH_BYTES / EB_EVENT_MAX_PAYLOAD + 1 };
    static eb_event_producer_record records[COUNT];
    static eb_event_message headers[COUNT];
    static int64_t offsets[COUNT];
    const eb_event_options options = {.size = sizeof options, .max_payload = EB_EVENT_MAX_PAYLOAD};
    const char *unreadable = (const char *)guarded_end();
    uint64_t broker;
    CHECK(unreadable != NULL);
    CHECK_EQ(eb_event_new(1000, &options, &broker), EB_OK);
    CHECK_EQ(eb_event_create(broker, S("t"), 1), 1);
    for (int i = 0; i < COUNT; i++) {
        records[i] = (eb_event_producer_record){unreadable, EB_EVENT_MAX_PAYLOAD, NULL};
        headers[i] = (eb_event_message){0, EB_EVENT_MAX_PAYLOAD};
    }
    CHECK_REFUSES(eb_event_send_many(broker, S("t"), records, COUNT, 0, NULL), "records");
    CHECK_FAILS(eb_event_publish_many(broker, S("t"), headers, sizeof headers, COUNT, offsets), EB_INVALID_ARGUMENT,
                "invalid argument: messages: have more than 268435456 bytes (256 MiB), which is the limit of a batch; "
                "split the batch");
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

static void *send_batch(void *broker) {
    CHECK_EQ(eb_event_send_many(*(uint64_t *)broker, S("t"), batch, 2, -1, receipts), EB_OK);
    return NULL;
}

static void waiting(void) {
    pthread_t thread;
    uint64_t broker = almost_full();
    CHECK_EQ(pthread_create(&thread, NULL, send_batch, &broker), 0);
    make_room(broker);
    CHECK_EQ(pthread_join(thread, NULL), 0);
    CHECK(receipts[0].offset == 1 && receipts[1].offset == 2 && receipts[2].offset == 42);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

static void senders(void) {
    int64_t buf[16];
    uint64_t stopped, sender, other;
    const eb_event_producer_record later = {S("a lamp"), WITH(.key = S("cem"))};
    const uint64_t broker = almost_full();
    CHECK_EQ(eb_event_start_send_many(broker, S("t"), batch, 2, -1, &stopped), EB_OK);
    CHECK_EQ(eb_event_start_send_many(broker, S("t"), batch, 2, -1, &sender), EB_OK);
    CHECK_EQ(eb_event_start_send_many(broker, S("t"), &later, 1, -1, &other), EB_OK);
    CHECK_EQ(eb_event_sender_stop(stopped, receipts, 2), EB_FULL);
    CHECK_EQ(eb_event_sender_stop(stopped, receipts, 2), EB_CLOSED);
    CHECK_EQ(eb_event_sender_wait(sender, 1), 0);
    make_room(broker);
    CHECK_EQ(eb_event_sender_wait(sender, -1), 1);
    CHECK_EQ(eb_event_sender_stop(sender, receipts, 1), 2); /* the array is too short for the second */
    CHECK(receipts[0].offset == 1 && receipts[1].offset == 42);
    CHECK_EQ(eb_event_sender_stop(other, receipts, 1), EB_FULL);
    CHECK_EQ(eb_event_poll(broker, S("t"), S("g"), S("m"), 1, buf, sizeof buf), 1);
    CHECK(memcmp((const eb_event_record *)buf + 1, "a book", 6) == 0);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* No record takes anything from the record before it. */
static void each_record_has_its_options(void) {
    static const int64_t first[] = {7, 1, 'k', 1, 1, 'n', 1, 'v', 1, 'i'}, second[] = {8, 0, 1, 1, 'm', 1, 'w'};
    static const eb_event_header headers[] = {{S("n"), S("v")}, {S("m"), S("w")}};
    const eb_event_producer_record records[] = {
        {S("a"), WITH(IN_PARTITION(1), AT_TIME(7), .key = S("k"), .id = S("i"), .headers = headers, .header_count = 1)},
        {S("b"), WITH(IN_PARTITION(1), AT_TIME(8), .headers = headers + 1, .header_count = 1)},
        {S("c"), NULL}};
    int64_t buf[64];
    const eb_event_consumer_record *found = (const eb_event_consumer_record *)buf;
    const char *text = (const char *)(found + 2);
    const uint64_t broker = broker_with_topic(4, 2);
    CHECK_EQ(eb_event_send_many(broker, S("t"), records, 3, 0, receipts), EB_OK);
    CHECK(receipts[1].partition == 1 && receipts[1].offset == 1 && receipts[2].partition == 0);
    CHECK_EQ(eb_event_peek(broker, S("t"), S(""), 1, 0, 2, buf, sizeof buf), 2);
    CHECK(found[0].attributes_len == sizeof first && text[0] == 'a' && memcmp(text + 1, first, sizeof first) == 0);
    text += 1 + sizeof first;
    CHECK(found[1].attributes_len == sizeof second && text[0] == 'b' && memcmp(text + 1, second, sizeof second) == 0);
    CHECK_EQ(eb_event_peek(broker, S("t"), S(""), 0, 0, 2, buf, sizeof buf), 1);
    CHECK_EQ(found->attributes_len, EB_EVENT_MIN_ATTRIBUTES);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

int main(void) {
    each_record_has_its_options();
    refusals();
    too_many_bytes();
    waiting();
    senders();
    return 0;
}
