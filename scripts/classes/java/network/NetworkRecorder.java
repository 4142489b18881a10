package network;

import client.ClientCase;
import client.ClientMetadata;
import client.Host;
import client.RecordedClient;
import client.ScriptedSelector;
import common.Recording;
import common.Schedule;
import common.VirtualClock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.RequestCompletionHandler;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.requests.HeartbeatRequest;

/** Records NetworkClient. This class is its caller: it makes the calls of the case, and polls. */
public final class NetworkRecorder {
  private final Recording recording = new Recording();
  private final VirtualClock clock = recording.clock;
  private final Schedule calls = new Schedule();
  private final NetworkCase input;
  private final List<Host> hosts;
  private final NetworkBrokers brokers;
  private final ScriptedSelector selector;
  private final RecordedMetadata metadata;
  private final RecordedClient client;

  /** The indexes of the "send" calls that wait for their node, oldest first. */
  private final List<Integer> unsent = new ArrayList<>();

  public NetworkRecorder(ClientCase shared, NetworkCase input) {
    this.input = input;
    hosts = input.hosts().stream().map(NetworkCase.HostEntry::toHost).toList();
    brokers = new NetworkBrokers(input, hosts, clock);
    selector = new ScriptedSelector(shared, recording, hosts, brokers, this::select);
    metadata =
        ClientMetadata.withOrder(
            shared.seed(), input.metadata().order(), () -> newMetadata(shared));
    ClientMetadata.recordBackoff(recording, metadata, input.metadataDraws());
    client = new RecordedClient(shared, recording, selector, metadata, input.maxInFlight());
    IntStream.range(0, input.calls().size())
        .forEach(index -> calls.at(input.calls().get(index).at(), () -> call(index)));
  }

  private RecordedMetadata newMetadata(ClientCase shared) {
    var created = new RecordedMetadata(shared, recording);
    ClientMetadata.bootstrap(created, hosts);
    if (input.metadata().known().equals("brokers")) {
      ClientMetadata.applyAtStart(created, brokers.metadata());
    } else if (input.metadata().start().equals("fresh")) {
      created.markFresh();
    }
    return created;
  }

  public Map<String, Object> record() {
    recording.enabled = true;
    try {
      do {
        calls.runDue(clock.now());
      } while (poll(sendToReadyNodes()));
    } catch (ScriptedSelector.EndOfCase end) {
      recording.observe();
    }
    return recording.finish(
        Map.of(
            "t", clock.now(),
            "nodes", client.describeNodes(),
            "order", ClientMetadata.nodeIds(metadata),
            "metadata", metadata.describe()));
  }

  /** A select returns at the next scheduled action or call, even if that has no effect. */
  private void select(long deadline) {
    selector.advance(Math.min(deadline, calls.nextTime()));
  }

  private void call(int index) {
    NetworkCase.Call call = input.calls().get(index);
    switch (call.name()) {
      case "send" -> unsent.add(index);
      case "update" -> {
        recording.event("CALL", "update");
        metadata.requestUpdate(true);
      }
      default -> callFor(node(call.node()), call.name());
    }
    recording.observe();
  }

  private void callFor(Node node, String name) {
    // NetworkClient.disconnect throws for a node that it does not know.
    if (name.equals("disconnect") && !client.hasStateFor(node)) return;
    recording.event("CALL", name, node.id());
    switch (name) {
      case "ready" -> client.ready(node, clock.milliseconds());
      case "disconnect" -> client.disconnect(node.idString());
      case "close" -> client.close(node.idString());
      default -> throw new IllegalArgumentException("Unknown call: " + name);
    }
  }

  /** Returns the nodes that the caller still waits for. */
  private Set<Node> sendToReadyNodes() {
    var awaited = new HashSet<Node>();
    for (Integer index : List.copyOf(unsent)) {
      Node node = node(input.calls().get(index).node());
      if (!awaited.contains(node) && client.ready(node, clock.milliseconds())) {
        unsent.remove(index);
        send(index, node);
      } else {
        awaited.add(node);
      }
    }
    if (input.caller().leader() != null) {
      Node leader = node(input.caller().leader());
      client.ready(leader, clock.milliseconds());
      awaited.add(leader);
    }
    return awaited;
  }

  private void send(int index, Node node) {
    var heartbeat = new HeartbeatRequest.Builder(new HeartbeatRequestData());
    int timeoutMs = input.calls().get(index).timeoutMs();
    RequestCompletionHandler handler =
        response ->
            recording.event("COMPLETED", index, node.id(), RecordedClient.outcomeOf(response));
    ClientRequest request =
        client.newClientRequest(
            node.idString(), heartbeat, clock.milliseconds(), true, timeoutMs, handler);
    brokers.callOfRequest.put(request.correlationId(), index);
    client.send(request, clock.milliseconds());
  }

  /** Returns false if the poll throws, which ends the case. */
  private boolean poll(Set<Node> awaited) {
    long timeout = Objects.requireNonNullElse(input.caller().pollTimeoutMs(), Long.MAX_VALUE);
    for (Node node : awaited) {
      timeout = Math.min(timeout, client.pollDelayMs(node, clock.milliseconds()));
    }
    try {
      client.poll(timeout, clock.milliseconds());
      return true;
    } catch (IllegalStateException | NullPointerException error) {
      recording.event("THROWN", "poll", error.getClass().getSimpleName());
      return false;
    }
  }

  private Node node(int id) {
    return new Node(id, Host.withId(hosts, id).name(), Host.PORT);
  }
}
