// cpp_message.cpp - eventbroker::MessageBroker.
#include "cpp_method.hpp"

#include <eventbroker/message.hpp>

namespace eventbroker {

static void to_json(adapter::json &value, const Delivery &d) {
    value = {{"topic", adapter::text(d.topic)},
             {"offset", d.offset},
             {"payload", adapter::text(d.payload)},
             {"attempt", d.attempt}};
}

} // namespace eventbroker

namespace adapter {

struct MessageTarget : eventbroker::MessageBroker {
    explicit MessageTarget(const json &arguments)
        : MessageBroker(arguments.size() == 1 ? MessageBroker(integer(arguments[0]))
                                              : MessageBroker(integer(arguments.at(0)), broker_limits(arguments))) {}
};

static const Operations<MessageTarget> message_operations = {
    {"create_topic", method(&MessageTarget::create_topic)},
    {"publish", method(&MessageTarget::publish)},
    {"poll", method(&MessageTarget::poll)},
    {"ack", method(&MessageTarget::ack)},
    {"nack", method(&MessageTarget::nack)},
    {"dead_letters", method(&MessageTarget::dead_letters)},
};

const Construct message = system(message_operations);

} // namespace adapter
