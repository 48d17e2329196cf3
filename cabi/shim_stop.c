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

#ifdef __linux__
#include "shim_unix.h"
#else
static int shim_interrupts_call(void) { return 0; }

static int64_t shim_request_stop(int64_t (*stop)(uint64_t), uint64_t handle) { return stop(handle); }
#endif

static int64_t stop_service(uint64_t service) {
    SHIM_ENTER();
    return shim_go_event_service_stop(service);
}

static int64_t stop_waiter(uint64_t waiter) {
    SHIM_ENTER();
    return shim_go_event_waiter_stop(waiter);
}

int64_t eb_event_service_stop(uint64_t service) { return shim_request_stop(stop_service, service); }

int64_t eb_event_waiter_stop(uint64_t waiter) { return shim_request_stop(stop_waiter, waiter); }

int64_t eb_event_service_waiter(uint64_t service, uint64_t thread, int64_t until, int64_t timeout_ms, uint64_t caller,
                                int64_t caller_delivery, uint64_t *waiter) {
    if (until == EB_EVENT_UNTIL_STOPPED && shim_interrupts_call()) {
        const int64_t status = eb_event_service_stop(service);
        return status == EB_OK ? EB_WOULD_WAIT : status;
    }
    SHIM_ENTER();
    SHIM_CHECK_ON(shim_go_event_service_check, service, "waiter", shim_check_pointer(waiter, 8));
    return shim_go_event_service_waiter(service, SHIM_THREAD(thread), until, timeout_ms, caller, caller_delivery,
                                        waiter);
}
