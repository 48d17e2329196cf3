package adapter;

import com.google.gson.JsonElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/** Calls public methods and constructors. The name and the number of arguments select them. */
final class Reflection {
    private record Signature(String operation, int parameters) {}

    private static final ClassValue<Map<Signature, Method>> METHODS = new ClassValue<>() {
        @Override
        protected Map<Signature, Method> computeValue(Class<?> type) {
            var methods = new HashMap<Signature, Method>();
            for (Method method : type.getMethods()) {
                methods.put(new Signature(snakeCase(method.getName()), method.getParameterCount()), method);
            }
            return methods;
        }
    };

    private static final Map<String, String> SNAKE_CASE = new ConcurrentHashMap<>();

    private Reflection() {}

    static boolean has(Class<?> type, String operation, int parameters) {
        return METHODS.get(type).containsKey(new Signature(operation, parameters));
    }

    static Object call(Object receiver, String operation, List<JsonElement> arguments) throws Exception {
        Method method = find(receiver.getClass(), operation, arguments.size());
        return unwrap(() -> method.invoke(receiver, Arguments.read(method, arguments)));
    }

    /** Calls the method with this Java name, with arguments that are converted already. */
    static Object invoke(Object receiver, String name, List<Object> arguments) throws Exception {
        Method method = find(receiver.getClass(), snakeCase(name), arguments.size());
        return unwrap(() -> method.invoke(receiver, arguments.toArray()));
    }

    private static Method find(Class<?> type, String operation, int parameters) throws NoSuchMethodException {
        Method method = METHODS.get(type).get(new Signature(operation, parameters));
        if (method == null) {
            throw new NoSuchMethodException(operation + " with " + parameters + " arguments");
        }
        return method;
    }

    static <T> T construct(Class<T> type, List<JsonElement> arguments) throws Exception {
        for (Constructor<?> constructor : type.getConstructors()) {
            if (constructor.getParameterCount() == arguments.size()) {
                return type.cast(unwrap(() -> constructor.newInstance(Arguments.read(constructor, arguments))));
            }
        }
        throw new NoSuchMethodException(type.getName() + " with " + arguments.size() + " arguments");
    }

    /** Returns a name as the protocol writes it, for example dead_letters for deadLetters. */
    static String snakeCase(String name) {
        return SNAKE_CASE.computeIfAbsent(
                name, camel -> camel.replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT));
    }

    /** Makes a reflective call, and throws the exception of the called code itself. */
    private static Object unwrap(Callable<?> call) throws Exception {
        try {
            return call.call();
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (Exception) e.getCause();
        }
    }
}
