/* Records with ids, and their senders. The cases test the rules, and send_options.c wrong options. */
#include "check.h"

static const eb_event_send_options order = {.size = sizeof order, .id = S("i")};
static const eb_event_send_options reminder = {.size = sizeof reminder, .id = S("r"), .delay_ms = 60000, .latest = 1};

static int is(const eb_event_receipt *r, int64_t offset, int64_t duplicate) {
    return r->partition == 0 && r->offset == offset && r->duplicate == duplicate;
}

/* Two senders wait with the same id. The library has copies of their ids. */
static void senders(void) {
    int64_t buf[16];
    char id[] = "i";
    const eb_event_send_options *options = WITH(.id = id, .id_len = 1);
    const eb_event_producer_record twice[] = {{S("a"), options}, {S("a"), options}};
    int32_t partition;
    uint64_t stopped, single, batch;
    eb_event_receipt receipts[2] = {{0, 42, 0}, {0, 42, 0}};
    const uint64_t broker = broker_with_topic(2, 1);
    CHECK_EQ(eb_event_join(broker, S("t"), S("g"), S("m"), &partition, 1), 1);
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("first")), 0);
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("second")), 1);
    CHECK_EQ(eb_event_start_send(broker, S("t"), S("a"), &order, -1, &stopped), EB_OK);
    CHECK_EQ(eb_event_start_send(broker, S("t"), S("a"), options, -1, &single), EB_OK);
    CHECK_EQ(eb_event_start_send_many(broker, S("t"), twice, 2, -1, &batch), EB_OK);
    id[0] = '#';
    CHECK_EQ(eb_event_send(broker, S("t"), S("b"), &reminder, 0, NULL), EB_OK);
    CHECK_EQ(eb_event_sender_stop(stopped, receipts, 1), EB_FULL);
    CHECK_EQ(eb_event_sender_stop(stopped, receipts, 1), EB_CLOSED);
    CHECK_REFUSES(eb_event_sender_stop(single, NULL, 1), "receipts"); /* the sender goes on */
    CHECK(is(&receipts[0], 42, 0));

    CHECK_EQ(eb_event_poll(broker, S("t"), S("g"), S("m"), 1, buf, sizeof buf), 1);
    CHECK_EQ(eb_event_ack(broker, S("t"), S("g"), S("m"), 0, 0), 1);
    CHECK_EQ(eb_event_sender_wait(batch, -1), 1);
    CHECK_EQ(eb_event_sender_stop(single, receipts, 2), 1);
    CHECK(is(&receipts[0], 2, 0) && is(&receipts[1], 42, 0));
    CHECK_EQ(eb_event_sender_stop(batch, receipts, 1), 2); /* the array is too short for the second */
    CHECK(is(&receipts[0], 2, 1) && is(&receipts[1], 42, 0));
    CHECK_EQ(eb_event_send(broker, S("t"), S("a"), &order, 0, &receipts[1]), EB_OK);
    CHECK(is(&receipts[1], 2, 1));
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* A delayed record never waits, so only eb_event_cancel removes it. */
static void delayed(void) {
    uint64_t sender;
    eb_event_receipt receipt;
    const uint64_t broker = broker_with_topic(1, 1);
    CHECK_EQ(eb_event_start_send(broker, S("t"), S("b"), &reminder, -1, &sender), EB_OK);
    CHECK_EQ(eb_event_sender_stop(sender, &receipt, 1), 1);
    CHECK(is(&receipt, EB_EVENT_DELAYED, 0));
    CHECK_EQ(eb_event_cancel(broker, S("t"), S("r")), 1);

    CHECK_EQ(eb_event_send(broker, S("t"), S("x"), WITH(.delay_ms = 60000), 0, NULL), EB_OK);
    int64_t result = eb_event_start_send(broker, S("t"), S("b"), &reminder, -1, &sender);
    if (result == EB_OK) {
        CHECK_EQ(eb_event_sender_wait(sender, 0), 1);
        result = eb_event_sender_stop(sender, &receipt, 1);
    }
    CHECK_EQ(result, EB_FULL);
    CHECK_EQ(eb_event_set_id_window(broker, S("t"), 0), EB_EVENT_DEFAULT_ID_WINDOW);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

int main(void) {
    senders();
    delayed();
    return 0;
}
