/* The numbers of closed handles are not used again, and closing frees the memory. */
#include "check.h"

/* The lower half of a handle is a slot, which is used again. */
static void slots(void) {
    uint64_t broker = broker_with_topic(1, 1);
    uint64_t old_topic = topic_of(broker);
    uint64_t old_consumer = consumer_of(old_topic);
    CHECK_EQ(eb_event_consumer_close(old_consumer), EB_OK);
    CHECK_EQ(eb_event_topic_close(old_topic), EB_OK);
    for (int i = 0; i < 20000; i++) {
        uint64_t topic = topic_of(broker);
        uint64_t consumer = consumer_of(topic);
        CHECK((uint32_t)(topic - broker) < 16 && (uint32_t)(consumer - broker) < 16);
        CHECK_EQ(eb_event_topic_close(old_topic), EB_OK);
        CHECK_EQ(eb_event_consumer_close(old_consumer), EB_OK);
        CHECK_EQ(eb_event_topic_publish(old_topic, 0, S("x")), EB_CLOSED);
        CHECK_EQ(eb_event_consumer_leave(old_consumer), EB_CLOSED);
        CHECK_EQ(eb_event_topic_close(topic), EB_OK); /* its consumer remains open */
        CHECK_EQ(eb_event_consumer_leave(consumer), 0);
        CHECK_EQ(eb_event_consumer_close(consumer), EB_OK);
    }
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* All brokers together need about 1 GiB. */
static void memory(void) {
    static char payload[EB_EVENT_MAX_PAYLOAD / 2];
    const eb_event_options options = {.size = sizeof options, .max_payload = EB_EVENT_MAX_PAYLOAD};
    memset(payload, 'x', sizeof payload);
    for (int i = 0; i < 2000; i++) {
        uint64_t broker = 0;
        uint64_t worker = 0;
        CHECK_EQ(eb_event_new(1000, &options, &broker), EB_OK);
        CHECK_EQ(eb_event_create(broker, S("t"), 64), 1);
        CHECK_EQ(eb_event_publish(broker, S("t"), 0, payload, sizeof payload), 0);
        CHECK_EQ(eb_event_close(broker), EB_OK);
        broker = message_broker_with_topic(1);
        CHECK_EQ(eb_message_publish(broker, S("t"), S("x")), 0);
        CHECK_EQ(eb_message_close(broker), EB_OK);
        broker = pubsub_broker_with_topic(i % 3, 1);
        CHECK_EQ(eb_pubsub_subscribe(broker, S("t"), S("n"), 1, NULL, &worker), EB_OK);
        CHECK_EQ(eb_pubsub_publish(broker, S("t"), S("x")), 0);
        CHECK_EQ(eb_pubsub_close(broker, 0), EB_OK);
        CHECK_EQ(eb_pubsub_end(worker), EB_OK);
    }
    const int64_t resident = resident_kib();
    CHECK(resident > 0 && resident < 256 * 1024);
}

int main(void) {
    slots();
    memory();
    return 0;
}
