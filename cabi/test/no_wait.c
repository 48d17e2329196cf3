/* EB_NO_WAIT: calls that an event loop may make. */
#include "file.h"

static eb_event_receipt receipt;
static struct {
    eb_event_consumer_record header;
    char payload[EB_EVENT_DEFAULT_PAYLOAD + EB_EVENT_MIN_ATTRIBUTES];
} taken;

static uint64_t open_file(int64_t sync) {
    return open_with((eb_at_options){.max_payload = EB_EVENT_DEFAULT_PAYLOAD, .sync = sync});
}

static uint64_t service_of(uint64_t broker) {
    uint64_t service = 0;
    CHECK(eb_event_service(broker, S("t"), S("g"), NULL, &service) > 0);
    CHECK_EQ(eb_event_service_join(service, NULL), EB_OK);
    return service;
}

static int64_t send_one(uint64_t broker) {
    return eb_event_send(broker, S("t"), S("x"), WITH(IN_PARTITION(0)), 0, &receipt);
}

static int64_t take(uint64_t service, int64_t last) {
    return eb_event_service_next(service, 0, last, -1, 0, &taken, sizeof taken, NULL);
}

static int64_t finish(uint64_t service, int64_t outcome) {
    return eb_event_service_finish(service, taken.header.delivery, outcome, NULL, 0, NULL);
}

static void check_all_sends(uint64_t broker, uint64_t topic, int64_t want) {
    const eb_event_producer_record record = {S("x"), NULL};
    CHECK_EQ(send_one(broker), want);
    CHECK_EQ(eb_event_send_many(broker, S("t"), &record, 1, 0, NULL), want);
    CHECK_EQ(eb_event_topic_send(topic, S("x"), NULL, 0, NULL), want);
}

/* A slow disk may refuse any call, so the rounds go on until each call has succeeded with the bit. */
static void calls_succeed(int64_t sync) {
    const uint64_t broker = open_file(sync);
    const uint64_t service = service_of(broker);
    int has_sent = sync != EB_OFF, has_taken = 0, has_acknowledged = 0;
    for (int64_t round = 0; !has_sent || !has_taken || !has_acknowledged; round++) {
        CHECK(round < 1000000);
        int64_t got = send_one(broker | EB_NO_WAIT);
        has_sent |= got != EB_WOULD_WAIT;
        CHECK_EQ(got == EB_WOULD_WAIT ? send_one(broker) : got, EB_OK);
        got = take(service | EB_NO_WAIT, 0);
        has_taken |= got != EB_WOULD_WAIT;
        CHECK_EQ(got == EB_WOULD_WAIT ? take(service, 0) : got, EB_EVENT_RECORD);
        CHECK_EQ(taken.header.offset, round);
        got = finish(service | EB_NO_WAIT, EB_EVENT_ACK);
        has_acknowledged |= got != EB_WOULD_WAIT;
        CHECK_EQ(got == EB_WOULD_WAIT ? finish(service, EB_EVENT_ACK) : got, EB_OK);
    }
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    close_and_delete(broker);
}

static void sends_need_a_sync(int64_t sync) {
    const uint64_t broker = open_file(sync);
    const uint64_t topic = topic_of(broker);
    check_all_sends(broker | EB_NO_WAIT, topic | EB_NO_WAIT, EB_WOULD_WAIT);
    CHECK_EQ(send_one(broker), EB_OK);
    CHECK_EQ(receipt.offset, 0);
    CHECK_EQ(eb_event_topic_close(topic), EB_OK);
    close_and_delete(broker);
}

static void sends_sync_later(void) {
    const uint64_t broker = open_file(0);
    uint64_t waiter = 0, late = 0;
    CHECK_EQ(eb_event_sync_waiter(broker, &waiter), EB_OK);
    CHECK_EQ(eb_event_sync_waiter(broker, &late), EB_OK);
    int64_t got = EB_WOULD_WAIT;
    for (int64_t round = 0; got == EB_WOULD_WAIT; round++) {
        CHECK(round < 1000000);
        CHECK_EQ(send_one(broker), EB_OK);
        got = send_one(broker | EB_NO_WAIT | EB_SYNC_LATER);
    }
    CHECK_EQ(got, EB_OK);
    CHECK_EQ(eb_event_waiter_wait(waiter, -1, NULL), EB_OK);
    close_and_delete(broker);
    CHECK_EQ(eb_event_waiter_wait(late, -1, NULL), EB_OK);
    CHECK_EQ(eb_event_waiter_close(waiter), EB_OK);
    CHECK_EQ(eb_event_waiter_close(late), EB_OK);
    CHECK_EQ(eb_event_sync_waiter(broker, &waiter), EB_CLOSED);
}

static void settlements_need_a_sync(void) {
    const uint64_t broker = open_file(1);
    const uint64_t service = service_of(broker);
    CHECK_EQ(send_one(broker), EB_OK);
    CHECK_EQ(take(service, 0), EB_EVENT_RECORD);
    CHECK_EQ(take(service | EB_NO_WAIT, taken.header.delivery), EB_WOULD_WAIT);
    CHECK_EQ(finish(service | EB_NO_WAIT, EB_EVENT_ACK), EB_WOULD_WAIT);
    CHECK_EQ(finish(service | EB_NO_WAIT, EB_EVENT_FAIL), EB_WOULD_WAIT);
    CHECK_EQ(finish(service, EB_EVENT_RELEASE), EB_OK);
    CHECK_EQ(take(service, 0), EB_EVENT_RECORD);
    CHECK(taken.header.offset == 0 && taken.header.attempt == 1);
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    close_and_delete(broker);
}

static void no_effect_in_memory(void) {
    const uint64_t broker = broker_with_topic(10, 1);
    const uint64_t topic = topic_of(broker);
    const uint64_t service = service_of(broker);
    check_all_sends(broker | EB_NO_WAIT, topic | EB_NO_WAIT, EB_OK);
    check_all_sends(broker | EB_NO_WAIT | EB_SYNC_LATER, topic | EB_NO_WAIT | EB_SYNC_LATER, EB_OK);
    CHECK_EQ(take(service | EB_NO_WAIT, 0), EB_EVENT_RECORD);
    CHECK_EQ(finish(service | EB_NO_WAIT, EB_EVENT_RELEASE), EB_OK);
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_topic_close(topic), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

static void refusals(void) {
    const uint64_t broker = open_file(0);
    const uint64_t topic = topic_of(broker);
    const uint64_t service = service_of(broker);
    CHECK_REFUSES(eb_event_create(broker | EB_NO_WAIT, S("u"), 1), "handle");
    CHECK_REFUSES(eb_event_close(broker | EB_NO_WAIT), "handle");
    CHECK_REFUSES(eb_event_topic_close(topic | EB_NO_WAIT), "handle");
    CHECK_REFUSES(eb_event_start_send(broker | EB_NO_WAIT, S("t"), S("x"), NULL, 0, &(uint64_t){0}), "handle");
    CHECK_REFUSES(eb_event_send(broker | EB_NO_WAIT, S("t"), NULL, 0, NULL, 0, NULL), "payload");
    CHECK_REFUSES(eb_event_service_next(service | EB_NO_WAIT, 0, 0, -1, 0, NULL, 0, NULL), "buf");
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_topic_close(topic), EB_OK);
    close_and_delete(broker);
    check_all_sends(broker | EB_NO_WAIT, topic | EB_NO_WAIT, EB_CLOSED);
}

static void refusals_of_pubsub(void) {
    uint64_t broker = 0, walk = 0;
    CHECK_EQ(eb_pubsub_new(NULL, &broker), EB_OK);
    CHECK_EQ(eb_pubsub_drain(broker, &walk), EB_OK);
    CHECK_REFUSES(eb_pubsub_end(walk | EB_NO_WAIT), "handle");
    CHECK_REFUSES(eb_report_unhandled(broker | EB_NO_WAIT, NULL), "handle");
    CHECK_REFUSES(eb_pubsub_close(broker | EB_NO_WAIT, 0), "handle");
    CHECK_EQ(eb_pubsub_end(walk), EB_OK);
    CHECK_EQ(eb_pubsub_close(broker, 60000), EB_OK);
}

int main(void) {
    const char *folder = enter_new_folder();
    CHECK(folder != NULL);
    calls_succeed(EB_OFF);
    calls_succeed(0);
    sends_need_a_sync(1);
    sends_need_a_sync(0);
    sends_sync_later();
    settlements_need_a_sync();
    no_effect_in_memory();
    refusals();
    refusals_of_pubsub();
    delete_folder(folder);
    return 0;
}
