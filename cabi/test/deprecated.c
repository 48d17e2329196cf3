/* The deprecated section of eventbroker.h. */
#include "check.h"

_Static_assert(EB_OUTCOME_UNKNOWN == -12, "the status keeps its number");
_Static_assert(sizeof(eb_pubsub_letter) == 24 && sizeof(struct eb_pubsub_letter) == 24, "with and without struct");
_Static_assert(sizeof(eb_pubsub_standing) == 32 && sizeof(struct eb_pubsub_standing) == 32, "with and without struct");

static void test_batches(void) {
    const uint64_t broker = broker_with_topic(1, 2);
    const uint64_t topic = topic_of(broker);
    const uint64_t consumer = consumer_of(topic);
    struct {
        eb_event_message headers[3];
        char payloads[3];
    } messages = {{{0, 1}, {2, 1}, {0, 1}}, {'a', 'b', 'c'}};
    const int64_t len = sizeof messages.headers + sizeof messages.payloads;
    int64_t offsets[3], frame[16];
    int32_t partitions[2];
    uint8_t acked[3];

    CHECK_REFUSES(eb_event_topic_publish_many(topic, &messages, len, 3, offsets), "messages");
    messages.headers[1].partition = 1;
    CHECK_EQ(eb_event_topic_publish_many(topic, &messages, len, 3, offsets), EB_OK);
    CHECK(offsets[0] == 0 && offsets[1] == 0 && offsets[2] == -1);
    CHECK_EQ(eb_event_consumer_join(consumer, partitions, 2), 2);
    CHECK_EQ(eb_event_consumer_poll(consumer, 2, frame, sizeof frame), 2);

    eb_event_position positions[3] = {{0, 0}, {0, -1}, {1, 0}};
    CHECK_REFUSES(eb_event_consumer_ack_many(consumer, positions, 3, acked), "positions");
    positions[1].offset = 0;
    acked[0] = 7;
    CHECK_REFUSES(eb_event_ack_many(broker, S("t"), S(""), S("m"), positions, 3, acked), "group");
    CHECK_EQ(acked[0], 7);
    CHECK_EQ(eb_event_consumer_ack_many(consumer, positions, 3, acked), EB_OK);
    CHECK(acked[0] == 1 && acked[1] == 0 && acked[2] == 1);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

static void test_packed_calls(void) {
    const uint64_t broker = broker_with_topic(2, 2);
    const uint64_t topic = topic_of(broker);
    const uint64_t consumer = consumer_of(topic);
    int64_t frame[16];
    int32_t partitions[2];
    const eb_event_record *record = (const eb_event_record *)frame;
    const eb_event_publish_call publish = {topic, 1, 3};
    const eb_event_settle_call settle = {consumer, 1, 0};
    eb_event_poll_call poll = {consumer, 1, (uintptr_t)frame, 18};
    CHECK_EQ(eb_event_consumer_join(consumer, partitions, 2), 2);

    CHECK_EQ(eb_event_topic_publish_packed(&publish, "a\0b"), 0);
    CHECK_EQ(eb_event_consumer_poll_packed(&poll), EB_BUFFER_TOO_SMALL);
    poll.cap = eb_needed();
    CHECK_EQ(eb_event_consumer_poll_packed(&poll), 1);
    CHECK(record->partition == 1 && record->payload_len == 3 && memcmp(record + 1, "a\0b", 3) == 0);
    CHECK_EQ(eb_event_consumer_retry_packed(&settle), 1);
    CHECK_EQ(eb_event_consumer_poll_packed(&poll), 1);
    CHECK_EQ(eb_event_consumer_ack_packed(&settle), 1);
    CHECK_EQ(eb_event_consumer_poll_packed(&poll), 0);

    CHECK_REFUSES(eb_event_topic_publish_packed(NULL, "x"), "call");
    CHECK_REFUSES(eb_event_topic_publish_packed(&publish, NULL), "payload");
    CHECK_REFUSES(eb_event_consumer_poll_packed(NULL), "call");
    CHECK_REFUSES(eb_event_consumer_ack_packed(NULL), "call");
    CHECK_REFUSES(eb_event_consumer_retry_packed((const void *)((const char *)&settle + 1)), "call");
    CHECK_EQ(eb_event_close(broker), EB_OK);
    CHECK_EQ(eb_event_consumer_ack_packed(&settle), EB_CLOSED);
}

int main(void) {
    test_batches();
    test_packed_calls();
    return 0;
}
