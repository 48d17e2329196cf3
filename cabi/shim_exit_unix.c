//go:build unix

/* shim_exit_unix.c - the warning about unhandled records at the end of the process. */
#include <poll.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

#include "shim_unix.h"

static pid_t process; /* that wants the warning; a forked child does not */
static int done[2];   /* a pipe whose writing end is closed when the warning is written */

static void *report(void *unused) {
    eb_report_unhandled(0, NULL);
    close(done[1]);
    return unused;
}

/* Reports on another thread and waits at most a second, because a signal handler may have called exit() in the middle
 * of a call of the library. */
static void report_at_exit(void) {
    if (getpid() != process || pipe(done) != 0 || !shim_start_thread(report))
        return;
    poll(&(struct pollfd){.fd = done[0], .events = POLLIN}, 1, 1000);
}

static void register_report(void) {
    process = getpid();
    atexit(report_at_exit);
}

int64_t eb_report_unhandled_at_exit(void) {
    static pthread_once_t registered = PTHREAD_ONCE_INIT;
    SHIM_ENTER();
    pthread_once(&registered, register_report);
    return EB_OK;
}
