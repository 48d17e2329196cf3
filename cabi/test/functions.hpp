/*
 * functions.hpp - calls any function of eventbroker.h with any arguments. It reads the
 * declarations from the header, so that the tests include new functions.
 */
#ifndef EB_FUNCTIONS_HPP
#define EB_FUNCTIONS_HPP

#include "check.h"

#include <array>
#include <fstream>
#include <iterator>
#include <map>
#include <regex>
#include <string>
#include <vector>

/* The arguments of a call, at most 12. Pointers are converted to integers. */
using Arguments = std::array<int64_t, 12>;

struct Parameter {
    std::string type, name;

    bool is_pointer() const { return type.back() == '*'; }
    int alignment() const { return type.find("uint8_t") != type.npos ? 1 : type.find("int32_t") != type.npos ? 4 : 8; }
};

/* For all parameters that a function writes to. */
inline int64_t buffer[1024];

/* A batch with one empty message, or with one position. */
inline const int64_t batch[2] = {0, 0};

/* One record for eb_event_send_many, and one group for eb_event_create_with. */
inline const eb_event_producer_record empty_record = {"", 0, nullptr};
inline const eb_string group_name = {S("x")};

/* A settlement of the first delivery, which open_handles ends. */
inline eb_event_settlement settlement = {0, 1, EB_EVENT_REJECT, 0, 0};

struct Function {
    std::string name;
    std::vector<Parameter> parameters;
    void *address;

    int64_t call(const Arguments &a) const {
        using Any = int64_t (*)(int64_t, int64_t, int64_t, int64_t, int64_t, int64_t, int64_t, int64_t, int64_t,
                                int64_t, int64_t, int64_t);
        return reinterpret_cast<Any>(address)(a[0], a[1], a[2], a[3], a[4], a[5], a[6], a[7], a[8], a[9], a[10], a[11]);
    }

    /* Returns the kind of the handle, for example "event topic", or "" if the function needs no open handle. */
    std::string kind() const {
        const std::string system = name.substr(3, name.find('_', 3) - 3);
        return parameters[0].type == "uint64_t" && system != "report" ? system + " " + parameters[0].name : "";
    }

    /* Closing a handle always succeeds. */
    bool closes() const { return std::regex_search(name, std::regex("_(close|end)$")); }

    /* Reports whether the next parameter is the length of this one. */
    bool has_length(size_t i) const {
        return i + 1 < parameters.size() && parameters[i + 1].name == parameters[i].name + "_len";
    }

    /* Returns valid arguments: the topic "t", "x" for other strings, and 1 for all integers. The url is malformed, so
     * that no call connects. */
    Arguments valid(uint64_t handle) const {
        Arguments a = {static_cast<int64_t>(handle)};
        for (size_t i = kind().empty() ? 0 : 1; i < parameters.size(); i++) {
            const std::string &parameter = parameters[i].name;
            const void *pointer = parameter == "topic"                                      ? "t"
                                  : parameter == "settlements" || parameter == "settlement" ? &settlement
                                  : parameter == "deliveries"                               ? &settlement.delivery
                                  : parameter == "options" || parameter == "rules"          ? nullptr
                                  : parameter == "url"                                      ? "%"
                                  : parameter == "adopted"                                  ? nullptr
                                  : parameter == "messages" || parameter == "positions"     ? (const void *)batch
                                  : parameter == "groups"                                   ? (const void *)&group_name
                                  : parameter == "records" ? (const void *)&empty_record
                                  : has_length(i)          ? "x"
                                                           : (const void *)buffer;
            a[i] = parameter == "cap"            ? sizeof buffer / 4
                   : parameter == "last"         ? 0
                   : parameter == "offset"       ? 0
                   : parameter == "after"        ? 0
                   : parameter == "messages_len" ? sizeof batch
                                                 : 1;
            if (parameters[i].is_pointer())
                a[i] = reinterpret_cast<int64_t>(pointer);
        }
        return a;
    }

    /* Returns null for all pointers and -1 for all integers. */
    Arguments wrong(uint64_t handle) const {
        Arguments a = {static_cast<int64_t>(handle)};
        for (size_t i = kind().empty() ? 0 : 1; i < parameters.size(); i++)
            a[i] = parameters[i].is_pointer() ? 0 : -1;
        return a;
    }
};

/* Returns all functions that call Go. */
inline std::vector<Function> read_functions(const char *header) {
    std::ifstream file(header);
    const std::string text{std::istreambuf_iterator<char>(file), {}};
    const std::regex declaration("int64_t (eb_\\w+)\\(([^)]*)\\);");
    const std::regex parameter("([\\w ]+[ *])(\\w+)");
    const std::sregex_iterator end;
    std::vector<Function> functions;
    for (std::sregex_iterator d(text.begin(), text.end(), declaration); d != end; ++d) {
        Function f = {(*d)[1], {}, library_function((*d)[1].str().c_str())};
        const std::string list = (*d)[2];
        for (std::sregex_iterator p(list.begin(), list.end(), parameter); p != end; ++p)
            f.parameters.push_back({std::regex_replace((*p)[1].str(), std::regex("^\\s+|\\s+$"), ""), (*p)[2]});
        CHECK(f.address != nullptr && f.parameters.size() <= Arguments().size());
        if (!f.parameters.empty() && f.name != "eb_last_error")
            functions.push_back(f);
    }
    CHECK(functions.size() > 50);
    return functions;
}

/* Opens a handle of each kind. Every function that writes to a buffer will have something to write. */
inline std::map<std::string, uint64_t> open_handles() {
    int32_t partitions[4];
    uint64_t event = broker_with_topic(4, 4);
    uint64_t topic = topic_of(event);
    uint64_t consumer = consumer_of(topic);
    uint64_t other = 0;
    for (int p = 0; p < 4; p++)
        CHECK_EQ(eb_event_publish(event, S("t"), p, S("payload")), 0);
    CHECK_EQ(eb_event_consumer(topic, S("x"), S("x"), &other), EB_OK);
    CHECK_EQ(eb_event_consumer_join(other, partitions, 4), 4);
    CHECK_EQ(eb_event_consumer_next_at(other, NULL, 0, 1, 0, buffer, sizeof buffer), 1);
    CHECK_EQ(eb_event_consumer_next_at(other, &settlement, 1, 0, 0, buffer, sizeof buffer), 0);
    CHECK_EQ(settlement.result, 1); /* now it is a dead letter */

    uint64_t poller = 0;
    uint64_t sender = 0;
    eb_event_send_options delayed = {};
    delayed.size = sizeof delayed;
    delayed.delay_ms = 86400000;
    CHECK_EQ(eb_event_start_send(event, S("t"), S("x"), &delayed, -1, &sender), EB_OK);
    CHECK_EQ(eb_event_poller(any_descriptor(), &poller), EB_OK);

    uint64_t services[2] = {}; /* a record waits for the first; the second has given up on its handler */
    uint64_t waiter = 0;
    for (uint64_t &service : services) {
        const bool late = &service != services;
        CHECK(eb_event_service(event, S("t"), late ? "l" : "s", 1, NULL, &service) > 0);
        CHECK_EQ(eb_event_service_join(service, NULL), EB_OK);
    }
    CHECK_EQ(eb_event_service_next(services[1], 0, 0, -1, -1, buffer, sizeof buffer, NULL), EB_EVENT_RECORD);
    CHECK_EQ(eb_event_service_waiter(services[1], 0, EB_EVENT_UNTIL_STOPPED, 0, 0, 0, &waiter), EB_OK);
    CHECK_EQ(eb_event_waiter_wait(waiter, -1, NULL), EB_EVENT_GAVE_UP);

    uint64_t message = message_broker_with_topic(1);
    CHECK_EQ(eb_message_publish(message, S("t"), S("dead letter")), 0);
    CHECK_EQ(eb_message_publish(message, S("t"), S("payload")), 1);
    CHECK_EQ(eb_message_poll(message, S("t"), S("x"), buffer, sizeof buffer), 1);
    CHECK_EQ(eb_message_nack(message, S("t"), S("x"), 0, 1), 1);

    std::map<int, uint64_t> pubsub;
    uint64_t walk = 0;
    uint64_t worker = 0;
    struct delivery d;
    for (int dispatcher : {EB_PUBSUB_SYNCHRONOUS, EB_PUBSUB_POOL}) {
        pubsub[dispatcher] = pubsub_broker_with_topic(dispatcher, 1);
        CHECK_EQ(eb_pubsub_subscribe(pubsub[dispatcher], S("t"), S("x"), 1, NULL, NULL), EB_OK);
        CHECK_EQ(eb_pubsub_subscribe(pubsub[dispatcher], S("t"), S("y"), 1, NULL, NULL), EB_OK);
        for (int i = 0; i < 3; i++)
            CHECK_EQ(eb_pubsub_publish(pubsub[dispatcher], S("t"), S("payload")), i);
    }
    CHECK_EQ(eb_pubsub_drain(pubsub[EB_PUBSUB_SYNCHRONOUS], &walk), EB_OK);
    CHECK_EQ(eb_pubsub_next(walk, &d, sizeof d), 1);
    CHECK_EQ(eb_pubsub_settle(d.header.token, EB_PUBSUB_FAILED, S("why")), 1); /* now it is a dead letter */
    CHECK_EQ(eb_pubsub_end(walk), EB_OK);
    CHECK_EQ(eb_pubsub_drain(pubsub[EB_PUBSUB_SYNCHRONOUS], &walk), EB_OK);
    CHECK(eb_pubsub_pool(pubsub[EB_PUBSUB_POOL], &worker) > 0);
    CHECK_EQ(eb_pubsub_wait(worker, 60000, &d, sizeof d), 1);

    return {{"event broker", event},  {"event topic", topic},      {"event consumer", consumer},
            {"event sender", sender}, {"event poller", poller},    {"event service", services[0]},
            {"event waiter", waiter}, {"message broker", message}, {"pubsub broker", pubsub[EB_PUBSUB_SYNCHRONOUS]},
            {"pubsub walk", walk},    {"pubsub worker", worker},   {"pubsub token", d.header.token}};
}

#endif
