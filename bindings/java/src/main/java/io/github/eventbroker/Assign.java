package io.github.eventbroker;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Kafka's range assignment, and the messages that Kafka's consumers exchange. The leader of a group decodes the {@link
 * Subscription} of each member, calls {@link #rangeAssign}, and sends each member an encoded {@link Assignment}.
 */
public final class Assign {
    /** Partitions of one topic. */
    public record TopicPartitions(String topic, List<Integer> partitions) {
        /** Copies the list. */
        public TopicPartitions {
            partitions = Check.list("partitions", partitions);
        }
    }

    /**
     * The message with which a member joins a group: Kafka's ConsumerProtocolSubscription.
     *
     * @param userData any bytes, or null
     * @param ownedPartitions since version 1
     * @param generationId since version 2; -1 if unknown
     * @param rackId since version 3; may be null
     */
    public record Subscription(
            int version,
            List<String> topics,
            ByteBuffer userData,
            List<TopicPartitions> ownedPartitions,
            int generationId,
            String rackId) {
        /** Copies the lists and the remaining bytes of the buffer. */
        public Subscription {
            topics = Check.list("subscription: topics", topics);
            userData = wrap(bytesOf(userData));
            ownedPartitions = Check.list("subscription: owned_partitions", ownedPartitions);
        }

        /** Creates a subscription of version 0 without user data. */
        public Subscription(List<String> topics) {
            this(0, topics, null, List.of(), -1, null);
        }

        /** Returns a new read-only view of the bytes, or null. */
        @Override
        public ByteBuffer userData() {
            return userData == null ? null : userData.asReadOnlyBuffer();
        }

        /**
         * Decodes a subscription. Fields that its version lacks are empty, -1 or null. A version above 3 is decoded
         * like version 3. For malformed bytes, the exception names the field and its position.
         */
        public static Subscription decode(byte[] bytes) {
            return Call.run(0, c -> {
                c.assignDecodeSubscription(bytes);
                FrameReader in = c.read();
                return new Subscription(
                        (int) in.int64(),
                        in.strings(),
                        wrap(in.data()),
                        readPartitions(in),
                        (int) in.int64(),
                        in.string());
            });
        }

        /** Encodes the fields that the version has. The version must be from 0 through 3. */
        public byte[] encode() {
            byte[] frame = new FrameWriter()
                    .number(version)
                    .strings("subscription", topics)
                    .data(bytesOf(userData))
                    .list(ownedPartitions, partitionsWriter("subscription"))
                    .number(generationId)
                    .string("subscription", rackId)
                    .toBytes();
            return encoded(c -> c.assignEncodeSubscription(frame));
        }
    }

    /**
     * The message that the leader sends to a member: Kafka's ConsumerProtocolAssignment.
     *
     * @param userData any bytes, or null
     */
    public record Assignment(int version, List<TopicPartitions> partitions, ByteBuffer userData) {
        /** Copies the list and the remaining bytes of the buffer. */
        public Assignment {
            partitions = Check.list("assignment: partitions", partitions);
            userData = wrap(bytesOf(userData));
        }

        /** Returns a new read-only view of the bytes, or null. */
        @Override
        public ByteBuffer userData() {
            return userData == null ? null : userData.asReadOnlyBuffer();
        }

        /** Decodes an assignment. For malformed bytes, the exception names the field and its position. */
        public static Assignment decode(byte[] bytes) {
            return Call.run(0, c -> {
                c.assignDecodeAssignment(bytes);
                FrameReader in = c.read();
                return new Assignment((int) in.int64(), readPartitions(in), wrap(in.data()));
            });
        }

        /** Encodes the assignment. The version must be from 0 through 3. */
        public byte[] encode() {
            byte[] frame = new FrameWriter()
                    .number(version)
                    .list(partitions, partitionsWriter("assignment"))
                    .data(bytesOf(userData))
                    .toBytes();
            return encoded(c -> c.assignEncodeAssignment(frame));
        }
    }

    /**
     * A member of a Kafka consumer group.
     *
     * @param id unique and not empty
     * @param instanceId unique and not empty for a static member, otherwise null
     */
    public record Member(String id, List<String> topics, String instanceId) {
        /** Copies the list. */
        public Member {
            topics = Check.list("members: topics", topics);
        }

        /** Creates a member that is not static. */
        public Member(String id, List<String> topics) {
            this(id, topics, null);
        }
    }

    private Assign() {}

    /**
     * Divides the partitions of each topic among the members that subscribe to it, like Kafka's range assignor without
     * racks. Each member gets consecutive partitions, and the first members get the remainder.
     *
     * @param partitionsByTopic the number of partitions of each topic
     * @return for the ID of each member, its partitions by topic; members are in Kafka's order, and topics are sorted
     */
    public static Map<String, Map<String, List<Integer>>> rangeAssign(
            Map<String, Integer> partitionsByTopic, List<Member> members) {
        var counts = new LinkedHashMap<>(Check.notNull("partitions_by_topic", partitionsByTopic));
        var frame = new FrameWriter().number(counts.size());
        counts.forEach((topic, count) ->
                frame.string("partitions_by_topic", topic).number(Check.notNull("partitions_by_topic: count", count)));
        frame.list(
                Check.list("members", members),
                (out, member) -> out.string("members", member.id)
                        .string("members", member.instanceId)
                        .strings("members", member.topics));
        return Call.run(0, c -> {
            c.assignRange(frame.toBytes());
            FrameReader in = c.read();
            return readMap(in, () -> readMap(in, in::integers));
        });
    }

    private static <T> Map<String, T> readMap(FrameReader in, Supplier<T> value) {
        Map<String, T> map = new LinkedHashMap<>();
        for (long left = in.int64(); left > 0; left--) {
            map.put(in.string(), value.get());
        }
        return Collections.unmodifiableMap(map);
    }

    private static List<TopicPartitions> readPartitions(FrameReader in) {
        return in.list(() -> new TopicPartitions(in.string(), in.integers()));
    }

    private static BiConsumer<FrameWriter, TopicPartitions> partitionsWriter(String argument) {
        return (out, owned) -> out.string(argument, owned.topic).integers(owned.partitions);
    }

    private static byte[] encoded(Call.Body<Long> encode) {
        return Call.run(0, c -> {
            long length = encode.apply(c);
            return c.read().bytes(length);
        });
    }

    private static ByteBuffer wrap(byte[] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }

    private static byte[] bytesOf(ByteBuffer buffer) {
        if (buffer == null) {
            return null;
        }
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }
}
