/* The bytes of results, which programs read by position. The cases test the values, with layouts that follow the
 * structs. */
#include "check.h"

/* Returns a broker in which the member "m" of the group "g" has failed the record "a" at the time 20 with the reason
 * "r", and has had the record "b" since the time 10. */
static uint64_t busy_broker(void) {
    int32_t partitions[2];
    int64_t buf[512];
    eb_event_settlement failed = {0, 1, EB_EVENT_RETRY, 5, 0};
    const uint64_t broker = broker_with_topic(4, 2), topic = topic_of(broker), consumer = consumer_of(topic);
    CHECK_EQ(eb_event_consumer_join(consumer, partitions, 2), 2);
    CHECK_EQ(eb_event_send(broker, S("t"), S("a"), WITH(IN_PARTITION(0), AT_TIME(7)), 0, NULL), EB_OK);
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
    CHECK(eb_event_inspect_frames(broker, S("t"), buf, sizeof buf) > 0);
    CHECK(memcmp(buf, topic, sizeof topic) == 0);
    CHECK(buf[LENGTH(topic)] > (int64_t)sizeof group);
    CHECK(memcmp(buf + LENGTH(topic) + 1, group, sizeof group) == 0);
}

static void history_only_grows(uint64_t broker) {
    static const int64_t history[] = {3000, 4000, 0, 0, 2, 0, 0, 0};
    int64_t buf[32];
    CHECK_EQ(eb_event_retain(broker, S("t"), 3000, 4000), 1);
    CHECK(eb_event_history(broker, S("t"), buf, sizeof buf) >= (int64_t)sizeof history);
    CHECK(memcmp(buf, history, sizeof history) == 0);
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
    CHECK_EQ(eb_event_close(broker), EB_OK);
    no_problems_need_one_word();
    return 0;
}
