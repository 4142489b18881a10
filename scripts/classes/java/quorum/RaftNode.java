package quorum;

import common.Internals;
import common.VirtualClock;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.EpochState;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.server.common.Feature;

/** A voter or an observer. Each start creates a KafkaRaftClient on the same log and state store. */
final class RaftNode {
  final int id;
  final MemoryLog log = new MemoryLog();
  final MemoryStateStore store = new MemoryStateStore();
  final StateObserver observer;
  KafkaRaftClient<String> client;
  Inbox inbox;
  WaitingRequests waitingRequests;

  /** How often the node has started. */
  int incarnation;

  boolean running;
  boolean paused;
  long wakesAt;

  /** Whether the node stops before each poll. The first election holds the nodes that are ready. */
  boolean held;

  private final Quorum quorum;
  private final Random random;
  private SteppedThread thread;
  private boolean isBetweenPolls;

  RaftNode(int id, Quorum quorum) {
    this.id = id;
    this.quorum = quorum;
    observer = new StateObserver(this, quorum.recording);
    random = new RecordedRandom(id, quorum.input.plan(), quorum.recording);
  }

  void start() {
    incarnation++;
    running = true;
    wakesAt = quorum.clock.now();
    client = null;
    inbox = new Inbox(this, quorum.recording);
    waitingRequests = new WaitingRequests(this, quorum);
    log.updateHighWatermark(new LogOffsetMetadata(0));
    observer.onStart();
    thread = new SteppedThread(this::run);
  }

  private void run() {
    createClient();
    observer.recordChanges();
    while (client.isRunning()) {
      isBetweenPolls = true;
      if (held) waitUntil(quorum.clock.now());
      isBetweenPolls = false;
      client.poll();
    }
  }

  /** Only a package-private constructor takes a message queue and a source of random numbers. */
  private void createClient() {
    client =
        Internals.construct(
            KafkaRaftClient.class.getName(),
            OptionalInt.of(id), /* directoryId */
            new Uuid(7, id),
            new StringSerde(),
            quorum.network.channelOf(this),
            inbox,
            log,
            MemoryPool.NONE,
            quorum.clock,
            waitingRequests,
            quorum.input.config().fetchMaxWait(),
            false,
            "cluster", /* bootstrapServers */
            List.of(),
            Endpoints.fromInetSocketAddresses(Map.of(Network.LISTENER, addressOf(id))),
            Feature.KRAFT_VERSION.supportedVersionRange(),
            new LogListener(this, quorum.recording),
            random,
            quorum.input.config().toConfig());
    var voters = new TreeMap<Integer, InetSocketAddress>();
    for (int voter : quorum.input.voters()) voters.put(voter, addressOf(voter));
    client.initialize(voters, store, new Metrics(), ignoredStaticVoters -> {});
  }

  private static InetSocketAddress addressOf(int id) {
    return InetSocketAddress.createUnresolved("localhost", 9000 + id);
  }

  /** Suspends the node's thread. A message resumes it before the deadline. */
  void waitUntil(long deadline) {
    wakesAt = deadline;
    thread.suspend();
  }

  long nextTime() {
    if (!running || paused || held && isBetweenPolls) return VirtualClock.NEVER;
    return inbox.isEmpty() ? wakesAt : quorum.clock.now();
  }

  boolean isDue() {
    return nextTime() <= quorum.clock.now();
  }

  /** Runs the node until it waits again. An exception from Kafka ends its process. */
  void step() {
    thread.resume();
    quorum.recording.observe();
    if (!thread.ended) return;
    if (thread.failure instanceof Error error) throw error;
    observer.recordChanges();
    running = false;
    if (thread.failure == null) quorum.recording.event("FAULT", "left", id);
    else quorum.recording.event("FATAL", id, thread.failure.getClass().getSimpleName());
  }

  void kill() {
    running = false;
    paused = false;
    thread.kill();
  }

  boolean runsAs(int expectedIncarnation) {
    return running && incarnation == expectedIncarnation;
  }

  /** The state of the client, or null if it does not run. */
  EpochState state() {
    return running && client != null
        ? Internals.get(Internals.get(client, "quorum"), "state")
        : null;
  }

  Long highWatermark() {
    OptionalLong offset = client.highWatermark();
    return offset.isPresent() ? offset.getAsLong() : null;
  }
}
