#include <eventbroker/broker.hpp>

#include <filesystem>
#include <iostream>
#include <set>
#include <string>
#include <vector>

// Uses the public templates that de0ffbc has added. This function only has to compile.
void back_up(const std::filesystem::path &file, const std::filesystem::path &copy) {
    eventbroker::Broker::at(file).backup(copy);
    eventbroker::Broker::at(file, eventbroker::Broker::Options{}).backup(copy);
}

// This function only has to compile, too.
void serve_both(eventbroker::Broker &broker) {
    const auto handle = [](const eventbroker::HeldRecord &) {};
    const eventbroker::Service audit = broker.serve("orders", "audit", handle);
    const eventbroker::Service billing = broker.serve("orders", "billing", handle, eventbroker::Broker::ServeOptions{});
}

int main() {
    auto broker = eventbroker::Broker::at("memory:");
    const std::vector<std::string> groups{"audit", "billing"};
    broker.create("orders", groups);
    broker.create("mails", std::set<std::string>(groups.begin(), groups.end()), 2);
    if (broker.groups("orders") == groups && broker.groups("mails") == groups) {
        std::cout << "ok\n";
    }
}
