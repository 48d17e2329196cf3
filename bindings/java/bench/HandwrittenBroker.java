import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A simple event broker for comparison, with maps and one lock. It stores references to the payloads. */
final class HandwrittenBroker {
    record BrokerRecord(String topic, int partition, long offset, String payload) {}

    private record Topic(Partition[] partitions, Map<String, Group> groups) {}

    /** The members are sorted. Both arrays are indexed by partition; inFlight names the member that has a record. */
    private record Group(List<String> members, long[] committed, String[] inFlight) {}

    private final class Partition {
        final String[] ring = new String[capacity];
        long base;
        long end;
    }

    private final Map<String, Topic> topics = new HashMap<>();
    private final int capacity;

    HandwrittenBroker(int capacity) {
        this.capacity = capacity;
    }

    synchronized void create(String topic, int partitionCount) {
        var partitions = new Partition[partitionCount];
        Arrays.setAll(partitions, _ -> new Partition());
        topics.putIfAbsent(topic, new Topic(partitions, new HashMap<>()));
    }

    synchronized void join(String topic, String group, String member) {
        Topic t = find(topic);
        long[] bases = Arrays.stream(t.partitions).mapToLong(p -> p.base).toArray();
        Group g = t.groups.computeIfAbsent(group, _ -> new Group(new ArrayList<>(), bases, new String[bases.length]));
        g.members.add(member);
        Collections.sort(g.members);
        Arrays.fill(g.inFlight, null);
    }

    synchronized long publish(String topic, int partition, String payload) {
        require(payload.length() <= 1024, "payload is too long");
        Partition p = find(topic).partitions[partition];
        if (p.end - p.base == capacity) {
            return -1;
        }
        p.ring[(int) (p.end % capacity)] = payload;
        return p.end++;
    }

    synchronized List<BrokerRecord> poll(String topic, String group, String member, int limit) {
        require(limit >= 1 && limit <= 64, "limit is out of range");
        Topic t = find(topic);
        Group g = t.groups.get(group);
        int first = g == null ? -1 : Collections.binarySearch(g.members, member);
        if (first < 0) {
            return List.of();
        }
        var records = new ArrayList<BrokerRecord>();
        for (int i = first; i < t.partitions.length && records.size() < limit; i += g.members.size()) {
            long offset = g.committed[i];
            if (g.inFlight[i] == null && offset < t.partitions[i].end) {
                g.inFlight[i] = member;
                records.add(new BrokerRecord(topic, i, offset, t.partitions[i].ring[(int) (offset % capacity)]));
            }
        }
        return records;
    }

    synchronized boolean ack(String topic, String group, String member, int partition, long offset) {
        Topic t = find(topic);
        Group g = t.groups.get(group);
        if (g == null || !member.equals(g.inFlight[partition]) || g.committed[partition] != offset) {
            return false;
        }
        g.inFlight[partition] = null;
        long least = ++g.committed[partition];
        for (Group other : t.groups.values()) {
            least = Math.min(least, other.committed[partition]);
        }
        for (Partition p = t.partitions[partition]; p.base < least; p.base++) {
            p.ring[(int) (p.base % capacity)] = null;
        }
        return true;
    }

    private Topic find(String topic) {
        Topic found = topics.get(topic);
        require(found != null, "topic does not exist");
        return found;
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
