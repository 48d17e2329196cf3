/* In a forked child, every function returns EB_FORKED at once. The parent is not affected. */
#include "functions.hpp"

#include <fcntl.h>
#include <signal.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

struct Call {
    const Function *function;
    Arguments arguments;
    int64_t want;
};

static std::vector<Call> calls; /* prepared in the parent, since a raw clone may not allocate memory */

static void in_child() {
    alarm(60); /* the child must not hang */
    for (const Call &call : calls)
        check_eq(call.function->call(call.arguments), call.want, call.function->name.c_str(), __FILE__, __LINE__);
    CHECK(strstr(last_error(), "forked child") != NULL);
    CHECK_EQ(eb_abi_version(), EB_ABI_MAJOR * 65536 + EB_ABI_MINOR);
    _exit(0);
}

static void check_child(pid_t child) {
    int status = -1;
    CHECK(child > 0);
    CHECK_EQ(waitpid(child, &status, 0), child);
    CHECK(WIFEXITED(status));
    CHECK_EQ(WEXITSTATUS(status), 0);
}

/* A child closes the descriptor that locks the file of a broker, and a grandchild closes nothing of the child. */
static void check_descriptors() {
    char folder[] = "/tmp/eventbroker-XXXXXX";
    char path[64];
    CHECK(mkdtemp(folder) != NULL);
    const int length = snprintf(path, sizeof path, "%s/broker", folder);
    const eb_pubsub_options options = {sizeof options, 0, 0, 0, 0, 0, 0, path, length, 0, 0};
    uint64_t broker = 0;
    CHECK_EQ(eb_pubsub_new(&options, &broker), EB_OK);
    const pid_t child = fork();
    if (child == 0) {
        int mine[64];
        for (int &descriptor : mine) {
            descriptor = dup(0);
            CHECK(descriptor >= 0);
        }
        const pid_t grandchild = fork();
        if (grandchild == 0) {
            for (const int descriptor : mine)
                CHECK(fcntl(descriptor, F_GETFD) >= 0);
            _exit(0);
        }
        check_child(grandchild);
        _exit(0);
    }
    check_child(child);
    CHECK_EQ(eb_pubsub_close(broker, 60000), EB_OK);
    CHECK_EQ(unlink(path), 0);
    CHECK_EQ(rmdir(folder), 0);
}

int main(int, char **arguments) {
    const std::vector<Function> functions = read_functions(arguments[1]);
    auto open = open_handles();
    for (const Function &f : functions)
        for (uint64_t handle : {open[f.kind()], uint64_t{0}}) {
            calls.push_back({&f, f.valid(handle), f.closes() ? EB_OK : EB_FORKED});
            calls.push_back({&f, f.wrong(handle), f.closes() ? EB_OK : EB_FORKED});
        }
    pid_t child = fork();
    if (child == 0)
        in_child();
    check_child(child);

    child = fork();
    if (child == 0) {
        const pid_t grandchild = fork();
        if (grandchild == 0)
            in_child();
        check_child(grandchild);
        _exit(0);
    }
    check_child(child);

#ifdef SYS_clone /* calls no atfork handler */
    child = (pid_t)syscall(SYS_clone, SIGCHLD, 0, 0, 0, 0);
    if (child == 0)
        in_child();
    check_child(child);
#endif

    check_descriptors();

    CHECK_EQ(eb_event_publish(open["event broker"], S("t"), 0, S("x")), 1);
    CHECK_EQ(eb_event_topic_publish(open["event topic"], 0, S("x")), 2);
    CHECK_EQ(eb_event_consumer_leave(open["event consumer"]), 0);
    CHECK_EQ(eb_message_publish(open["message broker"], S("t"), S("x")), 2);
    CHECK_EQ(eb_pubsub_publish(open["pubsub broker"], S("t"), S("x")), 3);
    CHECK_EQ(eb_pubsub_settle(open["pubsub token"], EB_PUBSUB_CONFIRMED, NULL, 0), 1);
    return 0;
}
