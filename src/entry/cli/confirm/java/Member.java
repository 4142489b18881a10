// A consumer from its start to its end: it polls, processes the batch, and commits if auto-commit is off.

import java.time.Duration;
import java.util.*;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

class Member implements ConsumerRebalanceListener {
  static final Duration POLL = Duration.ofMillis(100);

  final String id;
  /** The same after a restart. */
  final String name;
  volatile long slowBatchMs = -1;
  /** "close", or "vanish" to end the process without leaving the group. */
  volatile String ending;

  Consumer<String, String> consumer;
  String reported;

  Member(String id, String name) {
    this.id = id;
    this.name = name;
  }

  static Consumer<String, String> consumerOf(Properties settings) {
    return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
  }

  /** This also creates the offsets topic. */
  static void warmUp() throws Exception {
    var settings = Main.load("address");
    settings.putAll(Map.of("group.id", "warm-up-" + UUID.randomUUID(), "auto.offset.reset", "earliest"));
    settings.put("group.protocol", Main.load("consumer").getProperty("group.protocol", "classic"));
    try (var consumer = consumerOf(settings)) {
      consumer.assign(List.of(new TopicPartition(Main.WARM_UP_TOPIC, 0)));
      while (consumer.poll(POLL).isEmpty()) continue;
    }
    Main.print("warm");
  }

  void run() throws Exception {
    var workload = Main.load("workload");
    var settings = Main.load("consumer");
    settings.put("client.id", name);
    settings.replace("group.instance.id", name);
    consumer = consumerOf(settings);
    if (workload.get("hasListener").equals("1")) consumer.subscribe(List.of(Main.TOPIC), this);
    else consumer.subscribe(List.of(Main.TOPIC));
    awaitBeginning();
    var timeout = Duration.ofMillis(Long.parseLong(workload.getProperty("pollTimeout", "" + POLL.toMillis())));
    while (ending == null) {
      var batch = consumer.poll(timeout);
      report(consumer.assignment());
      if (batch.isEmpty()) continue;
      process(batch, workload);
      if ("false".equalsIgnoreCase(settings.getProperty("enable.auto.commit"))) commit();
    }
    report(List.of());
    if (ending.equals("close")) consumer.close();
    else {
      commit();
      Runtime.getRuntime().halt(0);
    }
  }

  /** Joins the group, but leaves the backlog for the run. A poll that waits would fetch, and change the order of partitions. */
  void awaitBeginning() throws InterruptedException {
    while (!Main.hasBegun) {
      Thread.sleep(Main.TICK_MS);
      for (var partition : consumer.poll(Duration.ZERO).partitions()) consumer.seek(partition, 0);
      consumer.pause(consumer.assignment());
      if (consumer.groupMetadata().generationId() > 0) report(consumer.assignment());
    }
    consumer.resume(consumer.paused());
  }

  void process(ConsumerRecords<String, String> batch, Properties workload) throws InterruptedException {
    for (var partition : batch.partitions()) {
      var records = batch.records(partition);
      var line = new StringBuilder("batch " + partition.partition() + " " + records.get(0).offset() + " " + records.size());
      // A truncation reuses offsets, so the line also has the id of each record. Those of the backlog have none.
      if ("1".equals(workload.getProperty("reportsRecords")))
        for (var record : records)
          if (!record.value().isEmpty()) line.append(record.value(), "record".length(), record.value().indexOf(';'));
      Main.print(line.toString());
    }
    boolean isSlow = slowBatchMs >= 0;
    long takes = isSlow ? slowBatchMs : Math.round(batch.count() * Double.parseDouble(workload.getProperty("timePerRecord")));
    if (isSlow) slowBatchMs = -1;
    // As in the simulation, partitions count as unread only during a long batch.
    if (isSlow || takes > Long.parseLong(workload.getProperty("maxPollInterval"))) report(List.of());
    Thread.sleep(takes);
  }

  void commit() {
    try {
      consumer.commitSync();
    } catch (KafkaException error) {
      Main.print("commit-failed " + id);
    }
  }

  void report(Collection<TopicPartition> partitions) {
    var list = partitions.stream().map(each -> " " + each.partition()).sorted().collect(Collectors.joining());
    if (!list.equals(reported)) Main.print("reads " + id + list);
    reported = list;
  }

  @Override
  public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
    report(consumer.assignment().stream().filter(each -> !revoked.contains(each)).toList());
  }

  @Override
  public void onPartitionsAssigned(Collection<TopicPartition> assigned) {
    report(consumer.assignment());
  }
}
