/* A closing finishes the work of services, and a stop ends a handler's wait for room. Cases test the rules. */
#include "check.h"

#include <pthread.h>

static int64_t buffer[512];
static const eb_event_consumer_record *const record = (const eb_event_consumer_record *)buffer;

static uint64_t joined_service(uint64_t broker) {
    uint64_t service = 0;
    CHECK(eb_event_service(broker, S("t"), S("g"), NULL, &service) > 0);
    CHECK_EQ(eb_event_service_join(service, NULL), EB_OK);
    return service;
}

/* Returns a broker whose topic "t" has a record in each partition. */
static uint64_t full_broker(int64_t partitions) {
    const uint64_t broker = broker_with_topic(1, partitions);
    for (int64_t p = 0; p < partitions; p++)
        CHECK_EQ(eb_event_publish(broker, S("t"), p, S("a")), 0);
    return broker;
}

/* Takes batches of two records until the service ends, and returns the number of records. */
static int64_t work(uint64_t service) {
    int64_t handled = 0, batch = 0, got;
    while ((got = eb_event_service_next_batch(service, 0, batch, 2, 0, -1, -1, &batch, NULL)) == EB_EVENT_RECORD)
        handled += eb_event_service_batch(service, batch, buffer, sizeof buffer);
    CHECK_EQ(got, EB_EVENT_END);
    return handled;
}

static void test_a_closing_finishes_the_work(int closes_the_broker) {
    const uint64_t broker = full_broker(5);
    uint64_t waiter = 0;
    CHECK_EQ(eb_event_close_waiter(broker, 0, 0, 0, &waiter), 0);
    CHECK_EQ(waiter, 0);
    const uint64_t service = joined_service(broker);
    if (closes_the_broker)
        CHECK_EQ(eb_event_close_waiter(broker, 0, 0, 0, &waiter), 1);
    else
        CHECK_EQ(eb_event_service_waiter(service, 0, EB_EVENT_UNTIL_CLOSED, -1, 0, 0, &waiter), EB_OK);
    CHECK_EQ(eb_event_waiter_wait(waiter, 1, NULL), EB_EVENT_AGAIN);
    CHECK_EQ(work(service), 5);
    CHECK_EQ(eb_event_waiter_wait(waiter, -1, NULL), EB_OK);
    CHECK_EQ(eb_event_waiter_close(waiter), EB_OK);
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

static void test_an_abandoned_closing_stops_the_services(void) {
    const uint64_t broker = full_broker(1);
    const uint64_t service = joined_service(broker);
    uint64_t waiter = 0;
    CHECK_EQ(eb_event_close_waiter(broker, 0, 0, 0, &waiter), 1);
    CHECK_EQ(eb_event_waiter_close(waiter), EB_OK);
    CHECK_EQ(eb_event_service_wait(service, 0, EB_EVENT_UNTIL_ENDED, 60000, 0, 0, NULL), 0);
    CHECK_EQ(work(service), 0);
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* One thread runs the task 7, which holds the record, and another task. Both wait for room. */
static void test_a_stop_ends_the_sender_that_follows_a_task(void) {
    const uint64_t broker = full_broker(1);
    uint64_t service = joined_service(broker);
    uint64_t own = 0, unrelated = 0;
    eb_event_receipt receipt;
    CHECK_EQ(eb_event_service_next(service, 7, 0, -1, -1, buffer, sizeof buffer, NULL), EB_EVENT_RECORD);
    CHECK_EQ(eb_event_start_send(broker, S("t"), S("b"), NULL, -1, &unrelated), EB_OK);
    CHECK_EQ(eb_event_start_send(broker, S("t"), S("c"), NULL, -1, &own), EB_OK);
    CHECK_EQ(eb_event_sender_follow(unrelated, 8), EB_OK);
    CHECK_EQ(eb_event_sender_follow(own, 7), EB_OK);
    CHECK_EQ(eb_event_service_stop(service), EB_OK);
    CHECK_EQ(eb_event_sender_wait(own, 60000), 1);
    CHECK_EQ(eb_event_sender_stop(own, &receipt, 1), EB_FULL);
    CHECK_EQ(eb_event_sender_wait(unrelated, 0), 0);
    CHECK_EQ(eb_event_sender_stop(unrelated, &receipt, 1), EB_FULL);
    CHECK_EQ(eb_event_service_fail(service, EB_EVENT_IN_HANDLER, record->delivery, S("full"), NULL), EB_EVENT_IGNORED);
    CHECK_EQ(eb_event_service_close(service), EB_OK);

    service = joined_service(broker);
    CHECK_EQ(eb_event_service_next(service, 0, 0, -1, -1, buffer, sizeof buffer, NULL), EB_EVENT_RECORD);
    CHECK_EQ(record->attempt, 1);
    CHECK_EQ(eb_event_service_finish(service, record->delivery, EB_EVENT_ACK, NULL, 0, NULL), EB_OK);
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

static void *close_pubsub(void *pubsub) {
    /* A longer timeout would first let the handlers finish, and take five seconds to notice the stall. */
    CHECK_EQ(eb_pubsub_close(*(const uint64_t *)pubsub, 0), EB_TIMED_OUT);
    CHECK_EQ(eb_pubsub_close(*(const uint64_t *)pubsub, 60000), EB_OK);
    return NULL;
}

static void test_closing_pubsub_ends_the_wait_of_its_handler(void) {
    const uint64_t broker = full_broker(1);
    uint64_t pubsub = pubsub_broker_with_topic(EB_PUBSUB_LANES, 1);
    uint64_t worker = 0;
    struct delivery d;
    pthread_t closer;
    CHECK_EQ(eb_pubsub_subscribe(pubsub, S("t"), S("n"), 1, NULL, &worker), EB_OK);
    CHECK_EQ(eb_pubsub_publish(pubsub, S("t"), S("a")), 0);
    CHECK_EQ(eb_pubsub_publish(pubsub, S("t"), S("b")), 1);
    CHECK_EQ(eb_pubsub_wait(worker, 60000, &d, sizeof d), 1);
    CHECK_EQ(eb_pubsub_confirm(d.header.token, &d, sizeof d), 2);
    CHECK_EQ(pthread_create(&closer, NULL, close_pubsub, &pubsub), 0);
    CHECK_EQ(eb_event_send(broker, S("t"), S("c"), NULL, 60000, NULL), EB_FULL);
    CHECK(strstr(last_error(), "a stop has ended the wait") != NULL);
    CHECK(eb_pubsub_settle(d.header.token, EB_PUBSUB_FAILED, S("full")) >= 0);
    CHECK_EQ(pthread_join(closer, NULL), 0);
    CHECK_EQ(eb_pubsub_end(worker), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

int main(void) {
    test_a_closing_finishes_the_work(0);
    test_a_closing_finishes_the_work(1);
    test_an_abandoned_closing_stops_the_services();
    test_a_stop_ends_the_sender_that_follows_a_task();
    test_closing_pubsub_ends_the_wait_of_its_handler();
    return 0;
}
