// The corrected rules that changed results, oldest first. A result check stores the length of this list, so only append.

import { usesLibrdkafka } from '../../base/kafka/clients.ts'
import { releaseById } from '../../base/kafka/releases.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import { recordIntervalOf } from '../../base/scenario/declared/recordRate.ts'
import type { Scenario, Variant, Workload, World } from '../../base/scenario/scenario.ts'
import { worldOf } from '../../base/scenario/variantWorld.ts'

type Condition = (variant: Variant, world: World, until: Scenario['until']) => boolean

type Correction = {
  readonly id: string
  /** What the simulation does now, in sentences for users. */
  readonly text: string
  /** The labs whose results can change. */
  readonly labs: readonly string[]
  /** Defaults to all workloads of these labs. */
  readonly workloads?: readonly Workload['kind'][]
  /** A variant's result can change only if it meets all of these. */
  readonly needs?: readonly Condition[]
}

const compareRelease = (kafka: string, version: string): number =>
  compareVersions(releaseById(kafka)?.settingsRelease ?? kafka, version)

// With its own switches, a variant can behave like any release.
const since =
  (version: string): Condition =>
  ({ kafka, knobs }) =>
    knobs !== undefined || compareRelease(kafka, version) >= 0
const before =
  (version: string): Condition =>
  ({ kafka, knobs }) =>
    knobs !== undefined || compareRelease(kafka, version) < 0

const anyOf =
  (...conditions: readonly Condition[]): Condition =>
  (...all) =>
    conditions.some((holds) => holds(...all))
const hasFault =
  (...kinds: readonly string[]): Condition =>
  (_, { faults }) =>
    faults.some(({ on, kind }) => on && kinds.includes(kind))
const calls =
  (...methods: readonly string[]): Condition =>
  (_, { workload }) =>
    'calls' in workload && (workload.calls ?? []).some(({ what }) => methods.includes(what))
const groupSetting =
  (key: string, value: RegExp): Condition =>
  ({ config }) =>
    value.test(String(config.group?.[key]))

const consumerProtocol = groupSetting('group.protocol', /consumer/i)
const classicProtocol: Condition = (...all) => !consumerProtocol(...all)
const hasBacklog: Condition = (_, { workload }) => 'backlog' in workload && Boolean(workload.backlog)
const hasUnevenShares: Condition = (_, { nodes, workload }) =>
  'partitions' in workload && Number(workload.partitions) % nodes.length > 0
const hitsEachConsumer: Condition = (_, { nodes, faults }) =>
  nodes.every((_node, index) => faults.some(({ on, node }) => on && node === index))
const hasCombinedNodes: Condition = (_, { workload }) => 'combinedNodes' in workload && Boolean(workload.combinedNodes)
const mayLoseController = anyOf(
  hasCombinedNodes,
  hasFault('kill controller', 'cut controller', 'stop zone', 'cut zone'),
)
/** The workload of Consumer groups has no such number. */
const hasConsumers: Condition = (_, { workload }) => !('startupTime' in workload) || Boolean(workload.consumers)
const hasRareRecords: Condition = (_, { workload }) => 'startupTime' in workload && recordIntervalOf(workload) > 2000
const hasAcksZero: Condition = ({ config }) => Object.values(config).some((settings) => String(settings?.acks) === '0')
const hasExactTimers: Condition = (_, { kernel }) => !('wheel' in kernel && kernel.wheel)
const maySkipTime: Condition = (_, __, until) => until === 'auto' || until > 30 * 60_000
/** With the defaults, the delivery timeout is twice as long as max.block.ms. */
const mayBlockPastDelivery: Condition = ({ config }) =>
  Object.values(config).some(
    (settings = {}) => Number(settings['delivery.timeout.ms']) < 60_000 || Number(settings['max.block.ms']) > 60_000,
  )
/** With the defaults, 2 full batches exceed max.poll.interval.ms from 300 ms per record. */
const mayPollLate = anyOf(
  hasFault('slow batch', 'pause', 'cut link', 'slow link', 'move coordinator'),
  ({ config }) => Object.keys(config.group ?? {}).some((key) => key.startsWith('max.poll.')),
  (_, { workload }) => 'timePerRecord' in workload && workload.timePerRecord >= 300,
)
/** Zones and the links of a quorum can have latencies of their own. */
const hasLatencyAbove =
  (limitMs: number): Condition =>
  (_, { latency, workload }) => {
    const zoneLatency = 'zoneLatency' in workload ? workload.zoneLatency : undefined
    const links = 'links' in workload ? workload.links : undefined
    return Math.max(latency, zoneLatency ?? 0, ...(links ?? []).map((link) => link.latency)) > limitMs
  }

export const corrections: readonly Correction[] = [
  {
    id: 'close-and-idle-node',
    text: 'A closed connection does not end the next poll. Up to Kafka 2.2, a client chooses the first idle connected broker. In 0.8.2, metadata without brokers fails the update.',
    labs: ['client', 'requests'],
  },
  {
    id: 'new-topic',
    text: 'Before Kafka 2.5, a producer skips the metadata backoff only when it adds a topic.',
    labs: ['requests'],
    workloads: ['produce'],
    needs: [before('2.5.0')],
  },
  {
    id: 'first-update-and-address',
    text: 'From Kafka 0.10.2, send() to a new topic requests metadata immediately. Before 2.1, a client uses only the first address of a host.',
    labs: ['client', 'requests'],
  },
  {
    id: 'calls',
    text: 'An admin client rebootstraps, and a failed call clears the deadline of its broker. A new consumer requests metadata immediately.',
    labs: ['requests'],
    workloads: ['admin', 'consumer'],
  },
  {
    id: 'no-margin-without-leader',
    text: 'If a quorum has no working leader at the end, it has no safety margin, and its result is the time without a leader.',
    labs: ['quorum'],
  },
  {
    id: 'close-ends-memory-wait',
    text: 'From Kafka 2.4.1, close() ends the wait of send() for buffer memory.',
    labs: ['requests'],
    workloads: ['produce'],
    needs: [since('2.4.1'), calls('close')],
  },
  {
    id: 'end-of-pause',
    text: 'A paused quorum node resumes after the other faults of that millisecond, and after the Fetch waits that end in it.',
    labs: ['quorum'],
    needs: [hasFault('pause')],
  },
  {
    id: 'one-request-at-a-time',
    text: 'A broker serves one request per connection at a time. This matters only if its response time is above 0.',
    labs: ['client', 'requests'],
  },
  {
    id: 'default-idle-timeout',
    text: 'From Kafka 0.9, a client closes an idle connection after the default of connections.max.idle.ms. That is 9 min, or 5 min in an admin client.',
    labs: ['client', 'requests'],
  },
  {
    id: 'steps-of-a-rebalance',
    text: 'With the consumer protocol, each step of a reconciliation takes a poll. From Kafka 3.2, a classic consumer with auto-commit joins in the poll after its commit. The handover of an assignment has no random delay.',
    labs: ['groups'],
  },
  {
    id: 'skipped-poll-event',
    text: 'From Kafka 4.2, with the consumer protocol and a backlog, only every second poll restarts the poll timer.',
    labs: ['groups'],
    needs: [since('4.2.0'), consumerProtocol],
  },
  {
    id: 'reading-without-the-group',
    text: 'Before Kafka 2.5, a consumer does not read during a rebalance or without a coordinator. From 2.0, commitSync() throws after default.api.timeout.ms.',
    labs: ['groups'],
    needs: [anyOf(before('2.5.0'), groupSetting('enable.auto.commit', /false/i))],
  },
  {
    id: 'group-timers',
    text: 'From Kafka 0.11, a heartbeat is late only during a batch. From 2.1.1, a new member waits for at most 5 min. A missing SyncGroup removes a member only from 2.8.1.',
    labs: ['groups'],
    needs: [classicProtocol],
  },
  {
    id: 'sticky-assignors',
    text: 'The sticky assignors hand out free partitions in the same order as in Kafka.',
    labs: ['groups'],
    needs: [anyOf(consumerProtocol, groupSetting('partition.assignment.strategy', /sticky/i))],
  },
  {
    id: 'pre-vote-at-start',
    text: 'From Kafka 4.0, a follower of a stable leader rejects pre-votes from the start of the run, because it has already fetched.',
    labs: ['quorum'],
    needs: [since('4.0.0')],
  },
  {
    id: 'lag-after-backlog',
    text: 'The simulation does not skip ahead until a group has processed its last large batches. With a backlog, the growth of the lag is measured in the second half of the run.',
    labs: ['groups'],
    needs: [anyOf(hasBacklog, maySkipTime)],
  },
  {
    id: 'backlog-after-expired-session',
    text: 'From Kafka 1.0, a classic consumer whose session has expired reads its backlog before it learns that it was removed.',
    labs: ['groups'],
    needs: [
      since('1.0.0'),
      classicProtocol,
      anyOf(hasFault('pause', 'cut link'), ({ knobs }) => knobs?.heartbeatThread === false),
    ],
  },
  {
    id: 'late-poll-timer',
    text: 'With the consumer protocol, a slow consumer leaves up to a heartbeat interval after max.poll.interval.ms.',
    labs: ['groups'],
    needs: [consumerProtocol, anyOf(mayPollLate, maySkipTime)],
  },
  {
    id: 'end-offsets-timeout',
    text: 'Before Kafka 3.0.1, and in 3.1.0, the limit of endOffsets() is request.timeout.ms.',
    labs: ['requests'],
    needs: [since('2.0.0'), before('3.1.1'), calls('endOffsets')],
  },
  {
    id: 'position-exception',
    text: 'Before Kafka 2.0, position() throws IllegalArgumentException for a partition that is not assigned.',
    labs: ['requests'],
    needs: [before('2.0.0'), calls('position')],
  },
  {
    id: 'metadata-age',
    text: 'The metadata of a running producer has a random age at the start.',
    labs: ['failover'],
  },
  {
    id: 'metadata-spread',
    text: 'Brokers learn of a new leader at different times. So a controlled shutdown can lose records with acks=1, and a follower can back off after an election.',
    labs: ['failover'],
  },
  {
    id: 'crash-while-closing',
    text: 'A consumer can crash while it is still closing.',
    labs: ['groups', 'failover'],
    needs: [
      hasFault('crash', 'stop zone'),
      hasFault('close', 'close without leaving', 'rolling restart', 'restart consumers'),
    ],
  },
  {
    id: 'slow-link-in-transit',
    text: 'With acks=0, a record that is still on a slow link is not lost.',
    labs: ['failover'],
    needs: [hasFault('slow link')],
  },
  {
    id: 'variant-consumer-fault',
    text: 'A consumer fault that a variant turns on does not affect a broker.',
    labs: ['failover'],
    needs: [({ world }) => world?.faults !== undefined],
  },
  {
    id: 'automatic-length',
    text: 'A run without a fixed length, even with many events, lasts until its outcome is known.',
    labs: ['client', 'requests', 'failover', 'quorum', 'groups'],
    needs: [(_, __, until) => until === 'auto'],
  },
  {
    id: 'restart-of-stopped-broker',
    text: 'The fault "restart" also starts a broker that is down.',
    labs: ['failover'],
    needs: [hasFault('restart'), hasFault('kill', 'shut down', 'stop zone')],
  },
  {
    id: 'shutdown-after-pause',
    text: 'A paused node shuts down when it resumes.',
    labs: ['quorum'],
    needs: [hasFault('pause'), hasFault('shut down')],
  },
  {
    id: 'renewed-fenced-session',
    text: 'In Kafka 4.0, a controller that becomes active starts a session for each fenced broker, which delays its registration.',
    labs: ['failover'],
    needs: [since('4.0.0'), before('4.1.0'), anyOf(hasCombinedNodes, hasFault('stop zone', 'cut zone'))],
  },
  {
    id: 'only-controller',
    text: 'The only controller of a cluster becomes active as soon as it has started.',
    labs: ['failover'],
    needs: [hasCombinedNodes, (_, { nodes }) => nodes.length < 3],
  },
  {
    id: 'dns-cache',
    text: 'The JVM keeps the address of a host name for networkaddress.cache.ttl, which is 30 s by default.',
    labs: ['client', 'requests'],
    needs: [hasFault('new address')],
  },
  {
    id: 'first-partition-after-rebalance',
    text: 'After a consumer has given up all its partitions, its polls begin with the first partition again.',
    labs: ['groups', 'failover'],
    needs: [hasConsumers],
  },
  {
    id: 'commit-on-close',
    text: 'With auto-commit, close() waits for its commit, and so finds a coordinator that has moved. Without a known coordinator, a consumer does not leave.',
    labs: ['failover'],
    needs: [hasConsumers],
  },
  {
    id: 'overdue-sessions',
    text: 'A coordinator that resumes can remove members whose sessions are overdue, even if it was replaced.',
    labs: ['failover'],
    needs: [hasConsumers],
  },
  {
    id: 'quorum-timers',
    text: 'The timeouts of the quorum decide when there is a new controller. A controller without a majority resigns after 1.5 times the fetch timeout. Before Kafka 3.7, it does not resign.',
    labs: ['failover'],
    needs: [since('3.3.0'), mayLoseController],
  },
  {
    id: 'offsets-topic',
    text: 'The offsets topic has its own replication factor, and the min.insync.replicas of the cluster instead of that of the topic.',
    labs: ['failover'],
    needs: [hasConsumers],
  },
  {
    id: 'first-sequence',
    text: 'From Kafka 2.5, a partition without state for a producer accepts any sequence number. A batch that was overtaken is then rejected until it expires.',
    labs: ['requests'],
    workloads: ['produce'],
    needs: [since('2.5.0')],
  },
  {
    id: 'registration-timeout',
    text: 'With KRaft, a starting broker exits if it cannot register within initial.broker.registration.timeout.ms. It is then restarted.',
    labs: ['failover'],
    needs: [
      since('3.3.0'),
      hasFault('kill', 'shut down', 'restart', 'rolling restart', 'stop zone', 'kill controller'),
    ],
  },
  {
    id: 'stated-controllers',
    text: 'A stated number of controllers also applies with fewer combined nodes. The other controllers run on their own nodes.',
    labs: ['failover'],
    needs: [
      hasCombinedNodes,
      (_, { nodes, workload }) => 'controllers' in workload && Number(workload.controllers) > nodes.length,
    ],
  },
  {
    id: 'missing-offsets-topic',
    text: 'If a stated offsets.topic.replication.factor exceeds the brokers, the offsets topic is not created, and no consumer reads.',
    labs: ['failover'],
    needs: [
      hasConsumers,
      ({ config }, { nodes }) => Number(config.cluster?.['offsets.topic.replication.factor']) > nodes.length,
    ],
  },
  {
    id: 'partial-metadata-update',
    text: 'A metadata update for new topics leaves out a topic that the producer has learned in the meantime.',
    labs: ['requests'],
    needs: [since('2.4'), (_, { workload }) => 'topicKnown' in workload && !workload.topicKnown],
  },
  {
    id: 'failed-update-voter',
    text: 'From Kafka 4.1, a follower whose UpdateRaftVoter request fails fetches from its leader without a backoff.',
    labs: ['quorum'],
    needs: [since('4.1')],
  },
  {
    id: 'long-kernel-timeout',
    text: 'A run without a fixed length waits for the kernel to give up, also if tcp_retries2 is above its default.',
    labs: ['requests'],
    needs: [(_, { kernel }, until) => until === 'auto' && 'dataRetries' in kernel],
  },
  {
    id: 'registration-retry',
    text: 'Kafka 3.9.2 and 4.0.1 already repeat a refused registration every heartbeat interval. Before that, the broker’s own session timeout limits the backoff.',
    labs: ['failover'],
    needs: [since('3.3.0'), before('4.1.0')],
  },
  {
    id: 'heartbeat-timeout',
    text: 'With KRaft, a broker’s heartbeat waits for a failed controller until its own timeout, and then backs off. A new controller can fence the broker in that time. Before 4.0, it does not fence any broker until a first heartbeat arrives.',
    labs: ['failover'],
    needs: [since('3.3.0'), mayLoseController],
  },
  {
    id: 'shutdown-timeout',
    text: 'With KRaft, a broker exits if no controller approves its controlled shutdown within 5 min.',
    labs: ['failover'],
    needs: [
      since('3.3.0'),
      hasFault('shut down', 'restart', 'rolling restart'),
      anyOf(mayLoseController, hasFault('pause', 'black hole')),
    ],
  },
  {
    id: 'successor-backoff-count',
    text: 'The backoff after an EndQuorumEpoch with a higher epoch does not count as an expired fetch timer.',
    labs: ['quorum'],
  },
  {
    id: 'librdkafka-rules',
    text: 'A librdkafka client now runs by its own rules and with its own defaults. Earlier versions simulated the Java client in its place.',
    labs: ['client', 'requests', 'failover'],
    needs: [(variant) => usesLibrdkafka(variant, 'producer') || usesLibrdkafka(variant, 'consumers')],
  },
  {
    id: 'lost-records-continue',
    text: 'A run without a fixed length continues while records are still being lost. With acks=0, earlier versions counted such records as a recovery.',
    labs: ['failover'],
    needs: [({ config }) => ['0', '1'].includes(String(config.cluster?.acks))],
  },
  {
    id: 'new-record-ends-stop',
    text: 'Reading counts as resumed only when a consumer reads a new record, not when it reads one again. When a large run is scaled down, the records that a failed consumer repeats are counted by the size of its own partitions.',
    labs: ['failover'],
    needs: [hasConsumers],
  },
  {
    id: 'librdkafka-commits',
    text: 'A librdkafka consumer also commits while it processes a record, and by default includes that record. With auto.commit.interval.ms=0, it does not commit periodically. A slow batch has one record.',
    labs: ['failover', 'groups'],
    needs: [hasConsumers, (variant) => usesLibrdkafka(variant, 'consumers')],
  },
  {
    id: 'late-syn-reset',
    text: 'An established connection ignores the RST for a repeated SYN. It ends at the RST for its next request.',
    labs: ['client', 'requests', 'failover'],
    // A SYN is repeated after 1 s, so its round trip must take at least that long.
    needs: [anyOf(hasFault('slow link', 'slow consumer'), (_, { latency }) => latency >= 500)],
  },
  {
    id: 'leader-waits-for-fetch',
    text: 'A KRaft leader counts as working only while it can commit. It does not count while too many followers are frozen, or after an outage until a majority fetches from it again.',
    labs: ['quorum'],
    needs: [hasFault('cut link', 'pause', 'stop', 'shut down')],
  },
  {
    id: 'shrink-blocks-appends',
    text: 'Up to Kafka 2.6, an isolated leader blocks writes and reads once it tries to shrink its ISR, because it waits for ZooKeeper.',
    labs: ['failover'],
    needs: [before('2.7.0'), hasFault('isolate')],
  },
  {
    id: 'librdkafka-idle-commits',
    text: 'The commit timer of librdkafka sends only offsets that are above the committed ones. So an idle consumer does not send commits, and only its heartbeats keep its session alive.',
    labs: ['failover', 'groups'],
    needs: [hasConsumers, (variant) => usesLibrdkafka(variant, 'consumers')],
  },
  {
    id: 'zone-without-racks',
    text: 'Without racks, the simulation puts as many replicas of one partition as it can into the zone that fails. In earlier versions, the order of the brokers could put each replica into another zone.',
    labs: ['failover'],
    needs: [
      hasFault('stop zone', 'cut zone'),
      (_, { workload }) => 'placement' in workload && workload.placement === 'kafka without racks',
    ],
  },
  {
    id: 'close-after-rejected-record',
    text: 'A broker that rejects a record with acks=0 closes the connection, so the producer updates its metadata.',
    labs: ['requests', 'failover'],
    needs: [hasAcksZero],
  },
  {
    id: 'late-retransmission-timer',
    text: 'The simulation now allows for kernel timers that fire late, so the kernel can give up on unacknowledged data sooner. With tcp_retries2=5, that is after 13 s instead of 26 s.',
    labs: ['client', 'requests', 'failover'],
    needs: [hasExactTimers, (_, { faults }) => faults.some(({ on }) => on)],
  },
  {
    id: 'quorum-network-client',
    text: 'A controller closes the connection of an unanswered request after one or two request timeouts, and retries on a new connection. Kafka 3.7 does that too.',
    labs: ['quorum'],
  },
  {
    id: 'forced-order-with-fixed-offset',
    text: 'A client of Kafka 0.8.2 always starts its search at the same broker. So it stays with a silent broker even if the scenario forces the order of the brokers.',
    labs: ['client', 'requests'],
    needs: [before('0.9'), (_, { inOrder, firstBroker }) => Boolean(inOrder) || firstBroker !== undefined],
  },
  {
    id: 'librdkafka-keepalive',
    text: 'librdkafka uses TCP keepalive only with socket.keepalive.enable=true.',
    labs: ['client', 'requests', 'failover'],
    needs: [
      (variant) => usesLibrdkafka(variant, 'producer') || usesLibrdkafka(variant, 'consumers'),
      anyOf((_, { kernel }) => 'keepalive' in kernel, maySkipTime),
    ],
  },
  {
    id: 'single-controller-keeps-sessions',
    text: 'If the only controller is frozen or offline for longer than a session, it fences the brokers whose heartbeats it has missed. After a freeze, that includes its own broker.',
    labs: ['failover'],
    needs: [mayLoseController, hasFault('pause', 'black hole', 'isolate', 'cut controller', 'cut zone')],
  },
  {
    id: 'read-gap-without-idle-time',
    text: 'If a partition gets a record less often than every 2 s, the time in which reads stop counts only the last 2 s before that record is sent.',
    labs: ['failover'],
    needs: [hasConsumers, hasRareRecords],
  },
  {
    id: 'run-until-blocked-send-fails',
    text: 'If no record has failed, but a send() is still blocked, the simulation continues until max.block.ms has passed.',
    labs: ['failover'],
    needs: [(_, __, until) => until === 'auto', mayBlockPastDelivery],
  },
  {
    id: 'run-until-leader-connects',
    text: 'If the first attempt to connect to a leader fails, the simulation continues until a retry succeeds.',
    labs: ['client'],
    workloads: ['leader'],
    needs: [(_, __, until) => until === 'auto'],
  },
  {
    id: 'periodic-metadata-record',
    text: 'The active controller writes a record every 500 ms (metadata.max.idle.interval.ms), which ends the wait of a Fetch. So a short fetch timeout causes fewer elections.',
    labs: ['quorum'],
  },
  {
    id: 'retransmission-after-cut',
    text: 'TCP sends a message again that a cut link has dropped. It arrives with the first retransmission after the cut, unless its connection has closed.',
    labs: ['quorum', 'groups'],
    needs: [hasFault('cut link', 'cut zone')],
  },
  {
    id: 'preferred-leader-election',
    text: 'Every 5 min, the controller gives each partition back to its preferred leader, if that broker is in sync (auto.leader.rebalance.enable).',
    labs: ['failover'],
    needs: [(_, __, until) => until === 'auto' || until >= 300_000],
  },
  {
    id: 'order-of-static-members',
    text: 'If the partitions do not divide evenly, chance decides which static members get an extra one, as it does for dynamic members.',
    labs: ['groups'],
    needs: [groupSetting('group.instance.id', /per-consumer/), hasUnevenShares],
  },
  {
    id: 'first-error-and-later-fencing',
    text: 'The time until the error ends at the first failure of any record. A running broker that is fenced counts even if it has restarted before.',
    labs: ['failover'],
  },
  {
    id: 'lag-without-consumers',
    text: 'If no consumer is left, the lag grows by all records that arrive.',
    labs: ['groups'],
    needs: [hitsEachConsumer],
  },
  {
    id: 'timeout-of-connection-in-use',
    text: 'On a connection in use, TCP sends lost data again after the round trip plus 200 ms. Only a new connection waits for three round trips. This matters only if a round trip takes more than 100 ms.',
    labs: ['client', 'requests', 'quorum', 'groups', 'failover'],
    needs: [anyOf(hasLatencyAbove(50), hasFault('slow link'))],
  },
  {
    id: 'window-of-a-buffer',
    text: 'A receive buffer gives a TCP window of its own size, and a buffer that the kernel sizes gives 3 MiB. So a connection over a distance carries fewer records.',
    labs: ['failover'],
    needs: [hasLatencyAbove(1)],
  },
  {
    id: 'new-connection-after-cut',
    text: 'A new connection across a cut link opens only when one of its SYNs gets through. So after a long cut, controllers and consumers need some seconds to connect again. A controller’s request also waits behind one that the cut has dropped, and a new leader works only when a majority can connect to it.',
    labs: ['quorum', 'groups'],
    needs: [hasFault('cut link', 'cut zone')],
  },
  {
    id: 'settled-failover',
    text: 'An automatic run goes on while the producer’s queue grows or records still fail, and waits for a return to the preferred leader that is due within 60 s, or that a lasting fault of a link can make harmful.',
    labs: ['failover'],
    needs: [(_, __, until) => until === 'auto'],
  },
  {
    id: 'lag-growth-after-fault',
    text: 'The growth of an overloaded group’s lag leaves out the records that piled up only once, while a fault was being noticed.',
    labs: ['groups'],
    needs: [(_, { faults }) => faults.some(({ on }) => on)],
  },
]

/** The corrections after the first `revision` ones that can change the results of `variants`, by default of any variant. */
export const correctionsSince = (
  revision: number,
  scenario: Scenario,
  variants: readonly number[] = [...scenario.variants.keys()],
): readonly Correction[] =>
  corrections
    .slice(revision)
    .filter(
      ({ labs, workloads }) =>
        labs.includes(scenario.lab) && (workloads?.includes(scenario.world.workload.kind) ?? true),
    )
    .filter(({ needs = [] }) =>
      variants.some((n) => needs.every((holds) => holds(scenario.variants[n], worldOf(scenario, n), scenario.until))),
    )
