/* The ends of a pub-sub broker, of its subscriptions and of its dead letters (PS-17, PS-22, PS-23). */
#include "check.h"

#include <pthread.h>

static void subscribe(uint64_t broker, const char *name, uint64_t cookie, int64_t policy, uint64_t *worker) {
    const eb_pubsub_subscription options = {.size = sizeof options, .policy = policy};
    CHECK_EQ(eb_pubsub_subscribe(broker, S("r"), name, (int64_t)strlen(name), cookie, &options, worker), EB_OK);
}

/* Returns a broker with the topic "r", which retains one message. */
static uint64_t open_broker(int64_t dispatcher, int64_t max_attempts) {
    const uint64_t broker = pubsub_broker_with_topic(dispatcher, max_attempts);
    CHECK_EQ(eb_pubsub_create_topic(broker, S("r"), 1), 1);
    return broker;
}

static void publish(uint64_t broker, int messages) {
    for (int i = 0; i < messages; i++)
        CHECK(eb_pubsub_publish(broker, S("r"), S("x")) >= 0);
}

/* Gives all deliveries of the walk this outcome, and returns their number. */
static int64_t settle_all(uint64_t walk, int64_t outcome) {
    struct delivery d;
    int64_t calls = 0, got;
    for (; (got = eb_pubsub_next(walk, &d, sizeof d)) == 1; calls++)
        CHECK_EQ(eb_pubsub_settle(d.header.token, outcome, S("no")), 1);
    CHECK_EQ(got, 0);
    return calls;
}

static void finish_gives_walks(int64_t outcome, int64_t want) {
    const uint64_t broker = open_broker(EB_PUBSUB_SYNCHRONOUS, EB_PUBSUB_NO_LIMIT);
    uint64_t walk = 7;
    int64_t calls = 0, got;
    subscribe(broker, "a", 1, EB_PUBSUB_KEEP, NULL);
    publish(broker, 5);
    CHECK_REFUSES(eb_pubsub_finish(broker, -1, &walk), "timeout_ms");
    while ((got = eb_pubsub_finish(broker, 0, &walk)) == 1)
        calls += settle_all(walk, outcome);
    CHECK_EQ(got, EB_OK);
    CHECK_EQ(walk, 0);
    CHECK_EQ(calls, want);
    CHECK_EQ(eb_pubsub_close(broker, 60000), EB_OK);
    CHECK_EQ(eb_pubsub_finish(broker, 60000, &walk), EB_OK);
}

static void finish_in_a_handler(void) {
    const uint64_t broker = open_broker(EB_PUBSUB_SYNCHRONOUS, 1);
    uint64_t walk = 0, inner = 7;
    struct delivery d;
    subscribe(broker, "a", 1, EB_PUBSUB_KEEP, NULL);
    subscribe(broker, "b", 2, EB_PUBSUB_KEEP, NULL);
    publish(broker, 1);
    CHECK_EQ(eb_pubsub_finish(broker, 0, &walk), 1);
    CHECK_EQ(eb_pubsub_next(walk, &d, sizeof d), 1);
    CHECK_EQ(eb_pubsub_finish(broker, INT64_MAX, &inner), EB_OK);
    CHECK_EQ(inner, 0);
    CHECK_EQ(eb_pubsub_settle(d.header.token, EB_PUBSUB_CONFIRMED, NULL, 0), 1);
    CHECK_EQ(settle_all(walk, EB_PUBSUB_CONFIRMED), 1);
    CHECK_EQ(eb_pubsub_close(broker, 0), EB_OK);
}

enum { CHAIN = 1000 };

struct lane {
    uint64_t broker, worker;
    int64_t calls;
};

/* Each message causes the next one, up to CHAIN. */
static void *serve_chain(void *argument) {
    struct lane *lane = argument;
    struct delivery d;
    while (eb_pubsub_wait(lane->worker, INT64_MAX, &d, sizeof d) == 1) {
        publish(lane->broker, ++lane->calls < CHAIN);
        CHECK_EQ(eb_pubsub_settle(d.header.token, EB_PUBSUB_CONFIRMED, NULL, 0), 1);
    }
    CHECK_EQ(eb_pubsub_end(lane->worker), EB_OK);
    return NULL;
}

static void close_waits_for_the_threads(int64_t dispatcher) {
    struct lane lane = {.broker = open_broker(dispatcher, 1)};
    uint64_t walk = 7;
    pthread_t thread;
    subscribe(lane.broker, "a", 1, EB_PUBSUB_KEEP, &lane.worker);
    if (dispatcher == EB_PUBSUB_POOL)
        CHECK(eb_pubsub_pool(lane.broker, &lane.worker) > 0);
    publish(lane.broker, 1);
    CHECK_FAILS(eb_pubsub_finish(lane.broker, 1, &walk), EB_TIMED_OUT, "timed out: handlers are still at work");
    CHECK_EQ(pthread_create(&thread, NULL, serve_chain, &lane), 0);
    CHECK_EQ(eb_pubsub_close(lane.broker, INT64_MAX), EB_OK);
    CHECK_EQ(pthread_join(thread, NULL), 0);
    CHECK_EQ(lane.calls, CHAIN);
}

static void close_gives_up_after_its_timeout(void) {
    const uint64_t broker = open_broker(EB_PUBSUB_POOL, 1);
    subscribe(broker, "a", 1, EB_PUBSUB_KEEP, NULL);
    publish(broker, 1);
    CHECK_EQ(eb_pubsub_close(broker, 1), EB_OK);
    CHECK_EQ(eb_pubsub_publish(broker, S("r"), S("x")), EB_CLOSED);
}

static void cookies_come_once(void) {
    const uint64_t broker = open_broker(EB_PUBSUB_SYNCHRONOUS, 1);
    const uint64_t cookies[] = {0, 1, INT64_MAX, UINT64_MAX}, collected[] = {0, 1, INT64_MAX, 0};
    uint64_t walk = 0;
    struct delivery d;
    subscribe(broker, "early", 9, EB_PUBSUB_KEEP, NULL);
    CHECK_EQ(eb_pubsub_unsubscribe(broker, S("r"), S("early")), 1);
    CHECK_EQ(eb_pubsub_ended(broker), 0);
    for (int64_t i = 0; i < LENGTH(cookies); i++) {
        subscribe(broker, "a", cookies[i], EB_PUBSUB_KEEP, NULL);
        CHECK_EQ(eb_pubsub_unsubscribe(broker, S("r"), S("a")), 1);
        CHECK_EQ(eb_pubsub_ended(broker), collected[i]);
        CHECK_EQ(eb_pubsub_ended(broker), 0);
    }
    subscribe(broker, "behind", 5, EB_PUBSUB_DISCONNECT, NULL);
    publish(broker, 2);
    CHECK_EQ(eb_pubsub_drain(broker, &walk), EB_OK);
    CHECK_EQ(eb_pubsub_next(walk, &d, sizeof d), EB_PUBSUB_ENDED);
    CHECK_EQ(eb_pubsub_next(walk, &d, sizeof d), EB_CLOSED);
    CHECK_EQ(eb_pubsub_ended(broker), 5);
    CHECK_EQ(eb_pubsub_close(broker, 0), EB_OK);
}

static void a_pool_learns_of_an_ended_subscription(void) {
    const uint64_t broker = open_broker(EB_PUBSUB_POOL, 1);
    uint64_t pool = 0;
    struct delivery d;
    CHECK(eb_pubsub_pool(broker, &pool) > 0);
    CHECK_EQ(eb_pubsub_ended(broker), 0);
    subscribe(broker, "behind", 5, EB_PUBSUB_DISCONNECT, NULL);
    publish(broker, 2);
    CHECK_EQ(eb_pubsub_wait(pool, INT64_MAX, &d, sizeof d), EB_PUBSUB_ENDED);
    CHECK_EQ(eb_pubsub_ended(broker), 5);

    /* A cookie that is already taken interrupts no wait. */
    subscribe(broker, "leaves", 6, EB_PUBSUB_KEEP, NULL);
    subscribe(broker, "stays", 7, EB_PUBSUB_KEEP, NULL);
    CHECK_EQ(eb_pubsub_unsubscribe(broker, S("r"), S("leaves")), 1);
    CHECK_EQ(eb_pubsub_ended(broker), 6);
    publish(broker, 1);
    CHECK_EQ(eb_pubsub_wait(pool, INT64_MAX, &d, sizeof d), 1);
    CHECK_EQ(eb_pubsub_settle(d.header.token, EB_PUBSUB_CONFIRMED, NULL, 0), 1);
    CHECK_EQ(eb_pubsub_close(broker, 0), EB_OK);
    CHECK_EQ(eb_pubsub_end(pool), EB_OK);
}

static void a_lane_closes_with_its_subscription(void) {
    const uint64_t broker = open_broker(EB_PUBSUB_LANES, 1);
    uint64_t lane = 0;
    struct delivery d;
    CHECK_EQ(eb_pubsub_ended(broker), 0);
    subscribe(broker, "behind", 5, EB_PUBSUB_DISCONNECT, &lane);
    publish(broker, 2);
    CHECK_EQ(eb_pubsub_wait(lane, INT64_MAX, &d, sizeof d), EB_CLOSED);
    CHECK_EQ(eb_pubsub_ended(broker), 5);
    CHECK_EQ(eb_pubsub_end(lane), EB_OK);
    CHECK_EQ(eb_pubsub_close(broker, 0), EB_OK);
}

static void discard(void) {
    const uint64_t broker = open_broker(EB_PUBSUB_SYNCHRONOUS, 1);
    uint64_t walk = 0;
    subscribe(broker, "a", 1, EB_PUBSUB_KEEP, NULL);
    publish(broker, 3);
    CHECK_EQ(eb_pubsub_drain(broker, &walk), EB_OK);
    CHECK_EQ(settle_all(walk, EB_PUBSUB_FAILED), 3);
    CHECK_REFUSES(eb_pubsub_discard(broker, S("r"), S("a b")), "name");
    CHECK_EQ(eb_pubsub_discard(broker, S("unknown"), S("a")), 0);
    CHECK_EQ(eb_pubsub_discard(broker, S("r"), S("a")), 3);
    CHECK_EQ(eb_pubsub_redeliver(broker, S("r"), S("a")), 0);
    CHECK_EQ(eb_pubsub_close(broker, 0), EB_OK);
}

int main(void) {
    finish_gives_walks(EB_PUBSUB_CONFIRMED, 5);
    finish_gives_walks(EB_PUBSUB_FAILED, 3);
    finish_in_a_handler();
    close_waits_for_the_threads(EB_PUBSUB_LANES);
    close_waits_for_the_threads(EB_PUBSUB_POOL);
    close_gives_up_after_its_timeout();
    cookies_come_once();
    a_pool_learns_of_an_ended_subscription();
    a_lane_closes_with_its_subscription();
    discard();
    return 0;
}
