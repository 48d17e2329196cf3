/* eb_event_run takes the first SIGINT or SIGTERM, and no other. An argument is the number of rounds of the storm. */
#include "run.h"

#include <signal.h>
#include <spawn.h>
#include <stdatomic.h>
#include <sys/wait.h>

extern char **environ;

static atomic_int handled;

static void count(int number) {
    (void)number;
    handled++;
}

static void install(int number, void (*handler)(int)) {
    struct sigaction action = {.sa_handler = handler, .sa_flags = SA_ONSTACK};
    sigaddset(&action.sa_mask, SIGUSR1);
    CHECK_EQ(sigaction(number, &action, NULL), 0);
}

static struct sigaction action_of(int number) {
    struct sigaction action;
    CHECK_EQ(sigaction(number, NULL, &action), 0);
    return action;
}

static void check_installed(int number, void (*handler)(int)) {
    const struct sigaction action = action_of(number);
    CHECK(action.sa_handler == handler);
    CHECK_EQ(action.sa_flags & (SA_ONSTACK | SA_RESTART | SA_SIGINFO), SA_ONSTACK);
    CHECK(sigismember(&action.sa_mask, SIGUSR1) && !sigismember(&action.sa_mask, SIGUSR2));
}

/* Returns when the run catches the signals. It takes SIGTERM last. */
static void begin_catching(struct run *run) {
    void (*const before)(int) = action_of(SIGTERM).sa_handler;
    begin_run(run);
    while (action_of(SIGTERM).sa_handler == before)
        usleep(1000);
}

static void check_killed(pid_t child, int number) {
    int status = 0;
    CHECK_EQ(waitpid(child, &status, 0), child);
    CHECK(WIFSIGNALED(status));
    CHECK_EQ(WTERMSIG(status), number);
}

static void test_the_second_signal_reaches_the_program(int first, int second) {
    struct run run = busy_service();
    handled = 0;
    begin_catching(&run);
    raise(first);
    CHECK_EQ(handled, 0);
    raise(second);
    CHECK_EQ(handled, 1);
    await_stop(run);
    end_run(&run);
    check_installed(SIGINT, count);
    check_installed(SIGTERM, count);
}

/* The role "stuck": its handler never finishes. */
static void be_stuck(void) {
    struct run run = busy_service();
    install(SIGTERM, SIG_DFL);
    install(SIGINT, SIG_DFL);
    begin_catching(&run);
    raise(SIGTERM);
    await_stop(run);
    raise(SIGINT);
}

static void test_the_second_signal_ends_the_process(char *program) {
    pid_t child;
    CHECK_EQ(posix_spawn(&child, program, NULL, NULL, (char *[]){program, "stuck", NULL}, environ), 0);
    check_killed(child, SIGINT);
}

static void test_an_ignored_signal_and_a_later_handler_stay(void) {
    struct run run = busy_service();
    install(SIGINT, SIG_IGN);
    install(SIGTERM, SIG_DFL);
    begin_catching(&run);
    check_installed(SIGINT, SIG_IGN);
    install(SIGTERM, count);
    CHECK_EQ(eb_event_service_stop(run.service), EB_OK);
    end_run(&run);
    check_installed(SIGINT, SIG_IGN);
    check_installed(SIGTERM, count);
    install(SIGINT, count);
}

#ifdef __linux__ /* on macOS, the library's threads block no signals */
static void test_a_blocked_signal_stays_for_sigwait(void) {
    struct run run = busy_service();
    sigset_t term;
    int got = 0;
    sigemptyset(&term);
    sigaddset(&term, SIGTERM);
    CHECK_EQ(pthread_sigmask(SIG_BLOCK, &term, NULL), 0);
    begin_catching(&run);
    CHECK_EQ(kill(getpid(), SIGTERM), 0);
    CHECK_EQ(sigwait(&term, &got), 0);
    CHECK_EQ(pthread_sigmask(SIG_UNBLOCK, &term, NULL), 0);
    CHECK_EQ(kill(getpid(), SIGTERM), 0); /* the thread of the run still blocks it */
    await_stop(run);
    end_run(&run);
}
#endif

static void test_a_forked_child_keeps_its_signal(void) {
    struct run run = busy_service();
    install(SIGTERM, SIG_DFL);
    begin_catching(&run);
    const pid_t child = fork();
    if (child == 0) {
        raise(SIGTERM);
        _exit(0);
    }
    check_killed(child, SIGTERM);
    CHECK_EQ(eb_event_service_stop(run.service), EB_OK);
    end_run(&run);
    check_installed(SIGTERM, SIG_DFL);
    install(SIGTERM, count);
}

/* Returns whether the signal came when both runs had begun, which nothing else shows. */
static int one_signal_stops_two_runs(void) {
    struct run first = busy_service(), second = busy_service();
    const struct run brief = idle_service();
    begin_catching(&first);
    begin_run(&second);
    CHECK_EQ(eb_event_service_stop(brief.service), EB_OK);
    CHECK_EQ(eb_event_run(&brief.service, 1, 0, 0, NULL), EB_OK); /* its end leaves the signals to the others */
    close_service(brief);
    usleep(10000);
    raise(SIGINT);
    await_stop(first);
    usleep(10000);
    const int stopped_both = eb_event_service_running(second.service) == 0;
    CHECK_EQ(eb_event_service_stop(second.service), EB_OK);
    end_run(&first);
    end_run(&second);
    return stopped_both;
}

static void test_a_new_run_catches_again_while_another_stops(void) {
    struct run runs[] = {busy_service(), busy_service()};
    for (int i = 0; i < 2; i++) {
        begin_catching(&runs[i]);
        raise(SIGINT);
        await_stop(runs[i]);
    }
    end_run(&runs[0]);
    end_run(&runs[1]);
    check_installed(SIGINT, count);
}

/* ---- the storm ----------------------------------------------------------- */

static atomic_int returned; /* 1 when the run of this round has taken its signal and returned */

/* Sends itself a record with each record, so that signals find it anywhere in its loop. */
static void *work(void *argument) {
    const struct run *run = argument;
    struct record record = {0};
    do
        CHECK(eb_event_publish(run->broker, S("t"), 0, S("a")) >= 0);
    while (eb_event_service_next(run->service, 0, record.header.delivery, -1, -1, &record, sizeof record, NULL) > 0);
    return NULL;
}

/* Each signal ends the run or reaches the program's handler. Sometimes two come at once, on two threads. */
static void *send_signals(void *unused) {
    for (int sent = 0; !returned;) {
        usleep((useconds_t)(rand() % 400));
        const int is_pair = rand() % 2;
        CHECK_EQ(kill(getpid(), is_pair || rand() % 2 ? SIGINT : SIGTERM), 0);
        if (is_pair)
            raise(SIGTERM);
        for (sent += 1 + is_pair; handled + returned < sent;)
            usleep(50);
        CHECK_EQ(handled + returned, sent);
    }
    return unused;
}

static void test_a_signal_at_a_random_instant(void) {
    struct run run = idle_service();
    pthread_t worker, sender;
    handled = 0;
    returned = 0;
    CHECK_EQ(pthread_create(&worker, NULL, work, &run), 0);
    CHECK_EQ(pthread_create(&sender, NULL, send_signals, NULL), 0);
    usleep((useconds_t)(rand() % 200));
    CHECK_EQ(eb_event_run(&run.service, 1, 0, 0, NULL), EB_OK);
    returned = 1;
    CHECK_EQ(pthread_join(sender, NULL), 0);
    CHECK_EQ(pthread_join(worker, NULL), 0);
    close_service(run);
}

int main(int argument_count, char **arguments) {
    sigset_t none;
    sigemptyset(&none);
    CHECK_EQ(pthread_sigmask(SIG_SETMASK, &none, NULL), 0); /* a parent may have blocked signals */
    if (argument_count > 1 && strcmp(arguments[1], "stuck") == 0) {
        be_stuck();
        return 1;
    }
    install(SIGINT, count);
    install(SIGTERM, count);
    test_the_second_signal_reaches_the_program(SIGINT, SIGINT);
    test_the_second_signal_reaches_the_program(SIGTERM, SIGINT);
    test_the_second_signal_reaches_the_program(SIGINT, SIGTERM);
    test_the_second_signal_ends_the_process(arguments[0]);
    test_an_ignored_signal_and_a_later_handler_stay();
#ifdef __linux__
    test_a_blocked_signal_stays_for_sigwait();
#endif
    test_a_forked_child_keeps_its_signal();
    for (int round = 1; !one_signal_stops_two_runs(); round++)
        CHECK(round < 1000);
    test_a_new_run_catches_again_while_another_stops();
    for (int rounds = argument_count > 1 ? atoi(arguments[1]) : 100; rounds > 0; rounds--)
        test_a_signal_at_a_random_instant();
    return 0;
}
