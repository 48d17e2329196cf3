import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Records for count.sh which lines of the binding run. */
public final class Count {
    private static final String SOURCES = "bindings/java/src/main/java/io/github/eventbroker/";
    private static final Set<String> OF_EVERY_TYPE = Set.of("equals", "hashCode", "toString", "valueOf");
    private static final Set<String> RAN = ConcurrentHashMap.newKeySet();

    private Count() {}

    /** Rewrites the class files in its arguments, so that each line calls {@link #record}. Prints all lines. */
    public static void main(String[] files) throws IOException {
        for (String file : files) {
            ClassModel model = ClassFile.of().parse(Path.of(file));
            var attribute = model.findAttribute(Attributes.sourceFile()).orElseThrow();
            String source = SOURCES + attribute.sourceFile();
            ClassTransform transform = (builder, element) -> {
                if (element instanceof MethodModel method && !OF_EVERY_TYPE.contains(name(method))) {
                    builder.transformMethod(method, MethodTransform.transformingCode(recording(source, method)));
                } else {
                    builder.with(element);
                }
            };
            Files.write(Path.of(file), ClassFile.of().transformClass(model, transform));
        }
    }

    private static CodeTransform recording(String source, MethodModel method) {
        String name = name(method);
        return (code, element) -> {
            code.with(element);
            if (element instanceof LineNumber number) {
                String line = source + " " + number.line() + " " + name;
                System.out.println("0 " + line);
                code.ldc("1 " + line);
                code.invokestatic(ClassDesc.of("Count"), "record", MethodTypeDesc.of(CD_void, CD_String));
            }
        };
    }

    /** Returns the name of a method, or of the method around a lambda. */
    private static String name(MethodModel method) {
        return method.methodName().stringValue().replaceAll("^lambda\\$|\\$\\d+$", "");
    }

    public static void record(String line) {
        RAN.add(line);
    }

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try {
                Files.write(Path.of(System.getenv("REACH_FOLDER"), ProcessHandle.current().pid() + ".txt"), RAN);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }));
    }
}
