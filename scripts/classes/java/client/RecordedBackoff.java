package client;

import common.Internals;
import common.Recording;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.apache.kafka.common.utils.internals.ExponentialBackoff;

/** Wraps one of Kafka's backoffs, and records each value that has jitter. */
public final class RecordedBackoff extends ExponentialBackoff {
  private final Recording recording;
  private final String name;
  private final ExponentialBackoff original;
  private final Map<Long, Long> valuesOfWait = new HashMap<>();
  private IntSupplier node;
  private LongSupplier currentWait;
  private long lastWait;

  private RecordedBackoff(Recording recording, String name, ExponentialBackoff original) {
    super(original.initialInterval(), 1, original.initialInterval(), 0);
    this.recording = recording;
    this.name = name;
    this.original = original;
  }

  /** Wraps the backoff in a field. Its draws get the given name. */
  public static RecordedBackoff install(
      Recording recording, String name, Object owner, String field) {
    var backoff = new RecordedBackoff(recording, name, Internals.get(owner, field));
    Internals.set(owner, field, backoff);
    return backoff;
  }

  /** Adds a node id to each draw. */
  void forNode(IntSupplier node) {
    this.node = node;
  }

  /**
   * Kafka draws some backoffs again at each check. This keeps a value until `currentWait` changes,
   * for cases whose `metadataDraws` or `retryDraws` is "once".
   */
  public void drawOncePer(LongSupplier currentWait) {
    this.currentWait = currentWait;
  }

  @Override
  public long backoff(long attempts) {
    if (currentWait == null) return draw(attempts);
    if (currentWait.getAsLong() != lastWait) valuesOfWait.clear();
    lastWait = currentWait.getAsLong();
    return valuesOfWait.computeIfAbsent(attempts, this::draw);
  }

  private long draw(long attempts) {
    long value = original.backoff(attempts);
    double maxExponent = Internals.get(original, "expMax");
    if (maxExponent == 0) return value;
    int multiplier = Internals.get(original, "multiplier");
    long nominal =
        (long) (initialInterval() * Math.pow(multiplier, Math.min(attempts, maxExponent)));
    recording.draw(
        name,
        node == null ? List.of(attempts, nominal) : List.of(node.getAsInt(), attempts, nominal),
        value);
    return value;
  }
}
