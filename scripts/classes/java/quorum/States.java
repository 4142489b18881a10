package quorum;

import common.Internals;
import common.VirtualClock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.raft.EpochState;
import org.apache.kafka.raft.FollowerState;
import org.apache.kafka.raft.LeaderState;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.ReplicaKey;

/** Reads the state of a node, in the form that recordings have. */
final class States {
  static String roleOf(EpochState state) {
    return state.getClass().getSimpleName().replace("State", "");
  }

  static Integer leaderOf(EpochState state) {
    return state.election().hasLeader() ? state.election().leaderId() : null;
  }

  /** When the timer in a field expires, or null for never. */
  static Long deadline(EpochState state, String timer) {
    return VirtualClock.caseTime(Internals.get(Internals.get(state, timer), "deadlineMs"));
  }

  static List<Object> atEnd(RaftNode node) {
    EpochState state = node.state();
    if (state == null) return null;
    return Arrays.asList(
        roleOf(state), state.epoch(), leaderOf(state), node.log.end(), node.highWatermark());
  }

  /** Everything that the simulation needs to start from the same state. */
  static Map<String, Object> atStart(RaftNode node) {
    EpochState state = node.state();
    var values = new TreeMap<String, Object>();
    values.put("role", state == null ? null : roleOf(state));
    values.put("logEnd", node.log.end());
    values.put("logEpoch", node.log.lastFetchedEpoch());
    if (state == null) return values;
    values.put("epoch", state.epoch());
    values.put("leader", leaderOf(state));
    values.put("voted", state.election().optionalVotedKey().map(ReplicaKey::id).orElse(null));
    values.put("hw", node.highWatermark());
    values.put("wake", VirtualClock.finiteOrNull(node.wakesAt));
    values.put("awaiting", requestsInFlight(node));
    if (state instanceof FollowerState follower) {
      values.put("fetchTimer", deadline(state, "fetchTimer"));
      values.put("updateVoterTimer", deadline(state, "updateVoterSetPeriodTimer"));
      values.put("hasFetched", Internals.get(state, "hasFetchedFromLeader"));
      values.put("hasUpdatedLeader", follower.hasUpdatedLeader());
    } else if (state instanceof LeaderState<?> leader) {
      values.put("epochStart", leader.epochStartOffset());
      values.put("quorumTimer", deadline(state, "checkQuorumTimer"));
      values.put("tickTimer", deadline(state, "beginQuorumEpochTimer"));
      values.put("fetched", new TreeSet<>(Internals.<Set<Integer>>get(state, "fetchedVoters")));
      values.put("replicas", replicasOf(leader));
    } else {
      values.put("electionTimer", deadline(state, "electionTimer"));
    }
    return values;
  }

  /** The end offset, last Fetch and acknowledgment of each replica, as the leader knows them. */
  private static Map<Integer, Object> replicasOf(LeaderState<?> leader) {
    var replicas = new TreeMap<Integer, Object>();
    for (String field : List.of("voterStates", "observerStates")) {
      for (Object replica : Internals.<Map<?, ?>>get(leader, field).values()) {
        ReplicaKey key = Internals.get(replica, "replicaKey");
        Optional<LogOffsetMetadata> end = Internals.get(replica, "endOffset");
        Long fetchedAt = VirtualClock.caseTime(Internals.get(replica, "lastFetchTimestamp"));
        boolean acknowledged = Internals.get(replica, "hasAcknowledgedLeader");
        replicas.put(
            key.id(),
            Arrays.asList(
                end.map(LogOffsetMetadata::offset).orElse(null), fetchedAt, acknowledged));
      }
    }
    return replicas;
  }

  /** The receiver and the send time of each request that has no response yet. */
  private static List<Object> requestsInFlight(RaftNode node) {
    Map<String, Object> connections =
        Internals.get(Internals.get(node.client, "requestManager"), "connections");
    var requests = new ArrayList<Object>();
    for (var entry : new TreeMap<>(connections).entrySet()) {
      Object connection = entry.getValue();
      if (!Internals.get(connection, "state").toString().equals("AWAITING_RESPONSE")) continue;
      Long sentAt = VirtualClock.caseTime(Internals.get(connection, "lastSendTimeMs"));
      requests.add(List.of(Integer.parseInt(entry.getKey()), sentAt));
    }
    return requests;
  }
}
