/* A program that blocks signals can wait for them: no thread of the library takes them. */
#include "check.h"

#include <glob.h>
#include <pthread.h>
#include <signal.h>
#include <sys/types.h>

enum { WAITERS = 4, EACH = 100 };

static uint64_t consumer;

/* Waits in the library, which then starts more threads, until the broker is closed. */
static void *wait_for_record(void *unused) {
    eb_event_consumer_record buf[64];
    while (eb_event_consumer_next(consumer, NULL, 0, 1, -1, buf, sizeof buf) != EB_CLOSED) {
    }
    return unused;
}

/* Sends the signals to the process, not to a thread. */
static void receive(const sigset_t *blocked) {
    const struct timespec limit = {60, 0};
    for (int number = 1; number <= SIGRTMAX; number++)
        for (int i = 0; sigismember(blocked, number) == 1 && i < EACH; i++) {
            CHECK_EQ(kill(getpid(), number), 0);
            CHECK_EQ(sigtimedwait(blocked, NULL, &limit), number);
        }
}

/* Checks that every thread but this one blocks the signal. */
static void check_blocked_elsewhere(int number) {
    glob_t threads;
    size_t blocking = 0;
    CHECK_EQ(glob("/proc/self/task/*/status", 0, NULL, &threads), 0);
    for (size_t i = 0; i < threads.gl_pathc; i++) {
        char line[256];
        unsigned long long mask = 0;
        FILE *status = fopen(threads.gl_pathv[i], "r");
        CHECK(status != NULL);
        while (fgets(line, sizeof line, status) != NULL && sscanf(line, "SigBlk: %llx", &mask) != 1) {
        }
        fclose(status);
        blocking += (mask >> (number - 1)) & 1;
    }
    CHECK_EQ(blocking, threads.gl_pathc - 1);
    globfree(&threads);
}

int main(void) {
    const int signals[] = {SIGTERM, SIGINT,  SIGHUP,   SIGQUIT, SIGUSR1,     SIGUSR2,
                           SIGALRM, SIGTSTP, SIGWINCH, SIGIO,   SIGRTMIN + 1};
    int32_t partition;
    pthread_t threads[WAITERS];
    sigset_t blocked;
    CHECK_EQ(sigemptyset(&blocked), 0);
    for (size_t i = 0; i < sizeof signals / sizeof *signals; i++)
        CHECK_EQ(sigaddset(&blocked, signals[i]), 0);
    CHECK_EQ(pthread_sigmask(SIG_BLOCK, &blocked, NULL), 0);

    uint64_t broker = broker_with_topic(1, 1);
#ifndef __SANITIZE_THREAD__ /* which runs handlers later, so that they cannot change a mask */
    check_blocked_elsewhere(SIGCHLD);
    check_blocked_elsewhere(SIGRTMIN);
#endif
    check_blocked_elsewhere(SIGPIPE);
    consumer = consumer_of(topic_of(broker));
    CHECK_EQ(eb_event_consumer_join(consumer, &partition, 1), 1);
    for (int i = 0; i < WAITERS; i++)
        CHECK_EQ(pthread_create(&threads[i], NULL, wait_for_record, NULL), 0);
    receive(&blocked);
    CHECK_EQ(eb_event_close(broker), EB_OK);
    for (int i = 0; i < WAITERS; i++)
        CHECK_EQ(pthread_join(threads[i], NULL), 0);
    return 0;
}
