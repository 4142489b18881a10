package quorum;

import common.Internals;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.raft.ExpirationService;

/** Expires the requests that wait in one process, such as a Fetch without new records. */
final class WaitingRequests implements ExpirationService {
  /** KafkaRaftClient passes Integer.MAX_VALUE or more for a wait without a limit. */
  private static final long MAX_TIMEOUT_MS = 1_000_000_000L;

  private final RaftNode node;
  private final Quorum quorum;
  private final int incarnation;
  private final Map<Message, CompletableFuture<?>> waiting = new HashMap<>();
  private final List<CompletableFuture<?>> dueDuringPause = new ArrayList<>();
  private CompletableFuture<?> lastExpired;

  WaitingRequests(RaftNode node, Quorum quorum) {
    this.node = node;
    this.quorum = quorum;
    incarnation = node.incarnation;
  }

  @Override
  public <T> CompletableFuture<T> failAfter(long timeoutMs) {
    var future = new CompletableFuture<T>();
    if (timeoutMs > MAX_TIMEOUT_MS) return future;
    // No time passes in the first election.
    long deadline = quorum.clock.now() + (quorum.recording.enabled ? timeoutMs : 0);
    quorum.expirations.at(deadline, () -> expire(future));
    Message request = node.inbox.current;
    if (request != null) {
      waiting.put(request, future);
      quorum.recording.event("PARK", node.id, request.from, request.number, deadline);
    }
    return future;
  }

  private void expire(CompletableFuture<?> future) {
    if (!node.runsAs(incarnation)) return;
    if (node.paused) {
      dueDuringPause.add(future);
      return;
    }
    lastExpired = future.isDone() ? null : future;
    future.completeExceptionally(new TimeoutException("The wait has expired."));
  }

  void onResume() {
    dueDuringPause.forEach(this::expire);
    dueDuringPause.clear();
  }

  /** Records what ended the wait of a request, if it waited. */
  void onResponse(Message request) {
    CompletableFuture<?> future = waiting.remove(request);
    if (future == null) return;
    String reason = future == lastExpired ? "timeout" : reasonOfEarlyResponse();
    quorum.recording.event("ANSWER", node.id, request.from, request.number, reason);
  }

  private static String reasonOfEarlyResponse() {
    List<String> methods = Internals.callingMethods();
    if (methods.contains("onUpdateLeaderHighWatermark")) return "hw";
    var appending =
        List.of("appendBatch", "maybeAppendBatches", "updateLeaderEndOffsetAndTimestamp");
    return Collections.disjoint(methods, appending) ? "failed" : "append";
  }
}
