package adapter;

import io.github.eventbroker.Assign;
import io.github.eventbroker.Assign.Assignment;
import io.github.eventbroker.Assign.Subscription;
import java.util.List;
import java.util.Map;

/** The system assign, which has functions and no broker. */
final class AssignTarget extends Target {
    AssignTarget() {
        super(() -> {});
    }

    public Subscription decodeSubscription(byte[] bytes) {
        return Subscription.decode(bytes);
    }

    public byte[] encodeSubscription(Subscription subscription) {
        return subscription.encode();
    }

    public Assignment decodeAssignment(byte[] bytes) {
        return Assignment.decode(bytes);
    }

    public byte[] encodeAssignment(Assignment assignment) {
        return assignment.encode();
    }

    public Map<String, ?> rangeAssign(Map<String, Integer> partitionsByTopic, List<Assign.Member> members) {
        return Assign.rangeAssign(partitionsByTopic, members);
    }
}
