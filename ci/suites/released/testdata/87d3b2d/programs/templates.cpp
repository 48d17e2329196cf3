#include <eventbroker/broker.hpp>

#include <iostream>
#include <string>
#include <vector>

using Headers = std::vector<eventbroker::Header>;

struct Trace {
    operator Headers() const { return {{"trace", "abc"}}; }
};

// Uses the templates that 87d3b2d has added: the headers take whatever converts to a vector, and a vector's range.
int main() {
    const Headers want = Trace();
    const eventbroker::ProducerRecord record("a book", "ann", Trace());
    const eventbroker::ProducerRecord copy(std::string("a pen"), "bob", {want.begin(), want.end()});
    eventbroker::SendOptions options;
    options.headers = Trace();
    eventbroker::Broker::SendOptions named;
    named.headers = Trace();
    if (record.headers == want && copy.headers == want && options.headers == want && named.headers == want) {
        std::cout << "ok\n";
    }
}
