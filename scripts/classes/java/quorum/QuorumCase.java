package quorum;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.raft.QuorumConfig;

/** The input of a quorum case. cases/quorum.mjs generates it, and describes its fields. */
public record QuorumCase(
    List<Integer> voters,
    List<Integer> observers,
    Timeouts config,
    Latency latency,
    List<Cut> cuts,
    List<Loss> losses,
    List<Loss> resets,
    List<Fault> faults,
    long until,
    Plan plan) {
  record Timeouts(
      @JsonProperty("F") int fetch,
      @JsonProperty("E") int election,
      @JsonProperty("X") int electionBackoffMax,
      @JsonProperty("Q") int request,
      @JsonProperty("B") int retryBackoff,
      @JsonProperty("W") int fetchMaxWait,
      int linger) {
    QuorumConfig toConfig() {
      var settings =
          Map.of(
              "controller.quorum.fetch.timeout.ms", fetch,
              "controller.quorum.election.timeout.ms", election,
              "controller.quorum.election.backoff.max.ms", electionBackoffMax,
              "controller.quorum.request.timeout.ms", request,
              "controller.quorum.retry.backoff.ms", retryBackoff,
              "controller.quorum.append.linger.ms", linger);
      return new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, settings, false));
    }
  }

  record Latency(@JsonProperty("default") long usual, List<Link> links) {}

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Link(int from, int to, long latency) {}

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Cut(int from, int to, long at, Long until) {}

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Loss(int from, int to, String kind, int number, long resetAfter) {
    boolean matches(Message message) {
      return message.uses(from, to) && kind.equals(message.kind) && number == message.number;
    }
  }

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Fault(long at, String kind, int node, long until, String resumesWith) {}

  record Plan(
      long seed,
      boolean stable,
      Map<Integer, Long> fetchDelays,
      Map<Integer, Integer> electionJitter,
      List<Integer> startsLate) {}

  long latencyOf(Message message) {
    return latency.links.stream()
        .filter(link -> message.uses(link.from, link.to))
        .map(Link::latency)
        .findFirst()
        .orElse(latency.usual);
  }

  boolean loses(Message message, long now) {
    for (Cut cut : cuts) {
      boolean active = cut.at <= now && (cut.until == null || now < cut.until);
      if (active && message.uses(cut.from, cut.to)) return true;
    }
    return resetOf(message).isPresent() || losses.stream().anyMatch(loss -> loss.matches(message));
  }

  Optional<Loss> resetOf(Message message) {
    return resets.stream().filter(reset -> reset.matches(message)).findFirst();
  }
}
