//go:build unix

/*
 * shim_run_unix.c - catches the first SIGINT or SIGTERM for eb_event_run.
 *
 * Go's os/signal cannot do this in a library. It restores a handler without its flags and mask, takes signals that the
 * program ignores or waits for, and swallows a second signal until a goroutine has seen the first.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <pthread.h>
#include <sched.h>
#include <unistd.h>

#include "shim_unix.h"

#define SIGNAL_COUNT 2

static const int numbers[SIGNAL_COUNT] = {SIGINT, SIGTERM};

/* A spin lock, because the handler needs it. Its holder blocks both signals, so no handler waits for its own thread. */
static char locked;

/* The lock guards these. */
static struct sigaction earlier[SIGNAL_COUNT];
static int catching;
static int signal_pipe;

static _Atomic pid_t owner; /* the process that catches; the handler reads it without the lock */

static void lock(void) {
    while (__atomic_test_and_set(&locked, __ATOMIC_ACQUIRE))
        sched_yield();
}

static void unlock(void) { __atomic_clear(&locked, __ATOMIC_RELEASE); }

static sigset_t both_signals(void) {
    sigset_t signals;
    sigemptyset(&signals);
    for (int i = 0; i < SIGNAL_COUNT; i++)
        sigaddset(&signals, numbers[i]);
    return signals;
}

static int has_handler(int number, void (*handler)(int)) {
    struct sigaction now;
    return sigaction(number, NULL, &now) == 0 && now.sa_handler == handler;
}

static void catch_first(int number);

/* Restores the earlier handlers, unless the program has installed others meanwhile. */
static void restore(void) {
    catching = 0;
    for (int i = 0; i < SIGNAL_COUNT; i++)
        if (has_handler(numbers[i], catch_first))
            sigaction(numbers[i], &earlier[i], NULL);
}

static void catch_first(int number) {
    const int error = errno;
    const int is_owner = getpid() == owner; /* a forked child has no run, and the holder of its lock may be gone */
    if (is_owner)
        lock();
    const int is_first = is_owner && catching;
    restore();
    if (is_first) {
        const ssize_t written = write(signal_pipe, "", 1); /* never full, because Go reads each byte */
        (void)written;
    } else if (has_handler(number, earlier[number == SIGTERM].sa_handler)) {
        /* The signal came before the earlier handler was back, and reaches it after this one returns. But a later
         * handler of the program that calls this one must not get its signal again. */
        raise(number);
    }
    if (is_owner)
        unlock();
    errno = error;
}

static sigset_t block_and_lock(void) {
    const sigset_t signals = both_signals();
    sigset_t mask;
    pthread_sigmask(SIG_BLOCK, &signals, &mask);
    lock();
    return mask;
}

static void unlock_and_unblock(const sigset_t *mask) {
    unlock();
    pthread_sigmask(SIG_SETMASK, mask, NULL);
}

void shim_catch_signals(uintptr_t writer) {
    const struct sigaction action = {
        .sa_handler = catch_first, .sa_mask = both_signals(), .sa_flags = SA_ONSTACK | SA_RESTART};
    const sigset_t mask = block_and_lock();
    if (owner == 0)
        owner = getpid();
    signal_pipe = (int)writer;
    catching = 1;
    for (int i = 0; i < SIGNAL_COUNT; i++)
        if (!has_handler(numbers[i], SIG_IGN) && !has_handler(numbers[i], catch_first))
            sigaction(numbers[i], &action, &earlier[i]);
    unlock_and_unblock(&mask);
}

void shim_release_signals(void) {
    const sigset_t mask = block_and_lock();
    restore();
    unlock_and_unblock(&mask);
}
