package quorum;

import common.Recording;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftMessageQueue;

/** The message queue of one process. KafkaRaftClient waits only here, which ends a step. */
final class Inbox implements RaftMessageQueue {
  private record Entry(RaftMessage message, CompletableFuture<RaftMessage> future, Message source)
      implements QueueEntry {}

  private static final Entry WAKEUP = new Entry(null, null, null);

  /** After this many polls without a timeout in 1 ms, a node is in a busy loop. */
  private static final int BUSY_POLLS = 10;

  /** The message that the network is handing to the client. */
  Message arriving;

  /** The message that the client took from its last poll, or null. */
  Message current;

  /** Whether the next message is handled before timers that are due, as after some pauses. */
  boolean messageFirst;

  int immediatePolls;

  private final RaftNode node;
  private final Recording recording;
  private final Deque<Entry> entries = new ArrayDeque<>();
  private long lastImmediatePollAt = Long.MIN_VALUE;
  private boolean busy;

  Inbox(RaftNode node, Recording recording) {
    this.node = node;
    this.recording = recording;
  }

  @Override
  public Optional<QueueEntry> poll(long timeoutMs) {
    current = null;
    node.observer.recordChanges();
    if (!entries.isEmpty()) return take();
    if (timeoutMs > 0) busy = false;
    else if (!detectBusyLoop()) return Optional.empty();
    // A node in a busy loop runs once per ms, so that time passes.
    long deadline = recording.clock.deadlineAfter(Math.max(1, timeoutMs));
    node.waitUntil(deadline);
    if (entries.isEmpty()) return Optional.empty();
    if (deadline > recording.clock.now() || messageFirst) return take();
    if (entries.peek() == WAKEUP) entries.remove();
    return Optional.empty();
  }

  private boolean detectBusyLoop() {
    long now = recording.clock.now();
    if (lastImmediatePollAt != now) {
      busy = lastImmediatePollAt == now - 1 && immediatePolls > BUSY_POLLS;
      immediatePolls = busy ? BUSY_POLLS : 0;
      lastImmediatePollAt = now;
    }
    if (++immediatePolls <= BUSY_POLLS) return false;
    if (!busy) recording.event("SPIN", node.id);
    busy = true;
    return true;
  }

  /** Skips wakeups, as BlockingMessageQueue.poll does. */
  private Optional<QueueEntry> take() {
    messageFirst = false;
    while (entries.peek() == WAKEUP) entries.remove();
    if (entries.isEmpty()) return Optional.empty();
    current = entries.peek().source;
    if (current.arrivedAt < recording.clock.now()) recording.event("HANDLE", current.identity());
    return Optional.of(entries.remove());
  }

  @Override
  public CompletionStage<RaftMessage> add(RaftMessage message) {
    var entry = new Entry(message, new CompletableFuture<>(), arriving);
    entries.add(entry);
    return entry.future;
  }

  @Override
  public boolean isEmpty() {
    return entries.isEmpty();
  }

  @Override
  public void wakeup() {
    entries.add(WAKEUP);
  }
}
