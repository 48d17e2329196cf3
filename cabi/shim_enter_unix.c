//go:build unix

/*
 * shim_enter_unix.c - refuses the calls of a forked child, and prepares the signals for all other calls.
 *
 * The files for signals call only downwards:
 *
 *   shim_stop.c            the stops that a signal handler may call
 *   shim_enter_unix.c      the beginning of each call
 *   shim_handlers_unix.c   the program's handlers, and the thread that watches them
 *   shim_request_linux.c   the requests to that thread
 *   shim_signals_linux.c   the masks and stacks of threads
 */
#define _GNU_SOURCE
#include <pthread.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#include "shim_unix.h"

/* ---- fork ---------------------------------------------------------------- */

/* The kernel clears this page in every forked child, even after a raw clone(), which
 * calls no atfork handlers. The handler in_child is for systems without this feature. */
static volatile char *alive;
static volatile char forked_flag;

/* Descriptors for in_child. Memory is never freed, so that a fork at any moment finds a valid list. */
struct held {
    int descriptor; /* -1 if this entry can be used again */
    struct held *next;
};

static struct held *all_held;

static int replace(struct held *h, int from, int to) {
    return __atomic_compare_exchange_n(&h->descriptor, &from, to, 0, __ATOMIC_SEQ_CST, __ATOMIC_SEQ_CST);
}

void shim_hold(int descriptor) {
    struct held *first = __atomic_load_n(&all_held, __ATOMIC_SEQ_CST);
    for (struct held *h = first; h != NULL; h = h->next)
        if (replace(h, -1, descriptor))
            return;
    struct held *added = malloc(sizeof *added);
    if (added == NULL)
        return;
    added->descriptor = descriptor;
    do
        added->next = first;
    while (!__atomic_compare_exchange_n(&all_held, &first, added, 0, __ATOMIC_SEQ_CST, __ATOMIC_SEQ_CST));
}

void shim_release(int descriptor) {
    for (struct held *h = __atomic_load_n(&all_held, __ATOMIC_SEQ_CST); h != NULL; h = h->next)
        if (replace(h, descriptor, -1))
            return;
}

static void in_child(void) {
    forked_flag = 1;
    for (struct held *h = all_held; h != NULL; h = h->next) {
        const int descriptor = h->descriptor;
        h->descriptor = -1; /* a child of this child may use the number for something else */
        if (descriptor != -1)
            close(descriptor);
    }
}

__attribute__((constructor)) static void start(void) {
    static char fallback = 1;
    alive = &fallback;
#ifdef MADV_WIPEONFORK
    size_t page = (size_t)sysconf(_SC_PAGESIZE);
    void *p = mmap(NULL, page, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (p != MAP_FAILED && madvise(p, page, MADV_WIPEONFORK) == 0)
        alive = p;
#endif
    *alive = 1;
    pthread_atfork(NULL, NULL, in_child);
}

/* ---- the beginning of a call --------------------------------------------- */

int shim_enter(void) {
    if (__builtin_expect(*alive == 0 || forked_flag, 0))
        return 0;
    shim_adapt_handlers();
#ifdef __linux__
    static SHIM_THREAD_LOCAL int is_prepared;
    if (__builtin_expect(!is_prepared, 0)) {
        is_prepared = 1;
        shim_prepare_thread();
    }
#endif
    return 1;
}
