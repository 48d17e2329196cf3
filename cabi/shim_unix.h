/* shim_unix.h - functions that only Linux and macOS have. */
#ifndef EB_SHIM_UNIX_H
#define EB_SHIM_UNIX_H

#include <pthread.h>
#include <signal.h>
#include <sys/types.h>

#include "shim.h"

/* Go calls these with a descriptor that locks a file. Forked children close it, because they
 * would keep the file locked after their parent's death. */
void shim_hold(int descriptor);
void shim_release(int descriptor);

/* Starts a detached thread, and reports whether it has. The thread blocks all signals, so that it takes none away from
 * the program. */
int shim_start_thread(void *(*function)(void *));

static inline int shim_lacks_flag(const struct sigaction *action) {
    return action->sa_handler != SIG_DFL && action->sa_handler != SIG_IGN && !(action->sa_flags & SA_ONSTACK);
}

/* Reports whether a handler of the signal needs SA_ONSTACK, because it might otherwise run on a small stack of Go. */
int shim_needs_signal_stack(int signal);

/* Adds SA_ONSTACK to the signal handlers that need it, at most once per tick of a coarse clock. */
void shim_adapt_handlers(void);

/* Returns the signals that end shim_sleep: SIGINT and SIGTERM, unless they are blocked or ignored. */
sigset_t shim_ending_signals(void);

#ifdef __linux__
/* Gives the calling thread a stack in Go that has room for signal handlers. */
void shim_prepare_thread(void);

/* Reports whether a signal handler has interrupted a call of this thread. Ask before SHIM_ENTER. */
static inline int shim_interrupts_call(void) { return shim_calls > 0; }

/* Runs the stop on the thread that serves stops, or on the calling thread if the process has no such thread. Returns
 * the status of the stop, or EB_OK if the caller could not wait for it. */
typedef int64_t shim_stop_function(uint64_t handle);
int64_t shim_request_stop(shim_stop_function *stop, uint64_t handle);

/* Call shim_accept_stops when a thread has started that repeats shim_serve_stops. That function waits at most a second
 * for requests, and carries them out. */
void shim_accept_stops(void);
void shim_serve_stops(void);

/* The system's pthread_create. Within the library, that name is for the threads of Go. */
int __real_pthread_create(pthread_t *, const pthread_attr_t *, void *(*)(void *), void *);
#endif

#endif
