package client;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;

/** The content of responses. The selector decides whether and when they arrive. */
public interface Brokers {
  record Response(ApiMessage body, short version) {}

  Response respond(Host host, AbstractRequest request);

  /** The last argument of a SEND event, which says what the request contains. Can be null. */
  Object onSend(int correlationId, AbstractRequest request);

  /** Called when the client reads a response. */
  default void onReceive(ApiKeys api) {}

  static ApiVersionsResponseData apiVersions(Map<ApiKeys, Integer> maxVersions) {
    var response = new ApiVersionsResponseData();
    maxVersions.forEach(
        (api, max) ->
            response
                .apiKeys()
                .add(new ApiVersion().setApiKey(api.id).setMaxVersion(max.shortValue())));
    return response;
  }

  static MetadataResponseData metadataOf(List<Host> brokers) {
    var response = new MetadataResponseData().setClusterId("cluster");
    response.setControllerId(brokers.isEmpty() ? -1 : brokers.get(0).brokerId());
    for (Host host : brokers) {
      var broker = new MetadataResponseBroker().setNodeId(host.brokerId());
      response.brokers().add(broker.setHost(host.name()).setPort(Host.PORT));
    }
    return response;
  }
}
