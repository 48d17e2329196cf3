// services.cpp - the operations of services and loops that are the same in C and C++.
#include "services.hpp"
#include "gates.hpp"
#include "values.hpp"

#include <algorithm>
#include <condition_variable>
#include <mutex>
#include <thread>
#include <utility>

namespace adapter {
namespace {

/// What the rule that this thread follows may ask for.
struct Context {
    const Record *record = nullptr;
    json argument;
    const HeldBatch *batch = nullptr;
};

const Context no_context;
// A pointer, because MinGW frees a thread's variables before it calls their destructors.
thread_local const Context *context = &no_context;

class Services {
  public:
    Services(System system, std::uint64_t broker) : system_(std::move(system)), broker_(broker) {}
    Services(const Services &) = delete;
    Services &operator=(const Services &) = delete;

    /// Ends the case. It repeats its work, because handlers and threads may still start others.
    ~Services() {
        change([&] { ending_ = true; });
        gates_.open_all();
        for (std::size_t closed = 0;;) {
            std::unique_lock guard(mutex_);
            std::vector<std::thread> threads = std::exchange(threads_, {});
            const auto services = services_;
            const auto loops = loops_;
            guard.unlock();
            if (threads.empty() && std::exchange(closed, services.size()) == services.size()) {
                break;
            }
            for (const auto &[name, stop] : loops) {
                stop();
            }
            for (const auto &[name, service] : services) {
                service->stop(std::nullopt);
            }
            for (std::thread &thread : threads) {
                thread.join();
            }
            guard.lock();
            changed_.wait(guard, [&] { return following_ == 0; }); // stop() does not wait for overdue handlers
        }
        services_.clear();
    }

    json step(const json &call, Span &span) {
        const auto &operation = call.at(0).get_ref<const std::string &>();
        const auto found = operations.find(operation);
        if (found == operations.end()) {
            return system_(call, span);
        }
        try {
            return found->second(*this, call);
        } catch (const HandlerError &error) { // from consume or service_idle
            return error.what();
        }
    }

  private:
    using Operation = json (*)(Services &, const json &call);
    static const std::map<std::string, Operation> operations;

    /// Makes a step, and returns {"ok": ...} or {"error": ...}.
    json attempt(const json &call) {
        Span span(true);
        try {
            return {{"ok", step(call, span)}};
        } catch (const std::exception &error) {
            return failure(error);
        }
    }

    template <typename Change>
    json change(Change change) {
        const std::lock_guard guard(mutex_);
        change();
        changed_.notify_all();
        return nullptr;
    }

    /// Waits until the condition is true, and returns the lock. Throws Misuse if it gives up.
    template <typename Condition>
    std::unique_lock<std::mutex> await(const json &call, Condition condition) {
        std::unique_lock guard(mutex_);
        changed_.wait_for(guard, wait_timeout, [&] { return ending_ || condition(); });
        if (!condition()) {
            throw Misuse("waited in vain: " + call.dump());
        }
        return guard;
    }

    /// Returns the service or loop that the call names. A handler may run before serve has returned.
    template <typename Value>
    Value find(const std::map<json, Value> &named, const json &call) {
        const auto guard = await(call, [&] { return named.count(call.at(1)) == 1; });
        return named.at(call[1]);
    }

    std::shared_ptr<Started> service(const json &call) { return find(services_, call); }

    static Started::Limit limit(const json &call) {
        return call.at(2).is_null() ? std::nullopt : Started::Limit(integer(call[2]));
    }

    static const Record &record() {
        return context->record != nullptr ? *context->record : throw Misuse("the step needs a record");
    }

    static const HeldBatch &batch() {
        return context->batch != nullptr ? *context->batch : throw Misuse("the step needs a batch");
    }

    /// Makes the steps of a rule. Returns false for "break", and throws a HandlerError with the text for "throw".
    bool follow(const json &rule, const Context &inner, const std::string &text) {
        json steps = json::array();
        change([&] {
            ++following_;
            steps = ending_ ? steps : rule.value("do", steps);
        });
        const Context *outer = std::exchange(context, &inner); // a handler may run a loop
        for (const json &call : steps) {
            attempt(call);
        }
        context = outer;
        change([&] { --following_; });
        const json result = rule.value("ret", json(true));
        return result == "throw" ? throw HandlerError(text) : result != "break";
    }

    /// Records the call of a handler, and returns the first rule for the payload that has not been used up.
    json choose_rule(const json &name, json &rules, const Record &record) {
        const json payload = text(record.payload);
        const std::lock_guard guard(mutex_);
        handled_[name].push_back({record.partition, record.offset, payload, record.attempt});
        for (json &rule : rules) {
            if (rule.value("match", payload) == payload && rule.value("times", 1) != 0) {
                if (rule.contains("times")) {
                    rule["times"] = integer(rule["times"]) - 1;
                }
                return rule;
            }
        }
        return json::object();
    }

    /// Takes [operation, name, topic, group, rules, options].
    Job job(const json &call) {
        const json options = call.size() > 5 ? call[5] : json::object();
        Job job{String(call.at(2)).bytes(), String(call.at(3)).bytes(), options, {}, {}, {}, {}, {}};
        const auto body = [this, name = call.at(1), rules = std::make_shared<json>(call.at(4))](
                              const Record &record, const HeldBatch *batch = nullptr) {
            return follow(choose_rule(name, *rules, record), {&record, {}, batch},
                          record.payload + "#" + std::to_string(record.attempt));
        };
        job.handler = body;
        job.batch_handler = [body](const HeldBatch &batch) {
            return std::all_of(batch.records.begin(), batch.records.end(),
                               [&](const Record &record) { return body(record, &batch); });
        };
        if (options.contains("on_error")) {
            job.on_error = [this, rule = options["on_error"]](const Record &record, const std::string &error) {
                follow(rule, {&record, error}, "on_error");
            };
        }
        for (auto [key, callback] : {std::pair("on_assigned", &job.on_assigned), {"on_revoked", &job.on_revoked}}) {
            if (options.contains(key)) {
                *callback = [this, rule = options[key], name = key](const std::vector<std::int32_t> &partitions) {
                    follow(rule, {nullptr, partitions}, name);
                };
            }
        }
        return job;
    }

    json serve(const json &call) {
        const std::shared_ptr<Started> service = adapter::serve(broker_, job(call));
        return change([&] { services_.emplace(call[1], service); });
    }

    json consume(const json &call) {
        adapter::consume(broker_, job(call), [&](const std::function<void()> &stop) {
            change([&] { ending_ ? stop() : static_cast<void>(loops_.emplace(call[1], stop)); });
        });
        return nullptr;
    }

    json run(const json &call) {
        std::vector<std::shared_ptr<Started>> services;
        for (const json &name : call.at(1)) {
            services.push_back(service(json::array({call[0], name})));
        }
        run_services(services);
        return nullptr;
    }

    json progress(const json &call) {
        Span span(true);
        const json description = system_({"describe", call.at(1)}, span);
        for (const json &group : description.at("groups")) {
            if (group.at("name") == call.at(2)) {
                json partitions = json::array();
                for (const json &p : group.at("partitions")) {
                    partitions.push_back({p.at("committed"), p.at("attempts"), p.at("dead_letters")});
                }
                return {{"members", group.at("members").size()}, {"partitions", partitions}};
            }
        }
        throw Misuse("there is no group " + call[2].dump());
    }

    static Record::Reason read_reason(const json &call, std::size_t index) {
        return call.size() > index && !call[index].is_null() ? Record::Reason(String(call[index]).bytes())
                                                             : std::nullopt;
    }

    static json settle(const json &call) {
        return record().settle(outcome(call.at(1)), integer(call.at(2)), read_reason(call, 3));
    }

    static json positions(const json &records) {
        json list = json::array();
        for (const json &record : records) {
            list.push_back({record.at("partition"), record.at("offset")});
        }
        return list;
    }

    static json settle_batch(const json &call) {
        batch().settle(outcome(call.at(1) == "ack" ? "ack" : "fail"), read_reason(call, 2));
        return nullptr;
    }

    static json batch_payloads() {
        json payloads = json::array();
        for (const Record &record : batch().records) {
            payloads.push_back(text(record.payload));
        }
        return payloads;
    }

    json causes(const json &call) {
        Span span(true);
        json list = json::array();
        for (const json &failure : system_({"failures", call.at(1), call.at(2)}, span)) {
            std::string reason = failure.at("reason");
            if (reason.starts_with(handler_error_type)) {
                reason.replace(0, handler_error_type.size(), "threw ");
            }
            const json &record = failure.at("record");
            list.push_back({record.at("partition"), record.at("offset"), reason, failure.at("member")});
        }
        return list;
    }

    json handled(const json &call) {
        const std::lock_guard guard(mutex_);
        std::vector<json> calls = handled_[call.at(1)];
        std::stable_sort(calls.begin(), calls.end(), [](const json &a, const json &b) { return a[0] < b[0]; });
        return calls;
    }

    json until(const json &call) {
        const auto end = std::chrono::steady_clock::now() + wait_timeout;
        while (attempt(call.at(1)) != json{{"ok", call.at(2)}}) {
            std::unique_lock guard(mutex_);
            if (ending_ || std::chrono::steady_clock::now() > end) {
                throw Misuse("waited in vain: " + call.dump());
            }
            changed_.wait_for(guard, std::chrono::milliseconds(1));
        }
        return nullptr;
    }

    json start(const json &call) {
        return change([&] { threads_.emplace_back([this, inner = call.at(1)] { attempt(inner); }); });
    }

    json note(const json &call) {
        const json result = attempt(call.at(2));
        return change([&] { notes_[call[1]].push_back(json::array({call[2].at(0), result})); });
    }

    json notes(const json &call) {
        std::unique_lock guard(mutex_);
        const std::vector<json> &list = notes_[call.at(1)];
        changed_.wait_for(guard, wait_timeout, [&] { return ending_ || list.size() >= call.at(2).get<std::size_t>(); });
        return list;
    }

    const System system_;
    const std::uint64_t broker_;
    Gates gates_;

    std::mutex mutex_; // guards everything below, and the rules of handlers
    std::condition_variable changed_;
    bool ending_ = false;
    int following_ = 0; // calls of follow() that make steps
    std::map<json, std::shared_ptr<Started>> services_;
    std::map<json, std::function<void()>> loops_;
    std::map<json, std::vector<json>> handled_, notes_;
    std::vector<std::thread> threads_;
};

const std::map<std::string, Services::Operation> Services::operations = {
    {"serve", [](Services &s, const json &call) { return s.serve(call); }},
    {"consume", [](Services &s, const json &call) { return s.consume(call); }},
    {"run", [](Services &s, const json &call) { return s.run(call); }},
    {"stop_loop", [](Services &s, const json &call) { return s.find(s.loops_, call)(), json(); }},
    {"stop", [](Services &s, const json &call) { return positions(s.service(call)->stop(limit(call))); }},
    {"late_records", [](Services &s, const json &call) { return s.service(call)->stop(limit(call)); }},
    {"drain", [](Services &s, const json &call) { return s.service(call)->drain(limit(call)), json(); }},
    {"service_idle", [](Services &s, const json &call) { return s.service(call)->wait_idle(limit(call)), json(); }},
    {"service_wait", [](Services &s, const json &call) { return s.service(call)->wait(limit(call)), json(); }},
    {"running", [](Services &s, const json &call) { return json(s.service(call)->running()); }},
    {"close_service", [](Services &s, const json &call) { return s.service(call)->close(), json(); }},
    {"progress", [](Services &s, const json &call) { return s.progress(call); }},
    {"handled", [](Services &s, const json &call) { return s.handled(call); }},
    {"gate", [](Services &s, const json &call) { return s.gates_.gate(call); }},
    {"reached", [](Services &s, const json &call) { return s.gates_.reached(call); }},
    {"open", [](Services &s, const json &call) { return s.gates_.open(call); }},
    {"until", [](Services &s, const json &call) { return s.until(call); }},
    {"start", [](Services &s, const json &call) { return s.start(call); }},
    {"note", [](Services &s, const json &call) { return s.note(call); }},
    {"notes", [](Services &s, const json &call) { return s.notes(call); }},
    {"log", [](Services &, const json &call) { return read_log(call); }},
    {"causes", [](Services &s, const json &call) { return s.causes(call); }},
    {"settle", [](Services &, const json &call) { return settle(call); }},
    {"fail",
     [](Services &, const json &call) { return json(record().settle(outcome("fail"), 0, read_reason(call, 1))); }},
    {"record", [](Services &, const json &) { return record().fields(); }},
    {"header", [](Services &, const json &call) { return record().header(String(call.at(1)).bytes()); }},
    {"settle_batch", [](Services &, const json &call) { return settle_batch(call); }},
    {"batch", [](Services &, const json &) { return batch_payloads(); }},
    {"revoked", [](Services &, const json &) { return json(!record().settle(outcome("keep"), 0, {})); }},
    {"argument", [](Services &, const json &) { return context->argument; }},
};

} // namespace

System with_services(System system, std::uint64_t broker) {
    return [services = std::make_shared<Services>(std::move(system), broker)](const json &call, Span &span) {
        return services->step(call, span);
    };
}

} // namespace adapter
