/* The parts of eb_event_at and eb_event_create_with that only C has: structs, arrays and marks of handles. */
#include "file.h"

static uint64_t in_memory(void) {
    uint64_t broker = 0;
    CHECK_EQ(eb_event_at(S("memory:"), NULL, NULL, &broker), EB_OK);
    CHECK_EQ(eb_event_create_with(broker, S("t"), 0, NULL, 0), 1);
    return broker;
}

static void check_option(eb_at_options options, const char *argument) {
    uint64_t broker = 7;
    options.size = options.size == 0 ? (int64_t)sizeof options : options.size;
    CHECK_REFUSES(eb_event_at(S("memory:"), &options, NULL, &broker), argument);
    CHECK_EQ(broker, 7);
}

static void test_wrong_options(void) {
    check_option((eb_at_options){.size = sizeof(eb_at_options) - 8}, "options");
    check_option((eb_at_options){.capacity_per_partition = -1}, "capacity");
    check_option((eb_at_options){.max_payload = -1}, "max_payload");
    check_option((eb_at_options){.binary = 2}, "binary");
    check_option((eb_at_options){.max_bytes = -1}, "max_bytes");
    check_option((eb_at_options){.sync = 3}, "sync");
    check_option((eb_at_options){.timeout = INT64_MIN}, "timeout");
    check_option((eb_at_options){.lease = 1999}, "lease");
    check_option((eb_at_options){.credentials = "x", .credentials_len = INT64_MAX}, "credentials");
    check_option((eb_at_options){.certificate = "x", .certificate_len = -1}, "certificate");
    check_option((eb_at_options){.key = "x", .key_len = INT64_MAX}, "key");
    check_option((eb_at_options){.ca = "x", .ca_len = -1}, "ca");
    check_option((eb_at_options){.no_create = 1}, "create");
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

/* The wrong group is the last one. Neither the topic nor the group before it is created. */
static void test_wrong_groups(void) {
    static const eb_string wrong[] = {{NULL, 0}, {NULL, 1}, {"h", -1}, {"h", INT64_MAX}, {S("")}, {S("a b")}};
    static eb_string groups[EB_EVENT_MAX_BATCH + 1];
    const uint64_t broker = in_memory();
    for (int64_t i = 0; i < LENGTH(groups); i++)
        groups[i] = (eb_string){S("g")};
    CHECK_REFUSES(eb_event_create_with(broker, S("u"), 0, groups, LENGTH(groups)), "groups");
    CHECK_REFUSES(eb_event_create_with(broker, S("u"), 0, groups, INT64_MAX), "groups");
    for (int64_t i = 0; i < LENGTH(wrong); i++) {
        groups[1] = wrong[i];
        CHECK_REFUSES(eb_event_create_with(broker, S("u"), 0, groups, 2), "groups");
    }
    CHECK_EQ(eb_event_delete_topic(broker, S("u")), 0);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* The library reads only count names, and only len bytes of each. It keeps copies. */
static void test_groups(void) {
    static const int64_t names[] = {2, 1, 'g', 1, 'h'};
    const uint64_t broker = in_memory();
    char text[] = "ghi";
    const eb_string groups[] = {{text, 1}, {text + 1, 1}, {text + 2, 1}};
    int64_t found[8];
    CHECK_EQ(eb_event_create_with(broker, S("u"), 0, groups, 2), 1);
    memset(text, '#', 3);
    CHECK_EQ(eb_event_groups(broker, S("u"), found, sizeof found), sizeof names);
    CHECK(memcmp(found, names, sizeof names) == 0);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* Reports whether a service with this option gives a new group the order by key. */
static int orders_by_key(int64_t order) {
    const eb_event_service_options options = {.size = sizeof options, .order = order};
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
    CHECK(orders_by_key(0));
    CHECK(!orders_by_key(EB_EVENT_BY_PARTITION));
}

int main(void) {
    test_wrong_options();
    test_the_handle_and_adopted_tell_the_home();
    test_wrong_groups();
    test_groups();
    test_only_the_order_0_is_omitted();
    return 0;
}
