/*
 * Signal handlers that the program installs before it loads the library are still
 * called, even those for signals that the library handles. The program can also wait
 * for signals. It loads the library with dlopen.
 */
#define _GNU_SOURCE
#include "check.h"

#include <dlfcn.h>
#include <errno.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/wait.h>

static volatile sig_atomic_t caught;
static char *page;

/* Makes the page writable and lets the program repeat the write, like a garbage collector. */
static void open_page(int signal, siginfo_t *info, void *context) {
    (void)context;
    if (info->si_addr != page || mprotect(page, 1, PROT_READ | PROT_WRITE) != 0)
        _exit(2);
    caught = signal;
}

static void load(const char *path) {
    void *library = dlopen(path, RTLD_NOW);
    if (library == NULL)
        fail(dlerror(), __FILE__, __LINE__);
    int64_t (*event_new)(int64_t, const eb_event_options *, uint64_t *);
    uint64_t broker = 0;
    *(void **)&event_new = dlsym(library, "eb_event_new");
    CHECK_EQ(event_new(1, NULL, &broker), EB_OK); /* starts the Go runtime */
}

static void check_same(const sigset_t *got, const sigset_t *want) {
    for (int s = 1; s < NSIG; s++)
        CHECK_EQ(sigismember(got, s), sigismember(want, s));
}

static void fault(const char *path) {
    struct sigaction action = {.sa_sigaction = open_page, .sa_flags = SA_SIGINFO};
    page = mmap(NULL, 1, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    CHECK(page != MAP_FAILED);
    CHECK_EQ(sigaction(SIGSEGV, &action, NULL), 0);
    load(path);
    *(volatile char *)page = 'x';
    CHECK_EQ(caught, SIGSEGV);
    CHECK_EQ(*page, 'x');
}

static void write_to_nobody(const char *path) {
    int ends[2];
    load(path);
    CHECK_EQ(pipe(ends), 0);
    CHECK_EQ(close(ends[0]), 0);
    CHECK_EQ(write(ends[1], "x", 1), -1);
    CHECK_EQ(errno, EPIPE);
}

static void ignored(const char *path) {
    CHECK(signal(SIGPIPE, SIG_IGN) != SIG_ERR);
    write_to_nobody(path);
}

static void interrupted(const char *path) {
    load(path);
    raise(SIGINT);
}

/* No thread of the library takes a signal that the program waits for. */
static void awaited(const char *path) {
    const struct timespec limit = {60, 0};
    sigset_t before, after, blocked;
    CHECK_EQ(pthread_sigmask(SIG_BLOCK, NULL, &before), 0);
    load(path);
    CHECK_EQ(pthread_sigmask(SIG_BLOCK, NULL, &after), 0);
    check_same(&after, &before);
    sigemptyset(&blocked);
    sigaddset(&blocked, SIGTERM);
    CHECK_EQ(pthread_sigmask(SIG_BLOCK, &blocked, NULL), 0);
    for (int i = 0; i < 100; i++) {
        CHECK_EQ(kill(getpid(), SIGTERM), 0);
        CHECK_EQ(sigtimedwait(&blocked, NULL, &limit), SIGTERM);
    }
}

/* Runs each test in a new process, because a library is loaded only once. */
static int run(void (*test)(const char *), const char *path) {
    int status = 0;
    pid_t child = fork();
    CHECK(child >= 0);
    if (child == 0) {
        test(path);
        _exit(0);
    }
    CHECK_EQ(waitpid(child, &status, 0), child);
    return status;
}

int main(int count, char **arguments) {
    CHECK_EQ(count, 2);
    CHECK_EQ(run(fault, arguments[1]), 0);
    CHECK_EQ(run(ignored, arguments[1]), 0);
    CHECK_EQ(run(awaited, arguments[1]), 0);
    int status = run(write_to_nobody, arguments[1]);
    CHECK(WIFSIGNALED(status) && WTERMSIG(status) == SIGPIPE);
    status = run(interrupted, arguments[1]);
    CHECK(WIFSIGNALED(status) && WTERMSIG(status) == SIGINT);
    return 0;
}
