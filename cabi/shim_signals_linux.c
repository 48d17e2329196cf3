/*
 * shim_signals_linux.c - keeps the program's signals away from the small stacks of Go.
 *
 * A handler without SA_ONSTACK, such as any handler from signal(), runs on the stack that its thread is using. A
 * goroutine's stack has a few KB, so the handler would overwrite the memory below it. The system does not report a new
 * handler, so every thread is made safe in advance:
 *
 * - The threads of Go block the signals. So they also take no signal away from sigwait and signalfd.
 * - A thread of the program must still get its signals during a call. Go gives it one goroutine for all its calls,
 *   whose stack is enlarged before the first call.
 *
 * shim_handlers_unix.c takes care of the remaining signals.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <ucontext.h>
#include <unistd.h>

#include "_cgo_export.h"
#include "shim_unix.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

static struct sigaction found[NSIG]; /* the program's actions, before Go has changed any */

/* ---- the signals that Go unblocks ---------------------------------------- */

/* Go unblocks some signals in each thread that it starts or that first calls it, and has no hook that runs afterwards.
 * One of them that is pending would then be lost, or end the process. But the thread blocks all signals until that
 * moment. So it raises SIGURG first, which arrives just when Go has set the mask, and before any signal for the whole
 * process. The handler then corrects the mask. */

/* With SIGRTMIN, which is no constant. SIGURG has done its work by then. */
static const int corrected[] = {SIGCHLD, SIGSTKFLT, SIGURG};

static SHIM_THREAD_LOCAL int awaits_correction;
static SHIM_THREAD_LOCAL int is_in_first_call; /* only in a thread of the program */
static _Atomic int has_uncorrected_thread;

static void pass_on_sigurg(siginfo_t *info, void *context) {
    const struct sigaction *action = &found[SIGURG];
    if (action->sa_handler == SIG_DFL || action->sa_handler == SIG_IGN)
        return;
    if (action->sa_flags & SA_SIGINFO)
        action->sa_sigaction(SIGURG, info, context);
    else
        action->sa_handler(SIGURG);
}

/* Replaces Go's handler, which package godebug has made needless. */
static void correct_mask(int number, siginfo_t *info, void *context) {
    (void)number;
    if (!awaits_correction) {
        pass_on_sigurg(info, context);
        return;
    }
    awaits_correction = 0;
    sigset_t *mask = &((ucontext_t *)context)->uc_sigmask; /* the thread gets it when the handler returns */
    for (size_t i = 0; i < COUNT(corrected); i++)
        sigaddset(mask, corrected[i]);
    sigaddset(mask, SIGRTMIN);
    if (is_in_first_call)
        sigaddset(mask, SIGPROF);
}

static int has_debugger(void) {
    static const char label[] = "TracerPid:\t";
    char status[512] = {0};
    const int file = open("/proc/thread-self/status", O_RDONLY | O_CLOEXEC);
    if (file < 0)
        return 0;
    const char *line = read(file, status, sizeof status - 1) > 0 ? strstr(status, label) : NULL;
    close(file);
    return line != NULL && line[strlen(label)] != '0';
}

/* Reports whether SIGURG would reach correct_mask at once, and no other code. ThreadSanitizer runs handlers later. */
static int can_correct(void) {
    struct sigaction action;
    sigaction(SIGURG, NULL, &action);
    return action.sa_sigaction == correct_mask && __tsan_release == NULL && !has_debugger();
}

/* Call it while all signals are blocked. */
static void order_correction(void) {
    awaits_correction = 1;
    raise(SIGURG);
}

static int is_corrected(int number) {
    for (size_t i = 0; i < COUNT(corrected); i++)
        if (number == corrected[i])
            return 1;
    return number == SIGRTMIN;
}

/* ---- the threads of Go --------------------------------------------------- */

/* Signals that a thread causes itself, SIGPROF, which Go always unblocks, and SIGURG for correct_mask. Without SIGPIPE,
 * a write fails alike. */
static const int needed[] = {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGPROF, SIGSEGV, SIGSYS, SIGTRAP, SIGURG, SIGXFSZ};

static sigset_t inherited; /* the mask that the threads of Go begin with */
static sigset_t callers;

int shim_needs_signal_stack(int number) {
#ifdef __x86_64__
    /* SIGVTALRM is the other signal of profilers. */
    const int is_always_exposed = number == SIGPROF || number == SIGVTALRM || number == SIGXFSZ;
    return is_always_exposed || (has_uncorrected_thread && is_corrected(number));
#else /* On ARM, Go writes below the stack pointer for one instruction, so even a large stack is not always safe. */
    (void)number;
    return 1;
#endif
}

/* Runs before the constructor that starts Go, because constructors with a priority come first. On macOS, no constructor
 * can do that, because priorities count only within one object file. */
__attribute__((constructor(101))) static void block_signals(void) {
    for (int number = 1; number < NSIG; number++)
        sigaction(number, NULL, &found[number]);
    sigfillset(&inherited);
    for (size_t i = 0; i < COUNT(needed); i++)
        sigdelset(&inherited, needed[i]);
    pthread_sigmask(SIG_BLOCK, &inherited, &callers);
}

/* Go has added SA_ONSTACK to all handlers. That moves them to the program's own signal stack, which may be small. */
static void take_back_flag(int number) {
    struct sigaction now;
    if (sigismember(&inherited, number) != 1 || shim_needs_signal_stack(number) || !shim_lacks_flag(&found[number]))
        return;
    if (sigaction(number, NULL, &now) == 0 && now.sa_handler == found[number].sa_handler)
        sigaction(number, &found[number], NULL);
}

/* Runs after the constructor that starts Go, because Go's linker puts its own object file first. */
__attribute__((constructor)) static void restore_signals(void) {
    if (!can_correct())
        has_uncorrected_thread = 1;
    for (int number = 1; number < NSIG; number++)
        take_back_flag(number);
    pthread_sigmask(SIG_SETMASK, &callers, NULL);
}

/* Go has installed its handler before it starts its first thread. */
static void take_sigurg(void) {
    struct sigaction action;
    sigaction(SIGURG, NULL, &action);
    action.sa_sigaction = correct_mask;
    sigaction(SIGURG, &action, NULL);
}

static void correct_thread_of_go(void) {
    if (can_correct())
        order_correction();
    else
        has_uncorrected_thread = 1;
}

struct start {
    void *(*function)(void *);
    void *argument;
    int is_first;
};

static SHIM_THREAD_LOCAL int is_first_thread; /* until it starts the second thread */

static void *start_thread(void *allocated) {
    const struct start start = *(struct start *)allocated;
    free(allocated);
    is_first_thread = start.is_first;
    if (start.is_first) { /* its mask becomes that of all other threads, so SIGURG cannot wait here */
        sigset_t urgent;
        sigemptyset(&urgent);
        sigaddset(&urgent, SIGURG);
        pthread_sigmask(SIG_UNBLOCK, &urgent, NULL);
    } else {
        correct_thread_of_go();
    }
    return start.function(start.argument);
}

/* The linker gives this function to the library in place of pthread_create. Other code does not see it. */
int __wrap_pthread_create(pthread_t *thread, const pthread_attr_t *attributes, void *(*function)(void *),
                          void *argument) {
    static char has_started;
    struct start *start = malloc(sizeof *start);
    if (start == NULL)
        return EAGAIN;
    *start = (struct start){function, argument, !__atomic_test_and_set(&has_started, __ATOMIC_SEQ_CST)};
    if (start->is_first)
        take_sigurg();
    if (is_first_thread) /* which starts the second as soon as Go has set its mask */
        correct_thread_of_go();
    is_first_thread = 0;
    const int error = __real_pthread_create(thread, attributes, start_thread, start);
    if (error != 0)
        free(start);
    return error;
}

/* ---- the threads of the program ------------------------------------------ */

static SHIM_THREAD_LOCAL int wants_correction; /* until the first call has ordered it */

static int blocks_what_go_unblocks(const sigset_t *mask) {
    return sigismember(mask, SIGCHLD) || sigismember(mask, SIGRTMIN) || sigismember(mask, SIGSTKFLT) ||
           sigismember(mask, SIGPROF);
}

void shim_prepare_thread(void) {
    sigset_t mask, meanwhile;
    pthread_sigmask(SIG_BLOCK, NULL, &mask);
    sigfillset(&meanwhile);
    wants_correction = blocks_what_go_unblocks(&mask) && can_correct();
    if (wants_correction)
        sigdelset(&meanwhile, SIGURG);
    pthread_sigmask(SIG_SETMASK, &meanwhile, NULL);
    is_in_first_call = 1;
    shim_go_grow_stack(0);
    is_in_first_call = 0;
    /* Go turns its own faults into errors. The system would end the process if they were blocked. */
    sigdelset(&mask, SIGSEGV);
    sigdelset(&mask, SIGBUS);
    sigdelset(&mask, SIGFPE);
    pthread_sigmask(SIG_SETMASK, &mask, NULL);
}

int __real_pthread_getattr_np(pthread_t, pthread_attr_t *);

/* In a thread's first call, Go blocks all signals, calls this function, and then unblocks some. */
int __wrap_pthread_getattr_np(pthread_t thread, pthread_attr_t *attributes) {
    if (is_in_first_call && wants_correction)
        order_correction();
    wants_correction = 0;
    return __real_pthread_getattr_np(thread, attributes);
}

int __real_pthread_setspecific(pthread_key_t, const void *);

/* Go calls this function next, and then switches to the goroutine's stack. That stack is still small, so the signals
 * have to wait until shim_prepare_thread ends. */
int __wrap_pthread_setspecific(pthread_key_t key, const void *value) {
    if (is_in_first_call) {
        sigset_t all;
        sigfillset(&all);
        pthread_sigmask(SIG_BLOCK, &all, NULL);
    }
    return __real_pthread_setspecific(key, value);
}
