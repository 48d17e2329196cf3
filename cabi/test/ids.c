/* Records with ids, and their senders. The cases test the rules, and frames.c malformed frames. */
#include "check.h"

#define FRAME(words) (words), (int64_t)sizeof(words)

/* partition, payload, time, key, headers, id, delay_ms, not_before_ms, latest */
static const int64_t order[] = {-1, 1, 'a', 7, 0, 0, 1, 'i', 0, 0, 0};
static const int64_t reminder[] = {-1, 1, 'b', 7, 0, 0, 1, 'r', 60000, 0, EB_EVENT_LATEST};

static int is(const eb_event_receipt *r, int64_t offset, int64_t duplicate) {
    return r->partition == 0 && r->offset == offset && r->duplicate == duplicate;
}

/* The id follows the other attributes. The other functions for sending ignore it there. */
static void forwarding(void) {
    static const int64_t attributes[] = {7, 0, 0, 1, 'i'};
    static const int64_t two_ids[] = {7, 0, 0, 1, 'i', 1, 'j'};
    int64_t buf[32], offset;
    eb_event_receipt receipt;
    const eb_event_consumer_record *record = (const eb_event_consumer_record *)buf;
    const char *delivered = (const char *)(record + 1) + 1;
    const uint64_t broker = broker_with_topic(10, 1);
    CHECK_EQ(eb_event_send_record(broker, S("t"), FRAME(order), 0, &receipt), EB_OK);
    CHECK(is(&receipt, 0, 0));
    CHECK_EQ(eb_event_peek(broker, S("t"), S(""), 0, 0, 1, buf, sizeof buf), 1);
    CHECK(record->attributes_len == sizeof attributes && memcmp(delivered, attributes, sizeof attributes) == 0);
    CHECK_EQ(eb_event_send(broker, S("t"), 0, S("a"), delivered, record->attributes_len, 0, &offset), 0);
    CHECK_EQ(offset, 1);
    CHECK_EQ(eb_event_peek(broker, S("t"), S(""), 0, 1, 1, buf, sizeof buf), 1);
    CHECK_EQ(record->attributes_len, EB_EVENT_MIN_ATTRIBUTES);
    CHECK_REFUSES(eb_event_send(broker, S("t"), 0, S("a"), (const char *)two_ids, sizeof two_ids, 0, &offset),
                  "attributes");
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* Nothing is published, and the receipt does not change. */
static void refusals(void) {
    static const int64_t null_payload[] = {-1, -1, 7, 0, 0, 0, 0, 0, 0};
    static const int64_t null_id[] = {-1, 0, 7, 0, 0, -1, 0, 0, 0};
    static const int64_t no_switch[] = {-1, 0, 7, 0, 0, 1, 'i', 1000, 0, 3};
    static const int64_t one[] = {-1, 0, 7, 0, 0, 1, 'i', 1000, 0, 1};
    eb_event_receipt receipt = {0, 42, 0};
    const uint64_t broker = broker_with_topic(10, 1);
    CHECK_REFUSES(eb_event_send_record(broker, S("t"), FRAME(null_payload), 0, &receipt), "payload");
    CHECK_REFUSES(eb_event_send_record(broker, S("t"), FRAME(null_id), 0, &receipt), "id");
    CHECK_REFUSES(eb_event_send_record(broker, S("t"), FRAME(no_switch), 0, &receipt), "latest");
    CHECK_REFUSES(eb_event_send_record(broker, S("t"), FRAME(one), 0, &receipt), "latest");
    CHECK_REFUSES(eb_event_send_record(broker, S("t"), FRAME(order), -2, &receipt), "timeout");
    CHECK_REFUSES(eb_event_sender_record(broker, S("t"), FRAME(order), -2, &(uint64_t){0}), "timeout");
    CHECK_REFUSES(eb_event_sender_records(broker, S("t"), FRAME(order), 1, -2, &(uint64_t){0}), "timeout");
    CHECK_FAILS(eb_event_send_records(broker, S("t"), FRAME(no_switch), 1, 0, &receipt), EB_INVALID_ARGUMENT,
                "invalid argument: records: latest of record 0: must be 0 or EB_EVENT_LATEST");
    CHECK(is(&receipt, 42, 0));
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("x")), 0);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* Two senders wait with the same id. The library has copies of their frames. */
static void senders(void) {
    int64_t buf[16], twice[2][sizeof order / 8];
    int32_t partition;
    uint64_t stopped, single, batch;
    eb_event_receipt receipts[2] = {{0, 42, 0}, {0, 42, 0}};
    const uint64_t broker = broker_with_topic(2, 1);
    CHECK_EQ(eb_event_join(broker, S("t"), S("g"), S("m"), &partition, 1), 1);
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("first")), 0);
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("second")), 1);
    memcpy(twice[0], order, sizeof order);
    memcpy(twice[1], order, sizeof order);
    CHECK_EQ(eb_event_sender_record(broker, S("t"), FRAME(order), -1, &stopped), EB_OK);
    CHECK_EQ(eb_event_sender_record(broker, S("t"), FRAME(twice[0]), -1, &single), EB_OK);
    CHECK_EQ(eb_event_sender_records(broker, S("t"), FRAME(twice), 2, -1, &batch), EB_OK);
    memset(twice, 0, sizeof twice);
    CHECK_EQ(eb_event_send_record(broker, S("t"), FRAME(reminder), 0, &(eb_event_receipt){0}), EB_OK);
    CHECK_EQ(eb_event_sender_stop_receipts(stopped, receipts, 1), EB_FULL);
    CHECK_EQ(eb_event_sender_stop_receipts(stopped, receipts, 1), EB_CLOSED);
    CHECK_REFUSES(eb_event_sender_stop_receipts(single, NULL, 1), "receipts"); /* the sender goes on */
    CHECK(is(&receipts[0], 42, 0));

    CHECK_EQ(eb_event_poll(broker, S("t"), S("g"), S("m"), 1, buf, sizeof buf), 1);
    CHECK_EQ(eb_event_ack(broker, S("t"), S("g"), S("m"), 0, 0), 1);
    CHECK_EQ(eb_event_sender_wait(batch, -1), 1);
    CHECK_EQ(eb_event_sender_stop_receipts(single, receipts, 2), 1);
    CHECK(is(&receipts[0], 2, 0) && is(&receipts[1], 42, 0));
    CHECK_EQ(eb_event_sender_stop_receipts(batch, receipts, 1), 2); /* the array is too short for the second */
    CHECK(is(&receipts[0], 2, 1) && is(&receipts[1], 42, 0));
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* A delayed record never waits, so only eb_event_cancel removes it. */
static void delayed(void) {
    int64_t offset;
    uint64_t sender;
    eb_event_receipt receipt;
    const uint64_t broker = broker_with_topic(1, 1);
    CHECK_EQ(eb_event_sender_record(broker, S("t"), FRAME(reminder), -1, &sender), EB_OK);
    CHECK_EQ(eb_event_sender_stop_receipts(sender, &receipt, 1), 1);
    CHECK(is(&receipt, EB_EVENT_DELAYED, 0));
    CHECK_EQ(eb_event_cancel(broker, S("t"), S("r")), 1);

    CHECK_EQ(eb_event_send_later(broker, S("t"), 0, S("x"), "", 0, 60000, 0, 0, &offset), 0);
    int64_t result = eb_event_sender_record(broker, S("t"), FRAME(reminder), -1, &sender);
    if (result == EB_OK) {
        CHECK_EQ(eb_event_sender_wait(sender, 0), 1);
        result = eb_event_sender_stop_receipts(sender, &receipt, 1);
    }
    CHECK_EQ(result, EB_FULL);
    CHECK_EQ(eb_event_set_id_window(broker, S("t"), 0), EB_EVENT_DEFAULT_ID_WINDOW);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

int main(void) {
    forwarding();
    refusals();
    senders();
    delayed();
    return 0;
}
