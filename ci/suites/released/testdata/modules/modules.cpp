// A plugin, or with -DHOST the program that loads it. It compiles with the headers of every release.
//
// The host calls fewer functions than the plugin. So the loader would give the plugin some functions of each module.
#include <eventbroker/event.hpp>
#include <eventbroker/pubsub.hpp>
#if __has_include(<eventbroker/broker.hpp>)
#include <eventbroker/broker.hpp>
#define HAS_LOGGER
#endif
#if __has_include(<eventbroker/batches.hpp>)
#define HAS_WORKERS
#endif

#include <dlfcn.h>

#include <atomic>
#include <cassert>
#include <iostream>
#include <memory>
#include <string>
#include <vector>

using namespace eventbroker;

[[maybe_unused]] static bool kill, signal; // the headers do not include <csignal>

#ifdef HAS_LOGGER
static void drop_line(Logger::Level, std::string_view) {}
#endif

static void use_objects() {
#ifdef HAS_LOGGER
    const Logger logger(drop_line);
#endif
    PubSub pubsub;
    pubsub.create_topic("t");
#ifndef HOST
    pubsub.subscribe("t", "n", [](const Message &) { return true; });
    pubsub.publish("t", "x");
    assert(pubsub.drain() == 1);
    assert(pubsub.unsubscribe("t", "n"));
    pubsub.close();
#endif

#ifdef HAS_WORKERS
    EventBroker broker(10);
    broker.create("t", 1);
    std::atomic<int> handled = 0;
    Service service = broker.serve("t", "g", [&](const HeldRecord &) { ++handled; });
    Records records = broker.consume("t", "loop");
#ifndef HOST
    broker.send("t", "x");
    broker.send("t", "y");
    service.drain();
    service.stop();
    assert(handled == 2);
    assert(records.begin()->payload == "x");
    assert(records.batches(1).begin()->size() == 1);
    records.stop();
#endif
#endif
}

// Both modules instantiate the same templates of the standard library.
static void use_containers() {
#ifdef HAS_LOGGER
    const auto logger = std::make_unique<Logger>(drop_line);
#endif
    const auto pubsub = std::make_unique<PubSub>();
    pubsub->create_topic("t");
    pubsub->subscribe("t", "n", [](const Message &) { return true; });
    pubsub->publish("t", "x");
    assert(pubsub->drain() == 1);
#ifdef HAS_WORKERS
    EventBroker broker(10);
    broker.create("t", 1);
    std::vector<Service> services;
    for (const char *group : {"a", "b", "c"}) {
        services.push_back(broker.serve("t", group, [](const HeldRecord &) {}));
    }
    broker.send_many("t", {{"x", "k", {{"n", "v"}}}, {"y", "k"}});
    services.back().drain();
    assert(!broker.groups("t").empty());
#endif
}

static void run_scene(const std::string &scene) {
    if (scene == "objects") {
        use_objects();
    } else if (scene == "containers") {
        use_containers();
    } else {
        EventBroker broker(1);
        broker.close();
        broker.create("t", 1);
    }
}

#ifdef HOST

// The arguments are the path of the plugin, and the scene.
int main(int, char **arguments) {
    void *plugin = dlopen(arguments[1], RTLD_NOW);
    assert(plugin != nullptr);
    const auto run_in_plugin = reinterpret_cast<void (*)(const char *)>(dlsym(plugin, "run_in_plugin"));
    const std::string scene = arguments[2];
    try {
        if (scene == "error") {
            run_in_plugin("error");
#ifdef HAS_LOGGER
        } else if (scene == "two-loggers") {
            const Logger logger(drop_line);
            run_in_plugin("objects");
#endif
        } else {
            run_scene(scene);
            run_in_plugin(scene.c_str());
            run_scene(scene);
        }
        std::cout << "ok\n";
    } catch (const closed_error &) {
        std::cout << "closed\n";
    } catch (const std::invalid_argument &error) {
        std::cout << error.what() << '\n';
    }
}

#else

extern "C" [[gnu::visibility("default")]] void run_in_plugin(const char *scene) { run_scene(scene); }

#ifdef HAS_LOGGER
// Never runs. It instantiates the templates, so that the test of the symbols sees them.
void serve_all(Broker &broker, const std::vector<Service> &services) {
    run(broker.serve("t", "g", [](const HeldRecord &) {}));
    run(services);
}
#endif

#endif
