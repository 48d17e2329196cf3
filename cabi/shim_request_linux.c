/*
 * shim_request_linux.c - hands a stop over to another thread, and waits for its result.
 *
 * The requesting thread makes only system calls, because it may be in a signal handler.
 */
#define _GNU_SOURCE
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
    shim_stop_function *stop;
    uint64_t handle;
    int state;
    int64_t status;
    int64_t cause;
    int64_t message_len;
    char message[SHIM_MAX_MESSAGE];
};

static _Atomic pid_t serving_process; /* that has a thread for shim_serve_stops, or 0 */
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
    request->status = request->stop(request->handle);
    request->cause = eb_last_cause();
    request->message_len = request->status < 0 ? eb_last_error(request->message, sizeof request->message) : 0;
    if (__tsan_release != NULL) /* ThreadSanitizer sees memcpy, but not the atomic operations of this library */
        __tsan_release(&request->message);
    if (__atomic_exchange_n(&request->state, ANSWERED, __ATOMIC_SEQ_CST) == ABANDONED)
        munmap(request, sizeof *request);
    else
        wake(&request->state); /* harmless if the caller has freed it meanwhile */
}

void shim_accept_stops(void) { serving_process = getpid(); }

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
        if (__tsan_acquire != NULL)
            __tsan_acquire(&request->message);
        shim_set_error(request->message, request->message_len);
        shim_set_cause(request->cause);
    }
    munmap(request, sizeof *request);
    return status;
}

static int64_t hand_over(shim_stop_function *stop, uint64_t handle) {
    if (serving_process != getpid()) /* a forked child, or the first call, which has no valid handle */
        return stop(handle);
    struct request *request = mmap(NULL, sizeof *request, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (request == MAP_FAILED)
        return stop(handle);
    const int may_wait = !shim_interrupts_call(); /* an interrupted call may hold the lock of the service */
    SHIM_BEGIN_CALL();
    request->stop = stop;
    request->handle = handle;
    submit(request);
    if (may_wait)
        wait_while(&request->state, AWAITED, WAIT_SECONDS);
    return take_answer(request);
}

int64_t shim_request_stop(shim_stop_function *stop, uint64_t handle) {
    const int error = errno;
    const int64_t status = hand_over(stop, handle);
    errno = error;
    return status;
}
