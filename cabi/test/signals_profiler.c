/* A profiler installs its handlers after the library was loaded, without SA_ONSTACK. The library adds the flag to
 * these handlers and changes nothing else. */
#define _GNU_SOURCE
#include "check.h"

#include <dlfcn.h>
#include <signal.h>
#include <stdatomic.h>
#include <time.h>

static uint64_t broker;
static volatile sig_atomic_t on_signal_stack;
static atomic_int only_main; /* makes sigaction fail in the threads of the library */
static __thread int is_main, writes;
static __thread const struct sigaction *rival;

/* Replaces sigaction for the library, too. Counts the writes, and installs rival just before the next write. */
int sigaction(int signal, const struct sigaction *action, struct sigaction *old) {
    int (*real)(int, const struct sigaction *, struct sigaction *);
    *(void **)&real = dlsym(RTLD_NEXT, "sigaction");
    if (only_main && !is_main)
        return -1;
    if (action != NULL) {
        writes++;
        if (rival != NULL)
            CHECK_EQ(real(signal, rival, NULL), 0);
        rival = NULL;
    }
    return real(signal, action, old);
}

static void sample(int signal) {
    stack_t stack;
    (void)signal;
    on_signal_stack = sigaltstack(NULL, &stack) == 0 && (stack.ss_flags & SS_ONSTACK);
}

static void other_sample(int signal) { (void)signal; }

static struct sigaction action_of(int signal) {
    struct sigaction action;
    CHECK_EQ(sigaction(signal, NULL, &action), 0);
    return action;
}

static void install(int signal, void (*handler)(int), int flags) {
    struct sigaction action = {.sa_handler = handler, .sa_flags = flags};
    CHECK_EQ(sigaddset(&action.sa_mask, SIGWINCH), 0);
    CHECK_EQ(sigaction(signal, &action, NULL), 0);
}

static int64_t coarse_ms(void) {
    struct timespec now;
    CHECK_EQ(clock_gettime(CLOCK_MONOTONIC_COARSE, &now), 0);
    return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

/* Waits for the 10 ms that eventbroker.h allows. */
static void wait_until_due(void) {
    for (const int64_t start = coarse_ms(); coarse_ms() < start + 10;)
        usleep(1000);
}

static void call(void) {
    wait_until_due();
    CHECK_EQ(eb_event_create(broker, S("t"), 1), 0);
}

static void untouched(void (*handler)(int), int flags) {
    install(SIGPROF, handler, flags);
    install(SIGVTALRM, handler, flags);
    install(SIGUSR1, sample, 0);
    writes = 0;
    call();
    CHECK_EQ(writes, 0);
}

static void adapted(int signal, int flags) {
    install(signal, sample, flags);
    const struct sigaction before = action_of(signal);
    call();
    on_signal_stack = 0;
    CHECK_EQ(raise(signal), 0);
    CHECK(on_signal_stack);
    const struct sigaction now = action_of(signal);
    CHECK_EQ(now.sa_flags, before.sa_flags | SA_ONSTACK);
    for (int s = 1; s < NSIG; s++)
        CHECK_EQ(sigismember(&now.sa_mask, s), s == SIGWINCH);
}

/* The program changes the handler between the library's read and its write. */
static void changed_meanwhile(void (*handler)(int), int flag) {
    static struct sigaction action;
    action.sa_handler = handler;
    install(SIGPROF, sample, 0);
    rival = &action;
    call();
    CHECK(action_of(SIGPROF).sa_handler == handler);
    CHECK_EQ(action_of(SIGPROF).sa_flags & SA_ONSTACK, flag);
}

static void adapted_by_close(void) {
    install(SIGPROF, sample, 0);
    wait_until_due();
    CHECK_EQ(eb_event_close(broker), EB_OK);
    CHECK(action_of(SIGPROF).sa_flags & SA_ONSTACK);
}

static void adapted_without_a_call(void) {
    install(SIGPROF, sample, 0);
    for (const int64_t start = coarse_ms(); !(action_of(SIGPROF).sa_flags & SA_ONSTACK); usleep(1000))
        CHECK(coarse_ms() < start + 60000);
}

int main(void) {
    broker = broker_with_topic(1, 1);
    is_main = 1;
    only_main = 1;
    untouched(SIG_DFL, 0);
    untouched(SIG_IGN, 0);
    untouched(sample, SA_ONSTACK);
    adapted(SIGPROF, SA_RESTART);
    adapted(SIGVTALRM, SA_RESTART);
    adapted(SIGPROF, 0); /* the profiler starts again */
    changed_meanwhile(other_sample, SA_ONSTACK);
    changed_meanwhile(SIG_IGN, 0);
    adapted_by_close();
    only_main = 0;
    adapted_without_a_call();
    return 0;
}
