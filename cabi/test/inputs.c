/* The library copies its inputs: the caller may change them after the call, or let outputs overlap them. */
#include "check.h"

static void copied(void) {
    char topic[] = "topic";
    char group[] = "group";
    char member[] = "member";
    char payload[] = "payload";
    struct {
        eb_event_message header;
        char payload[8];
    } batch = {{1, 8}, "batched"};
    struct {
        eb_event_record headers[2];
        char payloads[15];
    } frame;
    int32_t partitions[2];
    int64_t offset;
    uint64_t broker = broker_with_topic(1, 1);
    CHECK_EQ(eb_event_create(broker, topic, 5, 2), 1);
    CHECK_EQ(eb_event_publish(broker, topic, 5, 0, payload, 7), 0);
    CHECK_EQ(eb_event_publish_many(broker, topic, 5, &batch, sizeof batch, 1, &offset), EB_OK);
    CHECK_EQ(eb_event_join(broker, topic, 5, group, 5, member, 6, partitions, 2), 2);
    memset(topic, '#', 5);
    memset(group, '#', 5);
    memset(member, '#', 6);
    memset(payload, '#', 7);
    memset(&batch, '#', sizeof batch);
    CHECK_EQ(eb_event_poll(broker, S("topic"), S("group"), S("member"), 2, &frame, sizeof frame), 2);
    CHECK(memcmp(frame.payloads, "payloadbatched", 15) == 0);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

static void overlapping(void) {
    union {
        eb_event_message messages[64];
        eb_event_position positions[64];
        int64_t offsets[128];
        uint8_t acked[64 * 16];
    } u;
    eb_event_record frame[64];
    int32_t partitions[64];
    uint64_t broker = broker_with_topic(1, 64);
    CHECK_EQ(eb_event_join(broker, S("t"), S("g"), S("m"), partitions, 64), 64);
    for (int i = 0; i < 64; i++)
        u.messages[i] = (eb_event_message){i, 0};
    CHECK_EQ(eb_event_publish_many(broker, S("t"), u.messages, sizeof u.messages, 64, u.offsets + 64), EB_OK);
    for (int i = 64; i < 128; i++)
        CHECK_EQ(u.offsets[i], 0);
    CHECK_EQ(eb_event_poll(broker, S("t"), S("g"), S("m"), 64, frame, sizeof frame), 64);
    for (int i = 0; i < 64; i++)
        u.positions[i] = (eb_event_position){i, 0};
    CHECK_EQ(eb_event_ack_many(broker, S("t"), S("g"), S("m"), u.positions, 64, u.acked + 512), EB_OK);
    for (int i = 0; i < 64; i++)
        CHECK_EQ(u.acked[512 + i], 1);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

int main(void) {
    copied();
    overlapping();
    return 0;
}
