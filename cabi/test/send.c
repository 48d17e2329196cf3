/* eb_event_send: wrong arguments, full partitions, waiting for room, and the attributes of a record. */
#include "check.h"

#include <pthread.h>

/* The frame { time; "key"; [{ "name"; "value" }] }. */
static const int64_t frame[] = {7, 3, 'k' | 'e' << 8 | 'y' << 16, 1, 1, 'n', 1, 'v'};

#define ATTRIBUTES(words) (const char *)(words), (int64_t)sizeof(words)
#define NONE "", 0

static int64_t offset;

/* The attributes follow the payload, which may have any length. */
static void attributes(void) {
    int64_t buf[256];
    int32_t partition;
    const eb_event_consumer_record *record = (const eb_event_consumer_record *)buf;
    const uint64_t broker = broker_with_topic(10, 1);
    const uint64_t consumer = consumer_of(topic_of(broker));
    CHECK_EQ(eb_event_consumer_join(consumer, &partition, 1), 1);
    CHECK_EQ(eb_event_send(broker, S("t"), -1, S("sent"), ATTRIBUTES(frame), 0, &offset), 0);
    CHECK_EQ(offset, 0);
    CHECK_EQ(eb_event_consumer_next(consumer, NULL, 0, 1, 0, buf, sizeof buf), 1);
    CHECK(record->payload_len == 4 && record->attributes_len == sizeof frame);
    CHECK(memcmp(record + 1, "sent", 4) == 0 && memcmp((const char *)(record + 1) + 4, frame, sizeof frame) == 0);

    eb_event_settlement done = {.delivery = record->delivery, .outcome = EB_EVENT_REJECT};
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("published")), 1);
    CHECK_EQ(eb_event_consumer_next(consumer, &done, 1, 1, 0, buf, sizeof buf), 1);
    CHECK(record->payload_len == 9 && record->attributes_len == 0);
    CHECK_EQ(eb_event_dead_letters(broker, S("t"), S("g"), buf, sizeof buf), 1);
    CHECK(memcmp((const char *)(record + 1) + 4, frame, sizeof frame) == 0);

    static const int64_t now[] = {EB_EVENT_NOW, 0, 0}; /* means the same as no attributes */
    done = (eb_event_settlement){.delivery = done.delivery + 1};
    CHECK_EQ(eb_event_send(broker, S("t"), 0, S(""), ATTRIBUTES(now), 0, &offset), 0);
    CHECK_EQ(eb_event_consumer_next(consumer, &done, 1, 1, 0, buf, sizeof buf), 1);
    CHECK(record->payload_len == 0 && record->attributes_len == sizeof now && buf[4] > 0 && buf[5] == 0 && buf[6] == 0);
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
    CHECK_EQ(eb_event_consumer_join(consumer, partitions, 2), 2);
    CHECK_EQ(eb_event_send(broker, S("t"), 1, S("early"), ATTRIBUTES(frame), 0, &offset), 1);
    CHECK_EQ(eb_event_send(broker, S("t"), -1, S("later"), ATTRIBUTES(plain), 0, &offset), 0);
    CHECK_EQ(eb_event_consumer_next(consumer, NULL, 0, 2, 0, buf, sizeof buf), 2);
    CHECK(records[0].partition == 0 && records[0].attributes_len == sizeof plain);
    CHECK(memcmp(text, "later", 5) == 0 && memcmp(text + 5, plain, sizeof plain) == 0);
    text += 5 + sizeof plain;
    CHECK(memcmp(text, "early", 5) == 0 && memcmp(text + 5, frame, sizeof frame) == 0);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* frames.c tests malformed frames. Nothing is published, and offset does not change. */
static void arguments(void) {
    static const int64_t null_key[] = {7, -1, 0};
    static const int64_t null_name[] = {7, 0, 1, -1, 0};
    static const int64_t null_value[] = {7, 0, 1, 0, -1};
    static const int64_t not_utf8[] = {7, 1, 0xff, 0};
    static const int64_t early[] = {-1, 0, 0};
    static const int64_t late[] = {INT64_MAX, 0, 0};
    static const int64_t partitions[] = {-2, 2, INT64_MIN, INT64_MAX, INT64_C(1) << 32};
    static const int64_t timeouts[] = {-2, EB_PUBSUB_MAX_TIMEOUT + 1, INT64_MIN, INT64_MAX};
    const uint64_t broker = broker_with_topic(10, 2);
    offset = 42;
    CHECK_REFUSES(eb_event_send(broker, S("other"), -1, S("x"), NONE, 0, &offset), "topic");
    CHECK_REFUSES(eb_event_send(broker, S("t"), -1, S("\xff"), NONE, 0, &offset), "payload");
    CHECK_REFUSES(eb_event_send(broker, S("t"), -1, S("x"), NULL, 0, 0, &offset), "attributes");
    CHECK_REFUSES(eb_event_send(broker, S("t"), -1, S("x"), ATTRIBUTES(null_key), 0, &offset), "key");
    CHECK_REFUSES(eb_event_send(broker, S("t"), -1, S("x"), ATTRIBUTES(not_utf8), 0, &offset), "key");
    CHECK_REFUSES(eb_event_send(broker, S("t"), -1, S("x"), ATTRIBUTES(null_name), 0, &offset), "headers");
    CHECK_REFUSES(eb_event_send(broker, S("t"), -1, S("x"), ATTRIBUTES(null_value), 0, &offset), "headers");
    CHECK_REFUSES(eb_event_send(broker, S("t"), -1, S("x"), ATTRIBUTES(early), 0, &offset), "time");
    CHECK_REFUSES(eb_event_send(broker, S("t"), -1, S("x"), ATTRIBUTES(late), 0, &offset), "time");
    for (size_t i = 0; i < sizeof partitions / sizeof *partitions; i++)
        CHECK_REFUSES(eb_event_send(broker, S("t"), partitions[i], S("x"), NONE, 0, &offset), "partition");
    for (size_t i = 0; i < sizeof timeouts / sizeof *timeouts; i++)
        CHECK_REFUSES(eb_event_send(broker, S("t"), -1, S("x"), NONE, timeouts[i], &offset), "timeout");
    CHECK_EQ(offset, 42);
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("x")), 0);
    CHECK_EQ(eb_event_publish(broker, S("t"), 1, S("x")), 0);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* A thread that waits for room. */
struct sender {
    uint64_t topic;
    int64_t partition, offset;
    pthread_t thread;
};

static void *work(void *argument) {
    struct sender *s = argument;
    s->partition = eb_event_topic_send(s->topic, 0, S("second"), ATTRIBUTES(frame), -1, &s->offset);
    return NULL;
}

static void full(void) {
    int64_t buf[256];
    int32_t partition;
    const uint64_t broker = broker_with_topic(1, 1);
    struct sender s = {.topic = topic_of(broker), .offset = 42};
    CHECK_EQ(eb_event_join(broker, S("t"), S("g"), S("m"), &partition, 1), 1);
    CHECK_EQ(eb_event_topic_send(s.topic, 0, S("first"), NONE, 0, &s.offset), 0);
    CHECK_EQ(s.offset, 0);
    offset = 42;
    for (int64_t timeout = 0; timeout <= 10; timeout += 10) {
        CHECK_EQ(eb_event_send(broker, S("t"), 0, S("x"), NONE, timeout, &offset), EB_FULL);
        CHECK(strstr(last_error(), "group \"g\"") != NULL); /* is behind */
    }
    CHECK_EQ(offset, 42);

    CHECK_EQ(pthread_create(&s.thread, NULL, work, &s), 0);
    CHECK_EQ(eb_event_poll(broker, S("t"), S("g"), S("m"), 1, buf, sizeof buf), 1);
    CHECK_EQ(eb_event_ack(broker, S("t"), S("g"), S("m"), 0, 0), 1);
    CHECK_EQ(pthread_join(s.thread, NULL), 0);
    CHECK(s.partition == 0 && s.offset == 1);

    CHECK_EQ(pthread_create(&s.thread, NULL, work, &s), 0); /* closing the broker ends the call */
    CHECK_EQ(eb_event_close(broker), EB_OK);
    CHECK_EQ(pthread_join(s.thread, NULL), 0);
    CHECK(s.partition == EB_CLOSED && s.offset == 1);
}

static uint64_t sender_of(uint64_t broker, const char *payload) {
    uint64_t sender = 0;
    CHECK_EQ(eb_event_sender(broker, S("t"), 0, payload, 1, ATTRIBUTES(frame), &sender), EB_OK);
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
    offset = 42;
    CHECK_REFUSES(eb_event_sender(broker, S("other"), 0, S("x"), NONE, &(uint64_t){0}), "topic");
    CHECK_REFUSES(eb_event_sender_wait(second, -2), "timeout");
    CHECK_EQ(eb_event_sender_stop(stopped, &offset), EB_FULL);
    CHECK_EQ(eb_event_sender_stop(stopped, &offset), EB_CLOSED);
    CHECK_EQ(eb_event_sender_wait(second, 1), 0);
    CHECK_EQ(offset, 42);
    for (int i = 0; i < 2; i++) {
        const uint64_t sender = i == 0 ? first : second;
        CHECK_EQ(eb_event_sender_wait(sender, -1), 1);
        CHECK_EQ(eb_event_consumer_poll(consumer, 1, buf, sizeof buf), 1);
        CHECK(*(const char *)((const eb_event_record *)buf + 1) == '0' + i);
        CHECK_EQ(eb_event_consumer_ack(consumer, 0, i), 1);
        CHECK_EQ(eb_event_sender_stop(sender, &offset), 0); /* published before */
        CHECK_EQ(offset, i);
    }
    const uint64_t room = sender_of(broker, "2");
    const uint64_t waits = sender_of(broker, "3");
    CHECK_EQ(eb_event_close(broker), EB_OK);
    CHECK_EQ(eb_event_sender_wait(waits, -1), EB_CLOSED);
    CHECK_EQ(eb_event_sender_stop(waits, &offset), EB_CLOSED);
    CHECK_EQ(eb_event_sender_stop(room, &offset), 0);
}

int main(void) {
    attributes();
    independent();
    arguments();
    full();
    senders();
    return 0;
}
