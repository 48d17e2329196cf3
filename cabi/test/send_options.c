/* Each member of eb_event_send_options and eb_event_producer_record, through each function that takes them. */
#include "file.h"

#define WIDE (INT64_C(1) << 32)
#define YEAR_2100 INT64_C(4102444800000)

typedef eb_event_producer_record record;

static uint64_t broker, topic;

/* ---- the five ways to send a record -------------------------------------- */

static int64_t finish(int64_t started, uint64_t sender, eb_event_receipt *receipt) {
    if (started != EB_OK)
        return started;
    CHECK_EQ(eb_event_sender_wait(sender, -1), 1);
    const int64_t count = eb_event_sender_stop(sender, receipt != NULL ? receipt : &(eb_event_receipt){0}, 1);
    CHECK(count < 0 || count == 1);
    return count < 0 ? count : EB_OK;
}

enum way { SEND, TOPIC_SEND, START_SEND, SEND_MANY, START_SEND_MANY, WAYS };

static int64_t send_by(enum way way, record r, eb_event_receipt *receipt) {
    uint64_t sender = 0;
    int64_t started;
    switch (way) {
    case SEND: return eb_event_send(broker, S("t"), r.payload, r.payload_len, r.options, 0, receipt);
    case TOPIC_SEND: return eb_event_topic_send(topic, r.payload, r.payload_len, r.options, 0, receipt);
    case SEND_MANY: return eb_event_send_many(broker, S("t"), &r, 1, 0, receipt);
    case START_SEND:
        started = eb_event_start_send(broker, S("t"), r.payload, r.payload_len, r.options, -1, &sender);
        break;
    default: started = eb_event_start_send_many(broker, S("t"), &r, 1, -1, &sender);
    }
    return finish(started, sender, receipt);
}

static eb_event_receipt sent(enum way way, const eb_event_send_options *options) {
    eb_event_receipt receipt = {42, 42, 42};
    CHECK_EQ(send_by(way, (record){S("8 bytes!"), options}, &receipt), EB_OK);
    return receipt;
}

static void open_broker(void) {
    broker = broker_with_topic(100, 2);
    topic = topic_of(broker);
}

static void close_broker(void) {
    CHECK_EQ(eb_event_topic_close(topic), EB_OK);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

/* ---- what reaches the record --------------------------------------------- */

static struct {
    eb_event_consumer_record header;
    char payload[8];
    int64_t attributes[32];
} stored;

static void read_stored(eb_event_receipt at) {
    CHECK_EQ(eb_event_peek(broker, S("t"), S(""), at.partition, at.offset, 1, &stored, sizeof stored), 1);
    CHECK(stored.header.offset == at.offset && at.duplicate == 0);
    CHECK(stored.header.payload_len == 8 && memcmp(stored.payload, "8 bytes!", 8) == 0);
}

#define CHECK_STORED(at, ...)                                      \
    do {                                                           \
        static const int64_t want[] = {__VA_ARGS__};               \
        read_stored(at);                                           \
        CHECK_EQ(stored.header.attributes_len, sizeof want);       \
        CHECK_EQ(memcmp(stored.attributes, want, sizeof want), 0); \
    } while (0)

static void test_attributes(enum way way) {
    static const eb_event_header headers[] = {{"name", 1, "value", 1}, {S("n"), S("")}, {NULL, -1, NULL, -1}};
    CHECK_STORED(sent(way, WITH(AT_TIME(0))), 0, 0, 0);
    CHECK_STORED(sent(way, WITH(AT_TIME(7), .key = "key", .key_len = 1)), 7, 1, 'k', 0);
    CHECK_STORED(sent(way, WITH(AT_TIME(7), .id = "id", .id_len = 1)), 7, 0, 0, 1, 'i');
    CHECK_STORED(sent(way, WITH(AT_TIME(7), .headers = headers, .header_count = 2)), 7, 0, 2, 1, 'n', 1, 'v', 1, 'n',
                 0);
    CHECK_STORED(sent(way, WITH(AT_TIME(7), .key = S(""), .id = S(""), .headers = headers)), 7, 0, 0);
}

/* The record gets the current time, and the partitions take turns. */
static void check_defaults(enum way way, const eb_event_send_options *options) {
    const eb_event_receipt first = sent(way, options), second = sent(way, options);
    CHECK_EQ(first.partition + second.partition, 1);
    read_stored(second);
    CHECK(stored.header.attributes_len == EB_EVENT_MIN_ATTRIBUTES && stored.attributes[0] > 0);
}

static void test_partitions(enum way way) {
    check_defaults(way, NULL);
    check_defaults(way, WITH(.latest = 0));
    for (int64_t i = 0; i < 4; i++)
        CHECK_EQ(sent(way, WITH(IN_PARTITION(i / 2))).partition, i / 2);
}

static void test_no_receipt(enum way way) {
    CHECK_EQ(send_by(way, (record){S(""), WITH(IN_PARTITION(1))}, NULL), EB_OK);
    CHECK_EQ(eb_event_publish(broker, S("t"), 1, S("x")), 1);
}

static void test_delays_and_latest(enum way way) {
    struct {
        eb_event_delayed_record headers[3];
        char texts[256];
    } page;
    CHECK_EQ(sent(way, WITH(.id = S("i"), .delay_ms = 3600000)).offset, EB_EVENT_DELAYED);
    CHECK_EQ(sent(way, WITH(.id = S("i"), .not_before_ms = YEAR_2100)).duplicate, 1);
    CHECK_EQ(eb_event_delayed(broker, S("t"), 0, 0, 3, &page, sizeof page), 1);
    CHECK(page.headers[0].due_ms < YEAR_2100);
    CHECK_EQ(sent(way, WITH(.id = S("i"), .not_before_ms = YEAR_2100, .latest = 1)).duplicate, 0);
    CHECK_EQ(eb_event_delayed(broker, S("t"), 0, 0, 3, &page, sizeof page), 1);
    CHECK_EQ(page.headers[0].due_ms, YEAR_2100);
}

/* A program may have been built with a newer header. */
static void test_longer_options(enum way way) {
    const struct {
        eb_event_send_options known;
        int64_t unknown;
    } longer = {{.size = sizeof longer, AT_TIME(7)}, 0};
    CHECK_STORED(sent(way, &longer.known), 7, 0, 0);
}

/* ---- refusals ------------------------------------------------------------ */

/* Each way refuses the record. A batch also publishes none of the records around it. */
static void check_record(record wrong, const char *argument) {
    const record batch[] = {{S("before"), WITH(.id = S("before"))}, wrong, {S("after"), NULL}};
    eb_event_receipt receipts[3] = {{0, 42, 0}};
    uint64_t sender = 42;
    for (enum way way = SEND; way < SEND_MANY; way++)
        CHECK_REFUSES(send_by(way, wrong, receipts), argument);
    CHECK_REFUSES(eb_event_send_many(broker, S("t"), batch, 3, 0, receipts), "records");
    check(strstr(last_error(), " of record 1: ") != NULL, last_error(), __FILE__, __LINE__);
    CHECK_REFUSES(eb_event_start_send_many(broker, S("t"), batch, 3, -1, &sender), "records");
    CHECK(receipts[0].offset == 42 && sender == 42);
}

static void check_options(const eb_event_send_options *options, const char *argument) {
    check_record((record){S("x"), options}, argument);
}

static void check_header(eb_event_header wrong) {
    const eb_event_header headers[] = {{S("n"), S("v")}, wrong};
    check_options(WITH(.headers = headers, .header_count = 2), "headers");
}

static void test_wrong_texts(void) {
    static const int64_t lengths[] = {-1, INT64_MIN, WIDE + 1, INT64_MAX};
    const char *unreadable = guarded_end();
    CHECK(unreadable != NULL);
    for (int64_t i = 0; i < LENGTH(lengths); i++) {
        check_record((record){unreadable, lengths[i], NULL}, "payload");
        check_options(WITH(.key = unreadable, .key_len = lengths[i]), "key");
        check_options(WITH(.id = unreadable, .id_len = lengths[i]), "id");
        check_header((eb_event_header){unreadable, lengths[i], S("v")});
        check_header((eb_event_header){S("n"), unreadable, lengths[i]});
        check_options(WITH(.headers = (const void *)unreadable, .header_count = lengths[i]),
                      lengths[i] < 0 ? "header_count" : "headers");
    }
    for (int64_t len = 0; len <= 1; len++) {
        check_record((record){NULL, len, NULL}, "payload");
        check_header((eb_event_header){NULL, len, S("v")});
        check_header((eb_event_header){S("n"), NULL, len});
    }
    check_options(WITH(.key_len = 1), "key");
    check_options(WITH(.id_len = 1), "id");
    check_options(WITH(.header_count = 1), "headers");
    check_options(WITH(.headers = (const void *)(unreadable + 1), .header_count = 1), "headers");
    check_record((record){S("\xff"), NULL}, "payload");
    check_options(WITH(.key = S("\xff")), "key");
}

/* Some of these values would be valid after an overflow. */
static void test_wrong_numbers(void) {
    static const int64_t switches[] = {-1, 2, WIDE, WIDE + 1};
    static const int64_t partitions[] = {-1, 2, INT64_MIN, INT64_MAX, WIDE};
    static const int64_t times[] = {-1, INT64_MIN, INT64_MAX, INT64_C(-62135596800000)}; /* the zero time of Go */
    for (int64_t i = 0; i < LENGTH(switches); i++) {
        check_options(WITH(.has_partition = switches[i]), "has_partition");
        check_options(WITH(.has_time = switches[i]), "has_time");
        check_options(WITH(.id = S("i"), .latest = switches[i]), "latest");
    }
    for (int64_t i = 0; i < LENGTH(partitions); i++)
        check_options(WITH(IN_PARTITION(partitions[i])), "partition");
    for (int64_t i = 0; i < LENGTH(times); i++) {
        check_options(WITH(AT_TIME(times[i])), "time");
        check_options(WITH(.delay_ms = times[i]), "delay");
        check_options(WITH(.not_before_ms = times[i]), "not_before");
    }
    check_options(WITH(.partition = 1), "partition"); /* without has_partition */
    check_options(WITH(.time_ms = 1), "time");
}

static void test_wrong_structs(void) {
    static const int64_t sizes[] = {0, 8, sizeof(eb_event_send_options) - 8, -1, INT64_MAX};
    int64_t *end = (int64_t *)guarded_end(); /* only the size can be read */
    CHECK(end != NULL);
    for (int64_t i = 0; i < LENGTH(sizes); i++) {
        end[-1] = sizes[i];
        check_options((const void *)(end - 1), "options");
    }
    const struct {
        eb_event_send_options known;
        int64_t unknown;
    } longer = {{.size = sizeof longer}, 1};
    check_options(&longer.known, "options");
    check_options((const void *)((uintptr_t)WITH(.latest = 0) + 4), "options");
}

static void check_unchanged(void) {
    CHECK_EQ(eb_event_delayed(broker, S("t"), 0, 0, 1, &stored, sizeof stored), 0);
    CHECK_EQ(eb_event_forget(broker, S("t"), S("before")), 0);
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("x")), 0);
    CHECK_EQ(eb_event_publish(broker, S("t"), 1, S("x")), 0);
}

/* ---- copies -------------------------------------------------------------- */

/* The record waits for room while the program overwrites all that it has passed, and starts another send. */
static void test_a_start_copies_everything(const char *address, int is_batch) {
    const eb_at_options one_record = {.size = sizeof one_record, .capacity_per_partition = 1};
    struct {
        char topic, payload[9], key, id, name, value;
        eb_event_header header;
        eb_event_send_options options;
        record r;
    } m = {'t', "8 bytes!", 'k', 'i', 'n', 'v', {&m.name, 1, &m.value, 1}, {0}, {m.payload, 8, &m.options}};
    m.options = *WITH(.key = &m.key, 1, .id = &m.id, 1, .headers = &m.header, 1, IN_PARTITION(1), AT_TIME(7));
    const eb_event_header header = {S("N"), S("V")};
    const record other = {S("another!"), WITH(.key = S("K"), .id = S("I"), .headers = &header, 1, IN_PARTITION(0))};
    int32_t partitions[2];
    uint64_t sender = 0;
    eb_event_receipt receipt;
    CHECK_EQ(eb_event_at(address, (int64_t)strlen(address), &one_record, NULL, &broker), EB_OK);
    CHECK_EQ(eb_event_create(broker, S("t"), 2), 1);
    CHECK_EQ(eb_event_join(broker, S("t"), S("g"), S("m"), partitions, 2), 2);
    CHECK_EQ(eb_event_publish(broker, S("t"), 1, S("first")), 0);
    CHECK_EQ(eb_event_poll(broker, S("t"), S("g"), S("m"), 1, &stored, sizeof stored), 1);
    CHECK_EQ(is_batch ? eb_event_start_send_many(broker, &m.topic, 1, &m.r, 1, -1, &sender)
                      : eb_event_start_send(broker, &m.topic, 1, m.payload, 8, &m.options, -1, &sender),
             EB_OK);
    memset(&m, '#', sizeof m);
    CHECK_EQ(send_by(is_batch ? START_SEND_MANY : START_SEND, other, NULL), EB_OK);
    CHECK_EQ(eb_event_sender_wait(sender, 0), 0);
    CHECK_EQ(eb_event_ack(broker, S("t"), S("g"), S("m"), 1, 0), 1);
    CHECK_EQ(finish(EB_OK, sender, &receipt), EB_OK);
    CHECK(receipt.partition == 1 && receipt.offset == 1);
    CHECK_STORED(receipt, 7, 1, 'k', 1, 1, 'n', 1, 'v', 1, 'i');
}

int main(void) {
    void (*const tests[])(enum way) = {test_attributes, test_partitions, test_no_receipt, test_delays_and_latest,
                                       test_longer_options};
    for (int64_t i = 0; i < LENGTH(tests); i++) {
        for (enum way way = SEND; way < WAYS; way++) {
            open_broker();
            tests[i](way);
            close_broker();
        }
    }

    open_broker();
    test_wrong_texts();
    test_wrong_numbers();
    test_wrong_structs();
    check_unchanged();
    close_broker();

    const char *folder = enter_new_folder();
    CHECK(folder != NULL);
    for (int is_batch = 0; is_batch <= 1; is_batch++) {
        test_a_start_copies_everything("memory:", is_batch);
        CHECK_EQ(eb_event_close(broker), EB_OK);
        test_a_start_copies_everything(PATH, is_batch);
        close_and_delete(broker);
    }
    delete_folder(folder);
    return 0;
}
