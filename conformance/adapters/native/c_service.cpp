// c_service.cpp - the functions eb_event_service_*, with the threads that a program in C would start.
#include "c_frame.hpp"
#include "services.hpp"

#include <mutex>
#include <thread>

namespace adapter {
namespace {

/// The service to which this thread belongs, and the delivery that it handles.
thread_local std::uint64_t caller = 0;
thread_local std::int64_t caller_delivery = 0;

/// Only C gives -1 a meaning.
std::int64_t timeout(Started::Limit limit) { return !limit ? -1 : *limit == -1 ? -2 : *limit; }

std::int64_t length(const std::string &text) { return static_cast<std::int64_t>(text.size()); }

/// Returns an option for which C spells a written 0 as EB_OFF. A written -1 gets its invalid neighbour.
std::int64_t off_if_zero(const json &options, const char *name) {
    if (!options.contains(name)) {
        return 0;
    }
    const std::int64_t value = integer(options[name]);
    return value == 0 || value == -1 ? EB_OFF + value : value;
}

/// Repeats next(left) while it returns EB_EVENT_AGAIN. Returns false if the loop is over.
bool await(std::int64_t limit, const std::function<std::int64_t(std::int64_t left)> &next) {
    const std::int64_t began = Span::now();
    std::int64_t step = EB_EVENT_AGAIN;
    for (std::int64_t left = limit; step == EB_EVENT_AGAIN;) {
        step = check(next(left));
        left = limit <= 0 ? limit : std::max<std::int64_t>(0, limit - (Span::now() - began) / 1000000);
    }
    return step != EB_EVENT_END;
}

/// Returns the value of the record's first header with this name, or "". C has no function for that.
json first_header(const json &record, const std::string &name) {
    for (const json &header : record.value(json::json_pointer("/attributes/headers"), json::array())) {
        if (header.at(0) == name) {
            return header.at(1);
        }
    }
    return "";
}

/// A handle that is closed at the end of its scope.
template <auto Close>
struct Owned {
    Owned() = default;
    Owned(const Owned &) = delete;
    Owned &operator=(const Owned &) = delete;
    ~Owned() { Close(handle); }

    std::uint64_t handle = 0;
};

/// A service or a loop.
struct Member : Owned<eb_event_service_close> {
    Member(std::uint64_t broker, const Job &job, std::int64_t flags)
        : topic_name(job.topic), workers(job.options.value("workers", std::int64_t{1})) {
        const String topic(job.topic), group(job.group), member(job.options.value("member", json()));
        const json &given = job.options;
        eb_event_service_options options{};
        options.size = sizeof options;
        options.flags = flags | EB_EVENT_SUPERVISED; // cases read the log, and let handlers hang

        options.workers = off_if_zero(given, "workers");
        options.max_attempts = off_if_zero(given, "max_attempts");
        options.backoff_ms = off_if_zero(given, "backoff");
        options.member = member.data();
        options.member_len = member.size();
        options.max_backoff_ms = off_if_zero(given, "max_backoff");
        options.jitter = !given.contains("jitter") ? 0 : given["jitter"] == true ? EB_ON : EB_OFF;
        options.handler_timeout_ms = off_if_zero(given, "handler_timeout");
        options.order = given.contains("order") ? order(given["order"]) : 0;
        options.prefetch = off_if_zero(given, "prefetch");
        options.retry_for_ms = off_if_zero(given, "retry_for");
        size =
            check(eb_event_service(broker, topic.data(), topic.size(), group.data(), group.size(), &options, &handle));
    }

    /// Logs the entries about slow handlers until the service has ended. Calls add_worker for each overdue handler.
    void supervise(const std::function<void()> &add_worker) const {
        std::int64_t delivery = 0, step = 0;
        while ((step = eb_event_service_supervise(handle, -1, &delivery, Logged().entry())) > EB_EVENT_END) {
            if (step == EB_EVENT_OVERDUE) {
                add_worker();
            }
        }
    }

    /// Finishes the delivery, and sets it to the next delivery. Returns nothing if the loop is over.
    std::optional<Record> next(std::int64_t &delivery, std::int64_t limit) const {
        Output output(size);
        if (!await(limit, [&](std::int64_t left) {
                return eb_event_service_next(handle, 0, delivery, left, -1, output.data(), size, Logged().entry());
            })) {
            return std::nullopt;
        }
        const auto &r = *output.read<eb_event_consumer_record>();
        delivery = r.delivery;
        return read_record(r, output);
    }

    /// Does the same for a batch. batches is [size, wait].
    std::optional<HeldBatch> next_batch(std::int64_t &number, const json &batches, std::int64_t limit) const {
        if (!await(limit, [&](std::int64_t left) {
                return eb_event_service_next_batch(handle, 0, number, integer(batches.at(0)), integer(batches.at(1)),
                                                   left, -1, &number, Logged().entry());
            })) {
            return std::nullopt;
        }
        HeldBatch batch{{}, [this, number](std::int64_t outcome, const Record::Reason &reason) {
                            finish(number, outcome, reason.value_or(""));
                        }};
        Span span(true);
        Output output;
        const std::int64_t count = invoke(eb_event_service_batch, handle, json::array({number}), 0, output, span);
        const auto *headers = output.read<eb_event_consumer_record>(count);
        for (std::int64_t i = 0; i < count; ++i) {
            batch.records.push_back(read_record(headers[i], output));
        }
        return batch;
    }

    void finish(std::int64_t delivery, std::int64_t outcome, const std::string &reason) const {
        check(eb_event_service_finish(handle, delivery, outcome, reason.data(), length(reason), Logged().entry()));
    }

    Record read_record(const eb_event_consumer_record &r, Output &output) const {
        const json fields = read_record_fields(r, output, topic_name);
        return {
            r.partition,
            r.offset,
            String(fields.at("payload")).bytes(),
            r.attempt,
            [this, delivery = r.delivery](std::int64_t outcome, std::int64_t backoff, const Record::Reason &reason) {
                return check(eb_event_service_settle(handle, delivery, outcome, backoff,
                                                     reason ? reason->data() : nullptr, reason ? length(*reason) : 0,
                                                     Logged().entry())) == 1;
            },
            [fields] { return fields; },
            [fields](const std::string &name) { return first_header(fields, name); }};
    }

    const std::string topic_name;
    const std::int64_t workers;
    std::int64_t size = 0; // of a worker's buffer
};

class CService : public Started {
  public:
    CService(std::uint64_t broker, const Job &job)
        : job_(job),
          member_(broker, job, (has_callbacks() ? EB_EVENT_CALLBACKS : 0) | (job.on_error ? EB_EVENT_ON_ERROR : 0)) {
        if (std::int64_t number = 0; has_batches()) {
            member_.next_batch(number, job.options["batches"], -1); // before the join, it only validates
        }
        check(eb_event_service_join(member_.handle, Logged().entry()));
        for (std::int64_t i = 0; i < member_.workers; ++i) {
            threads_.emplace_back(&CService::handle_records, this);
        }
        if (has_callbacks()) {
            threads_.emplace_back(&CService::handle_rebalances, this);
        }
        supervisor_ = std::thread(
            [this] { member_.supervise([this] { threads_.emplace_back(&CService::handle_records, this); }); });
    }

    ~CService() override {
        eb_event_service_stop(member_.handle);
        supervisor_.join();
        for (std::thread &thread : threads_) {
            thread.join();
        }
    }

    /// Returns the late records. Only these need the low-level waiter.
    json stop(Limit limit) override {
        if (!limit) {
            wait_at_once(EB_EVENT_UNTIL_STOPPED, limit);
            return json::array();
        }
        Owned<eb_event_waiter_close> waiter;
        check(eb_event_service_waiter(member_.handle, 0, EB_EVENT_UNTIL_STOPPED, timeout(limit), caller,
                                      caller_delivery, &waiter.handle));
        const std::int64_t result = check(eb_event_waiter_wait(waiter.handle, -1, Logged().entry()));
        Span span(true);
        Output output;
        const std::int64_t count = (result & EB_EVENT_GAVE_UP) == 0
                                       ? 0
                                       : invoke(eb_event_waiter_late, waiter.handle, json::array(), 0, output, span);
        return read_frame<eb_event_consumer_record>(count, output, [&](const eb_event_consumer_record &r) {
            return read_record_fields(r, output, job_.topic);
        });
    }

    void drain(Limit limit) override { wait_at_once(EB_EVENT_UNTIL_DRAINED, limit); }
    void wait_idle(Limit limit) override { wait_at_once(EB_EVENT_UNTIL_IDLE, limit); }
    void wait(Limit limit) override { wait_at_once(EB_EVENT_UNTIL_ENDED, limit); }
    void close() override { wait_at_once(EB_EVENT_UNTIL_CLOSED, std::nullopt); }
    bool running() override { return check(eb_event_service_running(member_.handle)) == 1; }

    [[nodiscard]] std::uint64_t handle() const { return member_.handle; }

  private:
    [[nodiscard]] bool has_callbacks() const { return job_.on_assigned || job_.on_revoked; }
    [[nodiscard]] bool has_batches() const { return job_.options.contains("batches"); }

    /// Throws the first failure of a handler if the library reports it.
    void wait_at_once(std::int64_t until, Limit limit) {
        const std::int64_t result = check(
            eb_event_service_wait(member_.handle, 0, until, timeout(limit), caller, caller_delivery, Logged().entry()));
        if ((result & EB_EVENT_FAILED) != 0) {
            const std::lock_guard guard(mutex_);
            throw HandlerError(failure_);
        }
    }

    /// Calls code of the case. Returns the text of its failure, if the library has counted one that no other record
    /// shares.
    template <typename Call>
    std::optional<std::string> attempt(std::int64_t source, Call call) {
        try {
            call();
            return std::nullopt;
        } catch (const HandlerError &error) {
            const std::string text = error.what(), reason = handler_error_type + text;
            const std::int64_t result = check(eb_event_service_fail(member_.handle, source, caller_delivery,
                                                                    reason.data(), length(reason), Logged().entry()));
            if ((result & EB_EVENT_COUNTED_FIRST) != 0) {
                const std::lock_guard guard(mutex_);
                failure_ = text;
            }
            return result == EB_EVENT_IGNORED || (result & EB_EVENT_SHARED) != 0 ? std::nullopt : std::optional(text);
        }
    }

    /// Calls the handler, and on_error with the record.
    template <typename Handle>
    void deliver(const Record &record, Handle call_handler) {
        const auto error = attempt(EB_EVENT_IN_HANDLER, call_handler);
        if (error && job_.on_error) {
            attempt(EB_EVENT_IN_ON_ERROR, [&] { job_.on_error(record, *error); });
        }
    }

    void handle_records() {
        caller = member_.handle;
        if (!has_batches()) {
            while (const std::optional<Record> record = member_.next(caller_delivery, -1)) {
                deliver(*record, [&] { job_.handler(*record); });
            }
            return;
        }
        while (const auto batch = member_.next_batch(caller_delivery, job_.options["batches"], -1)) {
            if (!batch->records.empty()) { // otherwise they were taken away
                deliver(batch->records[0], [&] { job_.batch_handler(*batch); });
            }
        }
    }

    void handle_rebalances() {
        caller = member_.handle;
        std::uint64_t set = 0;
        while (const std::int64_t step = check(eb_event_service_next_callback(member_.handle, 0, -1, &set))) {
            if (const auto &callback = step == EB_EVENT_ASSIGNED ? job_.on_assigned : job_.on_revoked) {
                attempt(EB_EVENT_IN_CALLBACK, [&] { callback(partitions_of(set)); });
            }
        }
    }

    const Job job_;
    const Member member_;
    std::vector<std::thread> threads_; // belongs to the supervisor while it runs
    std::thread supervisor_;
    std::mutex mutex_; // guards failure_
    std::string failure_;
};

/// A loop with its supervisor.
struct Loop : Member {
    Loop(std::uint64_t broker, const Job &job) : Member(broker, job, EB_EVENT_LOOP) {}
    ~Loop() {
        eb_event_service_close(handle);
        supervisor.join();
    }

    std::thread supervisor{[this] { supervise(nullptr); }};
};

} // namespace

std::shared_ptr<Started> serve(std::uint64_t broker, const Job &job) { return std::make_shared<CService>(broker, job); }

void close_services(std::uint64_t broker) {
    Owned<eb_event_waiter_close> waiter;
    if (eb_event_close_waiter(broker, 0, caller, caller_delivery, &waiter.handle) == 1) {
        check(eb_event_waiter_wait(waiter.handle, -1, Logged().entry()));
    }
}

void run_services(const std::vector<std::shared_ptr<Started>> &services) {
    std::vector<std::uint64_t> handles;
    for (const std::shared_ptr<Started> &service : services) {
        handles.push_back(static_cast<const CService &>(*service).handle());
    }
    check(eb_event_run(handles.data(), static_cast<std::int64_t>(handles.size()), caller, caller_delivery, nullptr));
}

void consume(std::uint64_t broker, const Job &job, const Announce &announce) {
    const Loop member(broker, job);
    const std::int64_t limit = job.options.contains("timeout") ? timeout(integer(job.options["timeout"])) : -1;
    if (limit >= -1 &&
        limit <= 86400000) { // otherwise the library refuses it, but only in the call that takes a record
        check(eb_event_service_join(member.handle, Logged().entry()));
    }
    announce([handle = member.handle] { eb_event_service_stop(handle); });
    std::int64_t delivery = 0;
    const auto goes_on = [&] {
        if (job.options.contains("batches")) {
            const std::optional<HeldBatch> batch = member.next_batch(delivery, job.options["batches"], limit);
            return batch && job.batch_handler(*batch);
        }
        const std::optional<Record> record = member.next(delivery, limit);
        return record && job.handler(*record);
    };
    try {
        while (goes_on()) {
        }
        member.finish(delivery, EB_EVENT_RELEASE, ""); // has an effect only after a break
    } catch (const HandlerError &error) {
        member.finish(delivery, EB_EVENT_FAIL, handler_error_type + error.what());
        throw;
    }
}

} // namespace adapter
