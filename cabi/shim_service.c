/* shim_service.c - functions for services that differ from those in shim_gen.c, because they have options
 * or take NULL. */
#include "_cgo_export.h"
#include "shim.h"

#define CHECK(argument, problem) SHIM_CHECK_ON(shim_go_event_broker_check, broker, argument, problem)
#define CHECK_STRING(s) CHECK(#s, shim_check_string(s, s##_len))
#define CHECK_OPTIONS(options) CHECK(#options, options == NULL ? NULL : shim_check_options(options, sizeof *options))

int64_t eb_event_create_with(uint64_t broker, const char *topic, int64_t topic_len, int64_t partition_count,
                             const void *groups, int64_t groups_len, eb_log *log) {
    SHIM_CLEAR_LOG(log);
    SHIM_ENTER();
    CHECK_STRING(topic);
    CHECK("groups", groups == NULL && groups_len == 0 ? NULL : shim_check_string(groups, groups_len));
    CHECK("log", log == NULL ? NULL : shim_check_pointer(log, 8));
    return shim_go_event_create_with(broker, SHIM_STRING(topic), partition_count, SHIM_STRING(groups), log);
}

int64_t eb_event_join_with(uint64_t broker, const char *topic, int64_t topic_len, const char *group, int64_t group_len,
                           const char *member, int64_t member_len, const eb_event_rules *rules, uint64_t *partitions) {
    SHIM_ENTER();
    CHECK_STRING(topic);
    CHECK_STRING(group);
    CHECK_STRING(member);
    CHECK_OPTIONS(rules);
    CHECK("partitions", shim_check_pointer(partitions, 8));
    const eb_event_rules all = {sizeof all,
                                SHIM_OPTION(rules, max_attempts),
                                SHIM_OPTION(rules, backoff_ms),
                                SHIM_OPTION(rules, max_backoff_ms),
                                SHIM_OPTION(rules, jitter),
                                SHIM_OPTION(rules, hand_over_ms),
                                SHIM_OPTION(rules, order)};
    return shim_go_event_join_with(broker, SHIM_STRING(topic), SHIM_STRING(group), SHIM_STRING(member), all,
                                   partitions);
}

int64_t eb_event_service(uint64_t broker, const char *topic, int64_t topic_len, const char *group, int64_t group_len,
                         const eb_event_service_options *options, uint64_t *service) {
    SHIM_ENTER();
    CHECK_STRING(topic);
    CHECK_STRING(group);
    CHECK_OPTIONS(options);
    CHECK("service", shim_check_pointer(service, 8));
    const eb_event_service_options all = {sizeof all,
                                          SHIM_OPTION(options, workers),
                                          SHIM_OPTION(options, max_attempts),
                                          SHIM_OPTION(options, backoff_ms),
                                          SHIM_OPTION(options, flags),
                                          SHIM_OPTION(options, member),
                                          SHIM_OPTION(options, member_len),
                                          SHIM_OPTION(options, max_backoff_ms),
                                          SHIM_OPTION(options, jitter),
                                          SHIM_OPTION(options, handler_timeout_ms),
                                          SHIM_OPTION(options, order),
                                          SHIM_OPTION(options, prefetch),
                                          SHIM_OPTION(options, retry_for_ms)};
    CHECK("member", all.member == NULL ? NULL : shim_check_string(all.member, all.member_len));
    return shim_go_event_service(broker, SHIM_STRING(topic), SHIM_STRING(group), all, service);
}

int64_t eb_event_run(const uint64_t *services, int64_t count, uint64_t caller, int64_t caller_delivery,
                     int64_t *failed) {
    int64_t unused;
    if (failed == NULL)
        failed = &unused;
    const char *misaligned = shim_check_pointer(failed, 8);
    if (misaligned == NULL)
        *failed = -1;
    SHIM_ENTER();
    SHIM_CHECK_ARGUMENT("services", shim_check_pointer(services, 8));
    SHIM_CHECK_ARGUMENT("count", shim_check_size(count));
    SHIM_CHECK_ARGUMENT("failed", misaligned);
    return shim_go_event_run((uint64_t *)services, count, caller, caller_delivery, failed);
}

int64_t eb_report_unhandled(uint64_t broker, eb_log *log) {
    SHIM_CLEAR_LOG(log);
    SHIM_ENTER();
    SHIM_CHECK_ARGUMENT("log", log == NULL ? NULL : shim_check_pointer(log, 8));
    return shim_go_report_unhandled(broker, log);
}

int64_t eb_next_log(uint64_t broker, int64_t timeout_ms, eb_log *log) {
    SHIM_CLEAR_LOG(log);
    SHIM_ENTER();
    SHIM_CHECK_ARGUMENT("log", log == NULL ? NULL : shim_check_pointer(log, 8));
    return shim_go_next_log(broker, timeout_ms, log);
}
