/* The parts of services that only C has: the defaults, wrong calls, entries for the log, and waiters. Cases test the
 * rules. */
#include "check.h"

static struct {
    eb_event_consumer_record header;
    char text[EB_EVENT_DEFAULT_PAYLOAD + EB_EVENT_MIN_ATTRIBUTES];
} record;

static eb_log entry;

static int64_t next(uint64_t service, int64_t last, int64_t slice) {
    return eb_event_service_next(service, 0, last, -1, slice, &record, sizeof record, &entry);
}

/* Returns a service whose worker holds the only record. */
static uint64_t busy_service_with(uint64_t broker, const eb_event_service_options *options) {
    uint64_t service = 0;
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("a")), 0);
    CHECK_EQ(eb_event_service(broker, S("t"), S("g"), options, &service), sizeof record);
    CHECK_REFUSES(next(service, 0, 0), "service");
    CHECK_REFUSES(eb_event_service_wait(service, 0, EB_EVENT_UNTIL_STOPPED, -1, 0, 0, NULL), "service");
    CHECK_EQ(eb_event_service_join(service, NULL), EB_OK);
    CHECK_REFUSES(eb_event_service_join(service, NULL), "service");
    CHECK_EQ(next(service, 0, -1), EB_EVENT_RECORD);
    return service;
}

static uint64_t busy_service(uint64_t broker) { return busy_service_with(broker, NULL); }

static void test_defaults_and_entries(void) {
    const eb_event_service_options options = {.size = sizeof options, .max_attempts = 3, .jitter = EB_OFF};
    const uint64_t broker = broker_with_topic(4, 1);
    const uint64_t service = busy_service_with(broker, &options);
    static char error[5000];
    memset(error, '\n', sizeof error);
    CHECK_EQ(eb_event_service_fail(service, EB_EVENT_IN_HANDLER, 1, S("no\n\xff"), &entry), EB_EVENT_COUNTED_FIRST);
    CHECK_EQ(entry.level, EB_LOG_WARNING);
    CHECK(strcmp(entry.text, "handler failed: topic=t group=g partition=0 offset=0 attempt=1 then=retry backoff=100ms "
                             "error=\"no\\n\\xff\"") == 0);
    CHECK_EQ(eb_event_service_fail(service, EB_EVENT_IN_HANDLER, 1, NULL, -1, &entry), EB_EVENT_IGNORED);
    CHECK_EQ(entry.level, EB_LOG_NONE);
    CHECK_EQ(eb_event_service_fail(service, EB_EVENT_IN_HANDLER, 0, S("an offset"), &entry), EB_EVENT_IGNORED);
    CHECK(strstr(entry.text, "a record is settled too late: ") == entry.text);
    CHECK_REFUSES(eb_event_service_fail(service, EB_EVENT_IN_ON_ERROR, 1, S("no"), &entry), "source");
    for (int64_t delivery = 2; delivery <= 3; delivery++) {
        CHECK_EQ(next(service, delivery - 1, -1), EB_EVENT_RECORD);
        CHECK_EQ(eb_event_service_fail(service, EB_EVENT_IN_HANDLER, delivery, error, sizeof error, &entry),
                 EB_EVENT_COUNTED);
        CHECK(entry.len == EB_LOG_SIZE - 1 && strlen(entry.text) == EB_LOG_SIZE - 1 && !strchr(entry.text, '\n'));
    }
    CHECK(strstr(entry.text, "attempt=3 then=\"dead letter\"") != NULL);
    CHECK_EQ(next(service, 3, 0), EB_EVENT_AGAIN);
    CHECK_EQ(eb_event_service_wait(service, 0, EB_EVENT_UNTIL_IDLE, -1, 0, 0, NULL), EB_EVENT_FAILED);
    CHECK_EQ(eb_event_service_wait(service, 0, EB_EVENT_UNTIL_IDLE, -1, 0, 0, NULL), 0);
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

static void test_a_batch_outlasts_slices_and_small_buffers(void) {
    const uint64_t broker = broker_with_topic(4, 2);
    const eb_event_service_options options = {.size = sizeof options, .flags = EB_EVENT_LOOP};
    const int64_t day = 86400000;
    const int64_t needed = 2 * sizeof record.header + 3;
    uint64_t loop = 0;
    int64_t batch = 0;
    CHECK(eb_event_service(broker, S("t"), S("g"), &options, &loop) > 0);
    CHECK_EQ(eb_event_service_join(loop, NULL), EB_OK);
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("a")), 0);
    CHECK_EQ(eb_event_service_next_batch(loop, 0, 0, 2, day, -1, 0, &batch, NULL), EB_EVENT_AGAIN);
    CHECK_EQ(eb_event_publish(broker, S("t"), 1, S("bc")), 0);
    CHECK_EQ(eb_event_service_next_batch(loop, 0, 0, 2, day, -1, -1, &batch, NULL), EB_EVENT_RECORD);
    CHECK_REFUSES(eb_event_service_next_batch(loop, 0, batch, 0, 0, -1, 0, &batch, NULL), "size");
    CHECK_REFUSES(eb_event_service_next_batch(loop, 0, batch, 2, INT64_MAX, -1, 0, &batch, NULL), "wait");
    CHECK_EQ(eb_event_service_batch(loop, batch, &record, needed - 1), EB_BUFFER_TOO_SMALL);
    CHECK_EQ(eb_needed(), needed);
    CHECK_EQ(eb_event_service_batch(loop, batch, &record, needed), 2);
    CHECK(record.header.delivery == batch && memcmp(record.text + sizeof record.header, "abc", 3) == 0);
    CHECK_EQ(eb_event_service_finish(loop, batch, EB_EVENT_ACK, NULL, 0, NULL), EB_OK);
    CHECK_EQ(eb_event_service_batch(loop, batch, &record, needed), 0);
    CHECK_EQ(eb_event_wait_idle(broker, S("t"), S("g"), 0), EB_OK);
    CHECK_EQ(eb_event_service_close(loop), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

static void test_wrong_calls_change_nothing(void) {
    const uint64_t broker = broker_with_topic(4, 1);
    const uint64_t service = busy_service(broker);
    const eb_event_service_options options = {.size = sizeof options, .flags = INT64_MIN};
    uint64_t out = 0;
    CHECK_REFUSES(eb_event_service(broker, S("t"), S("g"), &options, &out), "flags");
    CHECK_REFUSES(eb_event_create_group(broker, S("t"), S("h"), 3), "order");
    CHECK_REFUSES(next(service, 1, -2), "slice");
    CHECK_EQ(eb_event_service_next(service, 0, 1, -1, 0, &record, sizeof record - 1, NULL), EB_BUFFER_TOO_SMALL);
    CHECK_REFUSES(eb_event_service_settle(service, 1, 6, 0, NULL, 0, NULL), "outcome");
    CHECK_REFUSES(eb_event_service_settle(service, 1, EB_EVENT_FAIL, 1, NULL, 0, NULL), "rest");
    CHECK_REFUSES(eb_event_service_finish(service, 1, EB_EVENT_RETRY, NULL, 0, NULL), "outcome");
    CHECK_REFUSES(eb_event_service_fail(service, 4, 1, S(""), NULL), "source");
    CHECK_REFUSES(eb_event_service_next_callback(service, 0, 0, &out), "service");
    CHECK_REFUSES(eb_event_service_supervise(service, 0, &record.header.delivery, NULL), "service");
    CHECK_REFUSES(eb_event_service_wait(service, 0, 7, 0, 0, 0, NULL), "until");
    CHECK_REFUSES(eb_event_service_waiter(service, 0, EB_EVENT_UNTIL_STOPPED, -2, 0, 0, &out), "timeout");
    CHECK_REFUSES(eb_event_service_wait(service, 0, EB_EVENT_UNTIL_STOPPED, 0, service, -1, NULL), "caller_delivery");
    CHECK_EQ(eb_event_service_running(service), 1);
    CHECK_EQ(eb_event_service_settle(service, 1, EB_EVENT_ACK, 0, NULL, 0, NULL), 1);
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* Closing a waiter is not its limit: the record of the running handler still counts. */
static void test_an_abandoned_stop_waits_for_the_handler(void) {
    const uint64_t broker = broker_with_topic(4, 1);
    const uint64_t service = busy_service(broker);
    uint64_t waiter = 0;
    CHECK_EQ(eb_event_service_waiter(service, 0, EB_EVENT_UNTIL_STOPPED, 60000, 0, 0, &waiter), EB_OK);
    CHECK_EQ(eb_event_service_running(service), 0);
    CHECK_EQ(eb_event_waiter_wait(waiter, 1, NULL), EB_EVENT_AGAIN);
    CHECK_EQ(eb_event_waiter_close(waiter), EB_OK);
    CHECK_EQ(eb_event_service_wait(service, 0, EB_EVENT_UNTIL_ENDED, 20, 0, 0, NULL), EB_TIMED_OUT);
    CHECK_EQ(next(service, 1, -1), EB_EVENT_END);
    CHECK_EQ(eb_event_service_wait(service, 0, EB_EVENT_UNTIL_DRAINED, -1, 0, 0, NULL), 0);
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* The worker can no longer finish its record. */
static void test_closing_the_service_ends_its_waits(void) {
    const uint64_t broker = broker_with_topic(4, 1);
    const uint64_t service = busy_service(broker);
    uint64_t waiter = 0;
    CHECK_EQ(eb_event_service_waiter(service, 0, EB_EVENT_UNTIL_ENDED, -1, 0, 0, &waiter), EB_OK);
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_FAILS(eb_event_waiter_wait(waiter, -1, NULL), EB_CLOSED, "service is closed");
    CHECK_EQ(eb_event_waiter_close(waiter), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

static void test_a_worker_that_cannot_go_on(void) {
    const uint64_t broker = broker_with_topic(4, 1);
    const uint64_t service = busy_service(broker);
    CHECK_EQ(eb_event_service_fail(service, EB_EVENT_IN_WORKER, 1, S("no memory"), &entry), EB_EVENT_COUNTED);
    CHECK_EQ(entry.level, EB_LOG_ERROR);
    CHECK_EQ(eb_event_service_wait(service, 0, EB_EVENT_UNTIL_ENDED, -1, 0, 0, NULL), EB_EVENT_CRASHED);
    CHECK_EQ(eb_event_service_close(service), EB_OK);

    const uint64_t other = broker_with_topic(4, 1);
    CHECK_EQ(eb_event_service_close(busy_service(other)), EB_OK);
    CHECK_EQ(eb_report_unhandled(0, &entry), EB_OK);
    CHECK(strcmp(entry.text, "records were not handled: records=2 groups=t/g") == 0);
    CHECK_EQ(eb_report_unhandled(broker, &entry), EB_OK);
    CHECK_EQ(entry.level, EB_LOG_NONE);
}

static void test_a_drain_of_a_failed_service(void) {
    const uint64_t broker = broker_with_topic(4, 1);
    const uint64_t service = busy_service(broker);
    CHECK_EQ(eb_event_service_fail(service, EB_EVENT_IN_WORKER, 1, S("no memory"), &entry), EB_EVENT_COUNTED);
    CHECK_EQ(eb_event_service_wait(service, 0, EB_EVENT_UNTIL_DRAINED, -1, 0, 0, &entry), EB_EVENT_CRASHED);
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

static void test_jitter(int64_t jitter, const char *backoff) {
    const eb_event_service_options options = {.size = sizeof options, .backoff_ms = 1000, .jitter = jitter};
    const uint64_t broker = broker_with_topic(4, 1);
    const uint64_t service = busy_service_with(broker, &options);
    CHECK_EQ(eb_event_service_fail(service, EB_EVENT_IN_HANDLER, 1, NULL, 0, &entry), EB_EVENT_COUNTED_FIRST);
    CHECK(strstr(entry.text, backoff) != NULL);
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* With the defaults, the record would wait for a back-off after each attempt. */
static void test_options_that_are_off(void) {
    const eb_event_service_options options = {.size = sizeof options,
                                              .max_attempts = EB_OFF,
                                              .backoff_ms = EB_OFF,
                                              .max_backoff_ms = EB_OFF,
                                              .handler_timeout_ms = EB_OFF,
                                              .prefetch = EB_OFF,
                                              .retry_for_ms = EB_OFF};
    const uint64_t broker = broker_with_topic(4, 1);
    const uint64_t service = busy_service_with(broker, &options);
    for (int64_t attempt = 1; attempt <= 20; attempt++) {
        CHECK_EQ(record.header.attempt, attempt);
        CHECK(eb_event_service_fail(service, EB_EVENT_IN_HANDLER, attempt, S("no"), &entry) >= EB_EVENT_COUNTED);
        CHECK_EQ(next(service, attempt, 0), EB_EVENT_RECORD);
    }
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* The back-off is longer than the hour for which a record is retried by default. */
static void test_a_long_backoff(int64_t max_attempts, const char *result) {
    const eb_event_service_options options = {
        .size = sizeof options, .max_attempts = max_attempts, .backoff_ms = 86400000};
    const uint64_t broker = broker_with_topic(4, 1);
    const uint64_t service = busy_service_with(broker, &options);
    CHECK_EQ(eb_event_service_fail(service, EB_EVENT_IN_HANDLER, 1, S("no"), &entry), EB_EVENT_COUNTED_FIRST);
    CHECK_EQ(eb_event_retry_now(broker, S("t"), S("g")), 1);
    CHECK_EQ(next(service, 1, -1), EB_EVENT_RECORD);
    CHECK_EQ(eb_event_service_fail(service, EB_EVENT_IN_HANDLER, 2, S("again"), &entry), EB_EVENT_COUNTED);
    check(strstr(entry.text, result) != NULL, entry.text, __FILE__, __LINE__);
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* The arguments are validated before the join. A failure of several records is settled at once, in spite of the flag.
 */
static void test_a_service_over_batches(void) {
    const eb_event_service_options options = {.size = sizeof options, .backoff_ms = 1, .flags = EB_EVENT_ON_ERROR};
    const uint64_t broker = broker_with_topic(4, 2);
    uint64_t service = 0;
    int64_t batch = 0;
    CHECK(eb_event_service(broker, S("t"), S("g"), &options, &service) > 0);
    CHECK_REFUSES(eb_event_service_next_batch(service, 0, 0, 1025, 0, -1, 0, &batch, NULL), "size");
    CHECK_EQ(eb_event_service_next_batch(service, 0, 0, 1024, 0, -1, 0, &batch, NULL), EB_EVENT_END);
    CHECK_REFUSES(eb_event_is_paused(broker, S("t"), S("g")), "group");
    CHECK_EQ(eb_event_service_join(service, NULL), EB_OK);
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("a")), 0);
    CHECK_EQ(eb_event_publish(broker, S("t"), 1, S("b")), 0);
    CHECK_EQ(eb_event_service_next_batch(service, 0, 0, 1024, 0, -1, -1, &batch, NULL), EB_EVENT_RECORD);
    CHECK_EQ(eb_event_service_fail(service, EB_EVENT_IN_HANDLER, batch, S("no"), &entry),
             EB_EVENT_COUNTED_FIRST | EB_EVENT_SHARED);
    CHECK_EQ(entry.level, EB_LOG_WARNING);
    for (int i = 0; i < 2; i++) {
        CHECK_EQ(eb_event_service_next_batch(service, 0, batch, 1024, 0, -1, -1, &batch, NULL), EB_EVENT_RECORD);
        CHECK_EQ(eb_event_service_batch(service, batch, &record, sizeof record), 1);
    }
    CHECK_EQ(eb_event_service_next_batch(service, 0, batch, 1024, 0, -1, 0, &batch, NULL), EB_EVENT_AGAIN);
    CHECK_EQ(eb_event_wait_idle(broker, S("t"), S("g"), 0), EB_OK);
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

static void test_a_supervisor_gets_the_overdue_delivery(void) {
    const eb_event_service_options options = {
        .size = sizeof options, .max_attempts = 1, .flags = EB_EVENT_SUPERVISED, .handler_timeout_ms = 1};
    const uint64_t broker = broker_with_topic(4, 1);
    const uint64_t service = busy_service_with(broker, &options);
    int64_t delivery = 0;
    CHECK_REFUSES(eb_event_service_supervise(service, -2, &delivery, &entry), "slice");
    CHECK_EQ(eb_event_service_supervise(service, -1, &delivery, &entry), EB_EVENT_OVERDUE);
    CHECK_EQ(delivery, 1);
    CHECK(strstr(entry.text, "handler timed out: ") == entry.text);
    CHECK_EQ(eb_event_service_supervise(service, 0, &delivery, &entry), EB_EVENT_AGAIN);
    CHECK_EQ(eb_event_service_fail(service, EB_EVENT_IN_HANDLER, 1, S("late"), &entry), EB_EVENT_IGNORED);
    CHECK_EQ(next(service, 1, -1), EB_EVENT_END);
    CHECK_EQ(eb_event_service_running(service), 1);
    CHECK_EQ(eb_event_service_stop(service), EB_OK);
    CHECK_EQ(eb_event_service_supervise(service, -1, &delivery, &entry), EB_EVENT_END);
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* Nothing replaces the overdue worker, so it goes on. The library writes the entry to standard error. */
static void test_a_time_limit_without_a_supervisor(void) {
    const eb_event_service_options options = {.size = sizeof options, .max_attempts = 1, .handler_timeout_ms = 1};
    const int original = dup(STDERR_FILENO);
    int ends[2];
    char line[200] = "";
    CHECK(pipe(ends) == 0 && dup2(ends[1], STDERR_FILENO) >= 0);
    const uint64_t broker = broker_with_topic(4, 1);
    const uint64_t service = busy_service_with(broker, &options);
    const int64_t length = read(ends[0], line, sizeof line - 1);
    CHECK(dup2(original, STDERR_FILENO) >= 0 && length > 0);
    CHECK(strstr(line, "eventbroker: handler timed out: ") == line);
    CHECK_EQ(eb_event_service_wait(service, 0, EB_EVENT_UNTIL_IDLE, -1, 0, 0, NULL), EB_TIMED_OUT);
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("b")), 1);
    CHECK_EQ(next(service, 1, -1), EB_EVENT_RECORD);
    CHECK_EQ(record.text[0], 'b');
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* One thread runs two tasks. The second waits for the record of the first, but the first does not wait for itself. */
static void test_numbers_stand_for_threads(void) {
    eb_event_service_options options = {.size = sizeof options, .flags = EB_EVENT_LOOP, .member = "b", .member_len = 1};
    const uint64_t broker = broker_with_topic(4, 1);
    uint64_t before = 0;
    uint64_t after = 0;
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("a")), 0);
    CHECK(eb_event_service(broker, S("t"), S("g"), &options, &before) > 0);
    options.member = "a"; /* takes the partition */
    CHECK(eb_event_service(broker, S("t"), S("g"), &options, &after) > 0);
    CHECK_EQ(eb_event_service_join(before, NULL), EB_OK);
    CHECK_EQ(eb_event_service_next(before, 1, 0, -1, -1, &record, sizeof record, NULL), EB_EVENT_RECORD);
    CHECK_EQ(eb_event_service_join(after, NULL), EB_OK);
    CHECK_EQ(eb_event_service_next(after, 2, 0, -1, 0, &record, sizeof record, NULL), EB_EVENT_AGAIN);
    CHECK_EQ(eb_event_service_next(after, 1, 0, -1, 60000, &record, sizeof record, NULL), EB_EVENT_RECORD);
    CHECK_EQ(eb_event_service_finish(after, record.header.delivery, EB_EVENT_ACK, NULL, 0, NULL), EB_OK);
    CHECK_EQ(eb_event_service_close(before), EB_OK);
    CHECK_EQ(eb_event_service_close(after), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* The program runs itself, because the warning comes after main. */
static void test_the_end_of_the_process(const char *program) {
    char line[4200];
    snprintf(line, sizeof line, "\"%s\" exit 2>&1", program);
    FILE *output = popen(line, "r");
    CHECK(output != NULL && fgets(line, sizeof line, output) != NULL);
    CHECK(strcmp(line, "eventbroker: records were not handled: records=1 groups=t/g\n") == 0);
    CHECK(fgetc(output) == EOF && pclose(output) == 0);
}

static void test_a_reason(void) {
    int64_t buf[EB_EVENT_MAX_REASON / 8];
    CHECK_EQ(eb_event_reason(S("a"), S("b"), S("src/w.c"), 7, S("f"), buf, 28), EB_BUFFER_TOO_SMALL);
    CHECK_EQ(eb_needed(), 29);
    CHECK_EQ(eb_event_reason(S("a"), S("b"), S("src/w.c"), 7, S("f"), buf, 29), 29);
    CHECK_EQ(memcmp(buf, "a; caused by b; at w.c:7 in f", 29), 0);
    CHECK_EQ(eb_event_reason(NULL, 1, NULL, 1, "w.c", -1, 0, NULL, 1, buf, sizeof buf), 0);
}

int main(int count, char **arguments) {
    if (count > 1) {
        busy_service(broker_with_topic(4, 1));
        return (int)eb_report_unhandled_at_exit();
    }
    test_the_end_of_the_process(arguments[0]);
    test_defaults_and_entries();
    test_wrong_calls_change_nothing();
    test_an_abandoned_stop_waits_for_the_handler();
    test_closing_the_service_ends_its_waits();
    test_a_batch_outlasts_slices_and_small_buffers();
    test_a_drain_of_a_failed_service();
    test_a_service_over_batches();
    test_jitter(0, " backoff=691ms ");
    test_jitter(EB_ON, " backoff=691ms ");
    test_jitter(EB_OFF, " backoff=1s ");
    test_options_that_are_off();
    test_a_long_backoff(0, " then=\"dead letter\" ");
    test_a_long_backoff(EB_OFF, " then=retry ");
    test_a_long_backoff(EB_EVENT_NO_LIMIT, " then=retry ");
    test_a_reason();
    test_a_supervisor_gets_the_overdue_delivery();
    test_a_time_limit_without_a_supervisor();
    test_numbers_stand_for_threads();
    test_a_worker_that_cannot_go_on();
    return 0;
}
