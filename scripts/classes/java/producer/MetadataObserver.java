package producer;

import client.ClientMetadata;
import common.Recording;
import org.apache.kafka.clients.Metadata;

/** Records the changes of the producer's metadata. */
final class MetadataObserver implements Runnable {
  private final Recording recording;
  private final Metadata metadata;
  private boolean wasRequested;
  private int lastVersion;
  private long lastRefreshMs;

  MetadataObserver(Recording recording, Metadata metadata) {
    this.recording = recording;
    this.metadata = metadata;
    lastVersion = metadata.updateVersion();
    lastRefreshMs = ClientMetadata.lastRefreshMs(metadata);
  }

  @Override
  public void run() {
    boolean updated = metadata.updateVersion() != lastVersion;
    long refreshMs = ClientMetadata.lastRefreshMs(metadata);
    if (updated) {
      boolean isBootstrap = ClientMetadata.nodeIds(metadata).stream().allMatch(id -> id < 0);
      ClientMetadata.recordNodes(recording, metadata, isBootstrap ? "rebootstrap" : "updated");
    } else if (refreshMs != lastRefreshMs && refreshMs != 0) {
      recording.event("METADATA", "failed");
    }
    if (metadata.updateRequested() && (updated || !wasRequested)) {
      recording.event("METADATA", "requested");
    }
    wasRequested = metadata.updateRequested();
    lastVersion = metadata.updateVersion();
    lastRefreshMs = refreshMs;
  }
}
