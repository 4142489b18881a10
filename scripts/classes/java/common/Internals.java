package common;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Access to what Kafka's classes keep private. A name that a release lacks ends the recorder. */
public final class Internals {
  private record Key(Class<?> type, String name) {}

  private static final Map<Key, Field> FIELDS = new HashMap<>();

  @SuppressWarnings("unchecked")
  public static <T> T get(Object owner, String name) {
    try {
      return (T) field(owner, name).get(owner);
    } catch (IllegalAccessException e) {
      throw new AssertionError(e);
    }
  }

  /** Sets a field. The owner of a static field is its class. */
  public static void set(Object owner, String name, Object value) {
    try {
      field(owner, name).set(owner, value);
    } catch (IllegalAccessException e) {
      throw new AssertionError(e);
    }
  }

  /** Calls the constructor that has as many parameters as there are arguments. */
  @SuppressWarnings("unchecked")
  public static <T> T construct(String className, Object... arguments) {
    try {
      for (var constructor : Class.forName(className).getDeclaredConstructors()) {
        if (constructor.getParameterCount() != arguments.length) continue;
        constructor.setAccessible(true);
        return (T) constructor.newInstance(arguments);
      }
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      throw new AssertionError("Cannot construct " + className, e);
    }
    throw new AssertionError(
        className + " has no constructor with " + arguments.length + " parameters.");
  }

  private static Field field(Object owner, String name) {
    Class<?> type = owner instanceof Class<?> given ? given : owner.getClass();
    return FIELDS.computeIfAbsent(new Key(type, name), Internals::find);
  }

  private static Field find(Key key) {
    for (Class<?> type = key.type(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!field.getName().equals(key.name())) continue;
        field.setAccessible(true);
        return field;
      }
    }
    throw new AssertionError(key.type().getName() + " has no field " + key.name() + ".");
  }

  /** The methods on the stack of this thread, innermost first. They tell why Kafka makes a call. */
  public static List<String> callingMethods() {
    return StackWalker.getInstance()
        .walk(frames -> frames.map(StackWalker.StackFrame::getMethodName).toList());
  }
}
