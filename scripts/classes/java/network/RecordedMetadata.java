package network;

import client.ClientCase;
import client.ClientMetadata;
import common.Internals;
import common.Recording;
import common.VirtualClock;
import java.util.Map;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.internals.ClusterResourceListeners;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.utils.internals.LogContext;

/** Kafka's Metadata, with an event for each call that changes it. */
final class RecordedMetadata extends Metadata {
  private final Recording recording;

  RecordedMetadata(ClientCase input, Recording recording) {
    super(
        input.setting("retry.backoff.ms"),
        input.setting("retry.backoff.max.ms"),
        input.setting("metadata.max.age.ms"),
        new LogContext(),
        new ClusterResourceListeners());
    this.recording = recording;
  }

  @Override
  public void update(int version, MetadataResponse response, boolean isPartial, long now) {
    super.update(version, response, isPartial, now);
    ClientMetadata.recordNodes(recording, this, "updated");
  }

  @Override
  public void rebootstrap() {
    super.rebootstrap();
    ClientMetadata.recordNodes(recording, this, "rebootstrap");
  }

  @Override
  public void failedUpdate(long now) {
    super.failedUpdate(now);
    recording.event("METADATA", "failed");
  }

  @Override
  public void fatalError(KafkaException error) {
    super.fatalError(error);
    recording.event("METADATA", "fatal");
  }

  @Override
  public int requestUpdate(boolean resetBackoff) {
    int version = super.requestUpdate(resetBackoff);
    recording.event("METADATA", "requested");
    return version;
  }

  /** Keeps the bootstrap servers as the nodes, but as if they had been refreshed at the start. */
  void markFresh() {
    Internals.set(this, "needFullUpdate", false);
    Internals.set(this, "lastRefreshMs", VirtualClock.ORIGIN);
    Internals.set(this, "lastSuccessfulRefreshMs", VirtualClock.ORIGIN);
  }

  Map<String, Object> describe() {
    Map<String, Object> state = ClientMetadata.describe(this);
    state.put("lastSuccess", VirtualClock.caseTime(lastSuccessfulUpdate()));
    state.put("attempts", Internals.get(this, "attempts"));
    state.put("equivalent", Internals.get(this, "equivalentResponseCount"));
    return state;
  }
}
