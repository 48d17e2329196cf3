/* Options begin with their size, because a program may have been built with a newer header. */
#include "check.h"

#include <netinet/in.h>
#include <stddef.h>

#define WIDE (INT64_C(1) << 32)
#define WORD_OF(options, name) (offsetof(options, name) / sizeof(int64_t))

static int64_t open_event(const void *options, uint64_t *broker) { return eb_event_new(1, options, broker); }

static int64_t open_message(const void *options, uint64_t *broker) { return eb_message_new(1, options, broker); }

static int64_t open_pubsub(const void *options, uint64_t *broker) { return eb_pubsub_new(options, broker); }

static const struct system {
    int64_t (*open)(const void *options, uint64_t *broker);
    int64_t size;
    size_t max_payload, binary; /* their words in the options */
} systems[] = {
    {open_event, sizeof(eb_event_options), WORD_OF(eb_event_options, max_payload), WORD_OF(eb_event_options, binary)},
    {open_message, sizeof(eb_message_options), WORD_OF(eb_message_options, max_payload),
     WORD_OF(eb_message_options, binary)},
    {open_pubsub, sizeof(eb_pubsub_options), WORD_OF(eb_pubsub_options, max_payload),
     WORD_OF(eb_pubsub_options, binary)},
};

static void sizes(const struct system *system) {
    const int64_t wrong[] = {0, 7, system->size - 8, -1, INT64_MAX};
    int64_t options[16] = {0};
    uint64_t broker = 7;
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        options[0] = wrong[i];
        CHECK_REFUSES(system->open(options, &broker), "options");
    }
    options[0] = system->size;
    options[system->max_payload] = -1;
    CHECK_REFUSES(system->open(options, &broker), "max_payload");
    CHECK_EQ(broker, 7);
    options[system->max_payload] = 0;
    options[0] = system->size + 8; /* a newer program: its new option must not be used */
    CHECK_EQ(system->open(options, &broker), EB_OK);
    options[system->size / 8] = 1;
    CHECK_REFUSES(system->open(options, &broker), "options");
}

/* The option binary, and the event broker's kafka_limits after it, are 0 or 1. */
static void switches(const struct system *system) {
    static const int64_t wrong[] = {EB_OFF, 2, WIDE, WIDE + 1, INT64_MIN};
    static const char *const names[] = {"binary", "kafka_limits"};
    for (int64_t i = 0; i < (system->open == open_event ? 2 : 1); i++) {
        int64_t options[16] = {system->size};
        int64_t *option = &options[system->binary + (size_t)i];
        uint64_t broker;
        for (size_t w = 0; w < sizeof wrong / sizeof *wrong; w++) {
            *option = wrong[w];
            CHECK_REFUSES(system->open(options, &broker), names[i]);
        }
        *option = 1;
        CHECK_EQ(system->open(options, &broker), EB_OK);
    }
}

static void byte_limits(void) {
    const eb_event_options event = {.size = sizeof event, .max_bytes = -1};
    const eb_message_options message = {.size = sizeof message, .max_bytes = -1};
    uint64_t broker;
    CHECK_REFUSES(eb_event_new(1, &event, &broker), "max_bytes");
    CHECK_REFUSES(eb_message_new(1, &message, &broker), "max_bytes");
}

/* What the options allow. */
static void lifted(void) {
    const eb_event_options options = {.size = sizeof options, .binary = 1, .kafka_limits = 1};
    uint64_t broker;
    CHECK_REFUSES(eb_event_new(1001, NULL, &broker), "capacity_per_partition");
    CHECK_REFUSES(eb_event_new(INT64_C(1) << 31, &options, &broker), "capacity_per_partition");
    CHECK_EQ(eb_event_new((INT64_C(1) << 31) - 1, &options, &broker), EB_OK);
    CHECK_EQ(eb_event_create(broker, S("a.b"), 1), 1);
    CHECK_EQ(eb_event_publish(broker, S("a.b"), 0, S("\xff\0")), 0);
    CHECK_REFUSES(eb_event_create(broker, S(".."), 1), "topic");
}

static void check_option(eb_pubsub_options options, const char *argument) {
    uint64_t broker;
    options.size = sizeof options;
    CHECK_REFUSES(eb_pubsub_new(&options, &broker), argument);
}

/* The corpus tests the other options. Some of these values would be valid after an overflow. */
static void pubsub(void) {
    static const int64_t wrong[] = {-1, INT64_MIN, INT64_MAX, WIDE * 1000000 + 1, EB_PUBSUB_MAX_TIMEOUT + 1};
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        check_option((eb_pubsub_options){.dispatcher = EB_PUBSUB_POOL, .handler_timeout = wrong[i]}, "handler_timeout");
        check_option((eb_pubsub_options){.block_timeout = wrong[i]}, "block_timeout");
    }
    static const int64_t wrong_sync[] = {EB_OFF - 1, EB_SYNC_SENDS + 1, INT64_MIN, INT64_MAX, WIDE + 1};
    for (size_t i = 0; i < sizeof wrong_sync / sizeof *wrong_sync; i++) {
        check_option((eb_pubsub_options){.path = "x", .path_len = 1, .sync = wrong_sync[i]}, "sync");
        check_option((eb_pubsub_options){.sync = wrong_sync[i]}, "sync");
    }
    check_option((eb_pubsub_options){.dispatcher = EB_PUBSUB_LANES, .handler_timeout = 1}, "handler_timeout");
    check_option((eb_pubsub_options){.sync = 1}, "sync");
    check_option((eb_pubsub_options){.path = "", .path_len = 0}, "path");
    check_option((eb_pubsub_options){.path = "x", .path_len = -1}, "path");
    check_option((eb_pubsub_options){.path = "a\0b", .path_len = 3}, "path");
}

static void check_subscription(uint64_t broker, eb_pubsub_subscription options, const char *argument) {
    CHECK_REFUSES(eb_pubsub_subscribe(broker, S("t"), S("n"), 1, &options, NULL), argument);
}

static void subscriptions(void) {
    const int64_t size = sizeof(eb_pubsub_subscription);
    uint64_t broker = pubsub_broker_with_topic(EB_PUBSUB_SYNCHRONOUS, 1);
    check_subscription(broker, (eb_pubsub_subscription){.size = 7}, "options");
    check_subscription(broker, (eb_pubsub_subscription){.size = size, .group = "g", .group_len = -1}, "group");
    check_subscription(broker, (eb_pubsub_subscription){.size = size, .policy = WIDE}, "policy");
    check_subscription(broker, (eb_pubsub_subscription){.size = size, .filtered = 2}, "filtered");
    check_subscription(broker, (eb_pubsub_subscription){.size = size, .filtered = EB_OFF}, "filtered");
    broker = pubsub_broker_with_topic(EB_PUBSUB_LANES, 1);
    CHECK_REFUSES(eb_pubsub_subscribe(broker, S("t"), S("n"), 1, NULL, NULL), "worker");
}

static void check_rules(eb_event_rules rules, const char *argument) {
    const uint64_t broker = broker_with_topic(1, 1);
    rules.size = rules.size == 0 ? (int64_t)sizeof rules : rules.size;
    CHECK_REFUSES(eb_event_join_with(broker, S("t"), S("g"), S("m"), &rules, &(uint64_t){0}), argument);
}

static void check_service(eb_event_service_options options, const char *argument) {
    const uint64_t broker = broker_with_topic(1, 1);
    options.size = options.size == 0 ? (int64_t)sizeof options : options.size;
    CHECK_REFUSES(eb_event_service(broker, S("t"), S("g"), &options, &(uint64_t){0}), argument);
}

/* Some of these values would be valid after an overflow. */
static void rules_and_services(void) {
    check_rules((eb_event_rules){.size = sizeof(eb_event_rules) - 8}, "rules");
    check_rules((eb_event_rules){.max_backoff_ms = INT64_MAX}, "max_backoff");
    check_rules((eb_event_rules){.hand_over_ms = WIDE * 1000000 + 1}, "hand_over");
    check_rules((eb_event_rules){.jitter = 2}, "jitter");

    check_service((eb_event_service_options){.size = sizeof(eb_event_service_options) - 8}, "options");
    check_service((eb_event_service_options){.flags = 2 * EB_EVENT_FORGET_LATE}, "flags");
    check_service((eb_event_service_options){.workers = EB_OFF}, "workers");
    check_service((eb_event_service_options){.max_attempts = EB_OFF - 1}, "max_attempts");
    check_service((eb_event_service_options){.backoff_ms = EB_OFF - 1}, "backoff");
    check_service((eb_event_service_options){.max_backoff_ms = EB_OFF - 1}, "max_backoff");
    check_service((eb_event_service_options){.jitter = EB_OFF - 1}, "jitter");
    check_service((eb_event_service_options){.prefetch = WIDE + 1}, "prefetch");
    check_service((eb_event_service_options){.handler_timeout_ms = WIDE * 1000000 + 1}, "handler_timeout");
    check_service((eb_event_service_options){.retry_for_ms = INT64_MAX}, "retry_for");
}

static char url[32]; /* of a port that refuses connections */

#define URL url, (int64_t)strlen(url)

/* Takes a port without listening on it. */
static void set_url(void) {
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t size = sizeof address;
    const int held = socket(AF_INET, SOCK_STREAM, 0);
    CHECK(bind(held, (struct sockaddr *)&address, size) == 0);
    CHECK(getsockname(held, (struct sockaddr *)&address, &size) == 0);
    snprintf(url, sizeof url, "127.0.0.1:%d", ntohs(address.sin_port));
}

static void check_connect(eb_connect_options options, const char *argument) {
    uint64_t broker;
    options.size = options.size == 0 ? (int64_t)sizeof options : options.size;
    CHECK_REFUSES(eb_message_connect(URL, S("n"), 1, &options, &broker), argument);
    CHECK_REFUSES(eb_message_connect_existing(URL, S("n"), &options, NULL, &broker), argument);
}

/* Wrong options are refused without a server. */
static void connections(void) {
    set_url();
    check_connect((eb_connect_options){.size = 7}, "options");
    check_connect((eb_connect_options){.max_payload = -1}, "max_payload");
    check_connect((eb_connect_options){.binary = 2}, "binary");
    check_connect((eb_connect_options){.timeout = INT64_MIN}, "timeout");
    check_connect((eb_connect_options){.lease = 1999}, "lease");
    check_connect((eb_connect_options){.max_bytes = -1}, "max_bytes");
    check_connect((eb_connect_options){.credentials = "x", .credentials_len = INT64_MAX}, "credentials");
    check_connect((eb_connect_options){.ca = "x", .ca_len = -1}, "ca");

    uint64_t broker;
    CHECK_EQ(eb_message_connect_existing(URL, S("n"), NULL, NULL, &broker), EB_UNREACHABLE);
    CHECK_EQ(eb_last_cause(), EB_CAUSE_NO_SERVER);
    eb_message_options sizeless = {0};
    CHECK_REFUSES(eb_message_connect_existing(URL, S("n"), NULL, &sizeless, &broker), "adopted");
    CHECK_EQ(eb_last_cause(), EB_CAUSE_UNKNOWN);
}

int main(void) {
    for (size_t i = 0; i < sizeof systems / sizeof *systems; i++)
        sizes(&systems[i]), switches(&systems[i]);
    byte_limits();
    lifted();
    pubsub();
    subscriptions();
    rules_and_services();
    connections();
    return 0;
}
