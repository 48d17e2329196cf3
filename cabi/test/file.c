/* An event broker in a file: options and handles. */
#include "file.h"

static void check_refused(eb_at_options options, const char *argument) {
    uint64_t broker;
    CHECK_REFUSES(try_open(options, NULL, &broker), argument);
}

static void wrong_options(void) {
    check_refused((eb_at_options){.size = 7}, "options");
    check_refused((eb_at_options){.binary = 2}, "binary");
    check_refused((eb_at_options){.no_create = 2}, "no_create");
    check_refused((eb_at_options){.no_create = EB_OFF}, "no_create");
    check_refused((eb_at_options){.sync = EB_OFF - 1}, "sync");
    check_refused((eb_at_options){.sync = EB_SYNC_SENDS + 1}, "sync");
    check_refused((eb_at_options){.timeout = INT64_MAX}, "timeout");
    CHECK(access(PATH, F_OK) != 0);
}

static void no_create(void) {
    check_refused((eb_at_options){.no_create = 1}, "address");
    CHECK(access(PATH, F_OK) != 0 && access(PATH "-lock", F_OK) != 0);
    CHECK_EQ(eb_event_close(open_with((eb_at_options){0})), EB_OK);
    close_and_delete(open_with((eb_at_options){.no_create = 1}));
}

/* Creates the file with the options, and opens it again without any. */
static void check_adopted(eb_at_options options, eb_event_options want) {
    uint64_t broker = 0;
    eb_event_options adopted = {.size = want.size};
    CHECK_EQ(eb_event_close(open_with(options)), EB_OK);
    CHECK_EQ(eb_event_at(S(PATH), NULL, &adopted, &broker), EB_OK);
    CHECK_EQ(memcmp(&adopted, &want, sizeof want), 0);
    close_and_delete(broker);
}

static void kept_options(void) {
    const eb_at_options others = {.max_payload = 5, .binary = EB_ON, .max_bytes = 7000};
    check_adopted((eb_at_options){0}, (eb_event_options){sizeof(eb_event_options), EB_EVENT_MAX_PAYLOAD, 0, 1, 0});
    check_adopted(others, (eb_event_options){sizeof(eb_event_options), 5, 1, 1, 7000});
}

static void handles(void) {
    const uint64_t broker = open_with((eb_at_options){0});
    const uint64_t topic = topic_of(broker);
    const uint64_t consumer = consumer_of(topic);
    const uint64_t both = EB_CONNECTED | EB_FILE;
    const uint64_t in_memory = broker_with_topic(1, 1);
    CHECK_EQ(broker & topic & consumer & both, both);
    CHECK_EQ(in_memory & both, 0);
    CHECK_EQ(eb_event_close(in_memory), EB_OK);
    CHECK_EQ(eb_event_consumer_close(consumer), EB_OK);
    CHECK_EQ(eb_event_topic_close(topic), EB_OK);
    close_and_delete(broker);
}

#ifndef _WIN32 /* which cannot rename an open file */
static int64_t send_one(uint64_t broker) { return eb_event_send(broker, S("t"), S("x"), NULL, 0, NULL); }

static void lost_file(int is_replaced, int sends_again) {
    const uint64_t broker = open_with((eb_at_options){0});
    CHECK_EQ(send_one(broker), EB_OK);
    CHECK_EQ(rename(PATH, "moved"), 0);
    if (is_replaced) {
        FILE *other = fopen(PATH, "w");
        CHECK(other != NULL && fclose(other) == 0);
    }
    if (sends_again) {
        CHECK_EQ(send_one(broker), EB_STORAGE);
    }
    CHECK_EQ(eb_event_close(broker), EB_STORAGE);
    char message[1000] = {0};
    eb_last_error(message, sizeof message - 1);
    CHECK(strstr(message, "the file may lack the last calls") != NULL);
    CHECK_EQ(send_one(broker), EB_CLOSED);
    CHECK_EQ(rename("moved", PATH), 0);
    close_and_delete(broker); /* the second close succeeds */
}
#endif

int main(void) {
    const char *folder = enter_new_folder();
    CHECK(folder != NULL);
    wrong_options();
    no_create();
    kept_options();
    handles();
#ifndef _WIN32
    lost_file(0, 0);
    lost_file(0, 1);
    lost_file(1, 1);
#endif
    delete_folder(folder);
    return 0;
}
