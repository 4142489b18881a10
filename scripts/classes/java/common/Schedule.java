package common;

import java.util.Comparator;
import java.util.PriorityQueue;

/** Actions in the order of their times. Those with the same time run in the order of adding. */
public final class Schedule {
  private record Entry(long time, long number, Runnable action) {}

  private final PriorityQueue<Entry> entries =
      new PriorityQueue<>(Comparator.comparingLong(Entry::time).thenComparingLong(Entry::number));
  private long added;

  public void at(long time, Runnable action) {
    entries.add(new Entry(time, added++, action));
  }

  public long nextTime() {
    return entries.isEmpty() ? VirtualClock.NEVER : entries.peek().time();
  }

  public void runDue(long now) {
    while (nextTime() <= now) entries.poll().action().run();
  }
}
