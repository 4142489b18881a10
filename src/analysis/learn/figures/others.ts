// The timeouts that have no lane in their figure. Each has only a help: that of the lab's timer with the same id, or the
// one in otherHelp.ts if the lab has no such timer.

export type OtherTimeout = {
  /** Its name in addresses. It never changes, and no timer with a lane in the same figure has it. */
  readonly id: string
  readonly name: string
  /** The keys of Kafka and Linux that its help is about. */
  readonly keys: readonly string[]
  /** Whether the runs of the figure include it, in the releases that have it. */
  readonly isSimulated: boolean
}

const entry =
  (isSimulated: boolean) =>
  (id: string, name: string, ...keys: readonly string[]): OtherTimeout => ({ id, name, keys, isSimulated })
const simulated = entry(true)
const notSimulated = entry(false)

export const othersOfProducer: readonly OtherTimeout[] = [
  simulated('idle', 'Idle timeout', 'connections.max.idle.ms'),
  notSimulated('broker-idle', 'Broker’s idle timeout', 'connections.max.idle.ms'),
  notSimulated('idle-limit', 'Load balancer’s idle limit'),
  simulated('keepalive', 'TCP keepalive', 'tcp_keepalive_time', 'tcp_keepalive_intvl', 'tcp_keepalive_probes'),
  simulated('reconnect-backoff', 'Reconnect backoff', 'reconnect.backoff.ms', 'reconnect.backoff.max.ms'),
  simulated('metadata-age', 'Metadata age', 'metadata.max.age.ms'),
  simulated('rebootstrap', 'Rebootstrap', 'metadata.recovery.rebootstrap.trigger.ms'),
  notSimulated('close', 'Close timeout'),
  notSimulated('replica-wait', 'Broker’s wait for replicas', 'request.timeout.ms'),
  notSimulated('transaction', 'Transaction timeout', 'transaction.timeout.ms', 'transaction.max.timeout.ms'),
]

export const othersOfLibrdkafka: readonly OtherTimeout[] = [
  simulated('idle', 'Idle timeout', 'connections.max.idle.ms'),
  notSimulated('broker-idle', 'Broker’s idle timeout', 'connections.max.idle.ms'),
  notSimulated('idle-limit', 'Load balancer’s idle limit'),
  simulated('reconnect-backoff', 'Reconnect backoff', 'reconnect.backoff.ms', 'reconnect.backoff.max.ms'),
  simulated('metadata-age', 'Metadata refresh', 'topic.metadata.refresh.interval.ms'),
  notSimulated('flush', 'Timeout of flush()'),
  notSimulated('replica-wait', 'Broker’s wait for replicas', 'request.timeout.ms'),
  notSimulated('transaction', 'Transaction timeout', 'transaction.timeout.ms', 'transaction.max.timeout.ms'),
]

export const othersOfConsumer: readonly OtherTimeout[] = [
  notSimulated('poll-call', 'Timeout of poll()'),
  notSimulated('fetch-max-wait', 'Fetch wait', 'fetch.max.wait.ms'),
  notSimulated('request-of-consumer', 'Request timeout', 'request.timeout.ms'),
  notSimulated('auto-commit', 'Auto-commit', 'auto.commit.interval.ms'),
  simulated('initial-delay', 'Initial delay', 'group.initial.rebalance.delay.ms'),
  notSimulated('static-session', 'Session of a static member', 'group.instance.id'),
  notSimulated('session-limits', 'Session limits', 'group.min.session.timeout.ms', 'group.max.session.timeout.ms'),
  notSimulated(
    'consumer-protocol',
    'Session with group.protocol=consumer',
    'group.consumer.session.timeout.ms',
    'group.consumer.heartbeat.interval.ms',
  ),
]

export const othersOfBrokers: readonly OtherTimeout[] = [
  notSimulated('replica-fetch-wait', 'Replica fetch wait', 'replica.fetch.wait.max.ms'),
  notSimulated('replica-socket', 'Replica socket timeout', 'replica.socket.timeout.ms'),
  simulated('fetch-backoff', 'Replica fetch backoff', 'replica.fetch.backoff.ms'),
  simulated('quorum-fetch', 'Controllers’ fetch timeout', 'controller.quorum.fetch.timeout.ms'),
  simulated('registration', 'Registration', 'initial.broker.registration.timeout.ms'),
  notSimulated('controlled-shutdown', 'Shutdown timeout'),
  notSimulated('offsets-write', 'Offsets write', 'offsets.commit.timeout.ms'),
]

export const othersOfControllers: readonly OtherTimeout[] = [
  simulated('successor-backoff', 'Successor backoff', 'controller.quorum.election.backoff.max.ms'),
  simulated('election-backoff', 'Election backoff', 'controller.quorum.election.backoff.max.ms'),
]
