package producer;

import client.ClientCase;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.producer.internals.BufferPool;
import org.apache.kafka.clients.producer.internals.ProducerMetadata;
import org.apache.kafka.clients.producer.internals.RecordAccumulator;
import org.apache.kafka.clients.producer.internals.Sender;
import org.apache.kafka.clients.producer.internals.SenderMetricsRegistry;
import org.apache.kafka.clients.producer.internals.TransactionManager;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.internals.ClusterResourceListeners;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/** Kafka's objects behind a KafkaProducer, connected as its constructor does. */
record ProducerParts(ProducerMetadata metadata, RecordAccumulator accumulator, Sender sender) {
  private static final int BUFFER_MEMORY = 1 << 25;
  private static final int MAX_REQUEST_SIZE = 1 << 20;
  private static final int METADATA_MAX_IDLE_MS = 300_000;
  private static final int TRANSACTION_TIMEOUT_MS = 60_000;

  static ProducerMetadata newMetadata(ClientCase shared) {
    return new ProducerMetadata(
        shared.setting("retry.backoff.ms"),
        shared.setting("retry.backoff.max.ms"),
        shared.setting("metadata.max.age.ms"),
        METADATA_MAX_IDLE_MS,
        new LogContext(),
        new ClusterResourceListeners());
  }

  static ProducerParts create(
      ClientCase shared,
      ProducerCase input,
      ProducerMetadata metadata,
      NetworkClient client,
      Time time) {
    var log = new LogContext();
    var metrics = new Metrics();
    int backoffMs = shared.setting("retry.backoff.ms");
    int batchSize = Batches.sizeFor(input.recordsPerBatch());
    var transactions =
        input.idempotence()
            ? new TransactionManager(
                log, null, TRANSACTION_TIMEOUT_MS, backoffMs, new ApiVersions(), metadata, false)
            : null;
    var accumulator =
        new RecordAccumulator(
            log,
            batchSize,
            Compression.NONE,
            shared.setting("linger.ms"),
            backoffMs,
            shared.setting("retry.backoff.max.ms"),
            shared.setting("delivery.timeout.ms"),
            metrics,
            "accumulator",
            time,
            transactions,
            new BufferPool(BUFFER_MEMORY, batchSize, metrics, time, "pool"));
    var sender =
        new Sender(
            log,
            client,
            metadata,
            accumulator,
            shared.setting("max.in.flight.requests.per.connection") == 1,
            MAX_REQUEST_SIZE,
            (short) shared.setting("acks"),
            shared.setting("retries"),
            new SenderMetricsRegistry(metrics),
            time,
            shared.setting("request.timeout.ms"),
            backoffMs,
            transactions);
    return new ProducerParts(metadata, accumulator, sender);
  }
}
