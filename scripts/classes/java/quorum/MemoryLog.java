package quorum;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/** A Raft log in memory, without snapshots. */
final class MemoryLog implements RaftLog {
  private final TreeMap<Long, byte[]> batchesByLastOffset = new TreeMap<>();
  private final TreeMap<Integer, Long> epochStarts = new TreeMap<>();
  private LogOffsetMetadata highWatermark = new LogOffsetMetadata(0);

  long end() {
    return batchesByLastOffset.isEmpty() ? 0 : batchesByLastOffset.lastKey() + 1;
  }

  @Override
  public LogAppendInfo appendAsLeader(Records records, int epoch) {
    long first = end();
    for (var batch : records.batches()) {
      if (batch.baseOffset() != end()) {
        throw new IllegalStateException("A batch does not start at the log end offset.");
      }
      ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
      batch.writeTo(bytes);
      initializeLeaderEpoch(batch.partitionLeaderEpoch());
      batchesByLastOffset.put(batch.lastOffset(), bytes.array());
    }
    return new LogAppendInfo(first, end() - 1);
  }

  @Override
  public LogAppendInfo appendAsFollower(Records records, int epoch) {
    return appendAsLeader(records, epoch);
  }

  @Override
  public LogFetchInfo read(long from, Isolation isolation, int maxBytes) {
    long limit = isolation == Isolation.COMMITTED ? highWatermark.offset() : end();
    var bytes = new ByteArrayOutputStream();
    batchesByLastOffset.subMap(from, Math.max(from, limit)).values().forEach(bytes::writeBytes);
    var records = MemoryRecords.readableRecords(ByteBuffer.wrap(bytes.toByteArray()));
    return new LogFetchInfo(records, new LogOffsetMetadata(from));
  }

  @Override
  public int lastFetchedEpoch() {
    return epochStarts.isEmpty() ? 0 : epochStarts.lastKey();
  }

  @Override
  public OffsetAndEpoch endOffsetForEpoch(int epoch) {
    var next = epochStarts.higherEntry(epoch);
    int found = Objects.requireNonNullElse(epochStarts.floorKey(epoch), epoch);
    return new OffsetAndEpoch(next == null ? end() : next.getValue(), found);
  }

  @Override
  public void initializeLeaderEpoch(int epoch) {
    epochStarts.putIfAbsent(epoch, end());
  }

  @Override
  public void truncateTo(long offset) {
    batchesByLastOffset.tailMap(offset).clear();
    epochStarts.values().removeIf(start -> start >= offset);
  }

  @Override
  public long startOffset() {
    return 0;
  }

  @Override
  public LogOffsetMetadata endOffset() {
    return new LogOffsetMetadata(end());
  }

  @Override
  public LogOffsetMetadata highWatermark() {
    return highWatermark;
  }

  @Override
  public void updateHighWatermark(LogOffsetMetadata offset) {
    highWatermark = offset;
  }

  @Override
  public TopicPartition topicPartition() {
    return new TopicPartition("__cluster_metadata", 0);
  }

  @Override
  public Uuid topicId() {
    return Uuid.METADATA_TOPIC_ID;
  }

  @Override
  public void flush(boolean force) {}

  @Override
  public boolean maybeClean() {
    return false;
  }

  @Override
  public boolean truncateToLatestSnapshot() {
    return false;
  }

  @Override
  public boolean deleteBeforeSnapshot(OffsetAndEpoch id) {
    return false;
  }

  @Override
  public Optional<RawSnapshotWriter> createNewSnapshot(OffsetAndEpoch id) {
    return Optional.empty();
  }

  @Override
  public Optional<RawSnapshotWriter> createNewSnapshotUnchecked(OffsetAndEpoch id) {
    return Optional.empty();
  }

  @Override
  public Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch id) {
    return Optional.empty();
  }

  @Override
  public Optional<RawSnapshotReader> latestSnapshot() {
    return Optional.empty();
  }

  @Override
  public Optional<OffsetAndEpoch> latestSnapshotId() {
    return Optional.empty();
  }

  @Override
  public Optional<OffsetAndEpoch> earliestSnapshotId() {
    return Optional.empty();
  }

  @Override
  public void onSnapshotFrozen(OffsetAndEpoch id) {}
}
