package io.github.eventbroker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;

/**
 * Converts between bytes and the strings that the brokers use for payloads, keys and headers. A broker with {@link
 * BrokerOptions#binary} accepts any bytes, and other languages get exactly these bytes:
 *
 * {@snippet :
 * broker.sendBytes("orders", order.toByteArray(), new SendOptions().key(Bytes.asString(id)));
 * Order received = Order.parseFrom(record.payloadBytes());
 * }
 *
 * Valid UTF-8 becomes its text. In other data, the bytes 0x80 to 0xFF become U+DC80 to U+DCFF, which never stand alone
 * in a text. Do not use {@link String#getBytes} for such a string, because it replaces these characters.
 */
public final class Bytes {
    /** A record or a message. Its {@code toString} shows at most 100 characters of the payload. */
    public interface Payload {
        /** Returns the payload as a string. */
        String payload();

        /** Returns the bytes of the payload, in a new array. */
        default byte[] payloadBytes() {
            return of(payload());
        }
    }

    private static final int ESCAPE = 0xDC00;
    private static final int SHOWN = 100;

    private Bytes() {}

    /** Returns the string that stands for the bytes. */
    public static String asString(byte[] bytes) {
        String text = new String(Check.notNull("bytes", bytes), UTF_8);
        if (text.indexOf('\uFFFD') < 0 || isUtf8(bytes)) {
            return text;
        }
        char[] chars = new char[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            chars[i] = escape(bytes[i]);
        }
        return new String(chars);
    }

    /**
     * Returns the bytes that a string stands for. It must be a valid text, or come from a broker or {@link #asString}.
     */
    public static byte[] of(String text) {
        return encode("text", Check.notNull("text", text));
    }

    /** Does the same as asString, but leaves it to the library to refuse null. */
    static String payload(byte[] bytes) {
        return bytes == null ? null : asString(bytes);
    }

    /** Returns a lower bound of the bytes of a text, without encoding it. The text may be null. */
    static long leastSize(String text) {
        return text == null ? 0 : text.length();
    }

    /** Returns the text for toString: a long text is cut, and followed by its length. */
    static String shorten(String text) {
        int length = text == null ? 0 : text.codePointCount(0, text.length());
        int end = length <= SHOWN ? -1 : text.offsetByCodePoints(0, SHOWN);
        return end < 0 ? text : text.substring(0, end) + "... (" + length + " characters)";
    }

    /** Returns a valid text, in which each half of a surrogate pair is written as an escape of Java's source. */
    static String escapeHalves(String text) {
        var valid = new StringBuilder(text.length());
        text.codePoints().forEach(c -> {
            if (Character.getType(c) == Character.SURROGATE) {
                valid.append("\\u").append(Integer.toHexString(c));
            } else {
                valid.appendCodePoint(c);
            }
        });
        return valid.toString();
    }

    static byte[] encode(String argument, String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return text.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)
                        ? unescape(argument, text)
                        : text.getBytes(UTF_8);
            }
        }
        return text.getBytes(UTF_8);
    }

    /** Accepts only the results of asString, because any other string would come back changed. */
    private static byte[] unescape(String argument, String text) {
        byte[] bytes = new byte[text.length()];
        boolean escaped = true;
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) text.charAt(i);
            escaped &= escape(bytes[i]) == text.charAt(i);
        }
        if (!escaped || isUtf8(bytes)) {
            throw Check.invalid(argument, "has half of a surrogate pair, so it cannot be encoded in UTF-8");
        }
        return bytes;
    }

    private static char escape(byte b) {
        return (char) (b >= 0 ? b : ESCAPE | (b & 0xFF));
    }

    private static boolean isUtf8(byte[] bytes) {
        return !UTF_8.newDecoder()
                .decode(ByteBuffer.wrap(bytes), CharBuffer.allocate(bytes.length), true)
                .isError();
    }
}
