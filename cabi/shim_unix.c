//go:build unix

/* shim_unix.c - threads on Linux and macOS. */
#define _GNU_SOURCE
#include <pthread.h>
#include <sys/mman.h>

#include "shim_unix.h"

static pthread_key_t thread_data;

uint64_t shim_thread(void) { return (uintptr_t)pthread_self(); }

void *shim_thread_data(void) { return pthread_getspecific(thread_data); }

static void forget(void *data) { munmap(data, SHIM_THREAD_DATA_SIZE); }

__attribute__((constructor)) static void start(void) { pthread_key_create(&thread_data, forget); }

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
