/*
 * shim_signals_linux.c - keeps the program's signals away from the small stacks of Go.
 *
 * A handler without SA_ONSTACK, such as any handler from signal(), runs on the stack that its thread is using. A
 * goroutine's stack has a few KB, so the handler would overwrite the memory below it. The system does not report a new
 * handler, so every thread is made safe in advance:
 *
 * - The threads of Go block the signals. So they also take no signal away from sigwait and signalfd.
 * - A thread of the program must still get its signals during a call. Go gives it one goroutine for all its calls,
 *   whose stack is enlarged before the first call.
 *
 * shim_handlers_unix.c takes care of the remaining signals.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <ucontext.h>

#include "_cgo_export.h"
#include "shim_unix.h"

/* ---- the mask that the threads of Go inherit ----------------------------- */

/* Signals that a thread causes itself, and SIGPROF and SIGURG, which Go uses. Without SIGPIPE, a write fails alike. */
static const int needed[] = {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGPROF, SIGSEGV, SIGSYS, SIGTRAP, SIGURG, SIGXFSZ};

static sigset_t callers;

/* Runs before the constructor that starts Go, because constructors with a priority come first. On macOS, no constructor
 * can do that, because priorities count only within one object file. */
__attribute__((constructor(101))) static void block_signals(void) {
    sigset_t blocked;
    sigfillset(&blocked);
    for (size_t i = 0; i < sizeof needed / sizeof *needed; i++)
        sigdelset(&blocked, needed[i]);
    pthread_sigmask(SIG_BLOCK, &blocked, &callers);
}

/* Runs after the constructor that starts Go, because Go's linker puts its own object file first. */
__attribute__((constructor)) static void restore_signals(void) { pthread_sigmask(SIG_SETMASK, &callers, NULL); }

/* ---- the signals that Go unblocks ---------------------------------------- */

/* Go unblocks SIGCHLD and SIGRTMIN in each thread that it starts, and has no hook that runs afterwards. But a new
 * thread blocks all signals until that moment. So it raises SIGURG first, which arrives just when Go has set the mask,
 * and before any goroutine runs. The handler then corrects the mask. */

static SHIM_THREAD_LOCAL int is_new; /* this thread of the library still has to correct its mask */
static struct sigaction action_of_go;

static void correct_mask(int number, siginfo_t *info, void *context) {
    if (!is_new) {
        action_of_go.sa_sigaction(number, info, context);
        return;
    }
    is_new = 0;
    sigset_t *mask = &((ucontext_t *)context)->uc_sigmask; /* the thread gets it when the handler returns */
    sigaddset(mask, SIGCHLD);
    sigaddset(mask, SIGRTMIN);
}

/* Go has installed its handler before it starts its first thread. */
static void take_sigurg(void) {
    sigaction(SIGURG, NULL, &action_of_go);
    struct sigaction action = action_of_go;
    action.sa_sigaction = correct_mask;
    sigaction(SIGURG, &action, NULL);
}

struct start {
    void *(*function)(void *);
    void *argument;
    int is_first;
};

static void *start_thread(void *allocated) {
    const struct start start = *(struct start *)allocated;
    free(allocated);
    is_new = 1;
    if (start.is_first) { /* its mask becomes that of all other threads, so SIGURG cannot wait here */
        sigset_t urgent;
        sigemptyset(&urgent);
        sigaddset(&urgent, SIGURG);
        pthread_sigmask(SIG_UNBLOCK, &urgent, NULL);
    } else {
        raise(SIGURG);
    }
    return start.function(start.argument);
}

int __real_pthread_create(pthread_t *, const pthread_attr_t *, void *(*)(void *), void *);

/* The linker gives this function to the library in place of pthread_create. Other code does not see it. */
int __wrap_pthread_create(pthread_t *thread, const pthread_attr_t *attributes, void *(*function)(void *),
                          void *argument) {
    static char has_started;
    struct start *start = malloc(sizeof *start);
    if (start == NULL)
        return EAGAIN;
    *start = (struct start){function, argument, !__atomic_test_and_set(&has_started, __ATOMIC_SEQ_CST)};
    if (start->is_first)
        take_sigurg();
    if (is_new) /* the first thread, which starts the second as soon as Go has set its mask */
        raise(SIGURG);
    const int error = __real_pthread_create(thread, attributes, start_thread, start);
    if (error != 0)
        free(start);
    return error;
}

/* ---- the threads of the program ------------------------------------------ */

static SHIM_THREAD_LOCAL sigset_t *final_mask; /* NULL, except during shim_prepare_thread */

static void block_all(sigset_t *before) {
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_BLOCK, &all, before);
}

void shim_prepare_thread(void) {
    sigset_t mask;
    block_all(&mask);
    final_mask = &mask;
    shim_go_grow_stack(0);
    final_mask = NULL;
    pthread_sigmask(SIG_SETMASK, &mask, NULL);
}

int __real_pthread_setspecific(pthread_key_t, const void *);

/* In a thread's first call, Go unblocks some signals, calls this function, and then switches to the goroutine's stack.
 * That stack is still small, so the signals have to wait until shim_prepare_thread ends. */
int __wrap_pthread_setspecific(pthread_key_t key, const void *value) {
    if (final_mask != NULL) {
        sigset_t of_go;
        block_all(&of_go);
        sigandset(final_mask, final_mask, &of_go);
    }
    return __real_pthread_setspecific(key, value);
}
