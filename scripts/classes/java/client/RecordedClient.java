package client;

import common.Internals;
import common.Recording;
import common.VirtualClock;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.BootstrapConfiguration;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.HostResolver;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.utils.internals.LogContext;

/** Kafka's NetworkClient on a scripted selector. Its states and random numbers are recorded. */
public class RecordedClient extends NetworkClient {
  /** The timeout that the caller passed to the current poll. */
  long callerTimeout;

  private final ConnectionStates states;

  public RecordedClient(
      ClientCase input,
      Recording recording,
      ScriptedSelector selector,
      Metadata metadata,
      int maxInFlight) {
    super(
        selector,
        metadata,
        "client",
        maxInFlight,
        input.setting("reconnect.backoff.ms"),
        input.setting("reconnect.backoff.max.ms"),
        Selectable.USE_DEFAULT_BUFFER_SIZE,
        Selectable.USE_DEFAULT_BUFFER_SIZE,
        input.setting("request.timeout.ms"),
        input.setting("socket.connection.setup.timeout.ms"),
        input.setting("socket.connection.setup.timeout.max.ms"),
        recording.clock,
        input.apiVersions(),
        new ApiVersions(),
        new LogContext(),
        input.setting("metadata.recovery.rebootstrap.trigger.ms"),
        MetadataRecoveryStrategy.forName(input.settings().get("metadata.recovery.strategy")),
        BootstrapConfiguration.DISABLED,
        /* clusterCheck= */ true);
    selector.client = this;
    states = new ConnectionStates(recording);
    Object cluster = Internals.get(this, "connectionStates");
    Internals.set(cluster, "nodeState", states);
    Internals.set(
        cluster, "hostResolver", (HostResolver) name -> Host.resolve(selector.hosts, name));
    RecordedBackoff.install(recording, "reconnect", cluster, "reconnectBackoff")
        .forNode(() -> states.currentNode);
    RecordedBackoff.install(recording, "setup", cluster, "connectionSetupTimeout")
        .forNode(() -> states.currentNode);
    Internals.set(this, "randOffset", recordedOffsets(input.seed(), recording));
  }

  /**
   * The random positions at which leastLoadedNode starts. Their seed differs from the shuffle's.
   */
  private static Random recordedOffsets(long seed, Recording recording) {
    return new Random(seed * 31 + 7) {
      @Override
      public int nextInt(int bound) {
        int offset = super.nextInt(bound);
        recording.draw("offset", bound, offset);
        return offset;
      }
    };
  }

  @Override
  public List<ClientResponse> poll(long timeout, long now) {
    callerTimeout = timeout;
    return super.poll(timeout, now);
  }

  public boolean hasStateFor(Node node) {
    return states.containsKey(node.idString());
  }

  /** The newest InFlightRequest of a node. */
  Object lastSent(String id) {
    Map<String, Deque<?>> requests =
        Internals.get(Internals.get(this, "inFlightRequests"), "requests");
    return requests.get(id).peekFirst();
  }

  public static String outcomeOf(ClientResponse response) {
    if (response.wasTimedOut()) return "timedOut";
    if (response.wasDisconnected()) return "disconnected";
    return response.versionMismatch() == null ? "response" : "error";
  }

  /** The state of each connection, by node id. */
  public Map<String, Object> describeNodes() {
    var nodes = new TreeMap<String, Object>();
    for (var entry : states.entrySet()) {
      Object state = entry.getValue();
      var node = new TreeMap<String, Object>();
      for (String field :
          List.of("state", "failedAttempts", "failedConnectAttempts", "reconnectBackoffMs")) {
        node.put(field, Internals.get(state, field));
      }
      node.put("lastAttempt", VirtualClock.caseTime(Internals.get(state, "lastConnectAttemptMs")));
      node.put("setupTimeoutMs", Internals.get(state, "connectionSetupTimeoutMs"));
      node.put("inFlight", inFlightRequestCount(entry.getKey()));
      nodes.put(entry.getKey(), node);
    }
    return nodes;
  }
}
