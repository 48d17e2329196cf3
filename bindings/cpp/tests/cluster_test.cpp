// Brokers in a cluster, with a real server and replica: ci/test 'Cluster: bindings'.
#include "seen.hpp"
#include "throws.hpp"

#include <eventbroker/event.hpp>
#include <eventbroker/message.hpp>

#include <fcntl.h>
#include <netinet/in.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <future>
#include <sstream>

using namespace eventbroker;

namespace {

/// Starts the program that an environment variable names. It ends with this process at the latest.
template <typename... Arguments>
pid_t start(const char *variable, Arguments... arguments) {
    const char *program = std::getenv(variable);
    if (program == nullptr) {
        throw std::runtime_error(std::string(variable) + " does not name a program");
    }
    const pid_t child = fork();
    if (child == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        execl(program, program, arguments..., nullptr);
        _exit(1);
    }
    return child;
}

/// Runs a line of the shell, in which `replica` is that program.
void run(const std::string &line) {
    EXPECT_EQ(std::system((R"(replica() { "$EVENTBROKER_REPLICA" "$@"; }; )" + line).c_str()), 0) << line;
}

/// Repeats a call with a short timeout, because a busy machine looks like an outage.
template <typename Call>
auto retrying(Call call) {
    for (const auto end = std::chrono::steady_clock::now() + hang_limit; std::chrono::steady_clock::now() < end;) {
        try {
            return call();
        } catch (const std::runtime_error &) {
        }
    }
    return call();
}

/// A server and a replica. The topic t has one partition with the record a.
class Cluster : public testing::Test {
  protected:
    Cluster() {
        start_empty("-1");
        broker = connect(1h);
        broker.create("t", 1);
        broker.send("t", "a");
    }

    ~Cluster() override {
        broker.close();
        remove();
    }

    void start_empty(const std::string &port) {
        folder = testing::TempDir() + "clusterXXXXXX";
        const std::string log = mkdtemp(folder.data()) + std::string("/log");
        const std::string config = folder + "/nats.conf";
        run("replica --print-config | sed 's|store_dir: data|store_dir: " + folder + "|' >" + config);
        server = start("NATS_SERVER", "-c", config.c_str(), "-p", port.c_str(), "-l", log.c_str());
        EXPECT_TRUE(eventually([&] {
            std::ifstream words(log);
            while (words >> url && url.find("127.0.0.1:") != 0) {
            }
            return words.good();
        }));
        url = "nats://" + url;
        replica = create("n");
        connect(1s); // fails if the replica does not start
    }

    /// Creates a cluster, and returns its replica.
    pid_t create(const char *name) const {
        run("replica --create --server " + url + " --name " + name);
        return start("EVENTBROKER_REPLICA", "--server", url.c_str(), "--name", name);
    }

    void remove() const {
        for (const pid_t process : {replica, server}) {
            kill(process, SIGKILL);
            waitpid(process, nullptr, 0);
        }
        std::filesystem::remove_all(folder);
    }

    EventBroker connect(std::chrono::milliseconds timeout) const {
        AtOptions options{2};
        options.timeout = timeout;
        options.lease = 1h;
        return retrying([&] { return EventBroker::at(url + "/n", options); });
    }

    template <typename Call>
    void while_silent(Call call) const {
        kill(server, SIGSTOP);
        waitpid(server, nullptr, WUNTRACED);
        call();
        kill(server, SIGCONT);
    }

    bool members_leave() {
        return eventually([&] { return broker.describe("t").groups.at(0).members.empty(); });
    }

    std::string folder, url;
    pid_t server, replica;
    EventBroker broker{1};
};

TEST(Connect, Errors) {
    sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
    socklen_t size = sizeof address;
    const int held = socket(AF_INET, SOCK_STREAM, 0); // refuses connections, because it does not listen
    ASSERT_EQ(bind(held, reinterpret_cast<sockaddr *>(&address), size), 0);
    ASSERT_EQ(getsockname(held, reinterpret_cast<sockaddr *>(&address), &size), 0);
    const std::string url = "127.0.0.1:" + std::to_string(ntohs(address.sin_port));
    ConnectOptions options;
    const auto connect = [&] { return MessageBroker::connect(url, "n", 1, options); };
    auto cause = unreachable_error("").cause();
    try {
        connect();
    } catch (const unreachable_error &error) {
        cause = error.cause();
    }
    EXPECT_EQ(cause, unreachable_error::Cause::no_server);
    EXPECT_TRUE(refuses("url", [&] { return MessageBroker::connect(url + "?color=red", "n", 1, options); }));
    options.ca = "missing";
    EXPECT_TRUE(refuses("ca", connect));
    options.timeout = 0ms;
    EXPECT_TRUE(refuses("timeout", connect));
    close(held);
}

TEST_F(Cluster, ConnectionsShareTheBrokers) {
    EXPECT_EQ(connect(1h).topic("t").join("g", "m").poll(1).at(0).payload, "a");
    EXPECT_TRUE(members_leave());
    const ConnectOptions binary{{0, true}};
    MessageBroker messages = MessageBroker::connect(url, "n", 3, binary);
    messages.create_topic("t");
    messages.publish("t", "\xff");
    EXPECT_EQ(MessageBroker::connect_existing(url, "n").poll("t", "g"), (Delivery{"t", 0, "\xff", 1}));
}

TEST_F(Cluster, AConnectionAdoptsTheOptions) {
    const pid_t other = create("long");
    const std::string payload(5000, 'x');
    EventBroker::at(url + "/long", {1, 5000}).create("t", 2);
    EventBroker adopting = EventBroker::at(url + "/long");
    EXPECT_EQ(adopting.publish_many("t", {{0, payload}, {1, payload}}), (std::vector<std::int64_t>{0, 0}));
    EXPECT_EQ(adopting.topic("t").join("g", "m").poll(1).at(0).payload, payload);
    EXPECT_THROW((void)EventBroker::at(url + "/long", {{}, 4000}), std::invalid_argument);
    adopting.close();
    kill(other, SIGKILL);
    waitpid(other, nullptr, 0);
}

TEST_F(Cluster, ConnectLogsItsWarning) {
    testing::internal::CaptureStderr();
    EXPECT_NO_THROW((void)EventBroker::at(url + "," + url + "/n"));
    EXPECT_NE(testing::internal::GetCapturedStderr().find("runs alone"), std::string::npos);
}

TEST_F(Cluster, AReplacedLogEndsServicesAndLoops) {
    Service service = broker.serve("t", "g", [](const HeldRecord &) {});
    auto records = broker.consume("t", "h");
    auto loop = std::async(std::launch::async, [&] {
        for ([[maybe_unused]] const HeldRecord &record : records) {
        }
    });
    broker.wait_idle("t", "h", hang_limit);
    remove();
    start_empty(url.substr(url.rfind(':') + 1));
    thrown<damaged_error>([&] { service.wait(); });
    thrown<damaged_error>([&] { loop.get(); });
    thrown<damaged_error>([&] { broker.send("t", "b"); });
}

TEST_F(Cluster, AServiceOutlastsAnOutage) {
    EventBroker hasty = connect(300ms);
    Event began, silent, asked;
    std::atomic<int> calls = 0;
    const auto handle = [&](const HeldRecord &record) {
        ++calls;
        began.set();
        silent.wait();
        EXPECT_FALSE(record.revoked());
        asked.set();
    };
    const Service service = retrying([&] { return hasty.serve("t", "g", handle); });
    began.wait();
    while_silent([&] {
        silent.set();
        asked.wait();
        for (int i = 0; i < 2; ++i) { // meanwhile, the call of the worker times out, too
            thrown<unknown_outcome_error>([&] { hasty.leave("t", "g", "nobody"); });
        }
    });
    broker.send("t", "b");
    broker.wait_idle("t", "g", hang_limit);
    EXPECT_EQ(calls, 2);
}

TEST_F(Cluster, AnIdleServiceAndLoopLogAnOutage) {
    const Service service = broker.serve("t", "service", [](const HeldRecord &) {});
    const Records loop = broker.consume("t", "loop");
    const std::string path = folder + "/errors";
    const int original = dup(STDERR_FILENO);
    const int file = creat(path.c_str(), 0600);
    dup2(file, STDERR_FILENO);
    const auto logs = [&](const std::string &entry) {
        return eventually([&] {
            std::stringstream text;
            text << std::ifstream(path).rdbuf();
            return text.str().find("eventbroker: " + entry) != std::string::npos;
        });
    };
    while_silent([&] {
        EXPECT_TRUE(logs("waiting for the cluster: topic=t group=service"));
        EXPECT_TRUE(logs("waiting for the cluster: topic=t group=loop"));
    });
    EXPECT_TRUE(logs("the cluster is back: topic=t group=service"));
    EXPECT_TRUE(logs("the cluster is back: topic=t group=loop"));
    dup2(original, STDERR_FILENO);
    close(original);
    close(file);
}

TEST_F(Cluster, AnIdResolvesTheUnknownOutcomeOfASender) {
    broker.join("t", "g", "m");
    broker.send("t", "b");
    ProducerRecord record("c");
    record.set_id("i");
    EventBroker impatient = connect(1s);
    Sender sender = retrying([&] { return impatient.start_send_many("t", {record}); });
    ASSERT_EQ(broker.poll("t", "g", "m", 1).size(), 1U);
    while_silent([&] { EXPECT_THROW(sender.stop(), unknown_outcome_error); });
    EXPECT_TRUE(broker.ack("t", "g", "m", 0, 0)); // publishes the record, unless the stop comes first
    EXPECT_EQ(broker.send_many("t", {record}).at(0).offset, 2);
    EXPECT_EQ(broker.inspect("t").sent, 3);
}

TEST_F(Cluster, AServiceStopsDuringAnOutage) {
    Service service = broker.serve("t", "g", [](const HeldRecord &) {});
    service.wait_idle(hang_limit);
    while_silent([&] {
        service.stop();
        const auto began = std::chrono::steady_clock::now();
        service.stop(300ms);
        EXPECT_GE(std::chrono::steady_clock::now() - began, 300ms) << "with a timeout, it waits for the cluster";
        const Service destroyed = std::move(service);
    });
    EXPECT_TRUE(members_leave());
}

TEST_F(Cluster, ALoopEndsDuringAnOutage) {
    for ([[maybe_unused]] const HeldRecord &record : broker.consume("t", "g")) {
        kill(server, SIGSTOP);
        waitpid(server, nullptr, WUNTRACED);
        break;
    }
    kill(server, SIGCONT);
    EXPECT_TRUE(members_leave());
}

} // namespace
