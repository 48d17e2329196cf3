package io.github.eventbroker;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.foreign.Arena;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Frames of other versions of the library. The cases test this version's results. */
class ResultReaderTest {
    static byte[] frame(Object... values) {
        var frame = new FrameWriter();
        for (Object value : values) {
            switch (value) {
                case Integer number -> frame.number(number);
                case String text -> frame.string("text", text);
                default -> frame.data((byte[]) value);
            }
        }
        return frame.toBytes();
    }

    @Test
    void skipsUnknownFieldsAndLeavesMissingOnesEmpty() {
        byte[] longer = frame("a", "retrying", 2, "boom", 0, "turn", 0, "unknown field", 9);
        byte[] shorter = frame("b", "handled");
        byte[] bytes = frame("retrying", 1, 5, 0, 2, longer, shorter, 0, 9);
        try (Arena arena = Arena.ofConfined()) {
            var in = new FrameReader(arena.allocateFrom(JAVA_BYTE, bytes).address());
            List<GroupRecordStatus> groups = List.of(
                    new Results.GroupRecordStatus("a", "retrying", 2, "boom", 0, "turn", null),
                    new Results.GroupRecordStatus("b", "handled", 0, "", 0, "", null));
            RecordStatus found = Results.readRecordStatus(new ResultReader(in, bytes.length));
            assertEquals(new Results.RecordStatus("retrying", 1, 5, null, groups, null), found);
        }
    }
}
