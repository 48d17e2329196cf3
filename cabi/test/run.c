/* The arguments and results of eb_event_run and its waiter. Cases test the rule, and run_signals.c the signals. */
#include "run.h"

/* Both functions return the status. */
static void check_both(uint64_t *services, int64_t count, uint64_t caller, int64_t status) {
    int64_t failed = 7;
    uint64_t waiter = 7;
    CHECK_EQ(eb_event_run(services, count, caller, 1, &failed), status);
    CHECK_EQ(failed, -1);
    CHECK_EQ(eb_event_run_waiter(services, count, caller, 1, &waiter), status);
    CHECK_EQ(waiter, 7);
}

static void test_wrong_calls_stop_nothing(void) {
    const struct run run = busy_service();
    const eb_event_service_options loop = {.size = sizeof loop, .flags = EB_EVENT_LOOP};
    uint64_t services[] = {run.service, run.broker};
    check_both(services, 0, 0, EB_INVALID_ARGUMENT);
    check_both(services, INT64_MAX, 0, EB_INVALID_ARGUMENT);
    check_both(services, 1, run.service, EB_TIMED_OUT);
    check_both(services, 2, 0, EB_CLOSED);
    services[1] = run.service | EB_NO_WAIT;
    check_both(services, 2, 0, EB_INVALID_ARGUMENT);
    CHECK(eb_event_service(run.broker, S("t"), S("h"), NULL, &services[1]) > 0); /* has not joined */
    check_both(services, 2, 0, EB_INVALID_ARGUMENT);
    CHECK_EQ(eb_event_service_close(services[1]), EB_OK);
    CHECK(eb_event_service(run.broker, S("t"), S("h"), &loop, &services[1]) > 0);
    CHECK_EQ(eb_event_service_join(services[1], NULL), EB_OK);
    check_both(services, 2, 0, EB_INVALID_ARGUMENT);
    CHECK_EQ(eb_event_service_close(services[1]), EB_OK);

    uint64_t waiter = 0;
    CHECK_EQ(eb_event_service_waiter(run.service, 0, EB_EVENT_UNTIL_ENDED, -1, 0, 0, &waiter), EB_OK);
    CHECK_REFUSES(eb_event_waiter_stop(waiter), "waiter");
    CHECK_REFUSES(eb_event_waiter_failed(waiter), "waiter");
    CHECK_EQ(eb_event_waiter_close(waiter), EB_OK);
    CHECK_EQ(eb_event_service_running(run.service), 1);
    close_service(run);
}

static void test_the_result_names_the_failed_service(void) {
    const struct run good = idle_service(), crashed = busy_service(), deleted = idle_service();
    eb_log entry;
    int64_t failed = 7;
    CHECK_EQ(eb_event_service_fail(crashed.service, EB_EVENT_IN_WORKER, 1, S("no memory"), &entry), EB_EVENT_COUNTED);
    CHECK_EQ(eb_event_run((uint64_t[]){good.service, crashed.service}, 2, 0, 0, &failed), EB_EVENT_CRASHED);
    CHECK_EQ(failed, 1);
    CHECK_EQ(eb_event_run(&good.service, 1, 0, 0, &failed), EB_OK);
    CHECK_EQ(failed, -1);
    CHECK_EQ(eb_event_delete_topic(deleted.broker, S("t")), 1);
    CHECK_REFUSES(eb_event_run(&deleted.service, 1, 0, 0, &failed), "topic");
    CHECK_EQ(failed, 0);
    close_service(good);
    close_service(crashed);
    close_service(deleted);
}

/* The waiter outlives the broker and the handle of its first service, which has a record that it cannot finish. */
static void test_a_waiter_in_a_poller(void) {
    const struct run first = busy_service(), second = busy_service();
    uint64_t waiter = 0, poller = 0;
    eb_log entry;
    CHECK_EQ(eb_event_run_waiter((uint64_t[]){first.service, second.service}, 2, 0, 0, &waiter), EB_OK);
    CHECK_EQ(eb_event_poller(EB_EVENT_NO_DESCRIPTOR, &poller), EB_OK);
    CHECK_EQ(eb_event_poller_watch(poller, waiter), EB_OK);
    close_service(first);
    CHECK_EQ(eb_event_service_running(second.service), 1);
    CHECK_EQ(eb_event_waiter_stop(waiter), EB_OK);
    CHECK_EQ(eb_event_service_running(second.service), 0);
    CHECK_EQ(eb_event_waiter_wait(waiter, 1, NULL), EB_EVENT_AGAIN);
    CHECK_EQ(eb_event_waiter_failed(waiter), -1);
    CHECK_EQ(eb_event_service_fail(second.service, EB_EVENT_IN_WORKER, 1, S("no memory"), &entry), EB_EVENT_COUNTED);
    CHECK_EQ(eb_event_poller_wait(poller, -1), 1);
    CHECK_EQ(eb_event_waiter_wait(waiter, 0, NULL), EB_EVENT_CRASHED);
    CHECK_EQ(eb_event_waiter_failed(waiter), 1);
    CHECK_EQ(eb_event_waiter_close(waiter), EB_OK);
    CHECK_EQ(eb_event_poller_close(poller), EB_OK);
    close_service(second);
}

int main(void) {
    test_wrong_calls_stop_nothing();
    test_the_result_names_the_failed_service();
    test_a_waiter_in_a_poller();
    return 0;
}
