/* eb_event_send: full partitions, waiting for room, and the attributes of a record. See also send_options.c. */
#include "check.h"

#include <pthread.h>

static const eb_event_header header = {S("n"), S("v")};
static const eb_event_send_options options = {
    .size = sizeof options, AT_TIME(7), .key = S("key"), .headers = &header, .header_count = 1};

/* The attributes of a record with these options. */
static const int64_t frame[] = {7, 3, 'k' | 'e' << 8 | 'y' << 16, 1, 1, 'n', 1, 'v'};

static eb_event_receipt receipt;

/* The attributes follow the payload, which may have any length. */
static void attributes(void) {
    int64_t buf[256];
    int32_t partition;
    const eb_event_consumer_record *record = (const eb_event_consumer_record *)buf;
    const uint64_t broker = broker_with_topic(10, 1);
    const uint64_t consumer = consumer_of(topic_of(broker));
    CHECK_EQ(eb_event_consumer_join(consumer, &partition, 1), 1);
    CHECK_EQ(eb_event_send(broker, S("t"), S("sent"), &options, 0, NULL), EB_OK);
    CHECK_EQ(eb_event_consumer_next(consumer, NULL, 0, 1, 0, buf, sizeof buf), 1);
    CHECK(record->payload_len == 4 && record->attributes_len == sizeof frame);
    CHECK(memcmp(record + 1, "sent", 4) == 0 && memcmp((const char *)(record + 1) + 4, frame, sizeof frame) == 0);

    eb_event_settlement done = {.delivery = record->delivery, .outcome = EB_EVENT_REJECT};
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("published")), 1);
    CHECK_EQ(eb_event_consumer_next(consumer, &done, 1, 1, 0, buf, sizeof buf), 1);
    CHECK(record->payload_len == 9 && record->attributes_len == 0);
    CHECK_EQ(eb_event_failures(broker, S("t"), S("g"), buf, sizeof buf), 1);
    CHECK(memcmp((const char *)buf + sizeof(eb_event_failure) + 4, frame, sizeof frame) == 0);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* The library uses the memory of a call for later calls. That must change neither the earlier nor the later record. */
static void independent(void) {
    static const int64_t plain[] = {8, 0, 0};
    int64_t buf[256];
    int32_t partitions[2];
    const eb_event_consumer_record *records = (const eb_event_consumer_record *)buf;
    const char *text = (const char *)(records + 2);
    const uint64_t broker = broker_with_topic(10, 2);
    const uint64_t consumer = consumer_of(topic_of(broker));
    eb_event_send_options early = options;
    early.has_partition = early.partition = 1;
    CHECK_EQ(eb_event_consumer_join(consumer, partitions, 2), 2);
    CHECK_EQ(eb_event_send(broker, S("t"), S("early"), &early, 0, NULL), EB_OK);
    CHECK_EQ(eb_event_send(broker, S("t"), S("later"), WITH(AT_TIME(8)), 0, NULL), EB_OK);
    CHECK_EQ(eb_event_consumer_next(consumer, NULL, 0, 2, 0, buf, sizeof buf), 2);
    CHECK(records[0].partition == 0 && records[0].attributes_len == sizeof plain);
    CHECK(memcmp(text, "later", 5) == 0 && memcmp(text + 5, plain, sizeof plain) == 0);
    text += 5 + sizeof plain;
    CHECK(memcmp(text, "early", 5) == 0 && memcmp(text + 5, frame, sizeof frame) == 0);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* Nothing is published, and the outputs do not change. */
static void arguments(void) {
    static const int64_t timeouts[] = {-2, EB_PUBSUB_MAX_TIMEOUT + 1, INT64_MIN, INT64_MAX};
    const uint64_t broker = broker_with_topic(10, 2);
    uint64_t sender = 42;
    receipt.offset = 42;
    CHECK_REFUSES(eb_event_send(broker, S("other"), S("x"), NULL, 0, &receipt), "topic");
    for (int64_t i = 0; i < LENGTH(timeouts); i++) {
        CHECK_REFUSES(eb_event_send(broker, S("t"), S("x"), NULL, timeouts[i], &receipt), "timeout");
        CHECK_REFUSES(eb_event_start_send(broker, S("t"), S("x"), NULL, timeouts[i], &sender), "timeout");
    }
    CHECK(receipt.offset == 42 && sender == 42);
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("x")), 0);
    CHECK_EQ(eb_event_publish(broker, S("t"), 1, S("x")), 0);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* A thread that waits for room. */
struct sender {
    uint64_t topic;
    int64_t status;
    eb_event_receipt receipt;
    pthread_t thread;
};

static void *work(void *argument) {
    struct sender *s = argument;
    s->status = eb_event_topic_send(s->topic, S("second"), &options, -1, &s->receipt);
    return NULL;
}

static void full(void) {
    int64_t buf[256];
    int32_t partition;
    const uint64_t broker = broker_with_topic(1, 1);
    struct sender s = {.topic = topic_of(broker), .receipt.offset = 42};
    CHECK_EQ(eb_event_join(broker, S("t"), S("g"), S("m"), &partition, 1), 1);
    CHECK_EQ(eb_event_topic_send(s.topic, S("first"), NULL, 0, &s.receipt), EB_OK);
    CHECK_EQ(s.receipt.offset, 0);
    receipt.offset = 42;
    for (int64_t timeout = 0; timeout <= 10; timeout += 10) {
        CHECK_EQ(eb_event_send(broker, S("t"), S("x"), NULL, timeout, &receipt), EB_FULL);
        CHECK(strstr(last_error(), "group \"g\"") != NULL); /* is behind */
    }
    CHECK_EQ(receipt.offset, 42);

    CHECK_EQ(pthread_create(&s.thread, NULL, work, &s), 0);
    CHECK_EQ(eb_event_poll(broker, S("t"), S("g"), S("m"), 1, buf, sizeof buf), 1);
    CHECK_EQ(eb_event_ack(broker, S("t"), S("g"), S("m"), 0, 0), 1);
    CHECK_EQ(pthread_join(s.thread, NULL), 0);
    CHECK(s.status == EB_OK && s.receipt.offset == 1);

    CHECK_EQ(pthread_create(&s.thread, NULL, work, &s), 0); /* closing the broker ends the call */
    CHECK_EQ(eb_event_close(broker), EB_OK);
    CHECK_EQ(pthread_join(s.thread, NULL), 0);
    CHECK(s.status == EB_CLOSED && s.receipt.offset == 1);
}

static uint64_t sender_of(uint64_t broker, const char *payload) {
    uint64_t sender = 0;
    CHECK_EQ(eb_event_start_send(broker, S("t"), payload, 1, &options, -1, &sender), EB_OK);
    return sender;
}

/* Senders keep their place while no call waits for them. */
static void senders(void) {
    int64_t buf[256];
    const uint64_t broker = broker_with_topic(1, 1);
    const uint64_t consumer = consumer_of(topic_of(broker));
    int32_t partition;
    CHECK_EQ(eb_event_consumer_join(consumer, &partition, 1), 1);
    const uint64_t first = sender_of(broker, "0");
    const uint64_t stopped = sender_of(broker, "x");
    const uint64_t second = sender_of(broker, "1");
    receipt.offset = 42;
    CHECK_REFUSES(eb_event_start_send(broker, S("other"), S("x"), NULL, -1, &(uint64_t){0}), "topic");
    CHECK_REFUSES(eb_event_sender_wait(second, -2), "timeout");
    CHECK_EQ(eb_event_sender_stop(stopped, &receipt, 1), EB_FULL);
    CHECK_EQ(eb_event_sender_stop(stopped, &receipt, 1), EB_CLOSED);
    CHECK_EQ(eb_event_sender_wait(second, 1), 0);
    CHECK_EQ(receipt.offset, 42);
    for (int i = 0; i < 2; i++) {
        const uint64_t sender = i == 0 ? first : second;
        CHECK_EQ(eb_event_sender_wait(sender, -1), 1);
        CHECK_EQ(eb_event_consumer_poll(consumer, 1, buf, sizeof buf), 1);
        CHECK(*(const char *)((const eb_event_record *)buf + 1) == '0' + i);
        CHECK_EQ(eb_event_consumer_ack(consumer, 0, i), 1);
        CHECK_EQ(eb_event_sender_stop(sender, &receipt, 1), 1); /* published before */
        CHECK_EQ(receipt.offset, i);
    }
    const uint64_t room = sender_of(broker, "2");
    const uint64_t waits = sender_of(broker, "3");
    CHECK_EQ(eb_event_close(broker), EB_OK);
    CHECK_EQ(eb_event_sender_wait(waits, -1), EB_CLOSED);
    CHECK_EQ(eb_event_sender_stop(waits, &receipt, 1), EB_CLOSED);
    CHECK_EQ(eb_event_sender_stop(room, &receipt, 1), 1);
}

int main(void) {
    attributes();
    independent();
    arguments();
    full();
    senders();
    return 0;
}
