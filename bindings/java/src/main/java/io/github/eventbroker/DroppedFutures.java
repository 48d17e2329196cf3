package io.github.eventbroker;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Finds the lambdas and method references of a class that are handlers, and whose result is a future of the JDK.
 *
 * <p>The compiler drops that result, so only the class file shows it; see chapter 4 of the JVM's specification. An
 * overload of serve for futures would make lambdas ambiguous, and java.lang.classfile needs JDK 24.
 */
final class DroppedFutures {
    // Other futures are left out, because some return themselves from the method that waits.
    private static final String RETURNS_FUTURE = ".*\\)Ljava/util/concurrent/(\\w*Future|\\w+Task|CompletionStage);";
    private static final String RETURNS_HANDLER = ")" + Service.Handler.class.descriptorString();
    private static final int INVOKE_DYNAMIC = 18; // the tag of a constant
    private static final short POP_AND_RETURN = 0x57b1;
    private static final ClassValue<AtomicBoolean> CHECKED = new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
            return new AtomicBoolean();
        }
    };

    /** An entry of the constant pool that refers to others. For a call, second is the pair of its name and type. */
    private record Pair(int tag, int first, int second) {}

    private final DataInputStream in;
    private final Map<Integer, String> texts = new HashMap<>(); // by index in the constant pool
    private final Map<Integer, Pair> pairs = new HashMap<>(); // likewise
    private final Map<String, Pair> droppedCalls = new HashMap<>(); // by the name of the lambda that ends with the call

    private DroppedFutures(byte[] classFile) {
        in = new DataInputStream(new ByteArrayInputStream(classFile));
    }

    /** Warns once of each such handler in the class that has made this one, because a lambda tells only its class. */
    static void warn(Service.Handler handler) {
        String name = handler.getClass().getName().replaceFirst("\\$\\$Lambda.*", "");
        try {
            Class<?> owner = Class.forName(name, false, handler.getClass().getClassLoader());
            if (CHECKED.get(owner).getAndSet(true)) {
                return;
            }
            try (var file = owner.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
                for (String method : new DroppedFutures(file.readAllBytes()).find()) {
                    String fault = "a handler in " + name + " drops the future of " + method;
                    Log.warn(fault + ", so its record is acknowledged even if the future fails; call get()", null);
                }
            }
        } catch (ClassNotFoundException | IOException | RuntimeException _) {
            // A generated class has no file, and a later format may differ. The service works without the warning.
        }
    }

    /** Returns the names of the methods whose futures are dropped. */
    private List<String> find() throws IOException {
        in.skipNBytes(8); // the magic number and the version
        readConstants();
        in.skipNBytes(6); // the flags, the class and its parent
        in.skipNBytes(2L * in.readChar()); // the interfaces
        readMembers(); // the fields
        readMembers(); // the methods
        List<char[]> bootstraps = readBootstrapArguments();
        return pairs.values().stream()
                .filter(site -> site.tag == INVOKE_DYNAMIC && typeOf(site).endsWith(RETURNS_HANDLER))
                .map(site -> pairs.get((int) bootstraps.get(site.first)[1])) // the handle of the implementation
                .map(handle -> pairs.get(handle.second))
                .map(method -> droppedCalls.getOrDefault(nameOf(method), method))
                .filter(method -> typeOf(method).matches(RETURNS_FUTURE))
                .map(this::nameOf)
                .distinct()
                .toList();
    }

    private void readConstants() throws IOException {
        int count = in.readChar();
        for (int i = 1; i < count; i++) {
            int tag = in.readByte();
            switch (tag) {
                case 1 -> texts.put(i, in.readUTF());
                case 10, 11, 12, INVOKE_DYNAMIC -> pairs.put(i, new Pair(tag, in.readChar(), in.readChar()));
                case 15 -> pairs.put(i, new Pair(tag, in.readByte(), in.readChar())); // a method handle
                case 7, 8, 16, 19, 20 -> in.skipNBytes(2);
                case 3, 4, 9, 17 -> in.skipNBytes(4);
                case 5, 6 -> { // a long or a double takes two entries
                    in.skipNBytes(8);
                    i++;
                }
                default -> throw new IOException("unknown tag " + tag);
            }
        }
    }

    private void readMembers() throws IOException {
        for (int left = in.readChar(); left > 0; left--) {
            in.skipNBytes(2); // the flags
            String name = texts.get(in.readUnsignedShort());
            in.skipNBytes(2); // the type
            ByteBuffer code = readAttributes().get("Code");
            if (code != null && name.contains("lambda$")) {
                droppedCalls.computeIfAbsent(name, _ -> findDroppedCall(code));
            }
        }
    }

    /** Returns the call whose result the code drops at its end, or null. */
    private Pair findDroppedCall(ByteBuffer code) {
        int pop = 8 + code.getInt(4) - 2; // the instructions follow their length
        if (code.getShort(pop) != POP_AND_RETURN) {
            return null;
        }
        int call = code.get(pop - 5) == (byte) 0xb9 && code.get(pop - 1) == 0 ? pop - 5 : pop - 3; // invokeinterface
        int opcode = Byte.toUnsignedInt(code.get(call));
        return opcode >= 0xb6 && opcode <= 0xb9 ? pairs.get((int) code.getChar(call + 1)) : null; // any invoke
    }

    private List<char[]> readBootstrapArguments() throws IOException {
        var table = readAttributes()
                .getOrDefault("BootstrapMethods", ByteBuffer.allocate(2))
                .asCharBuffer();
        var arguments = new ArrayList<char[]>();
        for (int left = table.get(); left > 0; left--) {
            table.get(); // the factory
            arguments.add(new char[table.get()]);
            table.get(arguments.getLast());
        }
        return arguments;
    }

    private Map<String, ByteBuffer> readAttributes() throws IOException {
        var attributes = new HashMap<String, ByteBuffer>();
        for (int left = in.readChar(); left > 0; left--) {
            attributes.put(texts.get(in.readUnsignedShort()), ByteBuffer.wrap(in.readNBytes(in.readInt())));
        }
        return attributes;
    }

    private String nameOf(Pair call) {
        return texts.get(pairs.get(call.second).first);
    }

    private String typeOf(Pair call) {
        return texts.get(pairs.get(call.second).second);
    }
}
