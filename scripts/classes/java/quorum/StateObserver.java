package quorum;

import common.Recording;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.raft.CandidateState;
import org.apache.kafka.raft.EpochState;
import org.apache.kafka.raft.FollowerState;
import org.apache.kafka.raft.LeaderState;
import org.apache.kafka.raft.ProspectiveState;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.internals.EpochElection;

/** Records how the log, the votes and the timers of a node have changed since its last poll. */
final class StateObserver {
  private final RaftNode node;
  private final Recording recording;

  /** The arguments of the last event of each kind. */
  private final Map<String, List<Object>> last = new HashMap<>();

  private EpochState lastState;
  private Long lastTick;

  StateObserver(RaftNode node, Recording recording) {
    this.node = node;
    this.recording = recording;
  }

  /** A new process knows no high watermark, which is no event. */
  void onStart() {
    last.put("HW", Arrays.asList(node.id, null));
  }

  void recordChanges() {
    recording.observe();
    EpochState state = node.state();
    if (state == null) return;
    if (state != lastState) {
      // A new state reports all its timers. A new leader's first BeginQuorumEpoch is due at once.
      last.keySet().retainAll(Set.of("LOG", "HW"));
      lastTick = recording.clock.now();
      lastState = state;
    }
    recordIfChanged("LOG", node.id, node.log.end(), node.log.lastFetchedEpoch());
    recordIfChanged("HW", node.id, node.highWatermark());
    if (state instanceof ProspectiveState prospective) recordVotes(prospective.epochElection());
    if (state instanceof CandidateState candidate) recordVotes(candidate.epochElection());
    if (state instanceof FollowerState) {
      recordIfChanged("FETCH_TIMER", node.id, States.deadline(state, "fetchTimer"));
    } else if (state instanceof LeaderState<?> leader) {
      recordIfChanged("QUORUM_TIMER", node.id, States.deadline(state, "checkQuorumTimer"));
      recordTick(leader);
    } else {
      recordIfChanged("ELECTION_TIMER", node.id, States.deadline(state, "electionTimer"));
    }
  }

  private void recordVotes(EpochElection election) {
    recordIfChanged(
        "VOTES",
        node.id,
        new TreeSet<>(election.grantingVoters()),
        new TreeSet<>(election.rejectingVoters()));
  }

  /** Records a restart of the BeginQuorumEpoch timer, with the voters that need the request. */
  private void recordTick(LeaderState<?> leader) {
    Long tick = States.deadline(leader, "beginQuorumEpochTimer");
    if (tick != null && !tick.equals(lastTick)) {
      var voters = leader.needToSendBeginQuorumRequests(recording.clock.milliseconds());
      recording.event("TICK", node.id, tick, voters.stream().map(ReplicaKey::id).sorted().toList());
    }
    lastTick = tick;
  }

  private void recordIfChanged(String kind, Object... arguments) {
    List<Object> values = Arrays.asList(arguments);
    if (!values.equals(last.put(kind, values))) recording.event(kind, arguments);
  }
}
