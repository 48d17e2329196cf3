/* A signal handler stops a loop or a run, whatever its thread is doing. */
#include "run.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/time.h>

enum { ROUNDS = 200 };

static int64_t (*volatile stop)(uint64_t);
static volatile uint64_t stopped;
static volatile sig_atomic_t has_answer;
static volatile int64_t answer;

static void handle(int number) {
    (void)number;
    const int error = errno;
    errno = EDOM;
    answer = stop(stopped);
    CHECK_EQ(errno, EDOM);
    errno = error;
    has_answer = 1;
}

/* The rounds differ in the moment of the signal. */
static void stop_soon(int64_t (*function)(uint64_t), uint64_t handle_to_stop, int round) {
    stop = function;
    stopped = handle_to_stop;
    has_answer = 0;
    CHECK_EQ(setitimer(ITIMER_REAL, &(struct itimerval){.it_value = {0, 1 + round * 7}}, NULL), 0);
}

static void allocate(void) {
    void *volatile memory = malloc(5000);
    free(memory);
}

static void test_loop(int round, int is_busy) {
    const eb_event_service_options options = {.size = sizeof options, .flags = EB_EVENT_LOOP};
    struct run run = {.broker = broker_with_topic(4, 1)};
    struct record record;
    int64_t last = 0;
    CHECK(eb_event_service(run.broker, S("t"), S("g"), &options, &run.service) > 0);
    CHECK_EQ(eb_event_service_join(run.service, NULL), EB_OK);
    stop_soon(eb_event_service_stop, run.service, round);
    for (;; last++) {
        if (is_busy)
            CHECK_EQ(eb_event_publish(run.broker, S("t"), 0, S("a")), last);
        const int64_t step = eb_event_service_next(run.service, 0, last, -1, -1, &record, sizeof record, NULL);
        if (step == EB_EVENT_END)
            break;
        CHECK_EQ(step, EB_EVENT_RECORD);
        allocate();
    }
    CHECK(has_answer && answer == EB_OK);
    close_service(run);
}

static void test_waiter(int round) {
    const struct run run = idle_service();
    uint64_t waiter = 0;
    eb_log log;
    int64_t result = EB_EVENT_AGAIN;
    CHECK_EQ(eb_event_run_waiter(&run.service, 1, 0, 0, &waiter), EB_OK);
    stop_soon(eb_event_waiter_stop, waiter, round);
    while (result == EB_EVENT_AGAIN)
        result = eb_event_waiter_wait(waiter, -1, &log);
    CHECK_EQ(result, EB_OK);
    CHECK(has_answer && answer == EB_OK);
    CHECK_EQ(eb_event_waiter_close(waiter), EB_OK);
    close_service(run);
}

/* Outside the library's calls, the stop has its usual result, even in the middle of malloc. */
static void test_own_code(int round) {
    const struct run run = idle_service();
    stop_soon(eb_event_service_stop, run.service, round);
    while (!has_answer)
        allocate();
    CHECK_EQ(answer, EB_OK);
    CHECK_EQ(eb_event_service_running(run.service), 0);
    close_service(run);
    stop_soon(eb_event_service_stop, run.service, round);
    while (!has_answer)
        allocate();
    CHECK_FAILS(answer, EB_CLOSED, "service is closed");
}

int main(void) {
    CHECK_EQ(sigaction(SIGALRM, &(struct sigaction){.sa_handler = handle}, NULL), 0);
    for (int round = 0; round < ROUNDS; round++) {
        test_own_code(round);
        test_loop(round, 0);
        test_loop(round, 1);
        test_waiter(round);
    }
    return 0;
}
