package io.github.eventbroker;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Finds the lambdas and method references of a class that are handlers, and whose result may mean a failure.
 *
 * <p>The compiler drops that result, so only the class file shows it; see chapter 4 of the JVM's specification. An
 * overload of serve for results would make lambdas ambiguous, and java.lang.classfile needs JDK 24.
 */
final class DroppedResults {
    private static final String HANDLER = "\\(Lio/github/eventbroker/(HeldRecord|Batch);\\)V"; // also of forEach
    private static final String FAILING_TYPE = "Throwable|Try|Either|\\w*(Future|Promise)|CompletionStage|Publisher"
            + "|Mono|Flux|Uni|Multi|Single|Maybe|Completable|Observable|Disposable";
    // From a collection, this library or the JDK, false is no failure. But a Predicate has the user's code, and a
    // full queue refuses an offer.
    private static final String HARMLESS_FALSE = "javax?/(?!util/function/|.*\\.offer).*"
            + "|io/github/eventbroker/\\w+\\..*"
            + "|.*\\.(add|put|remove)\\w*\\((Ljava/\\w+/(Object|Collection|Iterable);)+\\)Z";
    private static final short POP_AND_RETURN = 0x57b1;
    private static final ClassValue<AtomicBoolean> CHECKED = new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
            return new AtomicBoolean();
        }
    };

    /** An entry of the constant pool that refers to others. A call has its class, and the pair of its name and type. */
    private record Pair(int first, int second) {}

    private final DataInputStream in;
    private final Map<Integer, String> texts = new HashMap<>(); // by index in the constant pool
    private final Map<Integer, Integer> types = new HashMap<>(); // likewise: the text of a class or a method's type
    private final Map<Integer, Pair> pairs = new HashMap<>(); // likewise
    private final Map<String, Pair> droppedCalls = new HashMap<>(); // by the name of the lambda that ends with the call

    private DroppedResults(byte[] classFile) {
        in = new DataInputStream(new ByteArrayInputStream(classFile));
    }

    /** Warns once of each such handler in the class that has made this one, because a lambda tells only its class. */
    static void warn(Object handler) {
        String name = handler.getClass().getName().replaceFirst("\\$\\$Lambda.*", "");
        try {
            Class<?> owner = Class.forName(name, false, handler.getClass().getClassLoader());
            if (CHECKED.get(owner).getAndSet(true)) {
                return;
            }
            try (var file = owner.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
                for (String method : new DroppedResults(file.readAllBytes()).find(owner.getClassLoader())) {
                    String fault = "a handler in " + name + " drops the result of " + method;
                    Log.warn(fault + ", so even a failure is acknowledged; throw to fail, and wait for a future", null);
                }
            }
        } catch (ClassNotFoundException | IOException | LinkageError | RuntimeException _) {
            // A generated class has no file, and a later format may differ. The service works without the warning.
        }
    }

    /** Returns the names of the methods whose results are dropped. */
    private List<String> find(ClassLoader loader) throws IOException {
        in.skipNBytes(8); // the magic number and the version
        readConstants();
        in.skipNBytes(6); // the flags, the class and its parent
        in.skipNBytes(2L * in.readChar()); // the interfaces
        readMembers(); // the fields
        readMembers(); // the methods
        return readBootstrapArguments().stream() // a lambda has its erased type, its implementation and its exact type
                .filter(lambda -> lambda.length > 2 && textOf(lambda[2]).matches(HANDLER))
                .map(lambda -> pairs.get((int) lambda[1]))
                .map(handle -> pairs.get(handle.second))
                .map(method -> droppedCalls.getOrDefault(nameOf(method), method))
                .filter(method -> mayReturnFailure(method, loader))
                .map(method -> nameOf(method).replace("<init>", "new " + textOf(method.first)))
                .map(method -> method.replace('/', '.'))
                .distinct()
                .toList();
    }

    private boolean mayReturnFailure(Pair call, ClassLoader loader) {
        String type = nameOf(call).equals("<init>") ? "()L" + textOf(call.first) + ";" : typeOf(call);
        Class<?> result = MethodType.fromMethodDescriptorString(type, loader).returnType();
        if (result == boolean.class || result == Boolean.class) {
            return !(textOf(call.first) + "." + nameOf(call) + type).matches(HARMLESS_FALSE);
        }
        return isFailingType(result) && !nameOf(call).matches("(sync|await)(Uninterruptibly)?"); // these have waited
    }

    private static boolean isFailingType(Class<?> type) {
        return type != null
                && (type.getSimpleName().matches(FAILING_TYPE)
                        || isFailingType(type.getSuperclass())
                        || Stream.of(type.getInterfaces()).anyMatch(DroppedResults::isFailingType));
    }

    private void readConstants() throws IOException {
        int count = in.readChar();
        for (int i = 1; i < count; i++) {
            int tag = in.readByte();
            switch (tag) {
                case 1 -> texts.put(i, in.readUTF());
                case 7, 16 -> types.put(i, in.readUnsignedShort());
                case 10, 11, 12 -> pairs.put(i, new Pair(in.readChar(), in.readChar()));
                case 15 -> pairs.put(i, new Pair(in.readByte(), in.readChar())); // a method handle
                case 8, 19, 20 -> in.skipNBytes(2);
                case 3, 4, 9, 17, 18 -> in.skipNBytes(4);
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

    private String textOf(int type) {
        return texts.getOrDefault(types.get(type), "");
    }

    private String nameOf(Pair call) {
        return texts.get(pairs.get(call.second).first);
    }

    private String typeOf(Pair call) {
        return texts.get(pairs.get(call.second).second);
    }
}
