// The texts of the timers in timers.ts. Those of the producer and of the group come from their models.

import type { TimerExample, TimerHelp, TimerHelps } from '../../base/core/timerHelp.ts'
import { usesLibrdkafka } from '../../base/kafka/clients.ts'
import { keyFor } from '../../base/kafka/vocabulary.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { variantOf } from '../../base/scenario/variantWorld.ts'
import type { ClusterBehavior } from '../../simulation/cluster/input/behavior.ts'
import { timerHelp as clientTimerHelp } from '../shared/client/timers/help/timerHelp.ts'
import { librdkafkaGroupHelp } from '../shared/group/timerHelp/librdkafka.ts'
import { groupTimerHelp } from '../shared/group/timerHelp/timerHelp.ts'
import { compileWithGroup } from './consumers/compile.ts'
import { requestTimerHelp } from './consumers/librdkafkaTimerHelp.ts'
import { compile } from './scenario/compile.ts'
import { reductionOf } from './scenario/reduction.ts'
import { hasConsumers } from './scenario/types.ts'
import type { FailoverTimerId } from './timers.ts'

const kip631 = { since: 'Kafka 2.8', kip: 'KIP-631' }

const BROKER_TIMES_OUT =
  'The leader waits for its followers for the same time. It then responds with REQUEST_TIMED_OUT itself, which can arrive first.'

const example = (preset: string, variant: number, measure: string, text: string): TimerExample => ({
  lab: 'failover',
  preset,
  variant,
  measure,
  text,
})

export function timerHelp(scenario: Scenario, variant: number): TimerHelps {
  const cheapest = reductionOf(scenario)?.scenario ?? scenario
  const { behavior, group } = (hasConsumers(scenario) ? compileWithGroup : compile)(cheapest, variant)
  const spec = variantOf(scenario, variant)
  const isLibrdkafka = usesLibrdkafka(spec, 'consumers')
  const deliveryKey = keyFor(spec, 'delivery.timeout.ms')
  const { request, setup } = clientTimerHelp(scenario, variant, 'consumer')
  const ofProducer = clientTimerHelp(scenario, variant)
  const own: TimerHelps<FailoverTimerId> = {
    ...sameInEachRelease,
    'broker-session':
      behavior.mode === 'KRaft' ? kraftSessionHelp(behavior, deliveryKey) : zookeeperSessionHelp(deliveryKey),
    'replica-lag': replicaLagHelp(deliveryKey),
    'broker-heartbeat': heartbeatHelp(behavior),
    'consumer-request': {
      ...request,
      ...(isLibrdkafka && { expiry: 'The consumer closes the connection, which fails all requests on it.' }),
      relation: isLibrdkafka
        ? 'This timeout limits commits, and the requests for metadata and for the coordinator. A fetch and a heartbeat have their own timeouts.'
        : 'This timeout must be longer than fetch.max.wait.ms. A fetch at a frozen broker waits this long, even if the partition has a new leader.',
      tooShort: undefined,
      tooLong: isLibrdkafka
        ? undefined
        : example('consumers-frozen-leader', 0, 'readGap', 'A consumer waits for a frozen leader'),
    },
    'consumer-setup': {
      ...setup,
      tooShort: setup.tooShort && { ...setup.tooShort, timer: 'setup' },
      tooLong: setup.tooLong && { ...setup.tooLong, timer: 'setup' },
    },
  }
  const relation = ofProducer.request.relation + (usesLibrdkafka(spec, 'producer') ? '' : ` ${BROKER_TIMES_OUT}`)
  const ofGroup = group && groupTimerHelp(group.world, spec.kafka)
  return {
    ...ofProducer,
    request: { ...ofProducer.request, relation },
    ...(ofGroup && isLibrdkafka ? librdkafkaGroupHelp(ofGroup, group.world.config.protocol !== 'consumer') : ofGroup),
    ...(scenario.variants.some((each) => usesLibrdkafka(each, 'consumers')) && requestTimerHelp),
    ...own,
  }
}

const kraftSessionHelp = (
  { periodicFencing, sessionOutlivesFencing }: ClusterBehavior,
  deliveryKey: string,
): TimerHelp => ({
  starts: 'again when the active controller gets a heartbeat from the broker. A new controller also restarts it.',
  stops: sessionOutlivesFencing
    ? 'only when it expires. It keeps running after a closed connection, and even after a controlled shutdown.'
    : 'when a controlled shutdown completes. A closed connection does not stop it.',
  expiry: `The controller fences the broker (treats it as failed), removes it from the in-sync replicas, and elects new leaders.${periodicFencing ? ' The controller can be late by up to one eighth of the timeout.' : ''}`,
  relation: `This timeout should cover several heartbeats, which come every broker.heartbeat.interval.ms. Set it on the controller, whose value is the one that counts. A producer’s ${deliveryKey} must be longer, or records fail before there is a new leader.`,
  log: `Fencing broker 1 ${periodicFencing ? 'at epoch 12 ' : ''}because its session has timed out.`,
  ...kip631,
  source: 'ReplicationControlManager.maybeFenceOneStaleBroker',
  tooShort: example('broker-gc-pause', 1, 'expired', 'A broker loses its partitions in a GC pause'),
  tooLong: example('killed-or-shut-down', 0, 'outage', 'Writes wait for a killed leader'),
})

const zookeeperSessionHelp = (deliveryKey: string): TimerHelp => ({
  starts: 'again when ZooKeeper gets a request or a ping from the broker.',
  stops: 'when the broker shuts down. A closed connection does not stop it.',
  expiry: 'ZooKeeper deletes the broker’s registration. The controller then elects new leaders.',
  relation: `An idle broker sends a ping after a third of this timeout. ZooKeeper limits the timeout to between 2 and 20 times its tickTime. A producer’s ${deliveryKey} must be longer than this timeout.`,
  log: '[ZooKeeperClient Kafka server] Session expired.',
  since: 'Kafka 0.8',
  source: 'SessionTrackerImpl.run in ZooKeeper; KafkaController.onBrokerFailure',
  sourceIn: null,
  tooLong: example('zookeeper-or-kraft', 0, 'outage', 'Writes wait for a killed leader'),
})

const heartbeatLimits: { readonly [limit in ClusterBehavior['heartbeatTimeout']]: string } = {
  'socket timeout': 'controller.socket.timeout.ms',
  'half the session': 'half of the broker’s own broker.session.timeout.ms',
  'heartbeat interval': 'broker.heartbeat.interval.ms',
}

const heartbeatHelp = ({ heartbeatTimeout }: ClusterBehavior): TimerHelp => ({
  starts: 'when the broker sends a heartbeat. The next one is due broker.heartbeat.interval.ms after the response.',
  stops: 'when the active controller responds.',
  expiry:
    'The broker closes the connection, looks up the active controller, and tries again. It keeps serving clients.',
  relation: `This timeout is as long as ${heartbeatLimits[heartbeatTimeout]}. It must be well below the broker session timeout. Otherwise a new controller fences a healthy broker that still waits for the old one.`,
  log: 'Unable to send a heartbeat because the RPC got timed out before it could be sent.',
  default: heartbeatTimeout === 'heartbeat interval' ? undefined : heartbeatLimits[heartbeatTimeout],
  ...kip631,
  source: 'BrokerServer.startup; NodeToControllerRequestThread.generateRequests',
})

const replicaLagHelp = (deliveryKey: string): TimerHelp => ({
  starts: 'at the last moment at which the follower had all records of the leader.',
  stops: 'when the follower catches up, or leaves the ISR because its session has expired.',
  expiry:
    'The leader removes the follower from the in-sync replicas (ISR). The leader checks only twice per timeout, so this can take 1.5 times as long.',
  relation: `Writes with acks=all wait for each follower in the ISR, even if min.insync.replicas is lower. If request.timeout.ms expires first, the producer retries them. If ${deliveryKey} expires first, they fail.`,
  log: '[Partition orders-0 broker=1] Shrinking ISR from 1,2,3 to 1,3.',
  since: 'Kafka 0.8',
  source: 'Partition.maybeShrinkIsr',
  tooLong: example('follower-fails', 1, 'outage', 'A follower that cannot fetch stops all writes'),
})

const sameInEachRelease = {
  'quorum-fetch': {
    starts: 'again when a standby controller gets a Fetch response from the active one.',
    stops: 'when there is a new active controller.',
    expiry:
      'The standby starts an election. Until the election ends, failed brokers are not fenced, and partitions cannot get new leaders.',
    relation:
      'The new controller restarts the session timeout of every broker. So if a broker fails together with the active controller, this timeout and the broker session timeout add up.',
    since: 'Kafka 2.8',
    kip: 'KIP-595',
    source: 'KafkaRaftClient.pollFollowerAsVoter; ClusterControlManager.activate',
  },
  registration: {
    starts: 'when a broker starts.',
    stops: 'when the active controller accepts its registration.',
    expiry: 'The broker shuts down.',
    relation:
      'This timeout must be longer than the broker session timeout. After a crash, the controller refuses the new process until the old session has expired.',
    log: 'Shutting down because we were unable to register with the controller quorum.',
    ...kip631,
    source: 'BrokerLifecycleManager.RegistrationTimeoutEvent',
  },
  'controlled-shutdown': {
    starts: 'when a broker is told to stop, for example by SIGTERM.',
    stops: 'when the controller has moved the broker’s leaders, and lets it stop.',
    expiry:
      'The broker stops anyway. Its partitions then get new leaders only when its session expires, as after a crash.',
    relation: 'A controlled shutdown moves the leaders first, so writes do not wait for the broker session timeout.',
    default: '5 min, which no setting changes',
    ...kip631,
    source: 'BrokerServer.shutdown',
  },
  'fetch-backoff': {
    starts: 'when a follower’s fetch fails.',
    stops: 'early if the partition gets a new leader.',
    expiry: 'The follower fetches again.',
    relation: 'The replica lag time runs meanwhile, and writes with acks=all wait for a follower that is in the ISR.',
    since: 'Kafka 0.9',
    source: 'AbstractFetcherThread.handlePartitionsWithErrors',
  },
  'offsets-write': {
    starts: 'when the coordinator appends a commit or a change of the group to the offsets topic.',
    stops: 'when all in-sync replicas have it.',
    expiry:
      'The request fails with COORDINATOR_NOT_AVAILABLE, and the consumer looks for its coordinator again. Before Kafka 4.0, a commit gets REQUEST_TIMED_OUT, and a change of the group gets REBALANCE_IN_PROGRESS.',
    relation:
      'By default, this timeout is shorter than the broker session timeout. So commits fail while a crashed follower is still in the ISR.',
    since: 'Kafka 0.8.2',
    source: 'GroupCoordinatorConfig.offsetCommitTimeoutMs',
  },
} satisfies Partial<TimerHelps<FailoverTimerId>>
