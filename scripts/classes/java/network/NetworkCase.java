package network;

import client.Host;
import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.List;

/** The input that only network cases have. cases/network.mjs generates it. */
public record NetworkCase(
    List<HostEntry> hosts,
    int maxInFlight,
    MetadataPlan metadata,
    String metadataDraws,
    CallerPlan caller,
    List<Call> calls) {
  record HostEntry(Integer boot, Integer broker, int ips, List<Host.Change> timeline) {
    Host toHost() {
      return new Host("host" + (boot == null ? broker : boot), boot, broker, ips, timeline);
    }
  }

  /**
   * The client starts with the "bootstrap" servers or the "brokers", which are "fresh" or "due".
   */
  record MetadataPlan(String known, String start, List<Integer> order, List<Listing> answers) {}

  /** The brokers that Metadata responses list from `at` on. */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Listing(long at, List<Integer> brokers) {}

  /** `leader` is a node that the caller always tries to be connected to. Both can be null. */
  record CallerPlan(Long pollTimeoutMs, Integer leader) {}

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Call(long at, String name, int node, int timeoutMs) {}
}
