// A publisher or a worker, as program_test.go describes.
#include <eventbroker/event.hpp>

#include <cstdio>
#include <cstdlib>
#include <stdexcept>
#include <string>

namespace {

std::string name;
int prefetch = 0;

void report(const std::string &text) {
    const std::string line = name + " " + text + "\n";
    if (std::fputs(line.c_str(), stdout) < 0 || std::fflush(stdout) != 0) {
        std::abort();
    }
}

std::string payload(const std::string &key, int n) {
    const std::string word = std::to_string(n) + " " + key + " ";
    std::string text;
    for (int words = n % 64 == 0 ? 3000 : 1 + n % 20; words > 0; --words) {
        text += word;
    }
    return text;
}

void handle(const eventbroker::HeldRecord &record) {
    const std::string key = record.attributes.key();
    const int n = std::stoi(record.payload);
    if (record.payload != payload(key, n)) {
        throw std::runtime_error(name + " got a wrong payload");
    }
    report("took " + key + " " + std::to_string(n));
    const bool rejects = n % 16 == 2 && n < 100;
    if (!rejects && prefetch > 0) {
        return;
    }
    if (!(rejects ? record.reject_because("rejected") : record.ack())) {
        throw std::runtime_error(name + " could not settle");
    }
    report("settled " + key + " " + std::to_string(n));
}

[[noreturn]] void publish(eventbroker::EventBroker &broker) {
    eventbroker::SendOptions options;
    options.timeout.reset();
    report("ready");
    for (int n = 1;; ++n) {
        for (const std::string &key : {name + "x", name + "y", name + "z"}) {
            options.key = key;
            broker.send("t", payload(key, n), options);
            report("sent " + key + " " + std::to_string(n));
        }
    }
}

} // namespace

int main(int, char **argv) {
    name = argv[2];
    prefetch = std::stoi(argv[6]);
    const std::string role = argv[3];
    eventbroker::AtOptions file;
    file.sync = std::string(argv[4]) == "true";
    file.sync_sends = std::string(argv[4]) != "false";
    auto broker = eventbroker::EventBroker::at(argv[1], file);
    if (role == "publisher") {
        publish(broker);
    }
    eventbroker::ServeOptions options;
    options.workers = 3;
    options.member = name;
    options.max_attempts = std::stoi(argv[5]);
    options.prefetch = prefetch;
    eventbroker::Service service = broker.serve("t", role, handle, options);
    report("ready");
    service.wait();
}
