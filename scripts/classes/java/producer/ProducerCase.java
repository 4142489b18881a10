package producer;

import client.Host;
import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.List;
import org.apache.kafka.common.Node;

/**
 * The input that only producer cases have. cases/producer.mjs generates it.
 *
 * @param recordsPerBatch how many records fit into a batch, or 0 for all
 * @param metadataLagMs how long Metadata responses still name the previous leaders
 */
public record ProducerCase(
    boolean idempotence,
    int partitions,
    int recordsPerBatch,
    List<Broker> brokers,
    MetadataPlan metadata,
    List<Leaders> leaders,
    long metadataLagMs,
    List<ErrorPeriod> errors,
    String retryDraws,
    List<Call> calls) {
  /**
   * With this name, a HashMap of partitions iterates from the highest down, as a replay assumes.
   */
  static final String TOPIC = "u";

  record Broker(int id, int boot, List<Host.Change> timeline) {}

  /** The producer starts with "fresh" metadata, or with the "bootstrap" servers. */
  record MetadataPlan(String start, List<Integer> order) {}

  /** The leader of each partition from `at` on, or null for none. */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Leaders(long at, List<Integer> ofPartition) {}

  /** A time in which a broker responds to Produce with an error code. */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record ErrorPeriod(long from, long until, int broker, short code) {}

  /** The argument is the partition of "send", or the timeout of "close". */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Call(long at, String name, Integer argument) {}

  List<Host> hosts() {
    return brokers.stream()
        .map(broker -> new Host(hostName(broker), broker.boot, broker.id, 1, broker.timeline))
        .toList();
  }

  /**
   * The Sender iterates over a HashSet of nodes, and a replay assumes the order of `brokers`. So
   * the first broker gets a name that hashes to buckets 0 to 4 of 16, the second to 5 to 9, and the
   * third to 10 to 14.
   */
  private String hostName(Broker broker) {
    for (int suffix = 1; ; suffix++) {
      String name = "10.0.0." + suffix;
      int hash = new Node(broker.id, name, Host.PORT).hashCode();
      int bucket = (hash ^ hash >>> 16) & 15;
      if (bucket / 5 == brokers.indexOf(broker)) return name;
    }
  }
}
