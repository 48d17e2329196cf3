//go:build unix

/* shim_unix.c - threads and fork on Linux and macOS. */
#define _GNU_SOURCE
#include <pthread.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#include "shim_unix.h"

/* ---- threads ------------------------------------------------------------- */

static pthread_key_t thread_data;

uint64_t shim_thread(void) { return (uintptr_t)pthread_self(); }

void *shim_thread_data(void) { return pthread_getspecific(thread_data); }

static void forget(void *data) { munmap(data, SHIM_THREAD_DATA_SIZE); }

/* Avoids malloc, because a stop may fail in a signal handler. */
void shim_create_thread_data(void) {
    void *data = mmap(NULL, SHIM_THREAD_DATA_SIZE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (data != MAP_FAILED && pthread_setspecific(thread_data, data) != 0)
        forget(data);
}

int shim_start_thread(void *(*function)(void *)) {
    sigset_t all, callers;
    pthread_t thread;
    sigfillset(&all);
    pthread_sigmask(SIG_BLOCK, &all, &callers);
#ifdef __linux__
    const int error = __real_pthread_create(&thread, NULL, function, NULL);
#else
    const int error = pthread_create(&thread, NULL, function, NULL);
#endif
    pthread_sigmask(SIG_SETMASK, &callers, NULL);
    if (error == 0)
        pthread_detach(thread);
    return error == 0;
}

sigset_t shim_ending_signals(void) {
    static const int ending[] = {SIGINT, SIGTERM};
    sigset_t blocked, signals;
    pthread_sigmask(SIG_BLOCK, NULL, &blocked);
    sigemptyset(&signals);
    for (size_t i = 0; i < sizeof ending / sizeof *ending; i++) {
        struct sigaction action;
        if (!sigismember(&blocked, ending[i]) && sigaction(ending[i], NULL, &action) == 0 &&
            action.sa_handler != SIG_IGN)
            sigaddset(&signals, ending[i]);
    }
    return signals;
}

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
    pthread_key_create(&thread_data, forget);
}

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
