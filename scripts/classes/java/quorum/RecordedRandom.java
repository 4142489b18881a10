package quorum;

import common.Internals;
import common.Recording;
import java.util.List;
import java.util.Random;

/** The random numbers of a node. Each draw is named after the method of Kafka that asks for it. */
final class RecordedRandom extends Random {
  private final int node;
  private final QuorumCase.Plan plan;
  private final Recording recording;
  private final Random source;

  RecordedRandom(int node, QuorumCase.Plan plan, Recording recording) {
    this.node = node;
    this.plan = plan;
    this.recording = recording;
    source = new Random(plan.seed() * 1_000_003L + node);
  }

  @Override
  public int nextInt(int bound) {
    String purpose = purpose();
    if (!recording.enabled) {
      return purpose.equals("election") ? plan.electionJitter().getOrDefault(node, 0) : 0;
    }
    int value = source.nextInt(bound);
    recording.draw("n" + node + "." + purpose, bound, value);
    return value;
  }

  private static String purpose() {
    List<String> methods = Internals.callingMethods();
    if (methods.contains("randomElectionTimeoutMs")) return "election";
    if (methods.contains("findReadyBootstrapServer")) return "bootstrap";
    throw new AssertionError("Kafka draws a random number for an unknown purpose.");
  }

  @Override
  protected int next(int bits) {
    throw new AssertionError("Kafka draws a kind of random number that is not recorded.");
  }
}
