package producer;

import client.Brokers;
import client.Host;
import common.VirtualClock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.ProduceRequest;

/** Brokers with 1 topic, whose leaders and errors the case gives. They check no sequences. */
final class ProducerBrokers implements Brokers {
  private static final Uuid TOPIC_ID = new Uuid(0x1234, 0x5678);
  private static final Map<ApiKeys, Integer> MAX_VERSIONS =
      Map.of(
          ApiKeys.PRODUCE, 12,
          ApiKeys.METADATA, 8,
          ApiKeys.API_VERSIONS, 3,
          ApiKeys.INIT_PRODUCER_ID, 4);

  /** Whether the client has read a Metadata response since this was reset. */
  boolean metadataReceived;

  private final ProducerCase input;
  private final Batches batches;
  private final VirtualClock clock;
  private long nextProducerId = 1000;

  ProducerBrokers(ProducerCase input, Batches batches, VirtualClock clock) {
    this.input = input;
    this.batches = batches;
    this.clock = clock;
  }

  @Override
  public Object onSend(int correlationId, AbstractRequest request) {
    return request instanceof ProduceRequest produce ? batches.sent(correlationId, produce) : null;
  }

  @Override
  public void onReceive(ApiKeys api) {
    if (api == ApiKeys.METADATA) metadataReceived = true;
  }

  @Override
  public Response respond(Host host, AbstractRequest request) {
    ApiMessage body =
        switch (request.apiKey()) {
          case API_VERSIONS -> Brokers.apiVersions(MAX_VERSIONS);
          case INIT_PRODUCER_ID -> new InitProducerIdResponseData().setProducerId(nextProducerId++);
          case METADATA ->
              namesTopic((MetadataRequest) request)
                  ? metadata()
                  : Brokers.metadataOf(input.hosts());
          case PRODUCE -> produce(host, (ProduceRequest) request);
          default -> throw new AssertionError("Unexpected request: " + request);
        };
    return new Response(body, request.version());
  }

  private static boolean namesTopic(MetadataRequest request) {
    return !request.data().topics().isEmpty();
  }

  MetadataResponseData metadata() {
    int change = leaderChangeAt(clock.now() - input.metadataLagMs());
    List<Integer> replicas = input.brokers().stream().map(ProducerCase.Broker::id).toList();
    var topic = new MetadataResponseTopic().setName(ProducerCase.TOPIC).setTopicId(TOPIC_ID);
    for (int index = 0; index < input.partitions(); index++) {
      int leader = leaderOf(index, change);
      var partition =
          new MetadataResponsePartition()
              .setPartitionIndex(index)
              .setErrorCode((leader < 0 ? Errors.LEADER_NOT_AVAILABLE : Errors.NONE).code())
              .setLeaderId(leader)
              .setLeaderEpoch(change + 1)
              .setReplicaNodes(replicas)
              .setIsrNodes(replicas);
      topic.partitions().add(partition);
    }
    MetadataResponseData response = Brokers.metadataOf(input.hosts());
    response.topics().add(topic);
    return response;
  }

  private ProduceResponseData produce(Host host, ProduceRequest request) {
    var topic = new TopicProduceResponse().setName(ProducerCase.TOPIC).setTopicId(TOPIC_ID);
    for (Batches.Batch batch : batches.in(request)) {
      short error = errorOf(host.brokerId(), batch.partition);
      var partition =
          new PartitionProduceResponse()
              .setIndex(batch.partition)
              .setErrorCode(error)
              .setBaseOffset(error == 0 ? batch.id : -1)
              .setLogStartOffset(error == 0 ? 0 : -1);
      topic.partitionResponses().add(partition);
    }
    var response = new ProduceResponseData();
    response.responses().add(topic);
    return response;
  }

  private short errorOf(int broker, int partition) {
    long now = clock.now();
    for (var error : input.errors()) {
      if (error.broker() == broker && error.from() <= now && now < error.until()) {
        return error.code();
      }
    }
    boolean isLeader = leaderOf(partition, leaderChangeAt(now)) == broker;
    return (isLeader ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER).code();
  }

  /** The index of the entry of `leaders` that applies at a time. */
  private int leaderChangeAt(long time) {
    return (int) input.leaders().stream().skip(1).filter(change -> change.at() <= time).count();
  }

  private int leaderOf(int partition, int change) {
    return Objects.requireNonNullElse(input.leaders().get(change).ofPartition().get(partition), -1);
  }
}
