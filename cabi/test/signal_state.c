/*
 * A busy library changes the program's signals only as eventbroker.h says, and sends none that the program or a
 * debugger gets. Each test is a new process, which sets its signals before the library starts.
 */
#define _GNU_SOURCE
#include "file.h"
#include "run.h"

#include <errno.h>
#include <glob.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/ptrace.h>
#include <sys/wait.h>

enum { THREADS = 8 };

struct state {
    struct sigaction actions[NSIG];
    sigset_t mask;
    stack_t stack;
};

static struct state before;
static atomic_int caught[NSIG];
static volatile sig_atomic_t was_on_signal_stack;

static void count(int number) {
    stack_t stack;
    was_on_signal_stack = sigaltstack(NULL, &stack) == 0 && (stack.ss_flags & SS_ONSTACK);
    caught[number]++;
}

/* ---- what eventbroker.h allows ------------------------------------------- */

static int is_fault_of_go(int number) { return number == SIGSEGV || number == SIGBUS || number == SIGFPE; }

static int is_taken_at_load(int number) { return is_fault_of_go(number) || number == SIGPIPE || number == SIGURG; }

static int is_blocked_in_library(int number) {
    const int is_fault = is_fault_of_go(number) || number == SIGILL || number == SIGTRAP || number == SIGSYS;
    return !is_fault && number != SIGABRT && number != SIGPROF && number != SIGXFSZ;
}

static int may_get_flag(int number) {
#ifdef __x86_64__
    return !is_blocked_in_library(number) || number == SIGVTALRM;
#else
    return number > 0;
#endif
}

/* ---- the program's signals ----------------------------------------------- */

static int can_be_caught(int number) {
    return number != SIGKILL && number != SIGSTOP && (number <= SIGSYS || number >= SIGRTMIN);
}

static void record(struct state *state) {
    for (int number = 1; number < NSIG; number++)
        if (can_be_caught(number))
            CHECK_EQ(sigaction(number, NULL, &state->actions[number]), 0);
    CHECK_EQ(pthread_sigmask(SIG_BLOCK, NULL, &state->mask), 0);
    CHECK_EQ(sigaltstack(NULL, &state->stack), 0);
}

static void check_signal(int condition, int number, const char *what) {
    if (!condition)
        fprintf(stderr, "signal %d: ", number);
    check(condition, what, __FILE__, __LINE__);
}

static void check_mask(void) {
    sigset_t now;
    CHECK_EQ(pthread_sigmask(SIG_BLOCK, NULL, &now), 0);
    for (int number = 1; number < NSIG; number++)
        check_signal(sigismember(&now, number) == (sigismember(&before.mask, number) && !is_fault_of_go(number)),
                     number, "the mask has changed");
}

static void check_action(int number, const struct sigaction *now) {
    const struct sigaction *wanted = &before.actions[number];
    const int compared = SA_RESTART | SA_SIGINFO | SA_NODEFER | (may_get_flag(number) ? 0 : SA_ONSTACK);
    check_signal(now->sa_handler == wanted->sa_handler, number, "the handler has changed");
    check_signal(((now->sa_flags ^ wanted->sa_flags) & compared) == 0, number, "the flags have changed");
    for (int other = 1; other < NSIG; other++)
        CHECK_EQ(sigismember(&now->sa_mask, other), sigismember(&wanted->sa_mask, other));
}

static void check_state(void) {
    static struct state now;
    record(&now);
    check_mask();
    CHECK(now.stack.ss_sp == before.stack.ss_sp && now.stack.ss_size == before.stack.ss_size);
    for (int number = 1; number < NSIG; number++) {
        check_signal(caught[number] == 0, number, "a handler has run");
        if (can_be_caught(number) && !is_taken_at_load(number))
            check_action(number, &now.actions[number]);
    }
}

static void install_handlers(void) {
    for (int number = 1; number < NSIG; number++) {
        struct sigaction action = {.sa_handler = count, .sa_flags = number % 2 == 0 ? SA_RESTART : 0};
        sigaddset(&action.sa_mask, SIGWINCH);
        if (can_be_caught(number) && !is_fault_of_go(number))
            CHECK_EQ(sigaction(number, &action, NULL), 0);
    }
}

static void block_all(void) {
    sigset_t all;
    sigfillset(&all);
    CHECK_EQ(pthread_sigmask(SIG_BLOCK, &all, NULL), 0);
}

/* ---- the library's work -------------------------------------------------- */

/* Each thread that waits for the lock of the file, or for a record, makes Go start another thread. */
static void *use_file(void *broker) {
    for (int i = 0; i < 20; i++)
        CHECK(eb_event_publish(*(uint64_t *)broker, S("t"), 0, S("payload")) >= 0);
    check_mask();
    return NULL;
}

static void *stop_soon(void *service) {
    usleep(20000); /* so that the run mostly waits; the test holds in either order */
    CHECK_EQ(eb_event_service_stop(*(uint64_t *)service), EB_OK);
    return NULL;
}

static void keep_busy(void) {
    pthread_t threads[THREADS];
    uint64_t broker = 0;
    const char *folder = enter_new_folder();
    CHECK(folder != NULL);
    CHECK_EQ(eb_event_at(S(PATH), NULL, NULL, &broker), EB_OK);
    CHECK_EQ(eb_event_create(broker, S("t"), 1), 1);
    for (int i = 0; i < THREADS; i++)
        CHECK_EQ(pthread_create(&threads[i], NULL, use_file, &broker), 0);
    for (int i = 0; i < THREADS; i++)
        CHECK_EQ(pthread_join(threads[i], NULL), 0);
    close_and_delete(broker);
    delete_folder(folder);

    struct run run = idle_service();
    CHECK_EQ(pthread_create(&run.thread, NULL, stop_soon, &run.service), 0);
    run_without_failure(&run.service);
    CHECK_EQ(pthread_join(run.thread, NULL), 0);
    close_service(run);
}

/* Leaves a record behind, which the library reports on standard error. */
static uint64_t broker_with_warning(void) {
    const struct run run = idle_service();
    CHECK_EQ(eb_event_publish(run.broker, S("t"), 0, S("a")), 0);
    CHECK_EQ(eb_event_service_close(run.service), EB_OK);
    return run.broker;
}

/* ---- the tests ----------------------------------------------------------- */

static void test_handlers(void) {
    keep_busy();
    check_state();
    for (int number = 1; number < NSIG; number++) {
        if (!can_be_caught(number) || is_fault_of_go(number))
            continue;
        CHECK_EQ(raise(number), 0);
        check_signal(caught[number] == 1, number, "the handler has not run");
        check_signal(!was_on_signal_stack || may_get_flag(number) || is_taken_at_load(number), number,
                     "the handler has run on the signal stack");
    }
}

static int others_sleep(void) {
    glob_t threads;
    size_t sleeping = 0;
    CHECK_EQ(glob("/proc/self/task/*/stat", 0, NULL, &threads), 0);
    for (size_t i = 0; i < threads.gl_pathc; i++) {
        char state = 0;
        FILE *file = fopen(threads.gl_pathv[i], "r");
        CHECK(file != NULL && fscanf(file, "%*d (%*[^)]) %c", &state) == 1);
        fclose(file);
        sleeping += state == 'S';
    }
    const size_t others = threads.gl_pathc - 1;
    globfree(&threads);
    return sleeping == others;
}

/* The library must not send its SIGURG to a handler that has replaced its own. */
static void test_later_handlers(void) {
    CHECK_EQ(eb_event_close(broker_with_topic(1, 1)), EB_OK);
    install_handlers();
    while (!others_sleep()) /* a thread that is starting may have sent it already */
        usleep(1000);
    caught[SIGURG] = 0;
    keep_busy();
    for (int number = 1; number < NSIG; number++)
        check_signal(caught[number] == 0, number, "a handler has run");
}

/* SIGURG is left out, because eb_event_run waits for it. SIGCONT would discard the signals that stop a process. */
static int stays_pending(int number) {
    return can_be_caught(number) && is_blocked_in_library(number) && number != SIGURG && number != SIGCONT;
}

static void test_pending(void) {
    sigset_t pending;
    CHECK_EQ(eb_event_close(broker_with_topic(1, 1)), EB_OK); /* waits until the library has started */
    for (int number = 1; number < NSIG; number++)
        if (stays_pending(number))
            CHECK_EQ(kill(getpid(), number), 0);
    keep_busy();
    check_state();
    CHECK_EQ(sigpending(&pending), 0);
    for (int number = 1; number < NSIG; number++)
        check_signal(sigismember(&pending, number) == stays_pending(number), number, "is lost, or new");
}

static void test_broken_pipe(void) {
    int ends[2];
    const uint64_t broker = broker_with_warning();
    CHECK(signal(SIGPIPE, SIG_DFL) != SIG_ERR);
    CHECK_EQ(pipe(ends), 0);
    CHECK_EQ(dup2(ends[1], STDERR_FILENO), STDERR_FILENO);
    CHECK_EQ(close(ends[0]), 0);
    CHECK_EQ(eb_report_unhandled(broker, NULL), EB_OK);
}

static void test_debugger(void) {
    keep_busy();
    check_mask();
    struct sigaction child;
    CHECK_EQ(sigaction(SIGCHLD, NULL, &child), 0);
    CHECK(child.sa_flags & SA_ONSTACK); /* because the signal now reaches the library's threads */
    broker_with_warning();
    CHECK_EQ(eb_report_unhandled_at_exit(), EB_OK);
#ifndef __SANITIZE_ADDRESS__ /* whose search for leaks refuses a debugger */
    exit(0);
#endif
}

static const struct {
    const char *name;
    void (*before_load[2])(void);
    void (*run)(void);
} tests[] = {
    {"handlers", {install_handlers}, test_handlers},
    {"later handlers", {NULL}, test_later_handlers},
    {"pending", {block_all}, test_pending},
    {"broken pipe", {NULL}, test_broken_pipe},
    {"debugger", {install_handlers}, test_debugger},
    {"debugger, blocked", {install_handlers, block_all}, test_debugger},
};

enum { TESTS = sizeof tests / sizeof *tests };

static void set_signals(int argument_count, char **arguments, char **environment) {
    static char memory[64 << 10];
    (void)environment;
    if (argument_count < 2)
        return;
    CHECK_EQ(sigaltstack(&(stack_t){.ss_sp = memory, .ss_size = sizeof memory}, NULL), 0);
    void (*const *steps)(void) = tests[atoi(arguments[1])].before_load;
    for (int i = 0; i < 2 && steps[i] != NULL; i++)
        steps[i]();
    record(&before);
}

/* The functions of this section run before the constructors of all libraries. */
__attribute__((section(".preinit_array"), used)) static void (*const early)(int, char **, char **) = set_signals;

/* Follows all threads like a debugger, and returns the status of the process. */
static int trace(pid_t child) {
    int status = 0;
    CHECK_EQ(waitpid(child, &status, 0), child);
    CHECK_EQ(ptrace(PTRACE_SETOPTIONS, child, NULL, PTRACE_O_TRACECLONE | PTRACE_O_EXITKILL), 0);
    for (pid_t thread = child; thread != child || WIFSTOPPED(status); thread = waitpid(-1, &status, __WALL)) {
        CHECK(thread > 0);
        if (!WIFSTOPPED(status))
            continue;
        const int number = WSTOPSIG(status); /* the system itself sends these two for exec and new threads */
        check_signal(number == SIGTRAP || number == SIGSTOP, number, "the debugger has got it");
        CHECK(ptrace(PTRACE_CONT, thread, NULL, NULL) == 0 || errno == ESRCH);
    }
    return status;
}

static int run_process(const char *program, int test) {
    const int is_traced = tests[test].run == test_debugger;
    char number[16];
    int status = 0;
    snprintf(number, sizeof number, "%d", test);
    const pid_t child = fork();
    CHECK(child >= 0);
    if (child == 0) {
        CHECK(!is_traced || ptrace(PTRACE_TRACEME, 0, NULL, NULL) == 0);
        execl(program, program, number, (char *)NULL);
        _exit(1);
    }
    if (is_traced)
        return trace(child);
    CHECK_EQ(waitpid(child, &status, 0), child);
    return status;
}

int main(int argument_count, char **arguments) {
    if (argument_count == 2) {
        tests[atoi(arguments[1])].run();
        _exit(0);
    }
    for (int test = 0; test < TESTS; test++)
        check_eq(run_process(arguments[0], test), 0, tests[test].name, __FILE__, __LINE__);
    return 0;
}
