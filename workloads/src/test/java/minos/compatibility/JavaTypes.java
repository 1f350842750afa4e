package minos.compatibility;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the public and protected members of some types, one line each. */
final class JavaTypes {
  /** The proof of a verdict: user code can pass it on, so only the names of the types are kept. */
  private static final String NAME_ONLY = "minos.check.proof.";

  /** Interfaces that user code calls but does not implement, so that they may get new methods. */
  private static final Set<String> IMPLEMENTED_BY_MINOS =
      Set.of(
          "Cluster",
          "Network",
          "Node",
          "NodeClock",
          "Resources",
          "Saboteur",
          "StoredFiles",
          "Time",
          "Timer");

  private static final Set<String> OF_EVERY_OBJECT = Set.of("equals", "hashCode", "toString");

  private final Set<String> lines = new TreeSet<>();

  private JavaTypes() {}

  /**
   * @param names of the types; those that do not exist or are not public are left out
   */
  static Set<String> lines(Collection<String> names) {
    JavaTypes types = new JavaTypes();
    for (String name : names) {
      try {
        Class<?> type = Class.forName(name, false, JavaTypes.class.getClassLoader());
        if (isUsable(type.getModifiers())) {
          types.add(type);
        }
      } catch (ClassNotFoundException e) {
        // Its line is missing in the result: the caller reports it as removed.
      }
    }
    return types.lines;
  }

  private void add(Class<?> type) {
    String name = type.getName();
    lines.add(name);
    if (name.startsWith(NAME_ONLY)) {
      return;
    }
    Stream.concat(
            Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
        .map(JavaTypes::text)
        .filter(above -> !above.matches("Object|Record|Enum<.*"))
        .forEach(above -> lines.add(name + " is a " + above));

    for (Constructor<?> each : type.getDeclaredConstructors()) {
      if (isUsable(each.getModifiers())) {
        lines.add(name + "#new" + parameters(each));
      }
    }
    for (Field each : type.getDeclaredFields()) {
      if (isUsable(each.getModifiers())) {

        lines.add(name + "#" + each.getName() + ": " + text(each.getGenericType()));
      }
    }
    Stream.concat(Stream.of(type.getMethods()), Stream.of(type.getDeclaredMethods()))
        .filter(method -> isUsable(method.getModifiers()) && !method.isSynthetic())
        .filter(method -> isOwn(method, type))
        .forEach(method -> add(method, type));
  }

  /** Whether a method is declared in the type itself or in a supertype that is not public. */
  private static boolean isOwn(Method method, Class<?> type) {
    if (OF_EVERY_OBJECT.contains(method.getName())) {
      return false;
    }
    Class<?> declaring = method.getDeclaringClass();
    return declaring == type
        || (declaring.getName().startsWith("minos.") && !isUsable(declaring.getModifiers()));
  }

  private void add(Method method, Class<?> type) {
    String signature = method.getName() + parameters(method);

    lines.add(
        "%s#%s: %s%s%s"
            .formatted(
                type.getName(),
                signature,
                Modifier.isStatic(method.getModifiers()) ? "static " : "",
                text(method.getGenericReturnType()),
                defaultValue(method)));
    boolean isForUsers = !type.isSealed() && !IMPLEMENTED_BY_MINOS.contains(type.getSimpleName());
    if (Modifier.isAbstract(method.getModifiers())
        && method.getDefaultValue() == null
        && isForUsers) {
      lines.add(type.getName() + ReleasedList.NEEDS + signature);
    }
  }

  /** The default of an annotation's element. */
  private static String defaultValue(Method method) {
    return switch (method.getDefaultValue()) {
      case null -> "";
      case Object[] values -> " = " + Arrays.toString(values);
      case Object value -> " = " + value;
    };
  }

  private static boolean isUsable(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  private static String parameters(Executable executable) {

    String exceptions =
        Arrays.stream(executable.getGenericExceptionTypes())
            .map(JavaTypes::text)
            .sorted()
            .collect(Collectors.joining(", "));
    return Arrays.stream(executable.getGenericParameterTypes())
            .map(JavaTypes::text)
            .collect(Collectors.joining(", ", "(", ")"))
        + (exceptions.isEmpty() ? "" : " throws " + exceptions);
  }

  /** A type without its packages: simple names are unique in Minos. */
  private static String text(Type type) {
    return type.getTypeName().replaceAll("\\b([a-z]\\w*\\.)+", "").replace('$', '.');
  }
}
