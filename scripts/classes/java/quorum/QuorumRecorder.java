package quorum;

import common.Recording;
import common.Unrecordable;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.raft.LeaderState;

/** Records several KafkaRaftClients on one clock, and applies the faults of the case to them. */
public final class QuorumRecorder {
  private static final int SHUTDOWN_TIMEOUT_MS = 5000;

  private final Quorum quorum;
  private final Recording recording;

  public QuorumRecorder(QuorumCase input) {
    quorum = new Quorum(input);
    recording = quorum.recording;
  }

  public Map<String, Object> record() {
    Map<String, Object> start = new FirstElection(quorum).run();
    for (var fault : quorum.input.faults()) quorum.faults.at(fault.at(), () -> apply(fault));
    recording.enabled = true;
    try {
      quorum.runUntil(quorum.input.until());
      var end = new TreeMap<Integer, Object>();
      quorum.nodes.forEach((id, node) -> end.put(id, States.atEnd(node)));
      Map<String, Object> result = recording.finish(end);
      result.put("start", start);
      return result;
    } finally {
      quorum.nodes.values().forEach(RaftNode::kill);
    }
  }

  private void apply(QuorumCase.Fault fault) {
    RaftNode node = quorum.nodes.get(fault.node());
    if (!isPossible(fault.kind(), node)) return;
    recording.event("FAULT", fault.kind(), node.id);
    switch (fault.kind()) {
      case "start" -> node.start();
      case "stop" -> node.kill();
      case "shutdown" -> node.client.shutdown(SHUTDOWN_TIMEOUT_MS);
      case "resign" -> node.client.resign(node.state().epoch());
      case "append" -> append(node);
      case "pause" -> {
        node.paused = true;
        quorum.faults.at(fault.until(), () -> resume(node, fault));
      }
      default -> throw new IllegalArgumentException("Unknown fault: " + fault);
    }
  }

  private static boolean isPossible(String kind, RaftNode node) {
    if (node.running && node.client == null) {
      throw new Unrecordable("a node has a fault in the ms in which it starts");
    }
    return switch (kind) {
      case "start" -> !node.running;
      case "stop" -> node.running;
      case "resign", "append" -> !node.paused && node.state() instanceof LeaderState;
      default -> node.running && !node.paused;
    };
  }

  private void append(RaftNode node) {
    try {
      node.client.prepareAppend(node.state().epoch(), List.of("x"));
      node.client.schedulePreparedAppend();
    } catch (RuntimeException error) {
      recording.event("REFUSED", node.id, error.getClass().getSimpleName());
    }
  }

  private void resume(RaftNode node, QuorumCase.Fault pause) {
    if (!node.paused) return;
    recording.event("FAULT", "resume", node.id);
    node.paused = false;
    node.inbox.messageFirst = pause.resumesWith().equals("inbox");
    node.waitingRequests.onResume();
    // Real nodes have no order within 1 ms. As in the simulation, this one continues first.
    quorum.expirations.runDue(quorum.clock.now());
    boolean continues = node.inbox.messageFirst ? !node.inbox.isEmpty() : node.isDue();
    if (continues) node.step();
  }
}
