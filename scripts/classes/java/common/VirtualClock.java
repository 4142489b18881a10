package common;

import org.apache.kafka.common.utils.Time;

/** A clock that only the recorder advances. All times are in ms since the start of the case. */
public final class VirtualClock implements Time {
  public static final long NEVER = Long.MAX_VALUE;

  /** The time that Kafka sees at the start. It is large, because Kafka uses 0 for "long ago". */
  public static final long ORIGIN = 1_000_000_000L;

  private long now;

  public long now() {
    return now;
  }

  public void advanceTo(long time) {
    now = Math.max(now, time);
  }

  public long deadlineAfter(long timeout) {
    return finiteOrNull(timeout) == null ? NEVER : now + timeout;
  }

  /** Kafka computes with Long.MAX_VALUE for "never". Recordings have null for all such results. */
  public static Long finiteOrNull(long ms) {
    return ms > NEVER / 8 ? null : ms;
  }

  /** Converts a timestamp of Kafka to the time of the case. Null if it is unset or infinite. */
  public static Long caseTime(long timestamp) {
    return timestamp <= 0 ? null : finiteOrNull(timestamp - ORIGIN);
  }

  @Override
  public long milliseconds() {
    return ORIGIN + now;
  }

  @Override
  public long nanoseconds() {
    return milliseconds() * 1_000_000L;
  }

  @Override
  public void sleep(long ms) {
    throw new AssertionError("Only the Sender is expected to sleep.");
  }
}
