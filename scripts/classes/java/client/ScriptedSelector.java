package client;

import common.Internals;
import common.Recording;
import common.Schedule;
import common.Unrecordable;
import common.VirtualClock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.network.ChannelState;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/** Replaces Kafka's Selector. It opens no socket, and follows the timelines of the hosts. */
public final class ScriptedSelector implements Selectable {
  /** Leaves Kafka's loop when the clock would pass the end of the case. */
  public static final class EndOfCase extends Error {}

  private static final int MAX_POLLS_PER_MS = 1000;

  private static final class Connection {
    final int node;
    final Host host;
    boolean established;
    boolean ready;

    /** A broker responds in order, so a request without a response blocks all later ones. */
    boolean blocked;

    long lastResponseAt;

    Connection(int node, Host host) {
      this.node = node;
      this.host = host;
    }

    String id() {
      return Integer.toString(node);
    }
  }

  private record Outgoing(
      Connection connection, NetworkSend send, RequestHeader header, AbstractRequest request) {}

  private record Incoming(Connection connection, RequestHeader header, ByteBuffer bytes) {}

  public final Schedule schedule = new Schedule();
  final List<Host> hosts;
  RecordedClient client;

  private final ClientCase input;
  private final Recording recording;
  private final VirtualClock clock;
  private final Brokers brokers;
  private final LongConsumer waitUntil;
  private final Map<String, Connection> connections = new LinkedHashMap<>();
  private final List<Outgoing> unwritten = new ArrayList<>();
  private final List<Incoming> unread = new ArrayList<>();
  private boolean wokenUp;
  private long lastPollAt;
  private int pollsInThisMs;

  // The results of the last poll.
  private final List<NetworkSend> completedSends = new ArrayList<>();
  private final List<NetworkReceive> completedReceives = new ArrayList<>();
  private final List<String> connected = new ArrayList<>();
  private final Map<String, ChannelState> disconnected = new HashMap<>();

  /** `waitUntil` gets the deadline of each poll, and lets time pass with {@link #advance}. */
  public ScriptedSelector(
      ClientCase input,
      Recording recording,
      List<Host> hosts,
      Brokers brokers,
      LongConsumer waitUntil) {
    this.input = input;
    this.recording = recording;
    this.clock = recording.clock;
    this.hosts = hosts;
    this.brokers = brokers;
    this.waitUntil = waitUntil;
    for (Host host : hosts) {
      for (Host.Change change : host.timeline()) {
        if (change.drop()) schedule.at(change.at(), () -> dropConnections(host));
      }
    }
  }

  /** Advances the clock to the next scheduled action and runs it, but stops at `limit`. */
  public void advance(long limit) {
    long time = Math.min(limit, schedule.nextTime());
    if (time > input.until()) throw new EndOfCase();
    if (time > clock.now()) recording.observe();
    clock.advanceTo(time);
    schedule.runDue(clock.now());
  }

  /** Whether a select returns before its timeout. */
  public boolean hasActivity() {
    return wokenUp || !unread.isEmpty() || !connected.isEmpty() || !disconnected.isEmpty();
  }

  @Override
  public void connect(String id, InetSocketAddress address, int sendBuffer, int receiveBuffer) {
    int node = Integer.parseInt(id);
    var connection = new Connection(node, Host.withId(hosts, node));
    connections.remove(id);
    connections.put(id, connection);
    recording.event("CONNECT", node, address.getAddress().getAddress()[1]);
    Host.Change behavior = connection.host.behaviorAt(clock.now());
    switch (behavior.mode()) {
      case "dark" -> {
        if (input.kernelTimeoutMs() == null) return;
        after(
            input.kernelTimeoutMs(),
            connection,
            () -> lose(connection, "KERNEL_TIMEOUT", ChannelState.NOT_CONNECTED));
      }
      case "refuse" ->
          after(
              behavior.connectMs(),
              connection,
              () -> lose(connection, "REFUSED", ChannelState.NOT_CONNECTED));
      default -> after(behavior.connectMs(), connection, () -> establish(connection, behavior));
    }
  }

  /** Runs an action after a delay, unless the connection is closed by then. */
  private void after(long delay, Connection connection, Runnable action) {
    schedule.at(
        clock.now() + delay,
        () -> {
          if (connections.get(connection.id()) == connection) action.run();
        });
  }

  private void establish(Connection connection, Host.Change behavior) {
    connection.established = true;
    recording.event("CONNECTED", connection.node);
    connected.add(connection.id());
    if (behavior.mode().equals("stall")) return;
    if (behavior.handshakeMs() == 0) connection.ready = true;
    else after(behavior.handshakeMs(), connection, () -> endHandshake(connection, behavior));
  }

  private void endHandshake(Connection connection, Host.Change behavior) {
    if (behavior.mode().equals("auth")) {
      var error = new SaslAuthenticationException("Scripted failure");
      var state = new ChannelState(ChannelState.State.AUTHENTICATION_FAILED, error, null);
      lose(connection, "AUTH_FAILED", state);
    } else {
      connection.ready = true;
      recording.event("CHANNEL_READY", connection.node);
    }
  }

  private void dropConnections(Host host) {
    for (Connection connection : List.copyOf(connections.values())) {
      if (connection.host != host || !connection.established) continue;
      lose(
          connection, "DROPPED", connection.ready ? ChannelState.READY : ChannelState.AUTHENTICATE);
    }
  }

  private void lose(Connection connection, String event, ChannelState state) {
    remove(connection, event);
    disconnected.put(connection.id(), state);
  }

  @Override
  public void close(String id) {
    recording.observe();
    if (connections.containsKey(id)) remove(connections.get(id), "CLOSE");
  }

  private void remove(Connection connection, String event) {
    connections.remove(connection.id());
    connected.remove(connection.id());
    unwritten.removeIf(each -> each.connection == connection);
    unread.removeIf(each -> each.connection == connection);
    completedReceives.removeIf(each -> each.source().equals(connection.id()));
    recording.event(event, connection.node);
  }

  @Override
  public void send(NetworkSend send) {
    Connection connection = connections.get(send.destinationId());
    if (connection == null) {
      throw new Unrecordable("the Sender uses a connection that was lost while it slept");
    }
    Object inFlight = client.lastSent(send.destinationId());
    RequestHeader header = Internals.get(inFlight, "header");
    AbstractRequest request = Internals.get(inFlight, "request");
    unwritten.add(new Outgoing(connection, send, header, request));
    Object content = brokers.onSend(header.correlationId(), request);
    recording.event("SEND", connection.node, apiName(header), header.correlationId(), content);
  }

  @Override
  public void poll(long timeout) throws IOException {
    completedSends.clear();
    completedReceives.clear();
    connected.clear();
    disconnected.clear();
    recordPoll(timeout);
    boolean returnsAtOnce = timeout == 0 || !unwritten.isEmpty() || hasActivity();
    for (Outgoing outgoing : unwritten) {
      DiscardingChannel.complete(outgoing.send);
      completedSends.add(outgoing.send);
      scheduleResponse(outgoing.connection, outgoing.header, outgoing.request);
    }
    unwritten.clear();
    // NetworkClient.poll limits the timeout to request.timeout.ms, so it is finite.
    waitUntil.accept(clock.now() + (returnsAtOnce ? 0 : timeout + input.selectOvershootMs()));
    clearWakeup();
    readResponses();
  }

  private void recordPoll(long timeout) {
    recording.observe();
    if (input.polls()) {
      recording.event("POLL", VirtualClock.finiteOrNull(client.callerTimeout), timeout);
    }
    pollsInThisMs = clock.now() == lastPollAt ? pollsInThisMs + 1 : 1;
    lastPollAt = clock.now();
    if (pollsInThisMs > MAX_POLLS_PER_MS) {
      throw new Unrecordable("the client polls in a busy loop, so no virtual time passes");
    }
  }

  private void scheduleResponse(
      Connection connection, RequestHeader header, AbstractRequest request) {
    if (request instanceof ProduceRequest produce && produce.acks() == 0) return;
    Host.Change behavior = connection.host.behaviorAt(clock.now());
    if (!behavior.respondsTo(header.apiKey())) connection.blocked = true;
    if (connection.blocked) return;
    Brokers.Response response = brokers.respond(connection.host, request);
    ResponseHeader responseHeader = header.toResponseHeader();
    ByteBuffer bytes =
        RequestUtils.serialize(
            responseHeader.data(),
            responseHeader.headerVersion(),
            response.body(),
            response.version());
    long delay = request instanceof ProduceRequest ? behavior.produceMs() : behavior.replyMs();
    connection.lastResponseAt = Math.max(connection.lastResponseAt, clock.now() + delay);
    var incoming = new Incoming(connection, header, bytes);
    after(connection.lastResponseAt - clock.now(), connection, () -> unread.add(incoming));
  }

  /** Like Selector.poll, this reads at most 1 response from each connection. */
  private void readResponses() {
    var served = new HashSet<Connection>();
    for (Incoming incoming : List.copyOf(unread)) {
      if (!served.add(incoming.connection)) continue;
      unread.remove(incoming);
      completedReceives.add(new NetworkReceive(incoming.connection.id(), incoming.bytes));
      RequestHeader header = incoming.header;
      recording.event("RECEIVE", incoming.connection.node, apiName(header), header.correlationId());
      brokers.onReceive(header.apiKey());
    }
  }

  /** In network cases, a Heartbeat stands for any request of the caller. */
  private static String apiName(RequestHeader header) {
    return header.apiKey() == ApiKeys.HEARTBEAT ? "USER" : header.apiKey().name();
  }

  @Override
  public void wakeup() {
    wokenUp = true;
  }

  public void clearWakeup() {
    wokenUp = false;
  }

  @Override
  public boolean isChannelReady(String id) {
    return connections.containsKey(id) && connections.get(id).ready;
  }

  @Override
  public List<NetworkSend> completedSends() {
    return completedSends;
  }

  @Override
  public List<NetworkReceive> completedReceives() {
    return List.copyOf(completedReceives);
  }

  @Override
  public Map<String, ChannelState> disconnected() {
    return disconnected;
  }

  @Override
  public List<String> connected() {
    return connected;
  }

  @Override
  public void close() {}

  @Override
  public void mute(String id) {}

  @Override
  public void unmute(String id) {}

  @Override
  public void muteAll() {}

  @Override
  public void unmuteAll() {}
}
