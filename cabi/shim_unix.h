/* shim_unix.h - functions that only Linux and macOS have. */
#ifndef EB_SHIM_UNIX_H
#define EB_SHIM_UNIX_H

#include <signal.h>

#include "shim.h"

/* Go calls these with a descriptor that locks a file. Forked children close it, because they
 * would keep the file locked after their parent's death. */
void shim_hold(int descriptor);
void shim_release(int descriptor);

/* A variable of each thread that a signal handler may read, because no access allocates memory. */
#define SHIM_THREAD_LOCAL __thread __attribute__((tls_model("initial-exec")))

/* Adds SA_ONSTACK to the signal handlers that need it, at most once per tick of a coarse clock. */
void shim_adapt_handlers(void);

/* Gives the calling thread a stack in Go that has room for signal handlers. Only Linux has this function. */
void shim_prepare_thread(void);

/* Returns the signals that end shim_sleep: SIGINT and SIGTERM, unless they are blocked or ignored. */
sigset_t shim_ending_signals(void);

#endif
