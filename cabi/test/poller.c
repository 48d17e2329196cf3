/* A poller makes its file descriptor readable when a consumer or sender need not wait any more. */
#include "check.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>

static int ends[2];
static uint64_t poller;

/* Waits until the descriptor is readable, empties it, and returns the only handle in the list. */
static uint64_t ready(void) {
    struct pollfd reading = {.fd = ends[0], .events = POLLIN};
    uint64_t handles[2] = {0};
    char bytes[64];
    int count = poll(&reading, 1, 60000);
    while (count < 0) { /* a signal of the Go runtime has ended the wait */
        CHECK_EQ(errno, EINTR);
        count = poll(&reading, 1, 60000);
    }
    CHECK_EQ(count, 1);
    while (read(ends[0], bytes, sizeof bytes) > 0) {
    }
    CHECK_EQ(eb_event_poller_take(poller, handles, 2), 1);
    CHECK_EQ(eb_event_poller_take(poller, handles + 1, INT64_MAX), 0);
    return handles[0];
}

static void watch_sender(void) {
    const uint64_t broker = broker_with_topic(1, 1);
    uint64_t sender;
    eb_event_receipt receipt;
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("x")), 0);
    CHECK_EQ(eb_event_start_send(broker, S("t"), S("y"), NULL, -1, &sender), EB_OK);
    CHECK_EQ(eb_event_poller_watch(poller, sender), EB_OK);
    CHECK_EQ(eb_event_poller_take(poller, &sender, 1), 0);
    CHECK_EQ(eb_event_delete_topic(broker, S("t")), 1);
    CHECK(ready() == sender);
    CHECK_EQ(eb_event_sender_stop(sender, &receipt, 1), EB_INVALID_ARGUMENT);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

int main(void) {
    int64_t buf[256];
    int32_t partition;
    uint64_t broker = broker_with_topic(9, 1);
    uint64_t consumer = consumer_of(topic_of(broker));
    CHECK_EQ(eb_event_consumer_join(consumer, &partition, 1), 1);
    CHECK_EQ(pipe(ends), 0);
    CHECK_REFUSES(eb_event_poller(-1, &poller), "fd");
    CHECK_REFUSES(eb_event_poller(ends[1], &poller), "fd"); /* O_NONBLOCK is missing */
    CHECK_EQ(fcntl(ends[0], F_SETFL, O_NONBLOCK), 0);
    CHECK_EQ(fcntl(ends[1], F_SETFL, O_NONBLOCK), 0);
    CHECK_REFUSES(eb_event_poller(ends[0], &poller), "fd"); /* is the reading end */
    CHECK_REFUSES(eb_event_poller(ends[1] + (INT64_C(1) << 32), &poller), "fd");
    CHECK_EQ(eb_event_poller(ends[1], &poller), EB_OK);
    watch_sender();

    for (int i = 0; i < 1000; i++) {
        CHECK_EQ(eb_event_consumer_next(consumer, NULL, 0, 1, 0, buf, sizeof buf), 0);
        CHECK_EQ(eb_event_poller_watch(poller, consumer), EB_OK);
        CHECK_EQ(eb_event_poller_watch(poller, consumer), EB_OK); /* changes nothing */
        CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("x")), i);
        CHECK(ready() == consumer);
        CHECK_EQ(eb_event_consumer_next(consumer, NULL, 0, 1, 0, buf, sizeof buf), 1);
        CHECK_EQ(eb_event_consumer_ack(consumer, 0, i), 1);
    }

    CHECK_EQ(eb_event_poller_watch(poller, consumer), EB_OK);
    CHECK_EQ(eb_event_consumer_leave(consumer), 1);
    CHECK(ready() == consumer);
    CHECK_EQ(eb_event_poller_watch(poller, consumer), EB_OK); /* is not a member */
    CHECK(ready() == consumer);
    CHECK_EQ(eb_event_consumer_join(consumer, &partition, 1), 1);
    CHECK_EQ(eb_event_poller_watch(poller, consumer), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
    CHECK(ready() == consumer);
    CHECK_EQ(eb_event_consumer_close(consumer), EB_OK);
    CHECK_EQ(eb_event_poller_watch(poller, consumer), EB_CLOSED);
    CHECK_EQ(eb_event_poller_close(poller), EB_OK);
    CHECK_EQ(eb_event_poller_take(poller, &consumer, 1), EB_CLOSED);
    return 0;
}
