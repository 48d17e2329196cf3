/*
 * shim_sleep.c - a sleep that Ctrl-C ends, for a call that waits for the lock of a file.
 *
 * nanosleep would also end at the signals of profilers, timers and children, and does not say which signal came.
 */
#define _GNU_SOURCE
#include <signal.h>
#include <time.h>
#include <unistd.h>

#include "shim.h"

#ifdef __linux__
#include <sys/syscall.h>

int shim_gets_signals(void) { return syscall(SYS_gettid) == getpid(); }

int shim_sleep(int64_t nanoseconds) {
    static const int ending[] = {SIGINT, SIGTERM};
    sigset_t before, awaited;
    pthread_sigmask(SIG_BLOCK, NULL, &before);
    sigemptyset(&awaited);
    for (size_t i = 0; i < sizeof ending / sizeof *ending; i++) {
        struct sigaction action;
        if (!sigismember(&before, ending[i]) && sigaction(ending[i], NULL, &action) == 0 &&
            action.sa_handler != SIG_IGN)
            sigaddset(&awaited, ending[i]);
    }
    const struct timespec time = {nanoseconds / 1000000000, nanoseconds % 1000000000};
    pthread_sigmask(SIG_BLOCK, &awaited, NULL);
    const int got = sigtimedwait(&awaited, NULL, &time);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    if (got > 0)
        raise(got); /* for the program's own handler */
    return got <= 0;
}

#else /* macOS has no sigtimedwait */

int shim_gets_signals(void) { return 0; }

int shim_sleep(int64_t nanoseconds) {
    (void)nanoseconds;
    return 1;
}

#endif
