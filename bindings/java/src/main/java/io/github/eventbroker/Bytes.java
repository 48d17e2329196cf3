package io.github.eventbroker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;

/**
 * Converts between bytes and the strings that the brokers use for payloads, keys and headers. A broker with {@link
 * BrokerOptions#binary} accepts any bytes, and other languages get exactly these bytes:
 *
 * {@snippet :
 * broker.send("orders", Bytes.asString(order.toByteArray()));
 * Order received = Order.parseFrom(Bytes.of(record.payload()));
 * }
 *
 * Valid UTF-8 becomes its text. In other data, the bytes 0x80 to 0xFF become U+DC80 to U+DCFF, which never stand alone
 * in a text. Do not use {@link String#getBytes} for such a string, because it replaces these characters.
 */
public final class Bytes {
    private static final int ESCAPE = 0xDC00;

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

    /** Returns the bytes that a string stands for. It must be a valid text, or come from a broker or {@link #asString}. */
    public static byte[] of(String text) {
        return encode("text", Check.notNull("text", text));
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
