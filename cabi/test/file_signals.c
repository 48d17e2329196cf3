/* An event broker in a file: forked children, and signals while a stopped process has the lock. */
#define _GNU_SOURCE
#include "file.h"

#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <spawn.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <time.h>

#define HANG_LIMIT_MS 300000

/* Starts this program in another role. Its standard input ends when the caller closes *input, or ends. */
static pid_t start(char *role, int *input) {
    int ends[2];
    pid_t process = 0;
    posix_spawn_file_actions_t actions;
    CHECK_EQ(pipe2(ends, O_CLOEXEC), 0);
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, ends[0], STDIN_FILENO);
    CHECK_EQ(posix_spawn(&process, "/proc/self/exe", &actions, NULL, (char *[]){"file", role, NULL}, environ), 0);
    posix_spawn_file_actions_destroy(&actions);
    close(ends[0]);
    *input = ends[1];
    return process;
}

static int64_t join(uint64_t broker, const char *member) {
    int32_t partitions[2];
    return eb_event_join(broker, S("t"), S("g"), member, (int64_t)strlen(member), partitions, 2);
}

/* The role "parent": joins, forks a child that lives on, and dies without closing the broker. */
static void be_parent(void) {
    char byte;
    CHECK_EQ(join(open_with((eb_at_options){0}), "parent"), 1);
    const pid_t child = fork();
    CHECK(child >= 0);
    _exit(child == 0 ? (int)read(STDIN_FILENO, &byte, 1) : 0);
}

static void forked_child_keeps_no_member(void) {
    const uint64_t broker = open_with((eb_at_options){0});
    int input;
    int status = -1;
    CHECK_EQ(join(broker, "m"), 2);
    CHECK(waitpid(start("parent", &input), &status, 0) > 0);
    CHECK_EQ(status, 0);
    while (join(broker, "m") != 2)
        usleep(1000);
    close(input);
    close_and_delete(broker);
}

/* The role "holder": has the lock of the file most of the time. */
static void be_holder(void) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    for (const uint64_t broker = open_with((eb_at_options){0});;) {
        CHECK(join(broker, "holder") >= 0);
        CHECK_EQ(eb_event_leave(broker, S("t"), S("g"), S("holder")), 1);
    }
}

static int64_t publish(uint64_t broker) { return eb_event_publish(broker, S("t"), 0, S("x")); }

/* On a busy machine, a call may also time out because a thread of this process has the lock. */
static void stop_with_lock(pid_t holder, uint64_t impatient) {
    char reason[64];
    snprintf(reason, sizeof reason, "process %d holds the lock", (int)holder);
    for (int status = 0;; usleep(2000)) {
        CHECK_EQ(kill(holder, SIGSTOP), 0);
        CHECK(waitpid(holder, &status, WUNTRACED) == holder && WIFSTOPPED(status));
        if (publish(impatient) == EB_TIMED_OUT && strstr(last_error(), reason) != NULL)
            return;
        CHECK_EQ(kill(holder, SIGCONT), 0);
    }
}

static atomic_int to_send, handled;

static void count(int signal) { (void)signal, handled++; }

/* Repeats the signal, because a signal before the wait has no effect on the call. If has_handler is set, each signal
 * must reach the handler. */
static void *send_signals(void *has_handler) {
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_BLOCK, &all, NULL);
    for (int signal, sent = 1; (signal = to_send) != 0; sent++) {
        kill(getpid(), signal);
        do
            usleep(5000);
        while (*(bool *)has_handler && handled < sent);
    }
    return NULL;
}

/* Returns the milliseconds after which a call has timed out, while the process gets the signal. */
static int64_t wait_with(int signal, bool has_handler, uint64_t broker) {
    pthread_t sender;
    struct timespec begin, end;
    handled = 0;
    to_send = signal;
    CHECK_EQ(pthread_create(&sender, NULL, send_signals, &has_handler), 0);
    clock_gettime(CLOCK_MONOTONIC, &begin);
    CHECK_EQ(publish(broker), EB_TIMED_OUT);
    clock_gettime(CLOCK_MONOTONIC, &end);
    to_send = 0;
    CHECK_EQ(pthread_join(sender, NULL), 0);
    return (end.tv_sec - begin.tv_sec) * 1000 + (end.tv_nsec - begin.tv_nsec) / 1000000;
}

static void signals_end_the_wait_for_the_lock(void) {
    enum { SHORT = 200 };
    const uint64_t impatient = open_with((eb_at_options){.timeout = SHORT});
    const uint64_t patient = open_with((eb_at_options){.timeout = 2 * HANG_LIMIT_MS});
    int input;
    const pid_t holder = start("holder", &input);
    stop_with_lock(holder, impatient);

    const struct sigaction counting = {.sa_handler = count, .sa_flags = SA_ONSTACK | SA_RESTART};
    const int ending[] = {SIGINT, SIGTERM};
    for (int i = 0; i < 2; i++) {
        CHECK_EQ(sigaction(ending[i], &counting, NULL), 0);
        wait_with(ending[i], true, patient); /* without the signal, it waits beyond the limit of this test */
    }

    CHECK_EQ(sigaction(SIGUSR1, &counting, NULL), 0);
    CHECK(wait_with(SIGUSR1, true, impatient) > SHORT / 2);
    signal(SIGINT, SIG_IGN);
    CHECK(wait_with(SIGINT, false, impatient) > SHORT / 2);
    sigset_t blocked;
    sigemptyset(&blocked);
    sigaddset(&blocked, SIGTERM);
    pthread_sigmask(SIG_BLOCK, &blocked, NULL);
    CHECK(wait_with(SIGTERM, false, impatient) > SHORT / 2);

    CHECK_EQ(kill(holder, SIGKILL), 0);
    CHECK_EQ(waitpid(holder, NULL, 0), holder);
    close(input);
    CHECK(publish(patient) >= 0);
    CHECK_EQ(eb_event_close(impatient), EB_OK);
    close_and_delete(patient);
}

int main(int argument_count, char **arguments) {
    alarm(HANG_LIMIT_MS / 1000);
    if (argument_count > 1)
        strcmp(arguments[1], "parent") == 0 ? be_parent() : be_holder();
    const char *folder = enter_new_folder();
    CHECK(folder != NULL);
    forked_child_keeps_no_member();
    signals_end_the_wait_for_the_lock();
    delete_folder(folder);
    return 0;
}
