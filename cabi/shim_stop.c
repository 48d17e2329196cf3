/*
 * shim_stop.c - the stops, which on Linux a signal handler may call.
 *
 * A handler must not enter Go: its thread may be in Go already, or hold a lock of malloc, which Go uses. A function
 * cannot tell whether a handler has called it. So the caller always hands the stop to the thread of
 * shim_handlers_unix.c, and itself makes only system calls.
 */
#define _GNU_SOURCE
#include "_cgo_export.h"
#include "shim.h"

typedef int64_t stop_function(uint64_t handle);

static int64_t stop_here(stop_function *stop, uint64_t handle) {
    SHIM_ENTER();
    return stop(handle);
}

#ifdef __linux__
#include <errno.h>
#include <linux/futex.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "shim_unix.h"

/* The wait has a limit, because the stop may need a lock that the interrupted code holds. */
enum { WAIT_SECONDS = 5 };

enum { AWAITED, ANSWERED, ABANDONED };

/* The side that is the second to change state frees the request. */
struct request {
    struct request *next;
    stop_function *stop;
    uint64_t handle;
    int state;
    int64_t status;
    int64_t cause;
    int64_t message_len;
    char message[SHIM_MAX_MESSAGE];
};

static struct request *requests;
static int has_requests; /* a futex */

static void wake(int *futex) { syscall(SYS_futex, futex, FUTEX_WAKE_PRIVATE, 1); }

/* Waits while *futex has the value, at most for the seconds. */
static void wait_while(int *futex, int value, int seconds) {
    struct timespec deadline;
    clock_gettime(CLOCK_MONOTONIC, &deadline);
    deadline.tv_sec += seconds;
    while (__atomic_load_n(futex, __ATOMIC_SEQ_CST) == value) {
        const long result =
            syscall(SYS_futex, futex, FUTEX_WAIT_BITSET_PRIVATE, value, &deadline, NULL, FUTEX_BITSET_MATCH_ANY);
        if (result != 0 && errno == ETIMEDOUT)
            return;
    }
}

static void answer(struct request *request) {
    request->status = stop_here(request->stop, request->handle);
    request->cause = eb_last_cause();
    request->message_len = request->status < 0 ? eb_last_error(request->message, sizeof request->message) : 0;
    if (__atomic_exchange_n(&request->state, ANSWERED, __ATOMIC_SEQ_CST) == ABANDONED)
        munmap(request, sizeof *request);
    else
        wake(&request->state); /* harmless if the caller has freed it meanwhile */
}

void shim_serve_stops(void) {
    wait_while(&has_requests, 0, 1);
    __atomic_store_n(&has_requests, 0, __ATOMIC_SEQ_CST);
    struct request *request = __atomic_exchange_n(&requests, NULL, __ATOMIC_SEQ_CST);
    while (request != NULL) {
        struct request *next = request->next;
        answer(request);
        request = next;
    }
}

static void submit(struct request *request) {
    struct request *first = __atomic_load_n(&requests, __ATOMIC_SEQ_CST);
    do
        request->next = first;
    while (!__atomic_compare_exchange_n(&requests, &first, request, 0, __ATOMIC_SEQ_CST, __ATOMIC_SEQ_CST));
    __atomic_store_n(&has_requests, 1, __ATOMIC_SEQ_CST);
    wake(&has_requests);
}

/* Returns the status of the stop, or EB_OK if the other thread has not finished it yet. */
static int64_t take_answer(struct request *request) {
    if (__atomic_exchange_n(&request->state, ABANDONED, __ATOMIC_SEQ_CST) != ANSWERED)
        return EB_OK;
    const int64_t status = request->status;
    if (status < 0) {
        shim_set_error(request->message, request->message_len);
        shim_set_cause(request->cause);
    }
    munmap(request, sizeof *request);
    return status;
}

static int interrupts_call(void) { return shim_calls > 0; }

static int64_t hand_over(stop_function *stop, uint64_t handle) {
    if (shim_watched_process != getpid()) /* a forked child, or the first call, which has no valid handle */
        return stop_here(stop, handle);
    struct request *request = mmap(NULL, sizeof *request, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (request == MAP_FAILED)
        return stop_here(stop, handle);
    const int may_wait = !interrupts_call(); /* an interrupted call may hold the lock of the service */
    SHIM_BEGIN_CALL();
    request->stop = stop;
    request->handle = handle;
    submit(request);
    if (may_wait)
        wait_while(&request->state, AWAITED, WAIT_SECONDS);
    return take_answer(request);
}

static int64_t request_stop(stop_function *stop, uint64_t handle) {
    const int error = errno;
    const int64_t status = hand_over(stop, handle);
    errno = error;
    return status;
}
#else
static int interrupts_call(void) { return 0; }

static int64_t request_stop(stop_function *stop, uint64_t handle) { return stop_here(stop, handle); }
#endif

int64_t eb_event_service_stop(uint64_t service) { return request_stop(shim_go_event_service_stop, service); }

int64_t eb_event_waiter_stop(uint64_t waiter) { return request_stop(shim_go_event_waiter_stop, waiter); }

int64_t eb_event_service_waiter(uint64_t service, uint64_t thread, int64_t until, int64_t timeout_ms, uint64_t caller,
                                int64_t caller_delivery, uint64_t *waiter) {
    if (until == EB_EVENT_UNTIL_STOPPED && interrupts_call()) {
        const int64_t status = eb_event_service_stop(service);
        return status == EB_OK ? EB_WOULD_WAIT : status;
    }
    SHIM_ENTER();
    SHIM_CHECK_ON(shim_go_event_service_check, service, "waiter", shim_check_pointer(waiter, 8));
    return shim_go_event_service_waiter(service, SHIM_THREAD(thread), until, timeout_ms, caller, caller_delivery,
                                        waiter);
}
