/* Malformed frames are refused. The library reads no byte after their end. */
#include "check.h"

#include <stdlib.h>

typedef int64_t function(const void *, int64_t, void *, int64_t);

static int64_t buf[1024];

/* Returns a copy at the end of a page. The next page cannot be read, so the program ends if the library tries to. */
static const char *copy_to_end(const void *bytes, int64_t len) {
    static char *end;
    if (end == NULL)
        end = guarded_end();
    CHECK(end != NULL && len <= 4096);
    return memcpy(end - len, bytes, (size_t)len);
}

static int64_t call(function *f, const void *frame, int64_t len) {
    return f(copy_to_end(frame, len), len, buf, sizeof buf);
}

static int64_t publish(const void *messages, int64_t len, void *offsets, int64_t size) {
    static uint64_t broker;
    if (broker == 0)
        broker = broker_with_topic(1000, 2);
    CHECK(size >= 16);
    const int64_t status = eb_event_publish_many(broker, S("t"), messages, len, 2, offsets);
    return status == EB_OK ? 16 : status;
}

static int64_t decode_subscription(const void *bytes, int64_t len, void *out, int64_t cap) {
    return eb_assign_decode_subscription(bytes, len, out, cap);
}

static int64_t decode_assignment(const void *bytes, int64_t len, void *out, int64_t cap) {
    return eb_assign_decode_assignment(bytes, len, out, cap);
}

/* Checks that f refuses frames that are too short or too long, and does not crash if a word is extreme. */
static void malformed(function *f, const int64_t *frame, int64_t len, const char *argument) {
    static const int64_t extremes[] = {-2,
                                       INT64_MIN,
                                       INT64_MAX,
                                       INT64_C(1) << 62,
                                       INT64_C(1) << 32,
                                       INT32_MAX,
                                       100000,
                                       -INT64_C(2147483649),
                                       INT64_MAX - 6,
                                       INT64_MAX - 31};
    int64_t changed[64] = {0};
    memcpy(changed, frame, (size_t)len);
    CHECK(call(f, frame, len) > 0);
    for (int64_t wrong = 0; wrong <= len + 16; wrong += f == publish ? 8 : 1) /* messages must be aligned */
        if (wrong != len)
            CHECK_REFUSES(call(f, changed, wrong), argument);
    for (int64_t word = 0; word < len / 8; word++) {
        for (size_t i = 0; i < sizeof extremes / sizeof *extremes; i++) {
            changed[word] = extremes[i];
            const int64_t result = call(f, changed, len);
            CHECK(result > 0 || result == EB_INVALID_ARGUMENT || result == EB_BUFFER_TOO_SMALL);
        }
        changed[word] = frame[word];
    }
}

/* A buffer that is too small does not change, and eb_needed returns the exact size. */
static void too_small(function *f, const void *input, int64_t len) {
    const int64_t needed = call(f, input, len);
    CHECK(needed > 0);
    for (int64_t cap = 0; cap < needed; cap++) {
        char *small = malloc((size_t)cap + 1);
        memset(small, '#', (size_t)cap + 1);
        CHECK_EQ(f(input, len, small, cap), EB_BUFFER_TOO_SMALL);
        CHECK_EQ(eb_needed(), needed);
        for (int64_t i = 0; i <= cap; i++)
            CHECK_EQ(small[i], '#');
        free(small);
    }
    void *exact = malloc((size_t)needed);
    CHECK_EQ(f(input, len, exact, needed), needed);
    CHECK(memcmp(exact, buf, (size_t)needed) == 0);
    free(exact);
}

/* Decodes the bytes, truncated to each possible length. Only the lengths in ends are valid. */
static void truncated(function *decode, const char *bytes, int64_t len, const int64_t ends[3]) {
    for (int64_t cut = 0; cut < len; cut++)
        if (cut == ends[0] || cut == ends[1] || cut == ends[2])
            CHECK(call(decode, bytes, cut) > 0);
        else
            CHECK_REFUSES(call(decode, bytes, cut), "bytes");
}

int main(void) {
    static const char subscription[] = "\0\3\0\0\0\2\0\1a\0\5pay\xc3\xa9\0\0\0\2\0\xff\0\0\0\1\0\1b\0\0\0\3\0\0\0\0"
                                       "\xff\xff\xff\xff\x7f\xff\xff\xff\0\0\0\7\0\4rack";
    static const char assignment[] = "\0\0\0\0\0\1\0\1t\0\0\0\1\0\0\0\0\0\0\0\1x";
    static const int64_t ends[] = {22, 45, 49};
    static const int64_t no_ends[] = {-1, -1, -1};
    truncated(decode_subscription, S(subscription), ends);
    truncated(decode_assignment, S(assignment), no_ends);
    too_small(decode_subscription, S(subscription));
    too_small(decode_assignment, S(assignment));

    int64_t frame[64];
    int64_t len = decode_subscription(S(subscription), frame, sizeof frame);
    malformed(eb_assign_encode_subscription, frame, len, "frame");
    too_small(eb_assign_encode_subscription, frame, len);
    len = decode_assignment(S(assignment), frame, sizeof frame);
    malformed(eb_assign_encode_assignment, frame, len, "frame");
    too_small(eb_assign_encode_assignment, frame, len);

    /* One topic of three partitions, and the members "a" and, with the instance id "i", "b". */
    static const int64_t group[] = {1, 1, 't', 3, 2, 1, 'a', -1, 1, 1, 't', 1, 'b', 1, 'i', 1, 1, 't'};
    malformed(eb_assign_range, group, sizeof group, "frame");
    too_small(eb_assign_range, group, sizeof group);

    static const int64_t messages[] = {0, 8, 1, 8, 0, 0};
    malformed(publish, messages, sizeof messages, "messages");
    static const int64_t null[] = {0, 0, 0, -1};
    CHECK_FAILS(call(publish, null, sizeof null), EB_INVALID_ARGUMENT,
                "invalid argument: messages: payload of message 1: is null");
    static const int64_t endless[] = {0, INT64_MAX - 32, 1, 0};
    CHECK_REFUSES(publish(endless, INT64_MAX, buf, sizeof buf), "messages");
    return 0;
}
