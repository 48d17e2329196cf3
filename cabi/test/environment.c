/* The library reads the environment that the program has at the moment of a call, and leaves it alone. */
#include "check.h"

#include <netinet/in.h>
#include <stdlib.h>
#include <sys/socket.h>

#define NAME "NATS_URL"

struct url {
    char text[32];
};

/* Returns the address of a port that refuses connections for as long as the process lives. */
static struct url refusing_server(void) {
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t size = sizeof address;
    struct url url;
    const int held = socket(AF_INET, SOCK_STREAM, 0);
    CHECK_EQ(bind(held, (struct sockaddr *)&address, size), 0);
    CHECK_EQ(getsockname(held, (struct sockaddr *)&address, &size), 0);
    snprintf(url.text, sizeof url.text, "127.0.0.1:%d", ntohs(address.sin_port));
    return url;
}

static void check_failure(int64_t status, const char *part) {
    CHECK(status < 0);
    check(strstr(last_error(), part) != NULL, last_error(), __FILE__, __LINE__);
}

static void check_at(const char *part) {
    const eb_at_options options = {.size = sizeof options, .timeout = 100};
    uint64_t broker = 0;
    check_failure(eb_event_at(S("nats:///orders"), &options, NULL, &broker), part);
}

/* A dependency of the library expands the variable. */
static void test_connect(void) {
    static const char path[] = "/$SECRETS/app.creds";
    const eb_connect_options options = {
        .size = sizeof options, .timeout = 100, .credentials = path, .credentials_len = sizeof path - 1};
    const struct url url = refusing_server();
    uint64_t broker = 0;
    CHECK_EQ(setenv("SECRETS", "no-such-folder", 1), 0);
    check_failure(eb_message_connect(url.text, (int64_t)strlen(url.text), S("orders"), 1, &options, &broker),
                  "/no-such-folder/app.creds");
}

static void test_without_variable_at_start(void) {
    static char entry[64];
    check_at(NAME " is not set");
    for (int i = 0; i < 1000; i++) { /* more than the library's first copy has room for */
        snprintf(entry, sizeof entry, "FILLER_%d", i);
        CHECK_EQ(setenv(entry, "", 1), 0);
    }
    for (int i = 0; i < 2; i++) {
        const struct url url = refusing_server();
        snprintf(entry, sizeof entry, NAME "=%s", url.text);
        CHECK_EQ(putenv(entry), 0);
        check_at(url.text);
        CHECK(getenv(NAME) == entry + sizeof NAME);
    }
    CHECK_EQ(unsetenv(NAME), 0);
    check_at(NAME " is not set");
}

static void test_with_variable_at_start(const char *at_start) {
    const struct url later = refusing_server();
    check_at(at_start);
    CHECK_EQ(unsetenv(NAME), 0);
    check_at(NAME " is not set");
    CHECK(getenv(NAME) == NULL);
    CHECK_EQ(setenv(NAME, later.text, 1), 0);
    check_at(later.text);
    CHECK_EQ(unsetenv(NAME), 0);
    check_at(NAME " is not set");
}

/* The invalid pointer imitates an environ that setenv on another thread has just freed. */
static void test_memory_reads_no_variable(void) {
    extern char **environ;
    char **const original = environ;
    char *garbage[] = {(char *)8, NULL};
    uint64_t broker = 0;
    environ = garbage;
    const int64_t status = eb_event_at(S("memory:"), NULL, NULL, &broker);
    environ = original;
    CHECK_EQ(status, EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* The program starts itself again for each environment. */
int main(int count, char **arguments) {
    if (count == 1) {
        CHECK_EQ(unsetenv(NAME), 0);
        execl(arguments[0], arguments[0], "", (char *)NULL);
    } else if (arguments[1][0] == '\0') {
        const struct url url = refusing_server();
        test_without_variable_at_start();
        test_connect();
        test_memory_reads_no_variable();
        CHECK_EQ(setenv(NAME, url.text, 1), 0);
        execl(arguments[0], arguments[0], url.text, (char *)NULL);
    } else {
        test_with_variable_at_start(arguments[1]);
        return 0;
    }
    return 1;
}
