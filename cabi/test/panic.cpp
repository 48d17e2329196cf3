/* A panic inside a call is reported, and makes only this broker unusable. The library needs the build tag ebtest. */
#include "functions.hpp"

#include <chrono>
#include <thread>

extern "C" int64_t eb_test_panic(uint64_t handle);
extern "C" int64_t eb_test_panic_new(uint64_t *broker);

static void in_a_constructor() {
    uint64_t broker = 7;
    CHECK_EQ(eb_test_panic_new(&broker), EB_INTERNAL);
    CHECK(strstr(last_error(), "asked to") != NULL);
    CHECK_EQ(broker, 7);
}

/* Threads that wait in an unusable broker end when it is closed. */
static void beside_a_lane() {
    uint64_t broker = pubsub_broker_with_topic(EB_PUBSUB_LANES, 1);
    uint64_t worker = 0;
    CHECK_EQ(eb_pubsub_subscribe(broker, S("t"), S("n"), 1, NULL, &worker), EB_OK);
    std::thread lane([&] {
        struct delivery d;
        int64_t result = 0;
        while (result >= 0)
            result = eb_pubsub_wait(worker, EB_PUBSUB_MAX_TIMEOUT, &d, sizeof d);
        CHECK(result == EB_CLOSED || result == EB_INTERNAL);
        CHECK_EQ(eb_pubsub_end(worker), EB_OK);
        CHECK_EQ(eb_pubsub_wait(worker, 0, &d, sizeof d), EB_CLOSED);
    });
    std::this_thread::sleep_for(std::chrono::milliseconds(10)); /* so that it usually waits */
    CHECK_EQ(eb_test_panic(broker), EB_INTERNAL);
    CHECK_EQ(eb_pubsub_publish(broker, S("t"), S("x")), EB_INTERNAL);
    CHECK_EQ(eb_pubsub_close(broker, 60000), EB_OK);
    lane.join();
    CHECK_EQ(eb_pubsub_publish(broker, S("t"), S("x")), EB_CLOSED);
}

/* Takes a message from a new broker with a pool. */
static uint64_t take(uint64_t *broker) {
    struct delivery d;
    uint64_t worker = 0;
    *broker = pubsub_broker_with_topic(EB_PUBSUB_POOL, 1);
    CHECK(eb_pubsub_pool(*broker, &worker) > 0);
    CHECK_EQ(eb_pubsub_subscribe(*broker, S("t"), S("n"), 1, NULL, NULL), EB_OK);
    CHECK_EQ(eb_pubsub_publish(*broker, S("t"), S("x")), 0);
    CHECK_EQ(eb_pubsub_wait(worker, 60000, &d, sizeof d), 1);
    return d.header.token;
}

/* A thread whose handler ends in an unusable broker is no longer inside a handler, so it waits in other brokers. */
static void inside_a_handler() {
    uint64_t broker = 0;
    uint64_t other = 0;
    uint64_t token = take(&broker);
    CHECK_EQ(eb_test_panic(broker), EB_INTERNAL);
    CHECK_EQ(eb_pubsub_settle(token, EB_PUBSUB_CONFIRMED, NULL, 0), EB_INTERNAL);
    CHECK_EQ(eb_pubsub_settle(token, EB_PUBSUB_CONFIRMED, NULL, 0), EB_INTERNAL);
    std::thread([&] { token = take(&other); }).join();
    CHECK_EQ(eb_pubsub_close(other, 0), EB_TIMED_OUT);
    CHECK_EQ(eb_pubsub_settle(token, EB_PUBSUB_CONFIRMED, NULL, 0), 1);
}

/* A confirmation fails although the library has read the next message ahead. */
static void in_a_walk() {
    struct delivery d;
    uint64_t walk = 0;
    const uint64_t broker = pubsub_broker_with_topic(EB_PUBSUB_SYNCHRONOUS, 1);
    CHECK_EQ(eb_pubsub_subscribe(broker, S("t"), S("n"), 1, NULL, NULL), EB_OK);
    for (int i = 0; i < 3; i++)
        CHECK_EQ(eb_pubsub_publish(broker, S("t"), S("x")), i);
    CHECK_EQ(eb_pubsub_drain(broker, &walk), EB_OK);
    CHECK_EQ(eb_pubsub_next(walk, &d, sizeof d), 1);
    CHECK_EQ(eb_pubsub_confirm(d.header.token, &d, sizeof d), 2);
    CHECK_EQ(eb_test_panic(broker), EB_INTERNAL);
    CHECK_EQ(eb_pubsub_confirm(d.header.token, &d, sizeof d), EB_INTERNAL);
}

int main(int, char **arguments) {
    in_a_walk(); /* first, because nothing is read ahead after a panic */
    in_a_constructor();
    beside_a_lane();
    inside_a_handler();

    const uint64_t other = broker_with_topic(1, 1);
    auto open = open_handles();
    for (const auto &[kind, handle] : open) /* the handles of a broker that is already unusable, too */
        CHECK_EQ(eb_test_panic(handle), EB_INTERNAL);
    CHECK_REFUSES(eb_event_create(other, S(""), 1), "topic"); /* another message */
    for (const Function &f : read_functions(arguments[1]))
        if (!f.kind().empty() && !f.closes()) {
            check_eq(f.call(f.valid(open[f.kind()])), EB_INTERNAL, f.name.c_str(), __FILE__, __LINE__);
            check_eq(f.call(f.wrong(open[f.kind()])), EB_INTERNAL, f.name.c_str(), __FILE__, __LINE__);
            CHECK(strstr(last_error(), "asked to") != NULL);
        }
    CHECK_EQ(eb_event_publish(other, S("t"), 0, S("x")), 0);

    /* The handles can be closed. */
    CHECK_EQ(eb_event_consumer_close(open["event consumer"]), EB_OK);
    CHECK_EQ(eb_event_consumer_leave(open["event consumer"]), EB_CLOSED);
    CHECK_EQ(eb_event_close(open["event broker"]), EB_OK);
    CHECK_EQ(eb_event_topic_publish(open["event topic"], 0, S("x")), EB_INTERNAL);
    CHECK_EQ(eb_event_topic_close(open["event topic"]), EB_OK);
    CHECK_EQ(eb_event_topic_publish(open["event topic"], 0, S("x")), EB_CLOSED);
    return 0;
}
