/*
 * check.h - checks that end the program with status 1 if they fail, and functions that
 * create brokers.
 */
#ifndef EB_CHECK_H
#define EB_CHECK_H

#include "system.h"

#include <inttypes.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "eventbroker.h"

/* A string literal as (pointer, length). */
#define S(literal) (literal), (int64_t)(sizeof(literal) - 1)

/* A pointer to the options of a send, for example WITH(.key = S("k")). */
#define WITH(...) (&(const eb_event_send_options){.size = sizeof(eb_event_send_options), __VA_ARGS__})
#define IN_PARTITION(number) .has_partition = 1, .partition = (number)
#define AT_TIME(ms) .has_time = 1, .time_ms = (ms)

#define LENGTH(array) ((int64_t)(sizeof(array) / sizeof *(array)))

#define CHECK(condition) check((condition), #condition, __FILE__, __LINE__)
#define CHECK_EQ(got, want) check_eq((int64_t)(got), (int64_t)(want), #got, __FILE__, __LINE__)
/* The call returned the status, and the message of eb_last_error is exactly this one. */
#define CHECK_FAILS(got, status, message) check_fails((got), (status), (message), #got, __FILE__, __LINE__)
/* The call returned EB_INVALID_ARGUMENT, and the message names the argument. */
#define CHECK_REFUSES(got, argument) check_refuses((got), (argument), #got, __FILE__, __LINE__)

/* Calls _exit, because other threads may be running. */
static inline void fail(const char *what, const char *file, int line) {
    fprintf(stderr, "%s:%d: %s\n", file, line, what);
    fflush(stderr);
    _exit(1);
}

static inline void check(int condition, const char *what, const char *file, int line) {
    if (!condition)
        fail(what, file, line);
}

static inline void check_eq(int64_t got, int64_t want, const char *what, const char *file, int line) {
    if (got != want) {
        fprintf(stderr, "got %" PRId64 ", want %" PRId64 ": ", got, want);
        fail(what, file, line);
    }
}

/* Returns the message of eb_last_error, at most 1,023 bytes. It is valid until the next call. */
static inline const char *last_error(void) {
    static __thread char text[1024];
    const int64_t room = (int64_t)sizeof text - 1;
    int64_t len = eb_last_error(text, room); /* of the whole message */
    text[len < room ? len : room] = '\0';
    return text;
}

static inline void check_fails(int64_t got, int64_t status, const char *message, const char *what, const char *file,
                               int line) {
    check_eq(got, status, what, file, line);
    if (strcmp(last_error(), message) != 0) {
        fprintf(stderr, "got the message \"%s\", want \"%s\": ", last_error(), message);
        fail(what, file, line);
    }
}

static inline void check_refuses(int64_t got, const char *argument, const char *what, const char *file, int line) {
    char prefix[64];
    int len = snprintf(prefix, sizeof prefix, "invalid argument: %s: ", argument);
    check_eq(got, EB_INVALID_ARGUMENT, what, file, line);
    if (strncmp(last_error(), prefix, (size_t)len) != 0 || strlen(last_error()) <= (size_t)len) {
        fprintf(stderr, "got the message \"%s\", want \"%s...\": ", last_error(), prefix);
        fail(what, file, line);
    }
}

/* Returns a broker with the topic "t". */
static inline uint64_t broker_with_topic(int64_t capacity_per_partition, int64_t partition_count) {
    uint64_t broker = 0;
    CHECK_EQ(eb_event_new(capacity_per_partition, NULL, &broker), EB_OK);
    CHECK(broker != 0);
    CHECK_EQ(eb_event_create(broker, S("t"), partition_count), 1);
    return broker;
}

/* Returns a handle for the topic "t". */
static inline uint64_t topic_of(uint64_t broker) {
    uint64_t topic = 0;
    CHECK_EQ(eb_event_topic(broker, S("t"), &topic), EB_OK);
    CHECK(topic != 0 && topic != broker);
    return topic;
}

/* Returns a handle for the member "m" of the group "g". It does not join. */
static inline uint64_t consumer_of(uint64_t topic) {
    uint64_t consumer = 0;
    CHECK_EQ(eb_event_consumer(topic, S("g"), S("m"), &consumer), EB_OK);
    CHECK(consumer != 0 && consumer != topic);
    return consumer;
}

/* Returns a message broker with the topic "t". */
static inline uint64_t message_broker_with_topic(int64_t max_attempts) {
    uint64_t broker = 0;
    CHECK_EQ(eb_message_new(max_attempts, NULL, &broker), EB_OK);
    CHECK(broker != 0);
    CHECK_EQ(eb_message_create_topic(broker, S("t")), 1);
    return broker;
}

/* Returns a pub-sub broker with the topic "t". */
static inline uint64_t pubsub_broker_with_topic(int64_t dispatcher, int64_t max_attempts) {
    eb_pubsub_options options;
    uint64_t broker = 0;
    memset(&options, 0, sizeof options);
    options.size = sizeof options;
    options.dispatcher = dispatcher;
    options.max_attempts = max_attempts;
    CHECK_EQ(eb_pubsub_new(&options, &broker), EB_OK);
    CHECK(broker != 0);
    CHECK_EQ(eb_pubsub_create_topic(broker, S("t"), 0), 1);
    return broker;
}

/* A buffer for a delivery whose payload has up to 1,024 bytes. */
struct delivery {
    eb_pubsub_delivery header;
    char text[EB_PUBSUB_MAX_IDENTIFIER + 1024];
};

#endif
