// protocol.cpp - reads a case per line from standard input, runs it and writes a line with its results.
#include "adapter.hpp"
#include "features.hpp"
#include "system.hpp"

#include <eventbroker.h>
#include <eventbroker/logger.hpp>
#include <eventbroker/system.hpp>

#include <atomic>
#include <condition_variable>
#include <cstdio>
#include <iostream>
#include <mutex>
#include <optional>
#include <thread>
#include <typeinfo>
#include <vector>

namespace adapter {
namespace {

std::mutex log_mutex; // guards log_entries
std::condition_variable log_changed;
std::vector<std::string> log_entries; // of the current case

/// Waits until log_entries has all entries of the library's queue. On the Logger's thread, it returns at once.
void flush_log() { eb_write_log(nullptr, std::chrono::milliseconds(wait_timeout).count()); }

using Systems = std::map<std::string, Construct>;

json hello(const std::string &surface, const Systems &systems) {
    json names = json::array();
    for (const auto &[name, construct] : systems) {
        names.push_back(name);
    }
    const std::int64_t version = eb_abi_version();
    return {{"protocol", 1},
            {"surface", surface},
            {"implementation",
             "libeventbroker, interface " + std::to_string(version / 65536) + "." + std::to_string(version % 65536)},
            {"runtime", std::string("C++23, compiler ") + compiler},
            {"systems", names},
            {"features", features},
            {"errors", error_names}};
}

json result(const System &system, const json &call, bool concurrently) {
    Span span(concurrently);
    const std::int64_t begin = Span::now();
    json result;
    try {
        result = {{"ok", system(call, span)}};
    } catch (const std::exception &error) {
        result = failure(error);
    }
    if (concurrently) {
        result["at"] = {span.begin == 0 ? begin : span.begin, span.end == 0 ? Span::now() : span.end};
    }
    return result;
}

/// Lets threads start at the same time. They do not sleep, because a condition variable would wake them in turn.
class Barrier {
  public:
    explicit Barrier(std::size_t threads) : threads_(threads) {}

    void wait() {
        ++arrived_;
        while (arrived_ < threads_) {
            std::this_thread::yield();
        }
    }

  private:
    const std::size_t threads_;
    std::atomic<std::size_t> arrived_{0};
};

/// Performs lists of calls one after the other, or at the same time on one thread each. Returns their results.
json run(const System &system, const json &lists, bool concurrently) {
    std::vector<json> results(lists.size(), json::array());
    Barrier barrier(concurrently ? lists.size() : 1);
    const auto work = [&](std::size_t i) {
        barrier.wait();
        for (const json &call : lists[i]) {
            results[i].push_back(result(system, call, concurrently));
            if (concurrently) {
                std::this_thread::yield(); // otherwise the first threads finish before the last ones start
            }
        }
    };
    std::vector<std::thread> threads;
    for (std::size_t i = 0; i < lists.size(); ++i) {
        if (concurrently) {
            threads.emplace_back(work, i);
        } else {
            work(i);
        }
    }
    for (std::thread &thread : threads) {
        thread.join();
    }
    return results;
}

/// Returns how many calls have overlapped. Only a library with the build tag ebtest counts them.
std::optional<std::int64_t> overlap() {
    const auto count = find_function("eb_test_overlap");
    return count == nullptr ? std::nullopt : std::optional(count());
}

/// Runs the list "before", and then the other lists at the same time.
void run_concurrently(const System &system, const json &request, json &reply) {
    if (request.contains("before")) {
        reply["results"] = run(system, json::array({request["before"]}), false);
    }
    const auto already = overlap();
    for (const json &results : run(system, request.at("threads"), true)) {
        reply["results"].push_back(results);
    }
    if (already) {
        reply["overlap"] = *overlap() - *already;
    }
}

json run_case(const Systems &systems, const json &request) {
    json reply = {{"id", request.at("id")}, {"results", json::array()}};
    flush_log();
    {
        const std::lock_guard guard(log_mutex);
        log_entries.clear();
    }
    try {
        const System system = systems.at(request.at("system"))(request.at("new"));
        if (request.value("record", false)) {
            run_concurrently(system, request, reply);
        } else {
            reply["results"] = run(system, request.at("threads"), false);
        }
    } catch (const std::exception &error) {
        reply["new"] = failure(error);
    }
    return reply;
}

/// Reads a line of any length, and reports whether there was one. std::cin would lock stdin for each character.
bool read_line(std::string &line) {
    line.clear();
    char part[4096];
    while (std::fgets(part, sizeof part, stdin) != nullptr) {
        line += part;
        if (!line.empty() && line.back() == '\n') {
            break;
        }
    }
    return !line.empty();
}

} // namespace

json failure(const std::exception &error) {
    if (const auto *named = dynamic_cast<const NamedError *>(&error)) {
        return {{"error", named->name}, {"message", error.what()}};
    }
    return {{"error", eventbroker::detail::TypeName(typeid(error)).text()}, {"message", error.what()}};
}

void add_to_log(std::string entry) {
    flush_log(); // keeps the order
    const std::lock_guard guard(log_mutex);
    log_entries.push_back(std::move(entry));
    log_changed.notify_all();
}

json read_log(const json &call) {
    std::unique_lock guard(log_mutex);
    log_changed.wait_for(guard, wait_timeout, [&] { return log_entries.size() >= call.at(1).get<std::size_t>(); });
    guard.unlock();
    flush_log(); // for entries that the case does not expect
    guard.lock();
    return log_entries;
}

} // namespace adapter

int main(int argc, char **argv) {
    const bool handles = argc == 2 && argv[1] == std::string("--handles");
    if (argc != 1 && !handles) {
        std::cerr << "usage: " << argv[0] << " [--handles]\n";
        return 2;
    }
    using namespace adapter;
    use_binary_streams();
    const eventbroker::Logger logger([](auto, std::string_view entry) { add_to_log(std::string(entry)); });
    const Systems systems =
        handles ? Systems{{"event", event_by_handle}}
                : Systems{{"event", event}, {"message", message}, {"pubsub", pubsub}, {"assign", assign}};
    const json greeting = {{"hello", hello(surface_name + (handles ? "-handles" : ""), systems)}};
    std::string line;
    while (read_line(line)) {
        try {
            const json request = json::parse(line);
            const json reply = request.contains("hello") ? greeting : run_case(systems, request);
            std::cout << reply.dump(-1, ' ', false, json::error_handler_t::replace) << std::endl;
        } catch (const std::exception &error) {
            std::cerr << argv[0] << ": " << error.what() << '\n';
            return 1;
        }
    }
    return 0;
}
