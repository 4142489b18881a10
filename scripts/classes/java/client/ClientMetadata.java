package client;

import common.Internals;
import common.Recording;
import common.VirtualClock;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.requests.MetadataResponse;

/** Prepares and reads Kafka's Metadata. */
public final class ClientMetadata {
  private static final int MAX_SHUFFLES = 200_000;

  /**
   * Kafka shuffles the nodes, so this creates metadata until they are in the order of the case. It
   * leaves the JDK's random numbers seeded.
   */
  public static <M extends Metadata> M withOrder(
      long seed, List<Integer> order, Supplier<M> create) {
    for (int attempt = 0; attempt < MAX_SHUFFLES; attempt++) {
      M metadata = create.get();
      if (!nodeIds(metadata).equals(order)) continue;
      seedJdk(seed);
      return metadata;
    }
    throw new IllegalArgumentException("The nodes cannot have the order " + order + ".");
  }

  /** Seeds ThreadLocalRandom (jitter) and Collections.shuffle, so that a case can be repeated. */
  private static void seedJdk(long seed) {
    ThreadLocalRandom.current(); // The first call sets a seed of its own.
    Internals.set(Thread.currentThread(), "threadLocalRandomSeed", seed * 0x9E3779B97F4A7C15L + 1);
    Internals.set(Collections.class, "r", new Random(seed));
  }

  /** Kafka numbers the bootstrap servers -1, -2 and so on. */
  public static void bootstrap(Metadata metadata, List<Host> hosts) {
    metadata.bootstrap(
        hosts.stream()
            .filter(host -> host.bootstrapId() != null)
            .sorted(Comparator.comparing(Host::bootstrapId).reversed())
            .map(host -> InetSocketAddress.createUnresolved(host.name(), Host.PORT))
            .toList());
  }

  /** Applies a response as if it arrived at the start of the case. */
  public static void applyAtStart(Metadata metadata, MetadataResponseData data) {
    var response = new MetadataResponse(data, data.highestSupportedVersion());
    metadata.updateWithCurrentRequestVersion(response, false, VirtualClock.ORIGIN);
  }

  public static void recordBackoff(Recording recording, Metadata metadata, String draws) {
    var backoff = RecordedBackoff.install(recording, "metadata", metadata, "refreshBackoff");
    if (draws.equals("once")) backoff.drawOncePer(() -> lastRefreshMs(metadata));
  }

  /** Records a new list of nodes, and its order as a draw. */
  public static void recordNodes(Recording recording, Metadata metadata, String reason) {
    List<Integer> ids = nodeIds(metadata);
    recording.draw("shuffle", ids.size(), ids);
    recording.event("METADATA", reason, ids);
  }

  public static List<Integer> nodeIds(Metadata metadata) {
    return metadata.fetch().nodes().stream().map(Node::id).toList();
  }

  public static long lastRefreshMs(Metadata metadata) {
    return Internals.get(metadata, "lastRefreshMs");
  }

  public static Map<String, Object> describe(Metadata metadata) {
    var state = new TreeMap<String, Object>();
    state.put("requested", metadata.updateRequested());
    state.put("lastRefresh", VirtualClock.caseTime(lastRefreshMs(metadata)));
    return state;
  }
}
