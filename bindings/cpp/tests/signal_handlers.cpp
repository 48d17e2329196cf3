// A program with ordinary signal handlers, which lack SA_ONSTACK. It must not crash, and its handlers must run.
//
//     signal_handlers RUNS
//
// Each run is a new process. The runs take turns with the signal, and with the moment at which it gets its handler.
#include <eventbroker/broker.hpp>

#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <string>
#include <thread>

namespace {

using namespace std::chrono_literals;

enum Moment { before_the_first_call, after_the_first_call, while_serving, moment_count };

constexpr int signals[] = {SIGCHLD, SIGALRM, SIGUSR1};
constexpr int signal_count = 3;
constexpr int records = 300;

std::atomic<int> handled{0};

// Needs much stack. It installs itself again, as older programs do, which removes a flag that was added meanwhile.
void handle(int number) {
    volatile char frame[24 << 10];
    for (volatile char &byte : frame) {
        byte = 1;
    }
    std::signal(number, handle);
    ++handled;
}

// The calling thread blocks the signal, so that the system chooses one of the threads that work.
void send_signals(int number, const std::atomic<bool> &done) {
    sigset_t blocked;
    sigemptyset(&blocked);
    sigaddset(&blocked, number);
    pthread_sigmask(SIG_BLOCK, &blocked, nullptr);
    const auto deadline = std::chrono::steady_clock::now() + 60s;
    while (!done) {
        if (std::chrono::steady_clock::now() > deadline) {
            std::abort(); // overwritten memory can also make the process hang
        }
        kill(getpid(), number);
        std::this_thread::sleep_for(100us);
    }
}

// Makes Go collect garbage, which is when it would shrink the stacks of the waiting workers.
void make_garbage() {
    auto broker = eventbroker::Broker::at("memory:");
    const std::string payload(500'000, 'x');
    for (int i = 0; i < 100; ++i) {
        broker.create("garbage", {"g"});
        broker.send("garbage", payload);
        broker.delete_topic("garbage");
    }
}

int work(int run) {
    const int number = signals[run % signal_count];
    const auto install_at = [&](Moment moment) {
        if (run / signal_count % moment_count == moment) {
            std::signal(number, handle);
        }
    };
    const auto folder = std::filesystem::temp_directory_path() / ("signal-handlers-" + std::to_string(getpid()));
    std::filesystem::create_directory(folder);

    install_at(before_the_first_call);
    auto broker = eventbroker::Broker::at(folder / "jobs.db");
    broker.create("jobs", {"workers"});
    install_at(after_the_first_call);
    std::atomic<int> jobs{0};
    const auto do_job = [&](const eventbroker::HeldRecord &) {
        if (++jobs % 50 == 0 && std::system("true") != 0) {
            std::abort();
        }
    };
    eventbroker::Broker::ServeOptions options;
    options.workers = 10;
    auto service = broker.serve("jobs", "workers", do_job, options);
    make_garbage();
    install_at(while_serving);

    std::atomic<bool> done{false};
    std::thread sender([&] {
        for (int sent = 0; sent < records || handled < 100; ++sent) {
            broker.send("jobs", "a job");
        }
        service.drain();
        done = true;
    });
    send_signals(number, done);
    sender.join();
    broker.close();
    std::filesystem::remove_all(folder);
    return jobs >= records ? 0 : 1;
}

bool passes(char *program, int run) {
    std::string flag = "--run";
    std::string number = std::to_string(run);
    char *const arguments[] = {program, flag.data(), number.data(), nullptr};
    pid_t child = 0;
    int status = 0;
    if (posix_spawn(&child, program, nullptr, nullptr, arguments, environ) != 0) {
        return false;
    }
    return waitpid(child, &status, 0) == child && status == 0;
}

} // namespace

int main(int count, char **arguments) {
    if (count == 3) {
        return work(std::stoi(arguments[2]));
    }
    const int runs = count == 2 ? std::stoi(arguments[1]) : signal_count * moment_count;
    int failures = 0;
    for (int run = 0; run < runs; ++run) {
        if (!passes(arguments[0], run)) {
            std::cout << "run " << run << " has failed" << std::endl;
            ++failures;
        }
    }
    std::cout << failures << " of " << runs << " runs have failed" << std::endl;
    return failures == 0 ? 0 : 1;
}
