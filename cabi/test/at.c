/* The parts of eb_event_at and eb_event_create_with that only C has: structs, marks of handles, flags and frames. */
#include "file.h"

#include <stddef.h>

static uint64_t in_memory(void) {
    uint64_t broker = 0;
    CHECK_EQ(eb_event_at(S("memory:"), NULL, NULL, &broker), EB_OK);
    CHECK_EQ(eb_event_create_with(broker, S("t"), 0, NULL, 0, NULL), 1);
    return broker;
}

static void check_option(eb_at_options options, const char *argument) {
    uint64_t broker = 7;
    options.size = options.size == 0 ? (int64_t)sizeof options : options.size;
    CHECK_REFUSES(eb_event_at(S("memory:"), &options, NULL, &broker), argument);
    CHECK_EQ(broker, 7);
}

static void test_wrong_options(void) {
    eb_log log = {.level = EB_LOG_ERROR};
    check_option((eb_at_options){.size = 7}, "options");
    check_option((eb_at_options){.capacity_per_partition = -1}, "capacity");
    check_option((eb_at_options){.size = offsetof(eb_at_options, binary), .max_payload = -1, .binary = 2},
                 "max_payload");
    check_option((eb_at_options){.binary = 2}, "binary");
    check_option((eb_at_options){.max_bytes = -1}, "max_bytes");
    check_option((eb_at_options){.sync = 3}, "sync");
    check_option((eb_at_options){.timeout = INT64_MIN}, "timeout");
    check_option((eb_at_options){.lease = 1999}, "lease");
    check_option((eb_at_options){.credentials = "x", .credentials_len = INT64_MAX}, "credentials");
    check_option((eb_at_options){.certificate = "x", .certificate_len = -1}, "certificate");
    check_option((eb_at_options){.key = "x", .key_len = INT64_MAX}, "key");
    check_option((eb_at_options){.log = (eb_log *)((uintptr_t)&log + 1)}, "log");
    check_option((eb_at_options){.ca = "x", .ca_len = -1, .log = &log}, "ca");
    CHECK_EQ(log.level, EB_LOG_NONE);
}

static void test_the_handle_and_adopted_tell_the_home(void) {
    const eb_at_options options = {.size = sizeof options, .binary = EB_ON, .sync = EB_SYNC_SENDS, .lease = 2000};
    eb_event_options adopted = {.size = sizeof adopted};
    uint64_t broker = 0;
    CHECK_EQ(eb_event_at(S(":memory:"), &options, &adopted, &broker), EB_OK);
    CHECK_EQ(broker & (EB_CONNECTED | EB_FILE), 0);
    CHECK(adopted.binary == 1 && adopted.kafka_limits == 1 && adopted.max_bytes == 256 << 20);
    CHECK_EQ(eb_event_close(broker), EB_OK);

    const char *folder = enter_new_folder();
    CHECK(folder != NULL);
    CHECK_EQ(eb_event_at(S(PATH), NULL, &adopted, &broker), EB_OK);
    CHECK_EQ(broker & (EB_CONNECTED | EB_FILE), EB_CONNECTED | EB_FILE);
    CHECK(adopted.binary == 0 && adopted.max_payload == EB_EVENT_MAX_PAYLOAD && adopted.max_bytes == 0);
    close_and_delete(broker);
    delete_folder(folder);
}

static void test_the_frame_of_groups(void) {
    const uint64_t broker = in_memory();
    const int64_t names[] = {2, 1, 'g', 1, 'h'}, null_name[] = {1, -1}, too_many[] = {INT64_MAX};
    int64_t found[8];
    CHECK_REFUSES(eb_event_create_with(broker, S("u"), 0, names, sizeof names - 8, NULL), "groups");
    CHECK_REFUSES(eb_event_create_with(broker, S("u"), 0, null_name, sizeof null_name, NULL), "groups");
    CHECK_REFUSES(eb_event_create_with(broker, S("u"), 0, too_many, sizeof too_many, NULL), "groups");
    CHECK_EQ(eb_event_create_with(broker, S("u"), 0, names, sizeof names, NULL), 1);
    CHECK_EQ(eb_event_groups(broker, S("u"), found, sizeof found), sizeof names);
    CHECK(memcmp(found, names, sizeof names) == 0);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* Reports whether a service with these options gives a new group the order by key. */
static int orders_by_key(int64_t flags, int64_t order) {
    const eb_event_service_options options = {.size = sizeof options, .workers = 1, .flags = flags, .order = order};
    const uint64_t broker = in_memory();
    uint64_t service = 0;
    CHECK(eb_event_service(broker, S("t"), S("g"), &options, &service) > 0);
    CHECK_EQ(eb_event_service_join(service, NULL), EB_OK);
    const int is_by_key = eb_event_create_group(broker, S("t"), S("g"), EB_EVENT_BY_KEY) == 0;
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
    return is_by_key;
}

static void test_only_the_order_0_is_omitted(void) {
    CHECK(orders_by_key(0, 0));
    CHECK(orders_by_key(EB_EVENT_NO_DEFAULTS, 0));
    CHECK(!orders_by_key(0, EB_EVENT_BY_PARTITION));
}

static void test_wrong_options_of_a_service(void) {
    const uint64_t broker = in_memory();
    uint64_t service = 0;
    eb_event_service_options options = {.size = sizeof options, .retry_for_ms = INT64_MAX};
    CHECK_REFUSES(eb_event_service(broker, S("t"), S("g"), &options, &service), "retry_for");
    options.size = offsetof(eb_event_service_options, retry_for_ms); /* an older program has other data there */
    CHECK(eb_event_service(broker, S("t"), S("g"), &options, &service) > 0);
    CHECK_EQ(eb_event_service_close(service), EB_OK);
    options.flags = EB_EVENT_NO_JITTER;
    options.jitter = 1;
    CHECK_REFUSES(eb_event_service(broker, S("t"), S("g"), &options, &service), "jitter");
    options.flags = EB_EVENT_DEFAULT_ATTEMPTS;
    options.max_attempts = 1;
    CHECK_REFUSES(eb_event_service(broker, S("t"), S("g"), &options, &service), "flags");
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

int main(void) {
    test_wrong_options();
    test_the_handle_and_adopted_tell_the_home();
    test_the_frame_of_groups();
    test_only_the_order_0_is_omitted();
    test_wrong_options_of_a_service();
    return 0;
}
