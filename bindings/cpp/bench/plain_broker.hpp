#pragma once

#include <algorithm>
#include <cctype>
#include <deque>
#include <mutex>
#include <stdexcept>
#include <string>
#include <unordered_map>
#include <vector>

/// Has publish, poll and ack as the contract specifies them, behind one lock.
class PlainBroker {
  public:
    struct Record {
        std::string topic;
        std::size_t partition;
        long offset;
        std::string payload;
    };

    /// Creates a topic with a partition for each member, and a group with these sorted members.
    PlainBroker(std::size_t capacity, const std::string &topic, const std::string &group,
                const std::vector<std::string> &members)
        : capacity_(capacity) {
        topics_[topic].logs.resize(members.size());
        topics_[topic].groups[group] = Group{members, std::vector<Position>(members.size())};
    }

    long publish(const std::string &topic, std::size_t partition, const std::string &payload) {
        const std::lock_guard guard(mutex_);
        Topic &t = find_topic(topic);
        require(partition < t.logs.size() && payload.size() <= 1024);
        Log &log = t.logs[partition];
        if (log.payloads.size() == capacity_) {
            return -1;
        }
        log.payloads.push_back(payload);
        return log.end() - 1;
    }

    std::vector<Record> poll(const std::string &topic, const std::string &group, const std::string &member,
                             std::size_t limit) {
        const std::lock_guard guard(mutex_);
        Topic &t = find_topic(topic);
        require(limit >= 1 && limit <= 64);
        Group *g = find_group(t, group, member);
        std::vector<Record> records;
        for (std::size_t p = 0; p < t.logs.size() && records.size() < limit; ++p) {
            const Log &log = t.logs[p];
            Position *at = owned(g, member, p);
            if (at != nullptr && !at->in_flight && at->committed < log.end()) {
                at->in_flight = true;
                records.push_back({topic, p, at->committed, log.payloads[at->committed - log.first]});
            }
        }
        return records;
    }

    bool ack(const std::string &topic, const std::string &group, const std::string &member, std::size_t partition,
             long offset) {
        const std::lock_guard guard(mutex_);
        Topic &t = find_topic(topic);
        require(partition < t.logs.size() && offset >= 0);
        Position *at = owned(find_group(t, group, member), member, partition);
        if (at == nullptr || !at->in_flight || at->committed != offset) {
            return false;
        }
        *at = {offset + 1, false};
        const auto is_past = [&](const auto &named) { return named.second.positions[partition].committed > offset; };
        if (std::all_of(t.groups.begin(), t.groups.end(), is_past)) {
            t.logs[partition].payloads.pop_front();
            ++t.logs[partition].first;
        }
        return true;
    }

  private:
    struct Log {
        long first = 0; // the offset of the first payload
        std::deque<std::string> payloads;

        long end() const { return first + static_cast<long>(payloads.size()); }
    };

    struct Position {
        long committed = 0;
        bool in_flight = false;
    };

    struct Group {
        std::vector<std::string> members; // sorted
        std::vector<Position> positions;  // by partition
    };

    struct Topic {
        std::vector<Log> logs; // by partition
        std::unordered_map<std::string, Group> groups;
    };

    static void require(bool holds) {
        if (!holds) {
            throw std::invalid_argument("invalid argument");
        }
    }

    static bool is_name(const std::string &name) {
        const auto is_allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_' || c == '-'; };
        return !name.empty() && name.size() <= 64 && std::all_of(name.begin(), name.end(), is_allowed);
    }

    Topic &find_topic(const std::string &topic) {
        const auto found = topics_.find(topic);
        require(found != topics_.end());
        return found->second;
    }

    static Group *find_group(Topic &t, const std::string &group, const std::string &member) {
        require(is_name(group) && is_name(member));
        const auto found = t.groups.find(group);
        return found == t.groups.end() ? nullptr : &found->second;
    }

    /// Returns the group's position if the member owns the partition, and otherwise null.
    static Position *owned(Group *g, const std::string &member, std::size_t partition) {
        const bool is_owner =
            g != nullptr && !g->members.empty() && g->members[partition % g->members.size()] == member;
        return is_owner ? &g->positions[partition] : nullptr;
    }

    std::size_t capacity_;
    std::mutex mutex_;
    std::unordered_map<std::string, Topic> topics_;
};
