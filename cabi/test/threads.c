/* Eight threads use the same handles at the same time, and then one of them closes a handle. */
#include "check.h"

#include <pthread.h>

enum { THREADS = 8, EACH = 1024, BATCH = 16, ATTEMPTS = 2 };
enum { GROUPS = 500 }; /* so that the warning about them takes long */

static uint64_t broker, topic, consumer, messages;
static pthread_barrier_t barrier;

struct worker {
    int number;
    int64_t published, acknowledged; /* records of the event broker */
    int64_t messages_acknowledged, rejected;
    int64_t (*close)(uint64_t); /* for the thread that closes a handle */
    uint64_t handle;
};

static int64_t publish_batch(void) {
    eb_event_message batch[BATCH];
    int64_t offsets[BATCH];
    int64_t published = 0;
    for (int i = 0; i < BATCH; i++)
        batch[i] = (eb_event_message){i % THREADS, 0};
    CHECK_EQ(eb_event_publish_many(broker, S("t"), batch, sizeof batch, BATCH, offsets), EB_OK);
    for (int i = 0; i < BATCH; i++)
        published += offsets[i] >= 0;
    for (int i = THREADS; i < BATCH; i++) /* no other thread has published in between */
        CHECK(offsets[i] == -1 || offsets[i] == offsets[i - THREADS] + 1);
    return published;
}

static int64_t poll_and_ack(void) {
    eb_event_record frame[64];
    eb_event_position positions[64];
    uint8_t acked[64];
    int64_t acknowledged = 0;
    int64_t count = eb_event_consumer_poll(consumer, 64, frame, sizeof frame);
    CHECK(count >= 0);
    for (int64_t i = 0; i < count; i++)
        positions[i] = (eb_event_position){frame[i].partition, frame[i].offset};
    CHECK_EQ(eb_event_ack_many(broker, S("t"), S("g"), S("m"), positions, count, acked), EB_OK);
    for (int64_t i = 0; i < count; i++)
        acknowledged += acked[i];
    return acknowledged;
}

/* The other members change all the time, so that the partitions are divided again and again. */
static void use_events(struct worker *w, int i) {
    const char member[] = {'a', (char)('0' + w->number)};
    eb_event_record frame[256];
    int32_t partitions[THREADS];
    w->published += publish_batch() + (eb_event_topic_publish(topic, i % THREADS, S("x")) >= 0);
    w->acknowledged += poll_and_ack();
    if (i % 16 == 0)
        CHECK(eb_event_join(broker, S("t"), S("g"), member, 2, partitions, THREADS) >= 0);
    int64_t count = eb_event_poll(broker, S("t"), S("g"), member, 2, 64, frame, sizeof frame);
    for (int64_t r = 0; r < count; r++)
        w->acknowledged += eb_event_ack(broker, S("t"), S("g"), member, 2, frame[r].partition, frame[r].offset) == 1;
    CHECK(eb_event_consumer_retry(consumer, i % THREADS, i) >= 0);
    if (i % 16 == 15)
        CHECK_EQ(eb_event_leave(broker, S("t"), S("g"), member, 2), 1);
    CHECK_REFUSES(eb_event_publish(broker, S("t"), THREADS, S("x")), "partition");
    CHECK_EQ(eb_event_consumer_close(consumer_of(topic)), EB_OK);
}

/* Acknowledges messages with an even offset and rejects the others. */
static void use_messages(struct worker *w) {
    eb_message_header frame[8];
    if (eb_message_poll(messages, S("t"), S("g"), frame, sizeof frame) == 0)
        return;
    const int64_t offset = frame[0].offset;
    const int64_t attempt = frame[0].attempts;
    if (offset % 2 == 0)
        w->messages_acknowledged += eb_message_ack(messages, S("t"), S("g"), offset, attempt);
    else
        w->rejected += eb_message_nack(messages, S("t"), S("g"), offset, attempt);
}

static void *work(void *worker) {
    pthread_barrier_wait(&barrier);
    for (int i = 0; i < EACH; i++) {
        CHECK(eb_message_publish(messages, S("t"), S("x")) >= 0);
        use_events(worker, i);
        use_messages(worker);
    }
    return NULL;
}

static void *close_or_call(void *worker) {
    const struct worker *w = worker;
    int64_t result = 0;
    pthread_barrier_wait(&barrier);
    if (w->number == 0)
        CHECK_EQ(w->close(w->handle), EB_OK);
    while (result >= -1)
        result = w->close == eb_message_close ? eb_message_publish(messages, S("t"), S("x"))
                                              : eb_event_topic_publish(topic, 0, S("x"));
    CHECK_EQ(result, EB_CLOSED);
    return NULL;
}

/* Once a thread has closed the broker, or found it closed, it is closed to every handle. */
static void *close_or_find_closed(void *worker) {
    const struct worker *w = worker;
    pthread_barrier_wait(&barrier);
    if (w->number < 2)
        CHECK_EQ(eb_event_close(broker), EB_OK);
    else
        while (eb_event_publish(broker, S("t"), 0, S("x")) != EB_CLOSED) {
        }
    CHECK_EQ(eb_event_topic_publish(topic, 0, S("x")), EB_CLOSED);
    return NULL;
}

static void *close_at_once(void *worker) {
    const struct worker *w = worker;
    pthread_barrier_wait(&barrier);
    CHECK_EQ(w->close(w->handle), EB_OK);
    return NULL;
}

static void run(void *(*body)(void *), struct worker *workers) {
    pthread_t threads[THREADS];
    pthread_barrier_init(&barrier, NULL, THREADS);
    for (int i = 0; i < THREADS; i++)
        CHECK_EQ(pthread_create(&threads[i], NULL, body, &workers[i]), 0);
    for (int i = 0; i < THREADS; i++)
        CHECK_EQ(pthread_join(threads[i], NULL), 0);
    pthread_barrier_destroy(&barrier);
}

static void close_during_calls(int64_t (*close)(uint64_t), uint64_t handle) {
    struct worker workers[THREADS];
    for (int i = 0; i < THREADS; i++)
        workers[i] = (struct worker){.number = i, .close = close, .handle = handle};
    run(close_or_call, workers);
}

static void close_with_many_topics(void) {
    struct worker workers[THREADS];
    for (int i = 0; i < THREADS; i++)
        workers[i] = (struct worker){.number = i};
    for (int round = 0; round < 20; round++) {
        char name[16];
        broker = broker_with_topic(1, 1);
        topic = topic_of(broker);
        for (int i = 0; i < 2000; i++) /* so that closing takes long */
            CHECK_EQ(eb_event_create(broker, name, snprintf(name, sizeof name, "t%d", i), 1), 1);
        run(close_or_find_closed, workers);
    }
}

/* When all threads close the broker at once, the log gets exactly one warning about unhandled records. */
static void check_warning_of_close(int64_t (*close)(uint64_t), uint64_t handle) {
    struct worker workers[THREADS];
    eb_log log;
    for (int i = 0; i < THREADS; i++)
        workers[i] = (struct worker){.close = close, .handle = handle};
    CHECK_EQ(eb_next_log(0, &log), 0);
    run(close_at_once, workers);
    CHECK_EQ(eb_next_log(0, &log), 1);
    CHECK(strstr(log.text, "records were not handled: ") == log.text);
    CHECK_EQ(eb_next_log(0, &log), 0);
    CHECK_EQ(eb_next_log(0, NULL), -1);
}

static void close_with_unhandled_records(void) {
    const uint64_t events = broker_with_topic(1, 1);
    for (int i = 0; i < GROUPS; i++) {
        char name[16];
        uint64_t service = 0;
        CHECK(eb_event_service(events, S("t"), name, snprintf(name, sizeof name, "g%d", i), NULL, &service) > 0);
        CHECK_EQ(eb_event_service_join(service, NULL), EB_OK);
        CHECK_EQ(eb_event_service_close(service), EB_OK);
    }
    CHECK_EQ(eb_event_publish(events, S("t"), 0, S("x")), 0);
    check_warning_of_close(eb_event_close, events);
}

static int64_t close_pubsub(uint64_t handle) { return eb_pubsub_close(handle, 0); } /* the pool has no threads */

static void close_with_unhandled_messages(void) {
    const uint64_t pubsub = pubsub_broker_with_topic(EB_PUBSUB_POOL, 1);
    for (int i = 0; i < GROUPS; i++) {
        char name[16];
        uint64_t lane = 0;
        const int length = snprintf(name, sizeof name, "g%d", i);
        CHECK_EQ(eb_pubsub_subscribe(pubsub, S("t"), name, length, 1, NULL, &lane), EB_OK);
    }
    CHECK_EQ(eb_pubsub_publish(pubsub, S("t"), S("x")), 0);
    check_warning_of_close(close_pubsub, pubsub);
}

int main(void) {
    static eb_message_header frame[2 * THREADS * EACH];
    struct worker workers[THREADS];
    struct worker all = {0};
    int32_t partitions[THREADS];
    broker = broker_with_topic(1000, THREADS);
    topic = topic_of(broker);
    consumer = consumer_of(topic);
    messages = message_broker_with_topic(ATTEMPTS);
    CHECK_EQ(eb_event_consumer_join(consumer, partitions, THREADS), THREADS);
    for (int i = 0; i < THREADS; i++)
        workers[i] = (struct worker){.number = i};
    run(work, workers);

    /* Each record and each message is acknowledged or rejected once. */
    while (eb_message_poll(messages, S("t"), S("g"), frame, sizeof frame) == 1)
        use_messages(&all);
    eb_event_consumer_leave(consumer); /* the records in flight are delivered again */
    CHECK_EQ(eb_event_consumer_join(consumer, partitions, THREADS), THREADS);
    for (int64_t some = poll_and_ack(); some > 0; some = poll_and_ack())
        all.acknowledged += some;
    for (int i = 0; i < THREADS; i++) {
        all.published += workers[i].published;
        all.acknowledged += workers[i].acknowledged;
        all.messages_acknowledged += workers[i].messages_acknowledged;
        all.rejected += workers[i].rejected;
    }
    CHECK_EQ(all.acknowledged, all.published);
    CHECK_EQ(all.messages_acknowledged, THREADS * EACH / 2);
    CHECK_EQ(all.rejected, ATTEMPTS * THREADS * EACH / 2);
    CHECK_EQ(eb_message_dead_letters(messages, S("t"), S("g"), frame, sizeof frame), THREADS * EACH / 2);

    close_during_calls(eb_event_topic_close, topic);
    topic = topic_of(broker);
    close_during_calls(eb_event_close, broker);
    close_during_calls(eb_message_close, messages);
    close_with_many_topics();
    for (int round = 0; round < 10; round++) {
        close_with_unhandled_records();
        close_with_unhandled_messages();
    }
    return 0;
}
