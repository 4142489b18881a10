package quorum;

import common.Recording;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;

/** Carries messages between the nodes, with the latencies and losses of the case. */
final class Network {
  static final ListenerName LISTENER = ListenerName.normalised("CONTROLLER");

  /** What happens to a message that is sent. The first election replaces this. */
  Consumer<Message> route = this::transmit;

  private final Quorum quorum;
  private final Recording recording;
  private final Map<List<Object>, Integer> counts = new HashMap<>();

  /** Kafka sends to several nodes in hash order. These requests wait to be sorted by receiver. */
  private final List<Message> unsorted = new ArrayList<>();

  Network(Quorum quorum) {
    this.quorum = quorum;
    recording = quorum.recording;
    recording.addObserver(this::flush);
  }

  NetworkChannel channelOf(RaftNode node) {
    return new NetworkChannel() {
      private int nextCorrelationId;

      @Override
      public int newCorrelationId() {
        return nextCorrelationId++;
      }

      @Override
      public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        var exchange = new Message.Exchange(request, node.incarnation, new CompletableFuture<>());
        var message = new Message(node.id, request.destination().id(), request.data(), exchange);
        if (!unsorted.isEmpty() && !unsorted.get(0).kind.equals(message.kind)) flush();
        unsorted.add(message);
        return exchange.response();
      }

      @Override
      public ListenerName listenerName() {
        return LISTENER;
      }

      @Override
      public void close() {}
    };
  }

  private void flush() {
    if (unsorted.isEmpty()) return;
    var requests = unsorted.stream().sorted(Comparator.comparingInt(each -> each.to)).toList();
    unsorted.clear();
    requests.forEach(route);
  }

  void assignNumber(Message message) {
    message.number = counts.merge(List.of(message.from, message.to, message.kind), 1, Integer::sum);
  }

  void transmit(Message message) {
    long now = quorum.clock.now();
    assignNumber(message);
    recording.event("SEND", message.identityAndFields().toArray());
    if (quorum.input.loses(message, now)) {
      recording.event("LOST", message.identity());
      var reset = quorum.input.resetOf(message);
      if (reset.isPresent())
        quorum.arrivals.at(now + reset.get().resetAfter(), () -> reset(message));
    } else {
      quorum.arrivals.at(now + quorum.input.latencyOf(message), () -> deliver(message));
    }
  }

  /** KafkaNetworkChannel reports a lost connection as a response with this error. */
  private void reset(Message request) {
    RaftNode sender = quorum.nodes.get(request.from);
    if (!sender.runsAs(request.exchange.incarnation())) return;
    recording.event("RESET", request.identity());
    ApiKeys api = ApiKeys.forId(request.data.apiKey());
    Message error = request.response(RaftUtil.errorResponse(api, Errors.BROKER_NOT_AVAILABLE));
    error.number = request.number;
    handOver(sender, error);
  }

  /** A request reaches any process of the receiver, but a response only the one that asked. */
  void deliver(Message message) {
    RaftNode receiver = quorum.nodes.get(message.to);
    boolean arrives =
        message.isRequest ? receiver.running : receiver.runsAs(message.exchange.incarnation());
    recording.event(arrives ? "ARRIVE" : "LOST", message.identity());
    if (arrives) handOver(receiver, message);
  }

  private void handOver(RaftNode receiver, Message message) {
    message.arrivedAt = quorum.clock.now();
    receiver.inbox.arriving = message;
    RaftRequest.Outbound request = message.exchange.request();
    if (message.isRequest) {
      var inbound =
          new RaftRequest.Inbound(
              LISTENER,
              request.correlationId(),
              message.data.highestSupportedVersion(),
              message.data,
              quorum.clock.milliseconds());
      receiver
          .client
          .handle(inbound)
          .thenAccept(response -> respond(receiver, message, response.data()));
    } else {
      var inbound =
          new RaftResponse.Inbound(request.correlationId(), message.data, request.destination());
      message.exchange.response().complete(inbound);
    }
    if (!receiver.paused) receiver.step();
  }

  private void respond(RaftNode node, Message request, ApiMessage body) {
    node.waitingRequests.onResponse(request);
    flush();
    route.accept(request.response(body));
  }
}
