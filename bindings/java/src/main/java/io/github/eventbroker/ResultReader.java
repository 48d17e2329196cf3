package io.github.eventbroker;

import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads a frame that may have fewer or more fields than this version knows. A missing field is empty. */
final class ResultReader {
    private final FrameReader in;
    private final long end;

    /** Reads the output of a call that has returned this length. */
    ResultReader(long length, Call c) {
        this(c.read(), length);
    }

    ResultReader(FrameReader in, long length) {
        this.in = in;
        this.end = in.address() + length;
    }

    long number() {
        return in.address() < end ? in.int64() : 0;
    }

    String string() {
        return in.address() < end ? in.string() : "";
    }

    Instant timeOrNull() {
        return in.address() < end ? in.timeOrNull() : null;
    }

    EventBroker.Order order() {
        return EventBroker.Order.of(number());
    }

    <T> List<T> list(Supplier<T> element) {
        return FrameReader.repeat(number(), element);
    }

    /** Reads a list of inner frames. */
    <T> List<T> results(Function<ResultReader, T> read) {
        return list(() -> read.apply(frame()));
    }

    /** Returns a reader for an inner frame, and skips all of that frame. */
    ResultReader frame() {
        long length = number();
        var inner = new ResultReader(in.after(0), length);
        in.skip(length);
        return inner;
    }

    /** Reads the frame "consumer_record". */
    ConsumerRecord record() {
        ResultReader frame = frame();
        String topic = frame.string();
        int partition = (int) frame.number();
        long offset = frame.number();
        String payload = frame.string();
        Attributes attributes = frame.frame().attributes();
        int attempt = (int) frame.number();
        return new ConsumerRecord(topic, partition, offset, payload, attempt, frame.number(), attributes);
    }

    private Attributes attributes() {
        return Attributes.read(in, (int) (end - in.address()));
    }
}
