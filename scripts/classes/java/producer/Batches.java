package producer;

import common.Internals;
import common.Recording;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.clients.producer.internals.ProducerBatch;
import org.apache.kafka.clients.producer.internals.RecordAccumulator;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.utils.internals.LogContext;

/** Numbers the batches of the RecordAccumulator, and tracks where each one is. */
final class Batches {
  private static final int VALUE_BYTES = 100;
  private static final int RECORD_OVERHEAD_BYTES = 9;

  static final class Batch {
    final int id;
    final int partition;

    /** The records whose callback has not run. */
    final Set<Integer> pending = new LinkedHashSet<>();

    boolean expired;
    private final ProducerBatch original;
    private boolean drained;

    /** The correlation id of the request that has the batch in flight, or null. */
    private Integer request;

    Batch(int id, ProducerBatch original) {
      this.id = id;
      this.partition = Internals.<TopicPartition>get(original, "topicPartition").partition();
      this.original = original;
    }

    String place() {
      if (request != null) return "inFlight";
      return drained ? "drained" : "queued";
    }

    int attempts() {
      return Internals.<AtomicInteger>get(original, "attempts").get();
    }
  }

  /** The queue of a partition. Kafka drains with pollFirst, and expires with poll. */
  private final class WatchedQueue extends ArrayDeque<ProducerBatch> {
    @Override
    public void addFirst(ProducerBatch original) {
      super.addFirst(original);
      Batch batch = all.get(original);
      batch.drained = false;
      retries++;
      recording.event("RETRY", batch.id, batch.attempts());
    }

    @Override
    public ProducerBatch pollFirst() {
      if (!isEmpty()) all.get(peekFirst()).drained = true;
      return super.pollFirst();
    }

    @Override
    public ProducerBatch poll() {
      return super.pollFirst();
    }
  }

  /** How often a batch was put back into its queue. */
  long retries;

  private final Recording recording;
  private final Map<ProducerBatch, Batch> all = new LinkedHashMap<>();
  private final Map<Integer, Batch> byRecord = new HashMap<>();
  private Map<Integer, Deque<ProducerBatch>> queues;

  Batches(Recording recording) {
    this.recording = recording;
  }

  /** The batch.size in bytes that holds this many records. */
  static int sizeFor(int records) {
    if (records == 0) return 1 << 14;
    if (records == 1) return 1;
    return DefaultRecordBatch.RECORD_BATCH_OVERHEAD
        + records * (RECORD_OVERHEAD_BYTES + VALUE_BYTES);
  }

  /** The value of a record starts with its number, by which a request reveals its batches. */
  static byte[] valueOf(int record) {
    return ByteBuffer.allocate(VALUE_BYTES).putInt(record).array();
  }

  /** Gives the accumulator its queues. Each send names a partition, so no partitioner chooses. */
  void watch(RecordAccumulator accumulator, int partitions) {
    var partitioner = new BuiltInPartitioner(new LogContext(), ProducerCase.TOPIC, 1, false, "");
    Object topic =
        Internals.construct(RecordAccumulator.class.getName() + "$TopicInfo", partitioner);
    Internals.<Map<String, Object>>get(accumulator, "topicInfoMap").put(ProducerCase.TOPIC, topic);
    queues = Internals.get(topic, "batches");
    for (int partition = 0; partition < partitions; partition++) {
      queues.put(partition, new WatchedQueue());
    }
  }

  void appended(int record, int partition) {
    ProducerBatch last = queues.get(partition).peekLast();
    Batch batch = all.computeIfAbsent(last, original -> new Batch(all.size(), original));
    batch.pending.add(record);
    byRecord.put(record, batch);
    recording.event("APPEND", record, partition, batch.id);
  }

  Batch of(int record) {
    return byRecord.get(record);
  }

  /** The batches in a request, from the highest partition down. */
  List<Batch> in(ProduceRequest request) {
    return request.data().topicData().stream()
        .flatMap(topic -> topic.partitionData().stream())
        .map(partition -> ((Records) partition.records()).records().iterator().next())
        .map(first -> of(first.value().getInt()))
        .sorted(Comparator.comparingInt(batch -> -batch.partition))
        .toList();
  }

  /** Marks the batches of a request as in flight, and returns their ids. */
  List<Integer> sent(int correlationId, ProduceRequest request) {
    List<Batch> batches = in(request);
    for (Batch batch : batches) batch.request = correlationId;
    return batches.stream().map(batch -> batch.id).toList();
  }

  void completed(Integer correlationId) {
    for (Batch batch : all.values()) {
      if (correlationId.equals(batch.request)) batch.request = null;
    }
  }

  List<Batch> incomplete() {
    return all.values().stream().filter(batch -> !batch.pending.isEmpty()).toList();
  }
}
