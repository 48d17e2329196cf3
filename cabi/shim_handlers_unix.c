//go:build unix

/*
 * shim_handlers_unix.c - adds SA_ONSTACK to signal handlers that the program installs after the library was loaded.
 *
 * Without the flag, a handler may run on the small stack of a goroutine and overwrite the memory below it. Go adds the
 * flag only to the handlers that exist when the library is loaded.
 *
 * The system does not report a new handler. So calls check the handlers once per tick of a coarse clock, and a thread
 * checks them once per second. A signal that comes earlier can still do damage, unless shim_signals_linux.c prevents
 * that. Blocking the signals in every call would triple the cost of a short call, and delay the program's handlers.
 */
#define _GNU_SOURCE
#include <pthread.h>
#include <signal.h>
#include <time.h>
#include <unistd.h>

#include "shim_unix.h"

#ifndef CLOCK_MONOTONIC_COARSE
#define CLOCK_MONOTONIC_COARSE CLOCK_MONOTONIC /* macOS */
#endif

/* Writes the action back with the flag. The system has no compare-and-swap for actions, so the
 * write may replace a newer action of the program. The next round then restores that action. */
static void add_flag(int signal, struct sigaction action) {
    struct sigaction expected = action;
    struct sigaction replaced;
    for (;;) {
        if (shim_lacks_flag(&action))
            action.sa_flags |= SA_ONSTACK;
        if (sigaction(signal, &action, &replaced) != 0)
            return;
        if (replaced.sa_handler == expected.sa_handler && replaced.sa_flags == expected.sa_flags)
            return;
        expected = action;
        action = replaced;
    }
}

static void adapt_handler(int signal) {
    static pthread_mutex_t writing = PTHREAD_MUTEX_INITIALIZER; /* admits one thread to add_flag */
    struct sigaction action;
    if (sigaction(signal, NULL, &action) != 0 || !shim_lacks_flag(&action))
        return;
    pthread_mutex_lock(&writing);
    if (sigaction(signal, NULL, &action) == 0 && shim_lacks_flag(&action))
        add_flag(signal, action);
    pthread_mutex_unlock(&writing);
}

#ifndef __linux__
/* On macOS, the threads of Go block no signals. */
int shim_needs_signal_stack(int signal) {
    (void)signal;
    return 1;
}
#endif

static void adapt_handlers(void) {
    for (int signal = 1; signal < NSIG; signal++)
        if (shim_needs_signal_stack(signal))
            adapt_handler(signal);
}

/* Go also runs while the program makes no calls, for example to collect garbage. */
static void *watch(void *unused) {
    for (;;) {
#ifdef __linux__
        shim_serve_stops();
#else
        sleep(1);
#endif
        adapt_handlers();
    }
    return unused;
}

static void start_watch(void) {
#ifdef __linux__
    if (shim_start_thread(watch))
        shim_accept_stops();
#else
    shim_start_thread(watch);
#endif
}

void shim_adapt_handlers(void) {
    static pthread_once_t watching = PTHREAD_ONCE_INIT;
    static int64_t checked;
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC_COARSE, &now);
    const int64_t tick = (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
    if (__atomic_load_n(&checked, __ATOMIC_RELAXED) == tick)
        return;
    pthread_once(&watching, start_watch);
    adapt_handlers();
    __atomic_store_n(&checked, tick, __ATOMIC_RELAXED); /* last, so that no other call enters Go too early */
}
