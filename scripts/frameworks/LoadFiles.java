// Loads configuration files with the classes of their frameworks, and writes the settings that reach Kafka's client.
// Arguments: the JSON file with the inputs, and the one to write.

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.micronaut.configuration.kafka.config.*;
import io.micronaut.context.ApplicationContext;
import io.smallrye.config.*;
import io.smallrye.config.source.yaml.YamlConfigSource;
import io.smallrye.reactive.messaging.kafka.impl.JsonHelper;
import io.smallrye.reactive.messaging.providers.impl.ConnectorConfig;
import java.io.*;
import java.util.*;
import org.springframework.boot.autoconfigure.kafka.*;
import org.springframework.boot.context.properties.bind.*;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.cloud.stream.binder.kafka.properties.*;
import org.springframework.core.env.*;
import org.springframework.core.io.ByteArrayResource;

/** The channel, the binding or the client of each file is called "orders". */
public record LoadFiles(String name, String text, boolean isProducer) {
  public static void main(String[] args) throws Exception {
    var json = new ObjectMapper();
    var files = json.readTree(new File(args[0]));
    var lines = new StringJoiner("\n", "", "\n");
    for (var each : files) {
      var file = new LoadFiles(each.get("name").asText(), each.get("text").asText(), each.get("client").asText().equals("producer"));
      Map<?, ?> settings = switch (each.get("framework").asText()) {
        case "Spring Boot" -> file.ofSpringBoot();
        case "Spring Cloud Stream" -> file.ofCloudStream();
        case "Quarkus" -> file.ofQuarkus();
        default -> file.ofMicronaut();
      };
      var texts = new TreeMap<String, String>();
      settings.forEach((key, value) -> texts.put(key.toString(), value.toString()));
      texts.keySet().removeIf(key -> key.endsWith("serializer"));
      lines.add(json.writeValueAsString(((ObjectNode) each).putPOJO("loaded", texts)));
    }
    java.nio.file.Files.writeString(new File(args[1]).toPath(), lines.toString());
  }

  boolean isYaml() {
    return name.endsWith(".yaml");
  }

  Map<String, String> pairs() throws IOException {
    var properties = new Properties();
    properties.load(new StringReader(text));
    var pairs = new HashMap<String, String>();
    properties.forEach((key, value) -> pairs.put((String) key, (String) value));
    return pairs;
  }

  <T> T bound(String prefix, T target) throws IOException {
    PropertySource<?> source = isYaml()
        ? new YamlPropertySourceLoader().load(name, new ByteArrayResource(text.getBytes())).get(0)
        : name.endsWith(".env")
            ? new SystemEnvironmentPropertySource("systemEnvironment", new HashMap<>(pairs()))
            : new MapPropertySource(name, new HashMap<>(pairs()));
    new Binder(ConfigurationPropertySources.from(source)).bind(prefix, Bindable.ofInstance(target));
    return target;
  }

  Map<?, ?> ofSpringBoot() throws IOException {
    var boot = bound("spring.kafka", new KafkaProperties());
    return isProducer ? boot.buildProducerProperties() : boot.buildConsumerProperties();
  }

  Map<?, ?> ofCloudStream() throws IOException {
    var prefix = "spring.cloud.stream.kafka";
    var noDetails = new StaticListableBeanFactory().getBeanProvider(KafkaConnectionDetails.class);
    var binder = bound(prefix + ".binder", new KafkaBinderConfigurationProperties(new KafkaProperties(), noDetails));
    var settings = new HashMap<>(isProducer ? binder.mergedProducerConfiguration() : binder.mergedConsumerConfiguration());
    var binding = bound(prefix + ".bindings.orders", bound(prefix + ".default", new KafkaBindingProperties()));
    settings.putAll(isProducer ? binding.getProducer().getConfiguration() : binding.getConsumer().getConfiguration());
    return settings;
  }

  Map<?, ?> ofQuarkus() throws IOException {
    var source = isYaml()
        ? new YamlConfigSource(name, text)
        : name.endsWith(".env") ? new EnvConfigSource(pairs(), 300) : new PropertiesConfigSource(pairs(), name, 250);
    var config = new SmallRyeConfigBuilder().addDefaultInterceptors().withProfile("prod").withSources(source).build();
    var prefix = isProducer ? "mp.messaging.outgoing." : "mp.messaging.incoming.";
    return JsonHelper.asJsonObject(new ConnectorConfig(prefix, config, "smallrye-kafka", "orders") {}).getMap();
  }

  Map<?, ?> ofMicronaut() throws IOException {
    Map<String, Object> values = isYaml()
        ? new io.micronaut.context.env.yaml.YamlPropertySourceLoader().read(name, text.getBytes())
        : new HashMap<>(pairs());
    var environment = ApplicationContext.builder().deduceEnvironment(false).environmentPropertySource(false)
        .properties(values).build().getEnvironment().start();
    var common = new KafkaDefaultConfiguration(environment);
    var id = text.contains("orders") ? "orders" : "default";
    return isProducer
        ? new KafkaProducerConfiguration<>(id, common, environment).getConfig()
        : new KafkaConsumerConfiguration<>(id, common, environment).getConfig();
  }
}
