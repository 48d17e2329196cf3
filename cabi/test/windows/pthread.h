/* pthread.h - the functions of POSIX threads that the tests use, with the threads of Windows. */
#ifndef EB_PTHREAD_H
#define EB_PTHREAD_H

#include "../system_windows.h"

#include <process.h>

typedef struct thread {
    HANDLE handle;
    void *(*body)(void *);
    void *value; /* the argument, and then the result */
} *pthread_t;

static inline unsigned WINAPI run_thread(void *thread) {
    const pthread_t self = thread;
    self->value = self->body(self->value);
    return 0;
}

static inline int pthread_create(pthread_t *thread, const void *attributes, void *(*body)(void *), void *argument) {
    const pthread_t fresh = malloc(sizeof *fresh);
    if (fresh == NULL || attributes != NULL)
        abort();
    *fresh = (struct thread){.body = body, .value = argument};
    *thread = fresh;
    fresh->handle = (HANDLE)_beginthreadex(NULL, 0, run_thread, fresh, 0, NULL);
    return fresh->handle == NULL;
}

static inline int pthread_join(pthread_t thread, void **result) {
    if (WaitForSingleObject(thread->handle, INFINITE) != WAIT_OBJECT_0)
        return 1;
    if (result != NULL)
        *result = thread->value;
    CloseHandle(thread->handle);
    free(thread);
    return 0;
}

typedef DWORD pthread_key_t;

static inline int pthread_key_create(pthread_key_t *key, void (*destroy)(void *)) {
    *key = FlsAlloc(destroy);
    return *key == FLS_OUT_OF_INDEXES;
}

static inline int pthread_setspecific(pthread_key_t key, void *value) { return !FlsSetValue(key, value); }

/* Not a SYNCHRONIZATION_BARRIER, which Wine lacks. */
typedef struct {
    SRWLOCK lock;
    CONDITION_VARIABLE arrived;
    int missing;
} pthread_barrier_t;

static inline void pthread_barrier_init(pthread_barrier_t *barrier, const void *attributes, int count) {
    (void)attributes;
    *barrier = (pthread_barrier_t){SRWLOCK_INIT, CONDITION_VARIABLE_INIT, count};
}

/* Works once after each pthread_barrier_init. */
static inline void pthread_barrier_wait(pthread_barrier_t *barrier) {
    AcquireSRWLockExclusive(&barrier->lock);
    barrier->missing--;
    WakeAllConditionVariable(&barrier->arrived);
    while (barrier->missing > 0)
        SleepConditionVariableSRW(&barrier->arrived, &barrier->lock, INFINITE, 0);
    ReleaseSRWLockExclusive(&barrier->lock);
}

static inline void pthread_barrier_destroy(pthread_barrier_t *barrier) { (void)barrier; }

#endif
