package producer;

import common.Internals;
import common.Recording;
import common.Schedule;
import common.VirtualClock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.internals.ProducerMetadata;
import org.apache.kafka.clients.producer.internals.RecordAccumulator;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.header.Header;

/** Does what KafkaProducer's send, flush and close do, but without blocking a thread. */
final class Application {
  /** A send that waits for metadata that is newer than `version`. */
  private record BlockedSend(int partition, int version) {}

  private final Recording recording;
  private final VirtualClock clock;
  private final ProducerParts producer;
  private final Batches batches;
  private final Callbacks callbacks;
  private final Schedule timers;
  private final long maxBlockMs;
  private final Map<Integer, BlockedSend> blocked = new TreeMap<>();

  /** The batches that each flush in progress waits for. */
  private final List<List<Batches.Batch>> flushes = new ArrayList<>();

  private int nextRecord;
  private boolean closing;

  Application(
      Recording recording,
      ProducerParts producer,
      Batches batches,
      Callbacks callbacks,
      Schedule timers,
      long maxBlockMs) {
    this.recording = recording;
    this.clock = recording.clock;
    this.producer = producer;
    this.batches = batches;
    this.callbacks = callbacks;
    this.timers = timers;
    this.maxBlockMs = maxBlockMs;
  }

  void call(ProducerCase.Call call) {
    switch (call.name()) {
      case "send" -> send(nextRecord++, call.argument());
      case "flush" -> flush();
      case "close" -> close(call.argument());
      default -> throw new AssertionError("Unknown call: " + call);
    }
  }

  private void send(int record, int partition) {
    recording.event("CALL", "send", record, partition);
    if (closing) {
      recording.event("THROWN", record, "IllegalStateException");
      return;
    }
    callbacks.open.add(record);
    appendOrBlock(record, partition);
    if (blocked.containsKey(record)) timers.at(clock.now() + maxBlockMs, () -> timeOut(record));
  }

  /** One round of KafkaProducer.waitOnMetadata. */
  private void appendOrBlock(int record, int partition) {
    ProducerMetadata metadata = producer.metadata();
    metadata.add(ProducerCase.TOPIC, clock.milliseconds());
    if (metadata.fetch().partitionCountForTopic(ProducerCase.TOPIC) != null) {
      blocked.remove(record);
      append(record, partition);
    } else {
      int version = metadata.requestUpdateForTopic(ProducerCase.TOPIC);
      blocked.put(record, new BlockedSend(partition, version));
      producer.sender().wakeup();
    }
  }

  private void timeOut(int record) {
    if (blocked.remove(record) != null) callbacks.recordResult(record, "TimeoutException");
  }

  /** Only a Metadata response resumes blocked sends. A rebootstrap does not. */
  void resumeSends() {
    for (int record : blockedRecords()) {
      BlockedSend send = blocked.get(record);
      if (producer.metadata().updateVersion() > send.version) appendOrBlock(record, send.partition);
    }
  }

  /** The Sender closes the metadata when it ends. ProducerMetadata.awaitUpdate then throws. */
  void failBlockedSends() {
    blocked.keySet().forEach(this::failAsClosed);
    blocked.clear();
  }

  private void failAsClosed(int record) {
    callbacks.open.remove(record);
    recording.event("THROWN", record, "KafkaException");
  }

  List<Integer> blockedRecords() {
    return List.copyOf(blocked.keySet());
  }

  /** All records have the same timestamp, so that they have the same size. */
  private void append(int record, int partition) {
    RecordAccumulator accumulator = producer.accumulator();
    try {
      var result =
          accumulator.append(
              ProducerCase.TOPIC,
              partition,
              VirtualClock.ORIGIN,
              /* key= */ null,
              Batches.valueOf(record),
              new Header[0],
              callbacks.of(record),
              maxBlockMs,
              clock.milliseconds(),
              producer.metadata().fetch());
      batches.appended(record, partition);
      if (result.newBatchCreated || result.batchIsFull) producer.sender().wakeup();
    } catch (KafkaException closed) {
      failAsClosed(record);
    } catch (InterruptedException | RuntimeException e) {
      throw new AssertionError(e);
    }
  }

  private void flush() {
    recording.event("CALL", "flush");
    producer.accumulator().beginFlush();
    producer.sender().wakeup();
    flushes.add(batches.incomplete());
    endCompletedFlushes();
  }

  void endCompletedFlushes() {
    for (var awaited : List.copyOf(flushes)) {
      if (!Collections.disjoint(awaited, batches.incomplete())) continue;
      flushes.remove(awaited);
      Internals.<AtomicInteger>get(producer.accumulator(), "flushesInProgress").decrementAndGet();
      recording.event("FLUSHED");
    }
  }

  /** A timeout of null has no limit. */
  private void close(Integer timeoutMs) {
    recording.event("CALL", "close", timeoutMs);
    closing = true;
    if (timeoutMs != null && timeoutMs == 0) {
      forceClose();
      return;
    }
    producer.sender().initiateClose();
    if (timeoutMs != null) timers.at(clock.now() + timeoutMs, this::forceClose);
  }

  private void forceClose() {
    callbacks.forceClosed = true;
    recording.event("FORCE");
    producer.sender().forceClose();
  }
}
