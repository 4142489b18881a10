// Prints Kafka's log as events. A folder of jars may have no logging backend, and releases differ in theirs.

package org.slf4j.impl;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.helpers.MessageFormatter;

public class StaticLoggerBinder {
  static final Logger LOGGER =
      (Logger) Proxy.newProxyInstance(Logger.class.getClassLoader(), new Class<?>[] {Logger.class}, StaticLoggerBinder::call);

  public static StaticLoggerBinder getSingleton() {
    return new StaticLoggerBinder();
  }

  public ILoggerFactory getLoggerFactory() {
    return name -> LOGGER;
  }

  public String getLoggerFactoryClassStr() {
    return getClass().getName();
  }

  static Object call(Object logger, Method method, Object[] arguments) {
    return switch (method.getName()) {
      case "isInfoEnabled", "isWarnEnabled", "isErrorEnabled" -> true;
      case "isTraceEnabled", "isDebugEnabled" -> false;
      case "trace", "debug" -> null;
      case "info", "warn" -> print("log", arguments);
      case "error" -> print("error", arguments);
      case "hashCode" -> 0;
      case "equals" -> logger == arguments[0];
      default -> "kafka";
    };
  }

  /** The arguments are an optional marker, the pattern, and its values or their array. */
  static Void print(String kind, Object[] arguments) {
    int first = arguments[0] instanceof org.slf4j.Marker ? 1 : 0;
    var values = Arrays.copyOfRange(arguments, first + 1, arguments.length);
    if (values.length == 1 && values[0] instanceof Object[] array) values = array;
    var message = MessageFormatter.arrayFormat(String.valueOf(arguments[first]), values);
    var text = message.getMessage() + (message.getThrowable() == null ? "" : " " + message.getThrowable());
    System.out.println(System.currentTimeMillis() + " " + kind + " " + text.replace('\n', ' '));
    return null;
  }
}
