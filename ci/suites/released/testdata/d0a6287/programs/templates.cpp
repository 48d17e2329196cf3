#include <eventbroker/event.hpp>

#include <iostream>
#include <set>
#include <string>
#include <vector>

// Uses the public templates that d0a6287 has added. This function only has to compile.
void run_all(const eventbroker::Service &service, const std::vector<eventbroker::Service> &services) {
    eventbroker::run(service, service);
    eventbroker::run(services);
}

int main() {
    auto broker = eventbroker::EventBroker::at("memory:");
    const std::vector<std::string> groups{"audit", "billing"};
    broker.create_with("orders", groups);
    broker.create_with("mails", std::set<std::string>(groups.begin(), groups.end()), 2);
    if (broker.groups("orders") == groups && broker.groups("mails") == groups) {
        std::cout << "ok\n";
    }
}
