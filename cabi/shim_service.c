/* shim_service.c - functions for services that differ from those in shim_gen.c, because they have options
 * or take NULL. */
#include "_cgo_export.h"
#include "shim.h"

#define CHECK(argument, problem) SHIM_CHECK_ON(shim_go_event_broker_check, broker, argument, problem)
#define CHECK_STRING(s) CHECK(#s, shim_check_string(s, s##_len))
#define CHECK_OPTIONS(options) CHECK(#options, shim_check_options(options, sizeof *options))

int64_t eb_event_create_with(uint64_t broker, const char *topic, int64_t topic_len, int64_t partition_count,
                             const eb_string *groups, int64_t count) {
    SHIM_ENTER();
    CHECK_STRING(topic);
    CHECK("groups", shim_check_array(groups, count));
    CHECK("count", shim_check_size(count));
    return shim_go_event_create_with(broker, SHIM_STRING(topic), partition_count, (void *)groups, count);
}

int64_t eb_event_join_with(uint64_t broker, const char *topic, int64_t topic_len, const char *group, int64_t group_len,
                           const char *member, int64_t member_len, const eb_event_rules *rules, uint64_t *partitions) {
    SHIM_ENTER();
    CHECK_STRING(topic);
    CHECK_STRING(group);
    CHECK_STRING(member);
    CHECK_OPTIONS(rules);
    CHECK("partitions", shim_check_pointer(partitions, 8));
    return shim_go_event_join_with(broker, SHIM_STRING(topic), SHIM_STRING(group), SHIM_STRING(member),
                                   SHIM_OPTIONS(rules), partitions);
}

int64_t eb_event_service(uint64_t broker, const char *topic, int64_t topic_len, const char *group, int64_t group_len,
                         const eb_event_service_options *options, uint64_t *service) {
    SHIM_ENTER();
    CHECK_STRING(topic);
    CHECK_STRING(group);
    CHECK_OPTIONS(options);
    CHECK("service", shim_check_pointer(service, 8));
    const eb_event_service_options all = SHIM_OPTIONS(options);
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
    SHIM_CHECK_ARGUMENT("log", shim_check_optional(log));
    return shim_go_report_unhandled(broker, log);
}

int64_t eb_write_log(const eb_log *entry, int64_t timeout_ms) {
    SHIM_ENTER();
    SHIM_CHECK_ARGUMENT("entry", shim_check_optional(entry));
    return shim_go_write_log((void *)entry, timeout_ms);
}
