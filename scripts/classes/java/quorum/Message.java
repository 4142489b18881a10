package quorum;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;

/** A request or a response between 2 nodes. */
final class Message {
  /** What a request and its response share. `incarnation` is that of the requesting node. */
  record Exchange(
      RaftRequest.Outbound request,
      int incarnation,
      CompletableFuture<RaftResponse.Inbound> response) {}

  final int from;
  final int to;
  final boolean isRequest;
  final ApiMessage data;
  final Exchange exchange;

  /** The name in recordings, such as "Fetch", or "Fetch.r" for its response. */
  final String kind;

  /** The position among the messages of this kind on this link, from 1. */
  int number;

  long arrivedAt;

  Message(int from, int to, ApiMessage data, Exchange exchange) {
    this.from = from;
    this.to = to;
    this.data = data;
    this.exchange = exchange;
    isRequest = data == exchange.request.data();
    kind = MessageFields.nameOf(exchange.request.data()) + (isRequest ? "" : ".r");
  }

  Message response(ApiMessage body) {
    return new Message(to, from, body, exchange);
  }

  boolean uses(int sender, int receiver) {
    return from == sender && to == receiver;
  }

  /** The arguments by which events refer to this message. */
  Object[] identity() {
    return new Object[] {from, to, kind, number};
  }

  List<Object> identityAndFields() {
    var values = new ArrayList<>(List.of(identity()));
    values.addAll(MessageFields.of(data));
    return values;
  }
}
