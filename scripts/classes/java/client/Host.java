package client;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A machine that the client can connect to.
 *
 * @param bootstrapId its negative node id in bootstrap.servers, or null
 * @param brokerId its node id in metadata, or null
 * @param addresses the number of its IP addresses
 */
public record Host(
    String name, Integer bootstrapId, Integer brokerId, int addresses, List<Change> timeline) {
  public static final int PORT = 9092;

  /** The behavior from `at` on. cases/hosts.mjs describes the modes and the other fields. */
  public record Change(
      long at,
      String mode,
      boolean drop,
      long connectMs,
      long handshakeMs,
      long replyMs,
      long produceMs,
      int throttleMs,
      Integer apiVersionsMax) {
    boolean respondsTo(ApiKeys api) {
      return switch (mode) {
        case "up" -> true;
        case "deaf" -> api == ApiKeys.API_VERSIONS;
        case "hang" -> api != ApiKeys.PRODUCE;
        default -> false;
      };
    }
  }

  public static Host withId(List<Host> hosts, Integer id) {
    return hosts.stream()
        .filter(host -> id.equals(host.bootstrapId) || id.equals(host.brokerId))
        .findFirst()
        .orElseThrow();
  }

  /** Replaces DNS. The second byte of each address is its index, which CONNECT events show. */
  static InetAddress[] resolve(List<Host> hosts, String name) throws UnknownHostException {
    Host host = hosts.stream().filter(each -> each.name.equals(name)).findFirst().orElseThrow();
    var result = new InetAddress[host.addresses];
    for (byte index = 0; index < result.length; index++) {
      result[index] = InetAddress.getByAddress(name, new byte[] {10, index, 0, 1});
    }
    return result;
  }

  public Change behaviorAt(long time) {
    Change latest = null;
    for (Change change : timeline) {
      if (change.mode != null && change.at <= time) latest = change;
    }
    return latest;
  }
}
