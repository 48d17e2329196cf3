/* eb_event_run takes the first SIGINT or SIGTERM and its repeats. An argument is the number of rounds of the storm. */
#include "run.h"

#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdatomic.h>
#include <sys/wait.h>
#include <time.h>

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

static void await_handler(int number, void (*handler)(int)) {
    while (action_of(number).sa_handler != handler)
        usleep(1000);
}

static void test_only_a_later_signal_reaches_the_program(int first, int second) {
    struct run run = busy_service();
    handled = 0;
    begin_catching(&run);
    raise(first);
    raise(second);
    await_stop(run);
    raise(second);
    CHECK_EQ(handled, 0);
    await_handler(second, count);
    raise(second);
    CHECK_EQ(handled, 1);
    end_run(&run);
    check_installed(SIGINT, count);
    check_installed(SIGTERM, count);
}

static void test_a_run_without_work_waits_for_a_repeat(void) {
    struct run run = busy_service();
    struct timespec begin, end;
    begin_catching(&run);
    clock_gettime(CLOCK_MONOTONIC, &begin);
    raise(SIGINT);
    finish(run);
    await_handler(SIGINT, count);
    clock_gettime(CLOCK_MONOTONIC, &end);
    const int64_t milliseconds = (end.tv_sec - begin.tv_sec) * 1000 + (end.tv_nsec - begin.tv_nsec) / 1000000;
    CHECK(milliseconds > 200); /* the delay of uv */
    CHECK_EQ(pthread_join(run.thread, NULL), 0);
    close_service(run);
}

/* The role "stuck": its handler never finishes. */
static void be_stuck(void) {
    struct run run = busy_service();
    install(SIGTERM, SIG_DFL);
    install(SIGINT, SIG_DFL);
    begin_catching(&run);
    raise(SIGTERM);
    await_stop(run);
    await_handler(SIGINT, SIG_DFL);
    raise(SIGINT);
}

static void test_an_ignored_signal_and_a_later_handler_stay(void) {
    struct run run = busy_service();
    install(SIGINT, SIG_IGN);
    install(SIGTERM, SIG_DFL);
    begin_catching(&run);
    check_installed(SIGINT, SIG_IGN);
    int log[2];
    char warning[200] = "";
    const int errors = dup(STDERR_FILENO);
    CHECK_EQ(pipe(log), 0);
    dup2(log[1], STDERR_FILENO);
    install(SIGTERM, count);
    FILE *lines = fdopen(log[0], "r");
    while (strstr(warning, "run does not get a signal") == NULL)
        CHECK(fgets(warning, sizeof warning, lines) != NULL);
    dup2(errors, STDERR_FILENO);
    CHECK(strstr(warning, "signal=SIGTERM") != NULL);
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
        if (i == 0)
            await_handler(SIGINT, count);
    }
    end_run(&runs[0]);
    end_run(&runs[1]);
    check_installed(SIGINT, count);
}

/* ---- system() ------------------------------------------------------------ */

static int command_input[2];
static pthread_t command;

static void *call_system(void *unused) {
    CHECK_EQ(system("read line"), 0);
    return unused;
}

static void begin_system(void) {
    CHECK_EQ(pipe(command_input), 0);
    CHECK_EQ(fcntl(command_input[1], F_SETFD, FD_CLOEXEC), 0); /* so the command ends with this process */
    CHECK_EQ(dup2(command_input[0], STDIN_FILENO), STDIN_FILENO);
    CHECK_EQ(pthread_create(&command, NULL, call_system, NULL), 0);
    await_handler(SIGINT, SIG_IGN);
}

static void end_system(void) {
    CHECK_EQ(write(command_input[1], "\n", 1), 1);
    CHECK_EQ(pthread_join(command, NULL), 0);
}

static void test_a_run_that_begins_during_system_gets_ctrl_c(void) {
    struct run run = busy_service();
    begin_system();
    begin_catching(&run);
    end_system();
    await_handler(SIGINT, action_of(SIGTERM).sa_handler);
    raise(SIGINT);
    await_stop(run);
    end_run(&run);
    check_installed(SIGINT, count);
}

#ifdef __linux__
/* Repeats Ctrl-C, because the run may not have begun. */
static void *press_during_system(void *argument) {
    const struct run *run = argument;
    while (eb_event_service_running(run->service) == 1) {
        CHECK_EQ(kill(getpid(), SIGINT), 0);
        usleep(1000);
    }
    end_system();
    finish(*run);
    return NULL;
}

static void test_the_main_thread_gets_ctrl_c_during_system(void) {
    struct run run = busy_service();
    sigset_t mask;
    begin_system();
    CHECK_EQ(pthread_create(&run.thread, NULL, press_during_system, &run), 0);
    run_without_failure(&run.service);
    CHECK_EQ(pthread_join(run.thread, NULL), 0);
    close_service(run);
    check_installed(SIGINT, count);
    CHECK_EQ(pthread_sigmask(SIG_BLOCK, NULL, &mask), 0);
    CHECK(!sigismember(&mask, SIGINT));
}
#endif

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

/* Each signal reaches the run or the program's handler. Sometimes two come at once, on two threads. */
static void *send_signals(void *unused) {
    for (int sent = 0; !returned;) {
        usleep((useconds_t)(rand() % 400));
        const int is_pair = rand() % 2;
        CHECK_EQ(kill(getpid(), is_pair || rand() % 2 ? SIGINT : SIGTERM), 0);
        if (is_pair)
            raise(SIGTERM);
        for (sent += 1 + is_pair; handled < sent && !returned;)
            usleep(50);
        const int taken = sent - handled;
        CHECK(returned ? taken == 1 || taken == 1 + is_pair : taken == 0);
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

/* ---- roles, which run side by side because a run waits after its signal --- */

enum { STORMS = 20 };

static void play(const char *role) {
    if (strcmp(role, "stuck") == 0) {
        be_stuck();
    } else if (strcmp(role, "repeats") == 0) {
        test_only_a_later_signal_reaches_the_program(SIGINT, SIGINT);
        test_only_a_later_signal_reaches_the_program(SIGTERM, SIGINT);
        test_only_a_later_signal_reaches_the_program(SIGINT, SIGTERM);
    } else if (strcmp(role, "idle") == 0) {
        test_a_run_without_work_waits_for_a_repeat();
    } else if (strcmp(role, "system") == 0) {
        test_a_run_that_begins_during_system_gets_ctrl_c();
#ifdef __linux__
        test_the_main_thread_gets_ctrl_c_during_system();
#endif
    } else {
        for (int rounds = atoi(role); rounds > 0; rounds -= STORMS)
            test_a_signal_at_a_random_instant();
    }
}

static pid_t start(char *program, char *role) {
    pid_t child;
    CHECK_EQ(posix_spawn(&child, program, NULL, NULL, (char *[]){program, "role", role, NULL}, environ), 0);
    return child;
}

int main(int argument_count, char **arguments) {
    sigset_t none;
    sigemptyset(&none);
    CHECK_EQ(pthread_sigmask(SIG_SETMASK, &none, NULL), 0); /* a parent may have blocked signals */
    install(SIGINT, count);
    install(SIGTERM, count);
    if (argument_count > 2) {
        srand((unsigned)getpid());
        play(arguments[2]);
        return 0;
    }
    const pid_t stuck = start(arguments[0], "stuck");
    start(arguments[0], "repeats");
    start(arguments[0], "idle");
    start(arguments[0], "system");
    for (int i = 0; i < STORMS; i++)
        start(arguments[0], argument_count > 1 ? arguments[1] : "100");
    test_an_ignored_signal_and_a_later_handler_stay();
#ifdef __linux__
    test_a_blocked_signal_stays_for_sigwait();
#endif
    test_a_forked_child_keeps_its_signal();
    for (int round = 1; !one_signal_stops_two_runs(); round++)
        CHECK(round < 1000);
    test_a_new_run_catches_again_while_another_stops();
    check_killed(stuck, SIGINT);
    for (int status; wait(&status) != -1;)
        CHECK_EQ(status, 0);
    return 0;
}
