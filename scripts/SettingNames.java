// Prints a line "release component name..." from the jars in RELEASE/classpath.txt. names.mjs runs it.

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.*;

public class SettingNames {
    static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(name, true, Thread.currentThread().getContextClassLoader());
    }

    /** The keys of the ConfigDef of a Java class or a Scala object. Empty if it has none. */
    static Set<String> declaredBy(String name) throws Exception {
        var owner = load(name);
        for (var field : owner.getDeclaredFields()) {
            if (!field.getName().matches("CONFIG|config|.*configDef")) continue;
            field.setAccessible(true);
            var definition = field.get(name.endsWith("$") ? owner.getField("MODULE$").get(null) : null);
            var keys = load("org.apache.kafka.common.config.ConfigDef").getDeclaredField("configKeys");
            keys.setAccessible(true);
            var names = new TreeSet<String>();
            for (var key : ((Map<?, ?>) keys.get(definition)).keySet()) names.add((String) key);
            return names;
        }
        return Set.of();
    }

    /** The keys that a class without a ConfigDef looks up. */
    static Set<String> readBy(String name) throws Exception {
        var names = new TreeSet<String>();
        var properties = new Properties() {
            @Override
            public boolean containsKey(Object key) {
                names.add((String) key);
                return super.containsKey(key);
            }
        };
        for (var required : List.of("broker.id", "group.id", "zookeeper.connect", "metadata.broker.list"))
            properties.put(required, "1");
        load(name).getConstructor(Properties.class).newInstance(properties);
        return names;
    }

    static Collection<String> topicNames(boolean isDeclared) throws Exception {
        var loader = Thread.currentThread().getContextClassLoader();
        if (loader.getResource("kafka/log/LogConfig.class") == null)
            return declaredBy("org.apache.kafka.storage.internals.log.LogConfig");
        if (isDeclared) return declaredBy("kafka.log.LogConfig$");
        var scalaSet = load("kafka.log.LogConfig").getMethod("ConfigNames").invoke(null).toString();
        return List.of(scalaSet.replaceAll(".*\\(|\\)", "").split(", "));
    }

    static Collection<String> namesOf(String component, String release) throws Exception {
        var isDeclared = !release.startsWith("0.8.");
        return switch (component) {
            case "producer" -> declaredBy("org.apache.kafka.clients.producer.ProducerConfig");
            case "consumer" -> declaredBy("org.apache.kafka.clients.consumer.ConsumerConfig");
            case "admin" -> declaredBy("org.apache.kafka.clients.admin.AdminClientConfig");
            case "broker" -> isDeclared ? declaredBy("kafka.server.KafkaConfig$") : readBy("kafka.server.KafkaConfig");
            case "old-producer" -> readBy("kafka.producer.ProducerConfig");
            case "old-consumer" -> readBy("kafka.consumer.ConsumerConfig");
            default -> topicNames(isDeclared);
        };
    }

    /** Each argument is a release and its components, separated by commas. */
    public static void main(String[] arguments) throws Exception {
        for (var argument : arguments) {
            var parts = List.of(argument.split(","));
            var release = parts.get(0);
            var jars = new ArrayList<URL>();
            for (var jar : Files.readString(Path.of(release, "classpath.txt")).split(File.pathSeparator))
                jars.add(Path.of(jar).toUri().toURL());
            try (var loader = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
                Thread.currentThread().setContextClassLoader(loader);
                for (var component : parts.subList(1, parts.size()))
                    System.out.println(release + " " + component + " " + String.join(" ", namesOf(component, release)));
            }
        }
    }
}
