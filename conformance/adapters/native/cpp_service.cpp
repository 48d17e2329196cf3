// cpp_service.cpp - eventbroker::Service and eventbroker::Records.
#include "cpp_method.hpp"
#include "services.hpp"

#include <eventbroker/broker.hpp>

#include <future>

namespace adapter {
namespace {

using namespace eventbroker;
using std::chrono::milliseconds;

Record convert(const HeldRecord &held) {
    return {held.partition,
            held.offset,
            held.payload,
            held.attempt,
            [&held](std::int64_t outcome, std::int64_t backoff, const Record::Reason &reason) {
                switch (outcome) {
                case EB_EVENT_ACK: return held.ack();
                case EB_EVENT_RETRY: return held.retry_because(milliseconds(backoff), reason.value_or(""));
                case EB_EVENT_REJECT: return held.reject_because(reason.value_or(""));
                case EB_EVENT_RELEASE: return backoff == 0 ? held.release() : held.release(milliseconds(backoff));
                case EB_EVENT_FAIL: return held.retry_because(reason.value_or(""));
                case EB_EVENT_KEEP: return !held.revoked();
                default: throw Misuse("a record has no method for this outcome");
                }
            },
            [&held] { return record_fields(held); },
            [&held](const std::string &name) { return text(held.attributes.header(name)); }};
}

HeldBatch convert(const Batch &batch) {
    HeldBatch held{{}, [&batch](std::int64_t outcome, const Record::Reason &reason) {
                       outcome == EB_EVENT_ACK ? batch.ack() : batch.retry_because(reason.value_or(""));
                   }};
    for (const HeldRecord &record : batch) {
        held.records.push_back(convert(record));
    }
    return held;
}

/// Reads the options that services and loops have.
template <typename Options>
Options read_options(const json &given) {
    auto options = read_rules<Options>(given);
    read_option(given, "retry_for", options.retry_for);
    read_option(given, "handler_timeout", options.handler_timeout);
    read_option(given, "member", options.member);
    return options;
}

class CppService : public Started {
  public:
    /// handler_destroyed becomes ready when the last thread of the service has ended.
    CppService(Service service, std::future<void> handler_destroyed)
        : service_(std::move(service)), handler_destroyed_(std::move(handler_destroyed)) {}

    ~CppService() override {
        static_cast<void>(Service(std::move(service_)));
        handler_destroyed_.wait();
    }

    json stop(Limit limit) override { return fields(limit ? service_.stop(timeout(limit)) : service_.stop()); }
    void drain(Limit limit) override { limit ? service_.drain(timeout(limit)) : service_.drain(); }
    void wait_idle(Limit limit) override { limit ? service_.wait_idle(*timeout(limit)) : service_.wait_idle(); }
    void wait(Limit limit) override { limit ? service_.wait(timeout(limit)) : service_.wait(); }
    void close() override { service_.close(); }
    bool running() override { return service_.running(); }

    [[nodiscard]] const Service &service() const { return service_; }

  private:
    static std::optional<milliseconds> timeout(Limit limit) {
        return limit ? std::optional(milliseconds(*limit)) : std::nullopt;
    }

    static json fields(const std::vector<HeldRecord> &records) {
        json list = json::array();
        for (const HeldRecord &record : records) {
            list.push_back(record_fields(record));
        }
        return list;
    }

    Service service_;
    std::future<void> handler_destroyed_;
};

} // namespace

std::shared_ptr<Started> serve(std::uint64_t broker, const Job &job) {
    auto options = read_options<Broker::ServeOptions>(job.options);
    read_option(job.options, "workers", options.workers);
    read_option(job.options, "prefetch", options.prefetch);
    options.on_assigned = job.on_assigned;
    options.on_revoked = job.on_revoked;
    if (job.on_error) {
        options.on_error = [on_error = job.on_error](const HeldRecord &record, const std::exception_ptr &error) {
            try {
                std::rethrow_exception(error);
            } catch (const HandlerError &own) {
                on_error(convert(record), own.what());
            }
        };
    }
    const auto promise = std::make_shared<std::promise<void>>();
    const auto handler = [follow = job.handler, promise](const HeldRecord &record) { follow(convert(record)); };
    Broker borrowed = Broker::from_handle(broker);
    if (const json batches = job.options.value("batches", json()); !batches.is_null()) {
        const auto handle_batch = [follow = job.batch_handler, promise](const Batch &batch) { follow(convert(batch)); };
        Broker::BatchOptions wanted{integer(batches.at(0))};
        if (batches.at(1) != 0) {
            wanted.wait = milliseconds(integer(batches[1]));
        }
        return std::make_shared<CppService>(borrowed.serve_batches(job.topic, job.group, handle_batch, options, wanted),
                                            promise->get_future());
    }
    return std::make_shared<CppService>(borrowed.serve(job.topic, job.group, handler, options), promise->get_future());
}

void run_services(const std::vector<std::shared_ptr<Started>> &services) {
    std::vector<std::reference_wrapper<const Service>> all;
    for (const std::shared_ptr<Started> &service : services) {
        all.emplace_back(static_cast<const CppService &>(*service).service());
    }
    all.size() == 2 ? run(all[0], all[1]) : run(all); // so that cases reach both forms
}

void consume(std::uint64_t broker, const Job &job, const Announce &announce) {
    auto options = read_options<Broker::ConsumeOptions>(job.options);
    read_option(job.options, "timeout", options.timeout);
    Broker borrowed = Broker::from_handle(broker);
    const std::shared_ptr<Records> records(new Records(borrowed.consume(job.topic, job.group, options)));
    announce([weak = std::weak_ptr(records)] {
        if (const std::shared_ptr<Records> running = weak.lock()) {
            running->stop();
        }
    });
    if (const json batches = job.options.value("batches", json()); !batches.is_null()) {
        const std::int64_t size = integer(batches.at(0)), wait = integer(batches.at(1));
        for (const Batch &batch : wait == 0 ? records->batches(size) : records->batches(size, milliseconds(wait))) {
            if (!job.batch_handler(convert(batch))) {
                break;
            }
        }
        return;
    }
    for (const HeldRecord &record : *records) {
        if (!job.handler(convert(record))) {
            break;
        }
    }
}

} // namespace adapter
