/* Every function of eventbroker.h: wrong pointers and sizes, closed handles, buffers that are too small. */
#include "functions.hpp"

#include <cstdlib>

/* These may be NULL. */
static bool is_optional(const Function &f, const Parameter &p) {
    return p.name == "options" || p.name == "rules" || p.name == "log" || p.name == "adopted" || p.name == "failed" ||
           p.name == "entry" || p.name == "receipt" || (f.name == "eb_event_send_many" && p.name == "receipts") ||
           (f.name == "eb_pubsub_subscribe" && p.name == "worker");
}

/* The text of a failure is never refused. */
static bool takes_anything(const Function &f, const Parameter &p) {
    return p.name == "text" || p.name == "error" || (p.name == "reason" && f.kind() == "event service") ||
           (p.name == "reason" && f.name == "eb_pubsub_fail") || (f.name == "eb_event_reason" && p.name != "buf");
}

static void check_refuses(const Function &f, const Arguments &valid, size_t i, int64_t value, const Parameter &p) {
    Arguments a = valid;
    a[i] = value;
    check_refuses(f.call(a), p.name.c_str(), (f.name + ", " + p.name).c_str(), __FILE__, __LINE__);
}

/* The function refuses null, misaligned pointers and negative sizes, and its message names the parameter. */
static void check_pointers(const Function &f, uint64_t handle) {
    const Arguments valid = f.valid(handle);
    for (size_t i = 0; i < f.parameters.size(); i++) {
        const Parameter &p = f.parameters[i];
        if (p.name == "cap" || p.name == "count") {
            check_refuses(f, valid, i, -1, p);
            check_refuses(f, valid, i, INT64_MIN, p);
        }
        if (!p.is_pointer() || takes_anything(f, p))
            continue;
        if (!is_optional(f, p))
            check_refuses(f, valid, i, 0, p);
        if (f.has_length(i)) {
            check_refuses(f, valid, i + 1, -1, p);
            check_refuses(f, valid, i + 1, INT64_MIN, p);
            if (p.type == "const char *" && p.name != "bytes" && p.name != "reason") /* refused before it is read */
                check_refuses(f, valid, i + 1, INT64_MAX, p);
        } else {
            for (int byte = 1; byte < p.alignment(); byte++)
                check_refuses(f, valid, i, valid[i] + byte, p);
        }
    }
}

/* The handle is closed or belongs to something else. A closed handle is reported before a wrong argument. */
static void check_closed(const Function &f, uint64_t handle) {
    const int64_t status = f.closes() || f.name == "eb_pubsub_finish" ? EB_OK : EB_CLOSED;
    check_eq(f.call(f.valid(handle)), status, f.name.c_str(), __FILE__, __LINE__);
    if (!f.closes())
        check_eq(f.call(f.wrong(handle)), EB_CLOSED, f.name.c_str(), __FILE__, __LINE__);
}

static void check_handles(const Function &f, const std::map<std::string, uint64_t> &open, uint64_t closed) {
    const uint64_t broker = open.at("event broker");
    const uint64_t invalid[] = {0,          closed,     broker + 1000, broker + (1ULL << 32), broker | 1ULL << 63,
                                0xffffffff, 1ULL << 40, UINT64_MAX};
    for (uint64_t handle : invalid)
        check_closed(f, handle);
    for (const auto &[kind, handle] : open)
        if (kind != f.kind() && !(f.name == "eb_pubsub_end" && (kind == "pubsub walk" || kind == "pubsub worker")))
            check_closed(f, handle);
}

/* With a smaller buffer than needed, the function does nothing, and eb_needed returns the exact size. The buffers are
 * on the heap, so that AddressSanitizer finds a byte that is written after their end. eb_event_poller_take needs no
 * exact size: it returns the other handles in the next call. service.c tests eb_event_service_batch, which needs a
 * loop, results.c tests eb_event_problems, and pubsub_walk.c tests eb_pubsub_confirm, which needs no room. */
static void check_buffers(const Function &f, uint64_t handle) {
    const size_t last = f.parameters.size() - (f.parameters.back().name == "log" ? 2 : 1);
    if (f.parameters[last].name != "cap" || f.kind().empty() || f.name == "eb_event_poller_take" ||
        f.name == "eb_event_service_batch" || f.name == "eb_event_problems" || f.name == "eb_pubsub_confirm")
        return;
    const int64_t unit = f.parameters[last - 1].name == "partitions" ? 4 : 1;
    int64_t needed = 1;
    for (int64_t cap = 0; cap <= needed / unit; cap++) {
        char *small = (char *)malloc((size_t)(cap * unit) + (cap == 0));
        Arguments a = f.valid(handle);
        a[last - 1] = reinterpret_cast<int64_t>(small);
        a[last] = cap;
        const int64_t result = f.call(a);
        needed = cap == 0 ? eb_needed() : needed;
        check_eq(eb_needed(), needed, f.name.c_str(), __FILE__, __LINE__);
        if (cap == needed / unit)
            check(result > 0, f.name.c_str(), __FILE__, __LINE__);
        else
            check_eq(result, EB_BUFFER_TOO_SMALL, f.name.c_str(), __FILE__, __LINE__);
        free(small);
    }
}

int main(int, char **arguments) {
    const std::vector<Function> functions = read_functions(arguments[1]);
    auto open = open_handles();
    const uint64_t closed = broker_with_topic(1, 1);
    CHECK_EQ(eb_event_close(closed), EB_OK);
    for (const Function &f : functions)
        if (!f.closes())
            check_pointers(f, open[f.kind()]);
    open.erase("");
    for (const Function &f : functions)
        if (!f.kind().empty())
            check_handles(f, open, closed);
    for (const Function &f : functions) /* nothing above has had an effect */
        if (!f.closes())
            check_buffers(f, open[f.kind()]);

    CHECK_EQ(eb_event_close(open["event broker"]), EB_OK);
    CHECK_EQ(eb_pubsub_close(open["pubsub broker"], 0), EB_OK);
    for (const Function &f : functions) /* a closed broker is reported before a wrong argument, too */
        if (!f.closes() && f.name != "eb_event_sender_follow" /* which takes any number */ &&
            (f.kind() == "event topic" || f.kind() == "event consumer" || f.kind() == "event sender" ||
             f.kind() == "pubsub walk"))
            check_eq(f.call(f.wrong(open[f.kind()])), EB_CLOSED, f.name.c_str(), __FILE__, __LINE__);
    return 0;
}
