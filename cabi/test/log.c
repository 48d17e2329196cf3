/* eb_next_log and eb_write_log: the order of entries, a full queue, its end, and which calls wait. */
#include "file.h"

#include <pthread.h>

enum { QUEUE_SIZE = 4096, LONG_WAIT = 60000 };

static eb_log taken;

static int64_t write_entry(int64_t level, const char *text, int64_t timeout) {
    eb_log entry = {.level = level, .len = (int64_t)strlen(text)};
    memset(entry.text, '#', sizeof entry.text); /* the length counts, and no NUL */
    memcpy(entry.text, text, (size_t)entry.len);
    return eb_write_log(&entry, timeout);
}

static void check_next(int64_t level, const char *beginning) {
    CHECK_EQ(eb_next_log(LONG_WAIT, &taken), 1);
    check(strstr(taken.text, beginning) == taken.text, taken.text, __FILE__, __LINE__);
    CHECK(taken.level == level && taken.len == (int64_t)strlen(taken.text));
}

static void begin_queue(void) { CHECK_EQ(eb_next_log(0, &taken), 0); }

static void end_empty_queue(void) {
    CHECK_EQ(eb_next_log(0, &taken), 0);
    CHECK_EQ(taken.level, EB_LOG_NONE);
    CHECK_EQ(eb_next_log(0, NULL), -1);
}

/* Check results only after check_printed, because the message of a check goes to standard error, too. */
static int original, ends[2];

static void capture(void) {
    original = dup(STDERR_FILENO);
    CHECK(pipe(ends) == 0 && dup2(ends[1], STDERR_FILENO) >= 0);
}

static void check_printed(const char *lines) {
    char text[200] = "";
    CHECK(dup2(original, STDERR_FILENO) >= 0 && close(original) == 0 && close(ends[1]) == 0);
    CHECK(read(ends[0], text, sizeof text - 1) >= 0 && close(ends[0]) == 0);
    check(strcmp(text, lines) == 0, text, __FILE__, __LINE__);
}

static void test_without_a_queue(void) {
    CHECK_EQ(eb_next_log(-1, &taken), -1); /* a call that may wait begins no queue */
    capture();
    const int64_t result = write_entry(EB_LOG_INFO, "a", -1);
    check_printed("eventbroker: a\n");
    CHECK_EQ(result, 1);
}

static void test_entries_keep_their_order_and_levels(void) {
    static char longest[EB_LOG_SIZE];
    memset(longest, 'x', sizeof longest - 1);
    begin_queue();
    CHECK_EQ(write_entry(EB_LOG_NONE, "is ignored", 0), 1);
    for (int64_t level = EB_LOG_WARNING; level <= EB_LOG_NO_STACK; level++)
        CHECK_EQ(write_entry(level, longest + level - 1, 0), 0);
    for (int64_t level = EB_LOG_WARNING; level <= EB_LOG_NO_STACK; level++) {
        check_next(level, "x");
        CHECK_EQ(taken.len, EB_LOG_SIZE - level);
    }
    end_empty_queue();
}

static void test_wrong_calls_add_nothing(void) {
    static const int64_t wrong[] = {-2, INT64_MIN, INT64_MAX, (INT64_C(1) << 32) + 1};
    begin_queue();
    for (int64_t i = 0; i < LENGTH(wrong); i++) {
        CHECK_REFUSES(write_entry(wrong[i], "a", 0), "level");
        CHECK_REFUSES(eb_write_log(&(eb_log){.level = EB_LOG_INFO, .len = wrong[i]}, 0), "len");
        CHECK_REFUSES(write_entry(EB_LOG_INFO, "a", wrong[i]), "timeout");
        CHECK_REFUSES(eb_next_log(wrong[i], NULL), "timeout");
    }
    CHECK_REFUSES(write_entry(EB_LOG_NO_STACK + 1, "a", 0), "level");
    CHECK_REFUSES(eb_write_log(&(eb_log){.level = EB_LOG_INFO, .len = EB_LOG_SIZE}, 0), "len");
    CHECK_EQ(eb_next_log(1, &taken), 0); /* the queue has not ended */
    end_empty_queue();
}

static void test_the_warnings_of_a_file(void) {
    begin_queue();
    const uint64_t broker = open_with((eb_at_options){0});
    CHECK_EQ(eb_event_create(broker, S("t"), 3), 0);
    CHECK_EQ(write_entry(EB_LOG_INFO, "between", 0), 0);
    CHECK_EQ(eb_event_create_group(broker, S("t"), S("g"), 0), 1);
    CHECK_EQ(eb_event_send(broker, S("t"), S("x"), NULL, 0, NULL), EB_OK);
    CHECK_EQ(eb_event_delete_topic(broker, S("t")), 1);
    close_and_delete(broker); /* the entries outlive the broker */
    check_next(EB_LOG_WARNING, "created a new file");
    check_next(EB_LOG_WARNING, "the topic");
    check_next(EB_LOG_INFO, "between");
    check_next(EB_LOG_WARNING, "unhandled records were given up");
    end_empty_queue();
}

/* The queue gets an entry only if the call has no eb_log for it. */
static void test_the_warnings_of_a_service(void) {
    const uint64_t broker = broker_with_topic(4, 2);
    uint64_t service = 0;
    int64_t buf[256];
    eb_log own;
    CHECK(eb_event_service(broker, S("t"), S("g"), NULL, &service) > 0);
    CHECK_EQ(eb_event_service_join(service, NULL), EB_OK);
    begin_queue();
    for (int64_t i = 0; i < 2; i++) {
        CHECK_EQ(eb_event_publish(broker, S("t"), i, S("x")), 0);
        CHECK_EQ(eb_event_service_next(service, 0, 0, -1, -1, buf, sizeof buf, NULL), EB_EVENT_RECORD);
    }
    CHECK(eb_event_service_fail(service, EB_EVENT_IN_HANDLER, 1, S("first"), &own) > 0);
    CHECK(eb_event_service_fail(service, EB_EVENT_IN_HANDLER, 2, S("second"), NULL) > 0);
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
    check_next(EB_LOG_WARNING, "handler failed: ");
    CHECK(strstr(own.text, "first") != NULL && strstr(taken.text, "second") != NULL);
    check_next(EB_LOG_WARNING, "records were not handled: ");
    end_empty_queue();
}

static void test_a_full_queue(void) {
    char text[16];
    begin_queue();
    for (int i = 0; i < QUEUE_SIZE; i++) {
        snprintf(text, sizeof text, "%d.", i);
        CHECK_EQ(write_entry(EB_LOG_INFO, text, 0), 0);
    }
    capture();
    const int64_t result = write_entry(EB_LOG_INFO, "too many", 0);
    check_printed("eventbroker: too many\n");
    CHECK_EQ(result, 0);
    check_next(EB_LOG_INFO, "0.");
    CHECK(write_entry(EB_LOG_INFO, "fits", 0) >= 0);
    for (int i = 1; i < QUEUE_SIZE; i++) {
        snprintf(text, sizeof text, "%d.", i);
        check_next(EB_LOG_INFO, text);
    }
    check_next(EB_LOG_INFO, "fits");
    end_empty_queue();
}

/* A call on another thread. */
struct call {
    int64_t timeout, result;
    const char *text; /* to write, or NULL */
    pthread_t thread;
};

static void *run_write(void *argument) {
    struct call *c = argument;
    c->result = c->text == NULL ? eb_write_log(NULL, c->timeout) : write_entry(EB_LOG_INFO, c->text, c->timeout);
    return NULL;
}

static void *run_next(void *argument) {
    struct call *c = argument;
    eb_log entry;
    do
        c->result = eb_next_log(c->timeout, &entry);
    while (c->result == 1);
    return NULL;
}

static void start(struct call *c, void *(*run)(void *)) { CHECK_EQ(pthread_create(&c->thread, NULL, run, c), 0); }

static int64_t result_of(struct call *c) {
    CHECK_EQ(pthread_join(c->thread, NULL), 0);
    return c->result;
}

static int64_t flush_elsewhere(int64_t timeout) {
    struct call flush = {.timeout = timeout};
    start(&flush, run_write);
    return result_of(&flush);
}

static void test_an_entry_is_logged_at_the_next_call(void) {
    struct call writer = {.timeout = LONG_WAIT, .text = "a"};
    begin_queue();
    CHECK_EQ(eb_write_log(NULL, 0), 1);
    start(&writer, run_write);
    check_next(EB_LOG_INFO, "a");
    CHECK_EQ(flush_elsewhere(1), 0);
    CHECK_EQ(write_entry(EB_LOG_INFO, "b", LONG_WAIT), 1); /* this thread is logging, and would wait for itself */
    CHECK_EQ(eb_write_log(NULL, LONG_WAIT), 1);
    check_next(EB_LOG_INFO, "b");
    CHECK_EQ(result_of(&writer), 1); /* it waits for no later entry */
    CHECK_EQ(flush_elsewhere(0), 0);
    CHECK_EQ(eb_next_log(0, &taken), 0);
    CHECK_EQ(flush_elsewhere(0), 1);
    end_empty_queue();
}

static void *take_one(void *argument) {
    struct call *c = argument;
    eb_log entry;
    c->result = eb_next_log(c->timeout, &entry);
    return NULL;
}

static void test_a_new_queue_forgets_a_thread_that_has_ended(void) {
    struct call reader = {.timeout = LONG_WAIT};
    begin_queue();
    CHECK_EQ(write_entry(EB_LOG_INFO, "a", 0), 0);
    start(&reader, take_one);
    CHECK_EQ(result_of(&reader), 1);
    end_empty_queue();
    begin_queue();
    CHECK_EQ(eb_write_log(NULL, 0), 1);
    end_empty_queue();
}

static void test_the_end_wakes_a_reader(void) {
    struct call reader = {.timeout = LONG_WAIT};
    begin_queue();
    start(&reader, run_next);
    CHECK_EQ(write_entry(EB_LOG_INFO, "a", LONG_WAIT), 1); /* the reader is in its next call now */
    CHECK_EQ(eb_next_log(0, NULL), -1);
    CHECK_EQ(result_of(&reader), -1);
}

static void test_the_end_prints_the_rest_and_wakes_a_writer(void) {
    struct call flush = {.timeout = LONG_WAIT};
    begin_queue();
    CHECK_EQ(write_entry(EB_LOG_INFO, "a", 0), 0);
    CHECK_EQ(write_entry(EB_LOG_INFO, "b", 0), 0);
    start(&flush, run_write);
    usleep(1000); /* so that it usually waits */
    capture();
    const int64_t result = eb_next_log(0, NULL);
    check_printed("eventbroker: a\neventbroker: b\n");
    CHECK_EQ(result, -1);
    CHECK_EQ(result_of(&flush), 1);
}

int main(void) {
    const char *folder = enter_new_folder();
    CHECK(folder != NULL);
    test_without_a_queue();
    test_entries_keep_their_order_and_levels();
    test_wrong_calls_add_nothing();
    test_the_warnings_of_a_file();
    test_the_warnings_of_a_service();
    test_a_full_queue();
    test_an_entry_is_logged_at_the_next_call();
    test_a_new_queue_forgets_a_thread_that_has_ended();
    test_the_end_wakes_a_reader();
    test_the_end_prints_the_rest_and_wakes_a_writer();
    test_without_a_queue();
    delete_folder(folder);
    return 0;
}
