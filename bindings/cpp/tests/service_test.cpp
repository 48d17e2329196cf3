// Services of EventBroker::serve: threads, exceptions and destructors. The corpus has the rules of all languages.
#include "options.hpp"
#include "seen.hpp"
#include "system.hpp"
#include "throws.hpp"

#include <eventbroker/event.hpp>

#include <algorithm>
#include <atomic>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <optional>

namespace {

using eventbroker::EventBroker;
using eventbroker::HeldRecord;
using eventbroker::ServeOptions;
using eventbroker::Service;

/// Options for handlers that fail on purpose.
ServeOptions quiet(std::int64_t workers = 1, std::int64_t max_attempts = 3) {
    ServeOptions options = without_backoff(workers, max_attempts);
    options.on_error = [](const HeldRecord &, const std::exception_ptr &) {};
    return options;
}

void ignore(const HeldRecord &) {}

EventBroker with_records(int partitions) {
    EventBroker broker(1000);
    broker.create("t", partitions);
    for (int p = 0; p < partitions; ++p) {
        EXPECT_EQ(broker.publish("t", p, std::to_string(p)), 0);
    }
    return broker;
}

TEST(Service, DrainThrowsWhyTheServiceHasFailed) {
    EventBroker broker = with_records(1);
    ServeOptions options = quiet();
    options.member = "m";
    const auto leave = [&](const HeldRecord &) { EXPECT_TRUE(broker.leave("t", "g", "m")); };
    Service service = broker.serve("t", "g", leave, options);
    EXPECT_THROW(service.drain(), std::invalid_argument);
    EXPECT_TRUE(service.stop().empty());
}

TEST(Service, DrainThrowsIfRecordsAreLeft) {
    EventBroker broker = with_records(1);
    Service service = broker.serve("t", "g", [](const HeldRecord &record) { record.retry_because(1h, "later"); });
    static_assert(std::is_void_v<decltype(service.drain())>);
    EXPECT_THROW(service.drain(1ms), eventbroker::timed_out_error);
    EXPECT_FALSE(service.running());
}

TEST(Service, TakesAnyCallableWithoutAResult) {
    static std::string seen;
    seen.clear();
    const auto handle = [](auto handler) {
        EventBroker broker = with_records(1);
        broker.serve("t", "g", std::move(handler)).drain();
    };
    handle([](const auto &record) { seen += "generic" + record.payload; });
    handle(+[](const HeldRecord &) { seen += " pointer"; });
    handle([text = std::make_unique<std::string>(" moved")](const HeldRecord &) mutable { seen += *text; });
    handle(std::function<void(const HeldRecord &)>([](const auto &) { seen += " function"; }));
    handle(eventbroker::RecordHandler([](const auto &) { seen += " kept"; }));
    EXPECT_EQ(seen, "generic0 pointer moved function kept");
}

struct BillingError : std::runtime_error, std::nested_exception {
    using std::runtime_error::runtime_error;
};

/// Throws a chain of this many wrappers around the root.
void throw_chain(int wrappers, const std::string &text) {
    if (wrappers == 0) {
        throw std::out_of_range("price");
    }
    try {
        throw_chain(wrappers - 1, "middle");
    } catch (...) {
        std::throw_with_nested(std::runtime_error(text));
    }
}

TEST(Service, AReasonHasTheRootOfNestedExceptions) {
    const auto text_after_type = [](auto code) {
        EventBroker broker = with_records(1);
        const auto handler = [&](const HeldRecord &) { code(); };
        const Service service = broker.serve("t", "g", handler, quiet(1, 1));
        broker.wait_idle("t", "g");
        const std::string reason = broker.failures("t", "g").at(0).reason;
        return reason.substr(reason.find(": ") + 2);
    };
    EXPECT_EQ(text_after_type([] { throw_chain(2, "outer"); }), "outer; caused by std::out_of_range: price");
    EXPECT_EQ(text_after_type([] { throw BillingError("nothing is nested"); }), "nothing is nested");
    const std::string cut = text_after_type([] { throw_chain(1, std::string(9999, 'x')); });
    EXPECT_EQ(cut.substr(cut.find_first_not_of('x')), "...; caused by std::out_of_range: price");
}

TEST(Service, SettlesTheRecordAsTheHandlerEnds) {
    EventBroker broker = with_records(4);
    std::mutex mutex;
    std::vector<std::string> errors;
    ServeOptions options = quiet(2, 2);
    options.on_error = [&](const HeldRecord &record, const std::exception_ptr &error) {
        const std::lock_guard guard(mutex); // end_thread unlocks it
        errors.push_back(record.payload + " " + std::to_string(record.attempt) + " " +
                         eventbroker::detail::Reason(error).text().string());
        if (record.payload != "2") {
            end_thread();
        }
    };
    const auto handler = [](const HeldRecord &record) {
        if (record.payload == "1") {
            throw std::runtime_error("always");
        }
        if (record.payload == "2" && record.attempt == 1) {
            throw 17;
        }
        if (record.payload == "3" && record.attempt == 1) {
            end_thread();
        }
    };
    {
        const Service service = broker.serve("t", "g", handler, options);
        broker.wait_idle("t", "g");
    }
    std::sort(errors.begin(), errors.end());
    EXPECT_EQ(errors, (std::vector<std::string>{"1 1 std::runtime_error: always", "1 2 std::runtime_error: always",
                                                "2 1 " TYPE_OF_INT ": unknown exception",
                                                "3 1 std::runtime_error: the handler ended its thread"}));
    const auto failures = broker.failures("t", "g");
    ASSERT_EQ(failures.size(), 1U);
    EXPECT_EQ(failures[0].record.payload, "1");
    EXPECT_EQ(failures[0].reason, "std::runtime_error: always");
    EXPECT_TRUE(broker.describe("t").groups.at(0).members.empty());
}

TEST(Service, CountsAFailureWithoutAText) {
    struct Nameless : std::exception {
        const char *what() const noexcept override { return nullptr; }
    };
    EventBroker broker = with_records(1);
    broker.serve("t", "g", [](const HeldRecord &) { throw Nameless(); }, without_backoff(1, 2)).drain();
    EXPECT_EQ(broker.failures("t", "g").at(0).record.attempt, 2);
}

TEST(Service, GoesOnIfACallbackEndsItsThread) {
    SKIP_IF(no_thread_exit);
    EventBroker broker = with_records(1);
    Event assigned;
    std::atomic<int> revoked{0};
    ServeOptions options;
    options.on_assigned = [&](const auto &) {
        assigned.set();
        end_thread();
    };
    options.on_revoked = [&](const auto &) {
        ++revoked;
        end_thread();
    };
    Service service = broker.serve("t", "g", ignore, options);
    assigned.wait();
    service.close();
    EXPECT_EQ(revoked, 1);
}

TEST(Service, StopsInACallbackWithoutWaitingForTheHandlers) {
    EventBroker broker = with_records(1);
    Event created, began, stopped;
    std::optional<Service> service;
    ServeOptions options;
    options.on_assigned = [&](const auto &) {
        created.wait(), began.wait();
        EXPECT_TRUE(service->stop().empty());
        stopped.set();
    };
    service = broker.serve("t", "g", [&](const HeldRecord &) { began.set(), stopped.wait(); }, options);
    created.set();
    service->wait(hang_limit);
    EXPECT_NO_THROW(broker.wait_idle("t", "g", 0ms));
}

TEST(Service, LateRecordsOutliveIt) {
    EventBroker broker(1);
    broker.create("t", 2);
    broker.send("t", "a", {.key = "key", .partition = 0});
    broker.send("t", "bb", {.headers = {{"name", "value"}}, .partition = 1});
    std::vector<HeldRecord> late;
    {
        Event go_on;
        std::atomic<int> inside{0};
        Service service = broker.serve("t", "g", [&](const HeldRecord &) { ++inside, go_on.wait(); }, {2});
        EXPECT_TRUE(eventually([&] { return inside == 2; }));
        late = service.stop(0ms);
        go_on.set();
    }
    ASSERT_EQ(late.size(), 2U);
    EXPECT_EQ(late[0].topic + late[0].payload + late[0].attributes.key(), "takey");
    EXPECT_EQ(late[1].payload + late[1].attributes.header("name"), "bbvalue");
    EXPECT_FALSE(late[0].ack());
    EXPECT_TRUE(late[1].revoked());
}

TEST(Service, DestructorWaitsForLateHandlers) {
    EventBroker broker = with_records(1);
    Event began;
    const auto ended = std::make_shared<std::atomic<bool>>(false);
    {
        Service service = broker.serve("t", "g", [&began, ended](const HeldRecord &) {
            began.set();
            std::this_thread::sleep_for(50ms); // longer than the destructor takes if it does not wait
            *ended = true;
        });
        began.wait();
        EXPECT_EQ(service.stop(0ms).size(), 1U);
    }
    EXPECT_TRUE(*ended);
    EXPECT_EQ(ended.use_count(), 1) << "a thread still has the handler";
}

TEST(Service, OverdueHandlersOutliveItAndTheBroker) {
    struct Shared {
        Event go_on;
        std::atomic<int> inside{0};
    };
    const auto shared = std::make_shared<Shared>();
    {
        EventBroker broker = with_records(4);
        ServeOptions options = quiet(2, 1);
        options.handler_timeout = 1ms;
        const Service service = broker.serve(
            "t", "g",
            [shared](const HeldRecord &record) {
                ++shared->inside;
                shared->go_on.wait();
                EXPECT_EQ(record.payload, std::to_string(record.partition));
                EXPECT_FALSE(record.ack());
                if (record.partition == 1) {
                    throw std::runtime_error("too late");
                }
                if (record.partition > 1) {
                    end_thread();
                }
            },
            options);
        broker.wait_idle("t", "g", hang_limit);
        EXPECT_TRUE(eventually([&] { return shared->inside == 4; }));
    }
    EXPECT_EQ(shared.use_count(), 2) << "the running handler was destroyed";
    shared->go_on.set();
    EXPECT_TRUE(eventually([&] { return shared.use_count() == 1; })) << "a thread has not ended";
}

TEST(Service, DestructorInAHandlerWaitsForTheOthersUntilTheyAreOverdue) {
    for (const bool hangs : {false, true}) {
        EventBroker broker = with_records(2);
        Event created, began, destroyed;
        std::atomic<bool> ended{false};
        std::optional<Service> service;
        ServeOptions options = quiet(2, 1);
        options.handler_timeout = hangs ? 100ms : 0ms;
        service = broker.serve(
            "t", "g",
            [&](const HeldRecord &record) {
                if (record.partition == 0) {
                    created.wait(), began.wait();
                    service.reset();
                    EXPECT_NE(ended, hangs);
                    destroyed.set();
                } else {
                    began.set();
                    hangs ? destroyed.wait() : std::this_thread::sleep_for(50ms);
                    ended = true;
                }
            },
            options);
        created.set();
        destroyed.wait();
        EXPECT_TRUE(eventually([&] { return ended.load(); }));
    }
}

TEST(Service, EndsIfAHandlerOrACallbackDestroysIt) {
    for (const std::string who : {"handler", "on_error", "on_assigned", "on_revoked"}) {
        EventBroker broker = with_records(1);
        Event created;
        Event destroyed;
        std::optional<Service> service;
        const auto destroy_in = [&, who](const char *place) {
            if (who == place) {
                created.wait();
                service.reset();
                destroyed.set();
            }
        };
        ServeOptions options = without_backoff(2, 1);
        options.member = "m";
        options.on_error = [=](const auto &, const auto &) { destroy_in("on_error"); };
        options.on_assigned = [=](const auto &) { destroy_in("on_assigned"); };
        options.on_revoked = [=](const auto &) { destroy_in("on_revoked"); };
        service = broker.serve("t", "g", [=](const HeldRecord &) { destroy_in("handler"), throw 17; }, options);
        if (who == "on_revoked") {
            service->stop(0ms);
        }
        created.set();
        destroyed.wait();
        EXPECT_TRUE(broker.describe("t").groups.at(0).members.empty()) << who;
    }
}

TEST(Service, EndsIfAHandlerThatItWaitsForDestroysIt) {
    EventBroker broker = with_records(1);
    Event created;
    Event began;
    std::optional<Service> first, second;
    first = broker.serve("t", "g", [&](const HeldRecord &) {
        created.wait();
        began.wait();
        second->stop();
    });
    second = broker.serve("t", "h", [&](const HeldRecord &) {
        began.set();
        created.wait();
        EXPECT_TRUE(eventually([&] { return !second->running(); }));
        first.reset();
    });
    created.set();
    second->wait(hang_limit);
    broker.wait_idle("t", "g", hang_limit); // the handler of the destroyed service still counts
}

TEST(Service, WaitIdleThrowsTheExceptionOfTheHandler) {
    EventBroker broker = with_records(1);
    // It outlives the workers, because ThreadSanitizer cannot see libstdc++ count the references to an exception.
    const std::exception_ptr error = std::make_exception_ptr(std::domain_error("no route"));
    Service service = broker.serve("t", "g", [&](const HeldRecord &) { std::rethrow_exception(error); }, quiet());
    EXPECT_EQ(thrown<std::domain_error>([&] { service.wait_idle(hang_limit); }), "no route");
}

TEST(Service, HasEndedAfterAMove) {
    EventBroker broker = with_records(1);
    Service moved = broker.serve("t", "g", ignore);
    const Service service = std::move(moved);
    moved.close();
    moved.wait();
    EXPECT_FALSE(moved.running());
    EXPECT_THROW(moved.wait_idle(), eventbroker::closed_error);
    EXPECT_TRUE(service.running());
}

/// Expects that the program ends with the code 0, and that all its output matches the pattern.
void expect_output(void (*program)(), const char *pattern) {
    GTEST_FLAG_SET(death_test_style, "threadsafe"); // with exec(), because the library does not survive a fork
    EXPECT_EXIT(program(), testing::ExitedWithCode(0), pattern);
}

constexpr const char *two_unhandled = "^eventbroker: records were not handled: records=2 groups=t/g\n$";

TEST(Exit, ReportsTheRecordsOfOpenBrokers) {
    expect_output(
        [] {
            EventBroker broker = with_records(2);
            (void)broker.consume("t", "g");
            std::exit(0);
        },
        two_unhandled);
}

std::optional<EventBroker> static_broker;
std::optional<Service> static_service;

TEST(Exit, ReportsOnceIfAHandlerCallsIt) {
    expect_output(
        [] {
            Event created;
            static_broker = with_records(2);
            static_service = static_broker->serve("t", "g", [&](const HeldRecord &) { created.wait(), std::exit(0); });
            created.set();
            std::this_thread::sleep_for(hang_limit);
        },
        two_unhandled);
}

/// Handles the records of its broker when it is destroyed, but leaves the broker open.
struct HandlesAtExit {
    ~HandlesAtExit() {
        if (broker != nullptr) {
            broker->serve("t", "g", ignore).drain();
            std::cerr << "handled";
        }
    }

    EventBroker *broker = nullptr;
} handles_at_exit;

TEST(Exit, ReportsAfterTheDestructorsOfStaticObjects) {
    expect_output(
        [] {
            EventBroker broker = with_records(2);
            (void)broker.consume("t", "g");
            handles_at_exit.broker = &broker;
            std::exit(0);
        },
        "^handled$");
}

TEST(Service, LeavesALaterMemberOfItsNameAlone) {
    EventBroker broker = with_records(1);
    const auto replace = [&](const HeldRecord &) {
        broker.leave("t", "g", "m");
        broker.join("t", "g", "m");
    };
    ServeOptions options;
    options.member = "m";
    EXPECT_TRUE(refuses("member", [&] { broker.serve("t", "g", replace, options).wait_idle(hang_limit); }));
    EXPECT_EQ(broker.poll("t", "g", "m", 1).size(), 1U);
}

TEST(Service, TakesBatchesOf64ByDefault) {
    EventBroker broker = EventBroker::at("memory:");
    broker.create("t", {"g"});
    for (int key = 0; key < 70; ++key) {
        broker.send("t", "a", {std::to_string(key)});
    }
    std::vector<std::size_t> sizes;
    broker.serve_batches("t", "g", [&](const eventbroker::Batch &batch) { sizes.push_back(batch.size()); }).drain();
    EXPECT_EQ(sizes, (std::vector<std::size_t>{64, 6}));
}

TEST(Service, RetriesTheRecordsOfABatchWhoseHandlerEndsItsThread) {
    SKIP_IF(no_thread_exit);
    EventBroker broker = with_records(2);
    std::vector<std::size_t> sizes;
    const auto handler = [&](const eventbroker::Batch &batch) {
        sizes.push_back(batch.size());
        if (batch.size() > 1) {
            end_thread();
        }
    };
    broker.serve_batches("t", "g", handler, quiet()).drain();
    EXPECT_EQ(sizes, (std::vector<std::size_t>{2, 1, 1}));
}

TEST(Service, RefusesWrongOptions) {
    EventBroker broker = with_records(1);
    EXPECT_TRUE(refuses("workers", [&] { (void)broker.serve("t", "g", ignore, {0}); }));
    EXPECT_TRUE(refuses("group", [&] { (void)broker.serve("t", nullptr, ignore); }));
    EXPECT_TRUE(refuses("handler", [&] { (void)broker.serve("t", "g", nullptr); }));
    EXPECT_TRUE(refuses("handler", [&] { (void)broker.serve("t", "g", decltype (&ignore)()); }));
    EXPECT_TRUE(refuses("handler", [&] { (void)broker.serve("t", "g", std::function<void(const HeldRecord &)>()); }));
    EXPECT_TRUE(refuses("handler", [&] { (void)broker.serve_batches("t", "g", nullptr); }));
    EXPECT_TRUE(broker.groups("t").empty()) << "a member has joined";
    EXPECT_TRUE(refuses("timeout", [&] { broker.serve("t", "g", ignore).stop(-1ms); }));
}

} // namespace
