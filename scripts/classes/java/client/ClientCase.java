package client;

import java.util.Map;

/**
 * The input that network cases and producer cases share.
 *
 * @param selectOvershootMs how much later than its timeout a select returns
 * @param apiVersions whether a new connection starts with ApiVersions
 * @param kernelTimeoutMs when the kernel ends a connection attempt, or null for never
 * @param polls whether each poll is an event
 */
public record ClientCase(
    long seed,
    long until,
    long selectOvershootMs,
    boolean apiVersions,
    Long kernelTimeoutMs,
    Map<String, String> settings,
    boolean polls) {
  public int setting(String key) {
    return Integer.parseInt(settings.get(key));
  }
}
