package producer;

import client.ClientCase;
import client.ClientMetadata;
import client.RecordedBackoff;
import client.RecordedClient;
import client.ScriptedSelector;
import common.Recording;
import common.Schedule;
import common.VirtualClock;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.RequestCompletionHandler;
import org.apache.kafka.clients.producer.internals.ProducerMetadata;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.utils.Time;

/**
 * Records the Sender with its RecordAccumulator, TransactionManager and NetworkClient.
 *
 * <p>Sender.run is the main loop, and there is no other thread. The application makes its calls
 * while the Sender waits in a select or sleeps. A blocked call continues when the Sender starts its
 * next iteration.
 */
public final class ProducerRecorder {
  private static final int MAX_STEPS_WITHOUT_POLL = 1000;

  private final Recording recording = new Recording();
  private final VirtualClock clock = recording.clock;
  private final Schedule calls = new Schedule();
  private final Batches batches = new Batches(recording);
  private final Callbacks callbacks = new Callbacks(recording, batches);
  private final ClientCase shared;
  private final ProducerBrokers brokers;
  private final ScriptedSelector selector;
  private final RecordedClient client;
  private final ProducerParts producer;
  private final Application application;
  private int stepsWithoutPoll;

  public ProducerRecorder(ClientCase shared, ProducerCase input) {
    this.shared = shared;
    brokers = new ProducerBrokers(input, batches, clock);
    selector = new ScriptedSelector(shared, recording, input.hosts(), brokers, this::select);
    var metadata =
        ClientMetadata.withOrder(shared.seed(), input.metadata().order(), () -> newMetadata(input));
    client = new SenderClient(metadata);
    producer = ProducerParts.create(shared, input, metadata, client, new SenderTime());
    application =
        new Application(
            recording,
            producer,
            batches,
            callbacks,
            selector.schedule,
            shared.setting("max.block.ms"));
    for (var call : input.calls()) calls.at(call.at(), () -> application.call(call));

    batches.watch(producer.accumulator(), input.partitions());
    recording.addObserver(new MetadataObserver(recording, metadata));
    ClientMetadata.recordBackoff(recording, metadata, input.retryDraws());
    var backoff =
        RecordedBackoff.install(recording, "retry", producer.accumulator(), "retryBackoff");
    if (input.retryDraws().equals("once")) backoff.drawOncePer(() -> batches.retries);
  }

  private ProducerMetadata newMetadata(ProducerCase input) {
    ProducerMetadata metadata = ProducerParts.newMetadata(shared);
    ClientMetadata.bootstrap(metadata, input.hosts());
    if (input.metadata().start().equals("fresh")) {
      metadata.add(ProducerCase.TOPIC, clock.milliseconds());
      ClientMetadata.applyAtStart(metadata, brokers.metadata());
    }
    return metadata;
  }

  public Map<String, Object> record() {
    recording.enabled = true;
    recording.observe();
    advance(0);
    selector.clearWakeup();
    try {
      producer.sender().run();
    } catch (ScriptedSelector.EndOfCase end) {
      return finish(false);
    }
    callbacks.recordAborts();
    application.endCompletedFlushes();
    recording.event("CLOSED");
    application.failBlockedSends();
    while (calls.nextTime() <= shared.until()) {
      clock.advanceTo(calls.nextTime());
      calls.runDue(clock.now());
    }
    return finish(true);
  }

  private Map<String, Object> finish(boolean closed) {
    recording.observe();
    var incomplete =
        batches.incomplete().stream()
            .map(batch -> List.of(batch.id, batch.place(), batch.attempts()));
    return recording.finish(
        Map.of(
            "t", clock.now(),
            "closed", closed,
            "open", callbacks.open,
            "blocked", application.blockedRecords(),
            "batches", incomplete.toList(),
            "nodes", client.describeNodes(),
            "metadata", ClientMetadata.describe(producer.metadata())));
  }

  private void advance(long limit) {
    selector.advance(Math.min(limit, calls.nextTime()));
    calls.runDue(clock.now());
  }

  private void select(long deadline) {
    do {
      advance(deadline);
    } while (clock.now() < deadline && !selector.hasActivity());
    callbacks.polled = true;
    stepsWithoutPoll = 0;
  }

  private void beginIteration() {
    // Sender.run logs an exception and tries again.
    if (++stepsWithoutPoll > MAX_STEPS_WITHOUT_POLL) {
      throw new AssertionError("Each iteration of the Sender fails before its select.");
    }
    callbacks.polled = false;
    if (brokers.metadataReceived) application.resumeSends();
    brokers.metadataReceived = false;
    application.endCompletedFlushes();
    recording.observe();
  }

  private final class SenderTime implements Time {
    /** Sender.runOnce reads the clock before it drains batches, which marks a new iteration. */
    @Override
    public long milliseconds() {
      var caller = StackWalker.getInstance().walk(frames -> frames.skip(1).findFirst());
      if (caller.orElseThrow().getMethodName().equals("runOnce")) beginIteration();
      return clock.milliseconds();
    }

    @Override
    public long nanoseconds() {
      return clock.nanoseconds();
    }

    /** The Sender sleeps before it repeats InitProducerId. */
    @Override
    public void sleep(long ms) {
      recording.event("SLEEP", ms);
      long end = clock.now() + ms;
      do {
        advance(end);
      } while (clock.now() < end);
    }
  }

  /** Records the end of each of the Sender's requests, before the Sender handles it. */
  private final class SenderClient extends RecordedClient {
    SenderClient(Metadata metadata) {
      super(
          shared,
          ProducerRecorder.this.recording,
          ProducerRecorder.this.selector,
          metadata,
          shared.setting("max.in.flight.requests.per.connection"));
    }

    @Override
    public ClientRequest newClientRequest(
        String node,
        AbstractRequest.Builder<?> builder,
        long now,
        boolean expectsResponse,
        int timeoutMs,
        RequestCompletionHandler handler) {
      RequestCompletionHandler recorded =
          response -> {
            int correlationId = response.requestHeader().correlationId();
            recording.event(
                "COMPLETED", correlationId, Integer.parseInt(node), outcomeOf(response));
            batches.completed(correlationId);
            handler.onComplete(response);
          };
      return super.newClientRequest(
          node, builder, now, expectsResponse, timeoutMs, handler == null ? null : recorded);
    }
  }
}
