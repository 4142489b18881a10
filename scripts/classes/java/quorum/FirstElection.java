package quorum;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.LeaderState;
import org.apache.kafka.raft.ReplicaKey;

/**
 * Brings the quorum into the state in which a case starts.
 *
 * <p>Kafka's state cannot be set from outside, so the nodes hold a real election. Each voter starts
 * with a stored vote for the first voter, and messages take no time. Nothing is recorded but the
 * result: the state of each node, and the messages that are still in flight. A case starts either
 * right after the election, or with a stable leader whose followers have caught up.
 */
final class FirstElection {
  private static final int EPOCH = 1;

  /** After this many Fetch responses, a follower has the leader's log and high watermark. */
  private static final int FETCHES_TO_CATCH_UP = 4;

  private final Quorum quorum;
  private final QuorumCase input;
  private final RaftNode leader;
  private final Map<Integer, Integer> fetches = new HashMap<>();

  /** The messages that arrive after the start, with their times. */
  private final Map<Message, Long> inFlight = new LinkedHashMap<>();

  FirstElection(Quorum quorum) {
    this.quorum = quorum;
    input = quorum.input;
    leader = quorum.nodes.get(input.voters().get(0));
  }

  /** Returns the state at the start of the case. */
  Map<String, Object> run() {
    var voters = new TreeSet<>(input.voters());
    var candidate = ReplicaKey.of(leader.id, ReplicaKey.NO_DIRECTORY_ID);
    for (int id : voters) {
      quorum.nodes.get(id).store.state = ElectionState.withVotedCandidate(EPOCH, candidate, voters);
    }
    if (input.plan().stable()) runUntilStable();
    else runUntilElected();
    for (int id : input.plan().startsLate()) {
      RaftNode node = quorum.nodes.get(id);
      node.kill();
      node.store.state =
          ElectionState.withElectedLeader(EPOCH, leader.id, Optional.empty(), voters);
    }
    quorum.network.route = quorum.network::transmit;
    return Map.of("nodes", releaseNodes(), "wire", releaseMessages());
  }

  private void runUntilStable() {
    quorum.network.route = this::routeUntilStable;
    quorum.nodes.values().forEach(RaftNode::start);
    quorum.runUntil(0);
  }

  /** A follower's last Fetch response can be delayed, so that the followers are not in step. */
  private void routeUntilStable(Message message) {
    boolean isLast =
        MessageFields.isSuccessfulFetch(message.data)
            && fetches.merge(message.to, 1, Integer::sum) >= FETCHES_TO_CATCH_UP;
    Long delay = input.plan().fetchDelays().get(message.to);
    if (isLast && delay != null) {
      inFlight.put(message, delay);
      return;
    }
    quorum.arrivals.at(
        0,
        () -> {
          if (isLast) quorum.nodes.get(message.to).held = true;
          quorum.network.deliver(message);
        });
  }

  private void runUntilElected() {
    quorum.network.route = this::routeUntilElected;
    for (RaftNode node : quorum.nodes.values()) {
      node.held = node != leader;
      node.start();
      node.step();
    }
    leader.held = true;
    quorum.arrivals.runDue(0);
  }

  /** Votes beyond the majority are dropped. The first Fetch of each voter stays in flight. */
  private void routeUntilElected(Message message) {
    if (!(message.data instanceof FetchRequestData)) {
      quorum.arrivals.at(
          0,
          () -> {
            boolean elected = leader.state() instanceof LeaderState;
            if (message.isRequest || !elected) quorum.network.deliver(message);
          });
    } else if (!input.plan().startsLate().contains(message.from)) {
      quorum.network.assignNumber(message);
      if (!input.loses(message, 0)) inFlight.put(message, input.latencyOf(message));
    }
  }

  private Map<Integer, Object> releaseNodes() {
    var states = new TreeMap<Integer, Object>();
    for (RaftNode node : quorum.nodes.values()) {
      states.put(node.id, States.atStart(node));
      node.observer.recordChanges();
      node.held = false;
      node.inbox.immediatePolls = 0;
    }
    return states;
  }

  private List<Object> releaseMessages() {
    var rows = new ArrayList<Object>();
    inFlight.forEach(
        (message, time) -> {
          quorum.arrivals.at(time, () -> quorum.network.deliver(message));
          List<Object> row = message.identityAndFields();
          row.add(0, time);
          rows.add(row);
        });
    return rows;
  }
}
