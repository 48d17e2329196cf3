package eventbroker;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads a file of consumer groups and writes Kafka's results for them.
 *
 * <p>A group is a line {@code group NUMBER}, then a line {@code topic NAME COUNT} for each topic,
 * then a line for each member. A member has its ID, its instance ID, its subscription as bytes and as
 * {@link Plain}, and its assignment as bytes. Package assign has made the bytes.
 *
 * <p>The result has a line for each member. It has the fields that Kafka decodes from those bytes,
 * Kafka's bytes for the same subscription, and Kafka's bytes for the assignment from its range
 * assignor.
 *
 * <p>Lines {@code key BYTES PARTITIONS} come before the groups. The result has the partition that
 * Kafka's producer chooses for each of them.
 */
public final class Oracle {
    private record Member(
            String id,
            Optional<String> instance,
            ByteBuffer subscriptionBytes,
            Plain subscription,
            ByteBuffer assignmentBytes) {

        /** Parses a line {@code member ID INSTANCE SUBSCRIPTION PLAIN ASSIGNMENT}. */
        static Member of(String[] fields) {
            return new Member(
                    Text.string(fields[1]),
                    Optional.ofNullable(Text.string(fields[2])),
                    Text.bytes(fields[3]),
                    Plain.of(fields[4]),
                    Text.bytes(fields[5]));
        }

        /** Returns the subscription for the assignor. Without a rack, it ignores racks. */
        Subscription withoutRack() {
            Subscription told = new Subscription(subscription.topics());
            told.setGroupInstanceId(instance);
            return told;
        }
    }

    private final Map<String, Integer> partitions = new HashMap<>();
    private final List<Member> members = new ArrayList<>();

    private Oracle() {}

    public static void main(String[] args) throws IOException {
        try (BufferedReader groups = Files.newBufferedReader(Path.of(args[0]));
                BufferedWriter answers = Files.newBufferedWriter(Path.of(args[1]))) {
            Oracle group = new Oracle();
            for (String line = groups.readLine(); line != null; line = groups.readLine()) {
                String[] fields = line.split(" ");
                switch (fields[0]) {
                    case "group" -> {
                        group.answer(answers);
                        group = new Oracle();
                        answers.write(line + "\n");
                    }
                    case "key" -> {
                        byte[] key = Text.bytes(fields[1]).array();
                        int partition = BuiltInPartitioner.partitionForKey(key, Integer.parseInt(fields[2]));
                        answers.write("key " + fields[1] + " " + partition + "\n");
                    }
                    case "topic" -> group.partitions.put(Text.string(fields[1]), Integer.valueOf(fields[2]));
                    case "member" -> group.members.add(Member.of(fields));
                    default -> throw new IOException("unknown line: " + line);
                }
            }
            group.answer(answers);
        }
    }

    private void answer(Writer answers) throws IOException {
        Map<String, Subscription> subscriptions = new HashMap<>();
        for (Member member : members) {
            subscriptions.put(member.id(), member.withoutRack());
        }
        Map<String, List<TopicPartition>> assigned = new RangeAssignor().assign(partitions, subscriptions);
        for (Member member : members) {
            answers.write(answer(member, assigned.get(member.id())));
        }
    }

    private static String answer(Member member, List<TopicPartition> assigned) {
        short version = member.subscription().version();
        ByteBuffer userData = member.subscription().userData();
        return String.join(
                " ",
                "member",
                Text.of(member.id()),
                Plain.readSubscription(member.subscriptionBytes()).toString(),
                Text.of(ConsumerProtocol.serializeSubscription(member.subscription().toKafka(), version)),
                Plain.readAssignment(member.assignmentBytes()),
                Text.of(ConsumerProtocol.serializeAssignment(new Assignment(assigned, userData), version)) + "\n");
    }
}
