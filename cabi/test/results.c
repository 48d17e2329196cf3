/* The bytes of results that released programs read. The cases test the values, with layouts that follow the structs. */
#include "check.h"

#define WORDS(array) ((int64_t)(sizeof(array) / sizeof(int64_t)))

/* The attributes of a record with the time 7, without key and headers. */
static const int64_t attributes[] = {7, 0, 0};

/* Returns a broker in which the member "m" of the group "g" has failed the record "a" at the time 20 with the reason
 * "r", and has had the record "b" since the time 10. */
static uint64_t busy_broker(void) {
    int32_t partitions[2];
    int64_t buf[512], offset;
    eb_event_settlement failed = {0, 1, EB_EVENT_RETRY, 5, 0};
    const uint64_t broker = broker_with_topic(4, 2), topic = topic_of(broker), consumer = consumer_of(topic);
    CHECK_EQ(eb_event_consumer_join(consumer, partitions, 2), 2);
    CHECK_EQ(eb_event_send(broker, S("t"), 0, S("a"), (const char *)attributes, sizeof attributes, 0, &offset), 0);
    CHECK_EQ(eb_event_publish(broker, S("t"), 1, S("b")), 0);
    CHECK_EQ(eb_event_consumer_next_at(consumer, NULL, 0, 2, 10, buf, sizeof buf), 2);
    CHECK_EQ(eb_event_settle_with(broker, S("t"), S("g"), S("m"), &failed, S("r"), 20), EB_OK);
    CHECK_EQ(failed.result, 1);
    CHECK_EQ(eb_event_consumer_close(consumer), EB_OK);
    CHECK_EQ(eb_event_topic_close(topic), EB_OK);
    return broker;
}

/* Each frame begins with its released fields. A field that is moved or inserted in a Go struct fails here. */
static void status_only_grows(uint64_t broker) {
    static const int64_t topic[] = {2, 4, 0, 2, 2, 0, 0, 1};
    static const int64_t group[] = {1, 'g', EB_EVENT_BY_PARTITION, 1, 1, 'm', 2, 1, 1, 0, 7, 10, 0, 1, 1, 'r', 20};
    int64_t buf[128];
    CHECK_EQ(eb_event_inspect(broker, S("t"), buf, sizeof buf), (int64_t)(sizeof topic + 8 + sizeof group));
    CHECK(memcmp(buf, topic, sizeof topic) == 0);
    CHECK_EQ(buf[WORDS(topic)], (int64_t)sizeof group);
    CHECK(memcmp(buf + WORDS(topic) + 1, group, sizeof group) == 0);

    CHECK(eb_event_inspect_frames(broker, S("t"), buf, sizeof buf) > 0);
    CHECK(memcmp(buf, topic, sizeof topic) == 0);
    CHECK(buf[WORDS(topic)] > (int64_t)sizeof group);
    CHECK(memcmp(buf + WORDS(topic) + 1, group, sizeof group) == 0);
}

static void history_only_grows(uint64_t broker) {
    static const int64_t history[] = {3000, 4000, 0, 0, 2, 0, 0, 0};
    int64_t buf[32];
    CHECK_EQ(eb_event_retain(broker, S("t"), 3000, 4000), 1);
    CHECK(eb_event_history(broker, S("t"), buf, sizeof buf) >= (int64_t)sizeof history);
    CHECK(memcmp(buf, history, sizeof history) == 0);
}

/* The adapters call eb_event_pending_frames. The older function writes no reason, and needs no room for it. */
static void pending_has_its_structs(uint64_t broker) {
    static const eb_event_pending_record headers[] = {
        {{0, 2, 1, 1, 1, 0}, 10, 0, 1},
        {{0, 0, 0, 2, 1, sizeof attributes}, 0, 25, 0},
    };
    int64_t buf[32];
    const char *texts = (const char *)buf + sizeof headers;
    CHECK_EQ(eb_event_pending(broker, S("t"), S("g"), 1, buf, sizeof headers + 3 + sizeof attributes), 2);
    CHECK(memcmp(buf, headers, sizeof headers) == 0);
    CHECK(memcmp(texts, "bma", 3) == 0 && memcmp(texts + 3, attributes, sizeof attributes) == 0);
}

/* functions.cpp leaves out this function, because the size of its texts depends on the clock. */
static void no_problems_need_one_word(void) {
    int64_t count = 42;
    const uint64_t broker = broker_with_topic(1, 1);
    CHECK_EQ(eb_event_problems(broker, &count, 7), EB_BUFFER_TOO_SMALL);
    CHECK(eb_needed() == 8 && count == 42);
    CHECK_EQ(eb_event_problems(broker, &count, 8), 8);
    CHECK_EQ(count, 0);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

int main(void) {
    const uint64_t broker = busy_broker();
    status_only_grows(broker);
    history_only_grows(broker);
    pending_has_its_structs(broker);
    CHECK_EQ(eb_event_close(broker), EB_OK);
    no_problems_need_one_word();
    return 0;
}
