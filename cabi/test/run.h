/* run.h - services for the tests of eb_event_run, each with a broker of its own. */
#ifndef EB_RUN_H
#define EB_RUN_H

#include "check.h"

#include <pthread.h>

struct record {
    eb_event_consumer_record header;
    char text[EB_EVENT_DEFAULT_PAYLOAD + EB_EVENT_MIN_ATTRIBUTES];
};

/* A service, and the thread that waits for it in eb_event_run. */
struct run {
    uint64_t broker, service;
    pthread_t thread;
};

static inline struct run idle_service(void) {
    struct run run = {.broker = broker_with_topic(4, 1)};
    CHECK(eb_event_service(run.broker, S("t"), S("g"), NULL, &run.service) > 0);
    CHECK_EQ(eb_event_service_join(run.service, NULL), EB_OK);
    return run;
}

/* The worker holds the delivery 1, so the service cannot end before finish. */
static inline struct run busy_service(void) {
    const struct run run = idle_service();
    struct record record;
    CHECK_EQ(eb_event_publish(run.broker, S("t"), 0, S("a")), 0);
    CHECK_EQ(eb_event_service_next(run.service, 0, 0, -1, -1, &record, sizeof record, NULL), EB_EVENT_RECORD);
    return run;
}

static inline void finish(struct run run) {
    CHECK_EQ(eb_event_service_finish(run.service, 1, EB_EVENT_ACK, NULL, 0, NULL), EB_OK);
}

static inline void close_service(struct run run) {
    eb_log unhandled;
    CHECK_EQ(eb_event_service_close(run.service), EB_OK);
    CHECK_EQ(eb_report_unhandled(run.broker, &unhandled), EB_OK);
    CHECK_EQ(eb_event_close(run.broker), EB_OK);
}

static inline void *run_without_failure(void *service) {
    CHECK_EQ(eb_event_run(service, 1, 0, 0, NULL), EB_OK);
    return NULL;
}

static inline void begin_run(struct run *run) {
    CHECK_EQ(pthread_create(&run->thread, NULL, run_without_failure, &run->service), 0);
}

static inline void end_run(struct run *run) {
    finish(*run);
    CHECK_EQ(pthread_join(run->thread, NULL), 0);
    close_service(*run);
}

static inline void await_stop(struct run run) {
    while (eb_event_service_running(run.service) == 1)
        usleep(1000);
}

#endif
