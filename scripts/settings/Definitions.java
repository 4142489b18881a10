// Prints the settings of the Kafka release on the class path as JSON, in the order in which ConfigDef parses them.

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.*;
import org.apache.kafka.common.config.ConfigDef;

public class Definitions {
  static final Map<String, String> OWNERS = Map.of(
      "producer", "org.apache.kafka.clients.producer.ProducerConfig#CONFIG",
      "consumer", "org.apache.kafka.clients.consumer.ConsumerConfig#CONFIG",
      "admin", "org.apache.kafka.clients.admin.AdminClientConfig#CONFIG",
      "broker", "org.apache.kafka.server.config.AbstractKafkaConfig#CONFIG_DEF",
      "topic", "org.apache.kafka.storage.internals.log.LogConfig#CONFIG");

  /** `owner` is an object, or the class of a static field. */
  static Object field(Object owner, String name) throws Exception {
    var field = (owner instanceof Class<?> type ? type : owner.getClass()).getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  static void describe(Object validator, ConfigDef.Type type, Map<String, Object> row) throws Exception {
    var name = validator.getClass().getSimpleName();
    switch (name) {
      case "Range" -> {
        long largest = type == ConfigDef.Type.LONG ? Long.MAX_VALUE : Integer.MAX_VALUE;
        if (field(validator, "min") instanceof Number min) row.put("min", min);
        if (field(validator, "max") instanceof Number max && max.longValue() != largest) row.put("max", max);
      }
      case "ValidString" -> row.put("in", field(validator, "validStrings"));
      case "CaseInsensitiveValidString" -> {
        row.put("in", new TreeSet<>((Collection<?>) field(validator, "validStrings")));
        row.put("anyCase", true);
      }
      case "ValidList" -> {
        describe(field(validator, "validString"), type, row);
        row.put("rule", "list of");
      }
      case "CompositeValidator" -> {
        for (var part : (Collection<?>) field(validator, "validators")) describe(part, type, row);
      }
      case "NonNullValidator" -> row.put("nonNull", true);
      default -> row.put("rule", name.isEmpty() || name.contains("Lambda") ? "lambda" : name);
    }
  }

  static Map<String, Object> rowOf(ConfigDef.ConfigKey key) throws Exception {
    var row = new LinkedHashMap<String, Object>();
    row.put("type", key.type.name().toLowerCase(Locale.ROOT));
    // A number of JavaScript cannot hold a larger value.
    boolean isText = key.defaultValue instanceof Long number && number > 1L << 53;
    if (key.hasDefault()) row.put("default", isText ? key.defaultValue.toString() : key.defaultValue);
    else row.put("required", true);
    if (key.validator != null) describe(key.validator, key.type, row);
    row.put("importance", key.importance.name().toLowerCase(Locale.ROOT));
    if (key.internalConfig) row.put("internal", true);
    if (String.valueOf(key.documentation).matches("(?is).{0,16}\\bdeprecated.*")) row.put("deprecated", true);
    return row;
  }

  public static void main(String[] arguments) throws Exception {
    var components = new TreeMap<String, Object>();
    for (var owner : OWNERS.entrySet()) {
      var place = owner.getValue().split("#");
      var rows = new LinkedHashMap<String, Object>();
      for (var key : ((ConfigDef) field(Class.forName(place[0]), place[1])).configKeys().values())
        rows.put(key.name, rowOf(key));
      components.put(owner.getKey(), rows);
    }
    new ObjectMapper().writeValue(System.out, components);
  }
}
