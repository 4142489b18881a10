package quorum;

import common.Recording;
import common.Schedule;
import common.Unrecordable;
import common.VirtualClock;
import java.util.Map;
import java.util.TreeMap;

/** The nodes, and the order in which everything happens to them. */
final class Quorum {
  private static final int MAX_ROUNDS = 400_000;

  final QuorumCase input;
  final Recording recording = new Recording();
  final VirtualClock clock = recording.clock;
  final Map<Integer, RaftNode> nodes = new TreeMap<>();
  final Schedule faults = new Schedule();
  final Schedule expirations = new Schedule();
  final Schedule arrivals = new Schedule();
  final Network network;

  Quorum(QuorumCase input) {
    this.input = input;
    network = new Network(this);
    for (int id : input.voters()) nodes.put(id, new RaftNode(id, this));
    for (int id : input.observers()) nodes.put(id, new RaftNode(id, this));
  }

  /** In each ms, faults come first, then expired requests, the nodes by id, and messages. */
  void runUntil(long end) {
    for (int round = 0; nextTime() <= end; round++) {
      if (round > MAX_ROUNDS) throw new Unrecordable("the nodes exchange messages without end");
      clock.advanceTo(nextTime());
      faults.runDue(clock.now());
      expirations.runDue(clock.now());
      for (RaftNode node : nodes.values()) {
        if (node.isDue()) node.step();
      }
      arrivals.runDue(clock.now());
    }
  }

  private long nextTime() {
    long next = Math.min(faults.nextTime(), Math.min(expirations.nextTime(), arrivals.nextTime()));
    for (RaftNode node : nodes.values()) next = Math.min(next, node.nextTime());
    return next;
  }
}
