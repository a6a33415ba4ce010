package recorder;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.stream.Stream;

/** Reaches the classes and fixtures of a release that are not public. A class's name follows {@code dev.fusebox}. */
public final class Reflection {
    private Reflection() {}

    public static Class<?> type(String name) throws Exception {
        return Class.forName("dev.fusebox." + name);
    }

    public static Object create(String name, Object... arguments) throws Exception {
        Constructor<?> constructor = (Constructor<?>) fitting(Stream.of(type(name).getDeclaredConstructors()), arguments);
        return constructor.newInstance(arguments);
    }

    /** Calls a method of an object, or a static method of a class. */
    public static Object call(Object target, String name, Object... arguments) throws Exception {
        Stream<Method> named = Stream.of(classOf(target).getDeclaredMethods())
                .filter(method -> method.getName().equals(name));
        return ((Method) fitting(named, arguments)).invoke(target, arguments);
    }

    public static Field field(Object target, String name) throws Exception {
        Field field = classOf(target).getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    public static Object get(Object target, String name) throws Exception {
        return field(target, name).get(target);
    }

    private static Class<?> classOf(Object target) {
        return target instanceof Class<?> type ? type : target.getClass();
    }

    private static Executable fitting(Stream<? extends Executable> candidates, Object[] arguments) {
        Executable found = candidates
                .filter(candidate -> accepts(candidate.getParameterTypes(), arguments))
                .findFirst()
                .orElseThrow();
        found.setAccessible(true);
        return found;
    }

    private static boolean accepts(Class<?>[] types, Object[] arguments) {
        boolean fits = types.length == arguments.length;
        for (int i = 0; fits && i < types.length; i++) {
            fits = types[i].isPrimitive() || arguments[i] == null || types[i].isInstance(arguments[i]);
        }
        return fits;
    }
}
