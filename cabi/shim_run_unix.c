//go:build unix

/*
 * shim_run_unix.c - catches the first SIGINT or SIGTERM, and its repeats, for eb_event_run.
 *
 * Go's os/signal cannot do this in a library. It restores a handler without its flags and mask, and takes signals that
 * the program ignores or waits for.
 *
 * system() ignores SIGINT in the whole process while its command runs, and then restores the action that it has found.
 * It would overwrite a handler that was installed meanwhile, so the installation is postponed.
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
static int postponed[SIGNAL_COUNT]; /* the handler is yet to be installed */
static int catching;
static int awaits_first;
static int signal_pipe;

static _Atomic pid_t owner; /* the process that catches; the handler reads it without the lock */

static _Atomic int watching; /* the main thread gets SIGINT even during system() */
static int sigint_ignored_at_load;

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

__attribute__((constructor)) static void start(void) { sigint_ignored_at_load = has_handler(SIGINT, SIG_IGN); }

/* Reports whether the action seems to come from system(), which sets no flags, unlike signal(). */
static int may_be_from_system(const struct sigaction *action) {
    return !sigint_ignored_at_load && action->sa_handler == SIG_IGN && !(action->sa_flags & (SA_RESTART | SA_ONSTACK));
}

/* Reports whether a thread is in system(), which also ignores SIGQUIT. */
static int is_in_system(void) {
    struct sigaction now;
    return sigaction(SIGINT, NULL, &now) == 0 && may_be_from_system(&now) && has_handler(SIGQUIT, SIG_IGN);
}

static void catch_first(int number);

/* Installs the handlers that are postponed. A signal that the program ignores gets none. */
static void install(void) {
    const struct sigaction action = {
        .sa_handler = catch_first, .sa_mask = both_signals(), .sa_flags = SA_ONSTACK | SA_RESTART};
    for (int i = 0; i < SIGNAL_COUNT; i++) {
        struct sigaction found;
        if (!catching || !postponed[i] || sigaction(numbers[i], NULL, &found) != 0)
            continue;
        if (found.sa_handler == catch_first)
            continue; /* system() may still overwrite it */
        if (found.sa_handler != SIG_IGN) {
            earlier[i] = found;                     /* first, because another thread may fork */
            sigaction(numbers[i], &action, &found); /* system() may just have begun */
        }
        postponed[i] = numbers[i] == SIGINT && may_be_from_system(&found);
    }
}

/* Restores the earlier handlers, unless the program has installed others meanwhile. */
static void restore(void) {
    for (int i = 0; i < SIGNAL_COUNT; i++)
        if (has_handler(numbers[i], catch_first))
            sigaction(numbers[i], &earlier[i], NULL);
}

static void report_first(void) {
    if (awaits_first) {
        const ssize_t written = write(signal_pipe, "", 1); /* never full, because Go reads each byte */
        (void)written;
    }
    awaits_first = 0;
}

static void catch_first(int number) {
    const int error = errno;
    const int is_owner = getpid() == owner; /* a forked child has no run, and the holder of its lock may be gone */
    if (is_owner)
        lock();
    if (is_owner && catching) {
        report_first();
    } else {
        restore();
        /* The signal came before the earlier handler was back, and reaches it after this one returns. But a later
         * handler of the program that calls this one must not get its signal again. */
        if (has_handler(number, earlier[number == SIGTERM].sa_handler))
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
    const sigset_t mask = block_and_lock();
    if (owner == 0)
        owner = getpid();
    signal_pipe = (int)writer;
    catching = 1;
    awaits_first = 1;
    for (int i = 0; i < SIGNAL_COUNT; i++)
        postponed[i] = !has_handler(numbers[i], catch_first);
    install();
    unlock_and_unblock(&mask);
}

void shim_release_signals(void) {
    const sigset_t mask = block_and_lock();
    catching = 0;
    restore();
    unlock_and_unblock(&mask);
}

/* A SIGINT that stays ignored is no loss, because a shell starts each background job that way. */
static int lacks_sigint(void) {
    struct sigaction now;
    sigaction(SIGINT, NULL, &now);
    if (now.sa_handler == SIG_IGN)
        return !watching && is_in_system();
    return now.sa_handler != catch_first && !postponed[0];
}

int shim_check_signals(void) {
    const sigset_t mask = block_and_lock();
    int flags = is_in_system() && postponed[0] ? SHIM_CHECK_SOON : 0;
    install();
    if (lacks_sigint())
        flags |= SHIM_LACKS_SIGINT;
    if (!has_handler(SIGTERM, catch_first))
        flags |= SHIM_LACKS_SIGTERM;
    unlock_and_unblock(&mask);
    return flags;
}

#ifdef __linux__
/* The first of shim_watch_sigint and shim_end_sigint_watch to come leaves IDLE, and the watch returns to it. */
enum { IDLE, WAITING, ENDED };
static int watch_state;

/* Catches a SIGINT that system() would drop, and reports whether it has. */
static int catch_in_system(void) {
    const sigset_t mask = block_and_lock();
    const int is_caught = catching && is_in_system();
    if (is_caught)
        report_first();
    else
        install(); /* system() may just have ended */
    unlock_and_unblock(&mask);
    return is_caught;
}

static int has_ended(void) { return __atomic_load_n(&watch_state, __ATOMIC_SEQ_CST) == ENDED; }

/* Gives a signal that the thread has waited for to its handler, or to a debugger. */
static void pass_on(int number) {
    sigset_t one;
    sigemptyset(&one);
    sigaddset(&one, number);
    pthread_sigmask(SIG_UNBLOCK, &one, NULL);
    raise(number);
    pthread_sigmask(SIG_BLOCK, &one, NULL);
}

/* Takes the SIGURG that ends the watch, because a debugger would stop at it. */
static void wait_for_end(const sigset_t *awaited) {
    int number;
    do {
        number = sigwaitinfo(awaited, NULL);
        if ((number == SIGINT && !catch_in_system()) || (number == SIGURG && !has_ended()))
            pass_on(number);
    } while (number != SIGURG || !has_ended());
}

/* Linux offers a signal to the main thread first, and keeps even an ignored signal if that thread waits for it.
 * SIGURG wakes the thread, because the library owns that signal. */
void shim_watch_sigint(void) {
    sigset_t awaited, mask;
    pthread_sigmask(SIG_BLOCK, NULL, &mask);
    sigemptyset(&awaited);
    sigaddset(&awaited, SIGURG);
    watching = !sigismember(&mask, SIGINT);
    if (watching)
        sigaddset(&awaited, SIGINT);
    pthread_sigmask(SIG_BLOCK, &awaited, NULL);
    if (__atomic_exchange_n(&watch_state, WAITING, __ATOMIC_SEQ_CST) != ENDED)
        wait_for_end(&awaited);
    __atomic_store_n(&watch_state, IDLE, __ATOMIC_SEQ_CST);
    watching = 0;
    pthread_sigmask(SIG_SETMASK, &mask, NULL);
}

void shim_end_sigint_watch(uint64_t thread) {
    if (__atomic_exchange_n(&watch_state, ENDED, __ATOMIC_SEQ_CST) == WAITING)
        pthread_kill((pthread_t)thread, SIGURG);
}
#else
void shim_watch_sigint(void) {}

void shim_end_sigint_watch(uint64_t thread) { (void)thread; }
#endif
