package quorum;

import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.server.common.KRaftVersion;

/** Replaces the file quorum-state. */
final class MemoryStateStore implements QuorumStateStore {
  ElectionState state;

  @Override
  public Optional<ElectionState> readElectionState() {
    return Optional.ofNullable(state);
  }

  @Override
  public void writeElectionState(ElectionState latest, KRaftVersion version) {
    state = latest;
  }

  @Override
  public Path path() {
    return Path.of("quorum-state");
  }

  @Override
  public void clear() {
    state = null;
  }
}
