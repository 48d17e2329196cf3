/*
 * Commits the fault that its argument names. The sanitizers must report it, which proves
 * that they work in this build.
 */
#include "check.h"

#include <limits.h>
#include <pthread.h>
#include <stdlib.h>

enum { SIZE = 100 }; /* longer than any name */

static uint64_t broker;

static char *payload(void) {
    char *bytes = malloc(SIZE);
    CHECK(bytes != NULL);
    memset(bytes, 'x', SIZE);
    return bytes;
}

/* The library reads too much. Only a library built with -asan reports that. */
static void over_read(void) {
    char *bytes = payload();
    eb_event_publish(broker, S("t"), 0, bytes, SIZE + 1);
    free(bytes);
}

static void over_read_name(void) {
    char *bytes = payload();
    eb_event_publish(broker, bytes + SIZE - 8, 9, 0, S("x"));
    free(bytes);
}

static void use_after_free(void) {
    char *volatile bytes = payload(); /* volatile: otherwise the compiler reports the fault */
    free(bytes);
    eb_event_publish(broker, S("t"), 0, bytes, SIZE);
}

/* Leaks bytes that the library has never seen. Otherwise a copy of the pointer might remain on a stack of the library,
 * and the leak would not be found. */
static void leak(void) {
    char *volatile bytes = payload();
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("x")), 0);
    CHECK(bytes[0] == 'x');
    bytes = NULL;
}

static void undefined(void) {
    volatile int most = INT_MAX;
    most += (int)eb_event_publish(broker, S("t"), 0, S("x")) + 1;
    (void)most;
}

/* Writes after the call, because the locks inside the library would otherwise order the two writes. */
static void *call_and_write(void *shared) {
    CHECK(eb_event_publish(broker, S("t"), 0, S("x")) >= 0);
    ++*(int *)shared;
    return NULL;
}

static void race(void) {
    static int shared;
    pthread_t threads[2];
    for (int i = 0; i < 2; i++)
        CHECK_EQ(pthread_create(&threads[i], NULL, call_and_write, &shared), 0);
    for (int i = 0; i < 2; i++)
        CHECK_EQ(pthread_join(threads[i], NULL), 0);
}

int main(int count, char **arguments) {
    static const struct {
        const char *name;
        void (*commit)(void);
    } faults[] = {{"over-read", over_read}, {"over-read-name", over_read_name}, {"use-after-free", use_after_free},
                  {"leak", leak},           {"undefined", undefined},           {"race", race}};
    CHECK_EQ(count, 2);
    broker = broker_with_topic(2, 1);
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++)
        if (strcmp(arguments[1], faults[i].name) == 0)
            faults[i].commit();
    return 0;
}
