package network;

import client.Brokers;
import client.Host;
import common.VirtualClock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;

/** Brokers without topics. They can throttle, and can support only an old ApiVersions request. */
final class NetworkBrokers implements Brokers {
  /** The index of the call behind each of the caller's requests, by correlation id. */
  final Map<Integer, Integer> callOfRequest = new HashMap<>();

  private final List<Host> hosts;
  private final List<NetworkCase.Listing> listings;
  private final VirtualClock clock;

  NetworkBrokers(NetworkCase input, List<Host> hosts, VirtualClock clock) {
    this.hosts = hosts;
    this.listings = Objects.requireNonNullElse(input.metadata().answers(), List.of());
    this.clock = clock;
  }

  @Override
  public Object onSend(int correlationId, AbstractRequest request) {
    return callOfRequest.get(correlationId);
  }

  @Override
  public Response respond(Host host, AbstractRequest request) {
    Host.Change behavior = host.behaviorAt(clock.now());
    short version = request.version();
    int throttleMs = behavior.throttleMs();
    return switch (request.apiKey()) {
      case API_VERSIONS -> apiVersions(behavior, version);
      case METADATA -> new Response(metadata().setThrottleTimeMs(throttleMs), version);
      case HEARTBEAT ->
          new Response(new HeartbeatResponseData().setThrottleTimeMs(throttleMs), version);
      default -> throw new AssertionError("Unexpected request: " + request);
    };
  }

  private static Response apiVersions(Host.Change behavior, short version) {
    Integer max = behavior.apiVersionsMax();
    if (max != null && version > max) {
      // A broker sends this error in version 0, which every client can read.
      var error = Brokers.apiVersions(Map.of(ApiKeys.API_VERSIONS, max));
      return new Response(error.setErrorCode(Errors.UNSUPPORTED_VERSION.code()), (short) 0);
    }
    var supported =
        Map.of(
            ApiKeys.METADATA, 9, ApiKeys.HEARTBEAT, 4, ApiKeys.API_VERSIONS, max == null ? 3 : max);
    return new Response(
        Brokers.apiVersions(supported).setThrottleTimeMs(behavior.throttleMs()), version);
  }

  MetadataResponseData metadata() {
    return Brokers.metadataOf(hosts.stream().filter(this::isListed).toList());
  }

  private boolean isListed(Host host) {
    boolean listed = host.brokerId() != null;
    for (var listing : listings) {
      if (listing.at() <= clock.now()) listed = listing.brokers().contains(host.brokerId());
    }
    return listed;
  }
}
