package producer;

import common.Recording;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.clients.producer.internals.RecordAccumulator;
import org.apache.kafka.common.KafkaException;

/** Records how each record ends. */
final class Callbacks {
  private record Abort(Batches.Batch batch, String place, String error) {}

  /** The records that were sent and have no result yet. */
  final Set<Integer> open = new TreeSet<>();

  /** Whether the Sender's iteration has polled. A batch that fails before that has expired. */
  boolean polled;

  boolean forceClosed;

  private final Recording recording;
  private final Batches batches;
  private final Map<Integer, Abort> aborts = new TreeMap<>();

  Callbacks(Recording recording, Batches batches) {
    this.recording = recording;
    this.batches = batches;
  }

  RecordAccumulator.AppendCallbacks of(int record) {
    return new RecordAccumulator.AppendCallbacks() {
      @Override
      public void setPartition(int partition) {}

      @Override
      public void onCompletion(RecordMetadata metadata, Exception error) {
        complete(record, error);
      }
    };
  }

  private void complete(int record, Exception error) {
    Batches.Batch batch = batches.of(record);
    String result = error == null ? "ok" : error.getClass().getSimpleName();
    if (forceClosed && error != null && error.getClass() == KafkaException.class) {
      aborts.putIfAbsent(batch.id, new Abort(batch, batch.place(), result));
      return;
    }
    if (error != null && !polled && !batch.expired) {
      batch.expired = true;
      recording.event("EXPIRE", batch.id, batch.place());
    }
    batch.pending.remove(record);
    recordResult(record, result);
  }

  void recordResult(int record, String result) {
    open.remove(record);
    recording.event("CALLBACK", record, result);
  }

  /** A forced close fails batches in the order of their identity hashes. This sorts them by id. */
  void recordAborts() {
    for (Abort abort : aborts.values()) {
      recording.event("ABORT", abort.batch.id, abort.place);
      for (int record : abort.batch.pending) recordResult(record, abort.error);
      abort.batch.pending.clear();
    }
  }
}
