package quorum;

import common.Recording;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.EpochState;
import org.slf4j.Logger;
import org.slf4j.helpers.SubstituteLogger;

/** Reads a node's log messages. Only they show every role, if it changes twice in 1 poll. */
final class LogListener extends LogContext {
  private final RaftNode node;
  private final Recording recording;

  LogListener(RaftNode node, Recording recording) {
    this.node = node;
    this.recording = recording;
  }

  @Override
  public Logger logger(Class<?> owner) {
    return new SubstituteLogger(owner.getName(), null, /* discardsMessages= */ true) {
      @Override
      public void info(String format, Object first, Object second) {
        if (!format.startsWith("Completed transition to {} from {}")) return;
        var to = (EpochState) first;
        String from = second == null ? null : States.roleOf((EpochState) second);
        recording.event("ROLE", node.id, from, States.roleOf(to), to.epoch(), States.leaderOf(to));
      }

      @Override
      public void debug(String format, Object argument) {
        if (!format.startsWith("Ignoring response {} since it is no longer needed")) return;
        recording.event("IGNORE", node.inbox.current.identity());
      }
    };
  }
}
