// The usual causes of Kafka's timeouts: how to confirm each on a real cluster, and the faults that simulate it.

import { DEFAULT_IDLE_LIMIT } from '../../base/scenario/faults.ts'

/** The times of a run, in ms. */
export type Times = {
  /** When a fault starts. It is 0 if the client has only just started. */
  readonly at: number
  /** An instant at which a timer that started at `at` has expired. By default, the timer is the message's. */
  after(key?: string): number
  /** The value of the message's timer. */
  readonly timeout: number
}

/** A part of a scenario file. */
export type CauseSetup = {
  readonly faults?: readonly {
    readonly kind: string
    readonly at?: number
    readonly until?: number
    readonly [field: string]: unknown
  }[]
  readonly world?: object
  readonly workload?: object
  /** Settings that the cause needs. */
  readonly config?: object
  readonly knobs?: object
  /** It is only for a message that shows that min.insync.replicas matters. */
  readonly needsAcksAll?: true
  /** The producer's last record is sent at this time. */
  readonly sendAt?: number
  /** The producer sends this many full batches at once. */
  readonly burst?: number
}

export type UsualCause = {
  readonly text: string
  /** A sentence with a command or a metric in backticks. */
  readonly confirm: string
  /** It is a mistake in the setup, so the client has usually never worked. */
  readonly isOfSetup?: true
  /** Whether a longer timeout helps, as a sentence. If absent, it does not. */
  readonly longer?: string
  /** Replaces the texts that name a setting or a metric of the Java client. */
  readonly inOtherClients?: Partial<Pick<UsualCause, 'text' | 'confirm' | 'longer'>>
  /** The ways to simulate it, by lab, in the order in which they are tried. Absent if no lab does. */
  setups?(times: Times): { readonly [lab: string]: readonly CauseSetup[] | undefined }
}

const tool = (name: string, options = ''): string =>
  `\`kafka-${name}.sh --bootstrap-server HOST:PORT --command-config CLIENT.properties${options && ` ${options}`}\``
const API_VERSIONS = tool('broker-api-versions')
const TRANSACTION = tool('transactions', 'describe --transactional-id ID')
const topics = (option: string): string => tool('topics', `--describe ${option}`)
const group = (option: string): string => tool('consumer-groups', `--describe --group GROUP ${option}`)
const quorum = (option: string): string => tool('metadata-quorum', `describe ${option}`)
const IF_LONGER = 'A longer timeout helps if it outlasts'

/** A fault of the first node. */
const fault = (kind: string, fields: object = {}): CauseSetup => ({ faults: [{ kind, node: 0, ...fields }] })
const ofAll = (kind: string, fields: object = {}): CauseSetup => ({ faults: [{ kind, ...fields }] })

const twoOfTwo: CauseSetup = { needsAcksAll: true, workload: { replicas: 2 }, config: { 'min.insync.replicas': 2 } }

const healthy = [{ world: { latency: 25 } }]

export const causes = {
  // No message lists it. It is added if its run has the message.
  'too-short': {
    text: 'The timeout is too short, even without a fault',
    confirm: 'It happens while the brokers are healthy. The run assumes a latency of 25 ms each way.',
    longer: 'A longer timeout helps.',
    setups: () => ({ requests: healthy, groups: healthy, quorum: healthy }),
  },
  bootstrap: {
    text: 'bootstrap.servers is wrong, or the brokers are down',
    confirm: `On the client’s host, ${API_VERSIONS} fails for each bootstrap server.`,
    longer: 'A longer timeout helps only if the brokers are back in time.',
    inOtherClients: { text: 'The bootstrap address is wrong, or the brokers are down' },
    setups: () => ({ requests: [fault('refuse')] }),
  },
  'no-topic': {
    isOfSetup: true,
    text: 'The topic does not exist',
    confirm: `${topics('--topic TOPIC')} does not find it.`,
    setups: () => ({ requests: [ofAll('no topic')] }),
  },
  'no-partition': {
    text: 'The record names a partition that the topic does not have',
    confirm: `${topics('--topic TOPIC')} shows the number of partitions. They count from 0.`,
  },
  tls: {
    isOfSetup: true,
    text: 'security.protocol does not match the listener',
    confirm:
      '`openssl s_client -connect HOST:PORT` shows whether the port has TLS. The broker logs `SSL handshake failed` or `InvalidReceiveException`.',
    inOtherClients: { text: 'The client’s use of TLS or SASL does not match the listener' },
    setups: () => ({ requests: [fault('tls mismatch')] }),
  },
  advertised: {
    isOfSetup: true,
    text: 'advertised.listeners has an address that the client cannot reach',
    confirm: `On the client’s host, ${API_VERSIONS} shows each advertised address, and an error for those that fail.`,
    setups: () => ({
      requests: [
        { ...fault('wrong address'), sendAt: 0 },
        // The first metadata then lacks the topic. With rebootstrap, the seed decides whether more arrives.
        { ...fault('wrong address'), sendAt: 2000 },
        { ...fault('wrong address', { resets: false }), sendAt: 0 },
      ],
    }),
  },
  firewall: {
    text: 'A firewall or a failed host drops packets',
    confirm: 'On the client’s host, `nc -vz HOST PORT` hangs instead of failing at once.',
    longer: 'A longer timeout helps only if the host is back in time.',
    setups: ({ at }) => ({ requests: [fault('black hole', { at })] }),
  },
  backlog: {
    text: 'The broker is overloaded, and its queue of new connections is full',
    confirm: 'On the broker’s host, `nstat -az TcpExtListenOverflows` grows.',
    longer: `${IF_LONGER} the overload.`,
    setups: ({ after }) => ({ requests: [fault('backlog full', { until: after() })] }),
  },
  dns: { text: 'The host name does not resolve', confirm: 'On the same host, `getent hosts HOST` prints nothing.' },
  'old-address': {
    text: 'The broker has a new IP address, and the client still uses the old one',
    confirm: 'On the client’s host, `getent hosts HOST` prints another address than the message has.',
    longer: `${IF_LONGER} the DNS caches.`,
  },
  credentials: {
    isOfSetup: true,
    text: 'A certificate or a login is rejected',
    confirm:
      'The broker logs `Failed authentication`, or `openssl s_client -connect HOST:PORT -CAfile CA.pem` cannot verify it.',
  },
  'no-access': {
    text: 'No ACL allows the client to use the topic',
    confirm: `${tool('acls', '--list --topic TOPIC --resource-pattern-type match')} has no entry for its principal.`,
  },
  'invalid-topic': {
    text: 'The name of the topic is invalid',
    confirm: 'A name has only ASCII letters, digits, periods, underscores and hyphens. Look for a space or a quote.',
  },
  'slow-connect': {
    text: 'DNS and the TLS handshake take longer than the timeout',
    confirm: 'Some attempts succeed. `time openssl s_client -connect HOST:PORT < /dev/null` shows the usual time.',
    longer: 'A longer timeout helps.',
  },
  'no-poll': {
    text: 'The application does not poll for delivery reports',
    confirm: 'The records are in the topic, but the code calls neither poll() nor flush() while it sends.',
  },
  'no-records': {
    text: 'The partition has no new records, which is normal',
    confirm: `${group('--offsets')} shows no lag.`,
    longer: 'Nothing needs to change.',
  },
  'slow-handler': {
    text: 'A handler blocks the heartbeats for longer than the session',
    confirm:
      'Log the time of each handler. KafkaJS sends no heartbeat unless the handler does, and aiokafka none while its event loop is blocked.',
    longer: 'A longer session helps, and so does a handler that lets heartbeats be sent.',
    setups: ({ at, after }) => ({
      groups: [
        { ...fault('slow batch', { at, until: after('session.timeout.ms') }), knobs: { heartbeatThread: false } },
      ],
    }),
  },
  'late-rejoin': {
    text: 'A handler keeps the consumer from joining a rebalance in time',
    confirm: 'The coordinator logs `Preparing to rebalance group` 1 rebalance timeout earlier.',
    longer: 'A longer rebalance timeout helps.',
  },
  'empty-proxy': {
    text: 'A proxy accepts the connection, but has no broker behind it',
    confirm: `\`nc -vz HOST PORT\` succeeds, and ${API_VERSIONS} fails.`,
    longer: 'A longer timeout helps only if a broker is back in time.',
  },
  'idle-dropped': {
    text: 'A load balancer or NAT dropped the idle connection',
    confirm:
      'It happens only to the first request after quiet minutes, and the producer’s `record-send-rate` was 0. The usual fix is a `connections.max.idle.ms` below the limit of the network.',
    inOtherClients: {
      confirm:
        'It happens only to the first request after quiet minutes. TCP keepalive below the limit of the network prevents it.',
    },
    setups: () => {
      const sendAt = DEFAULT_IDLE_LIMIT + 20_000
      const reset = fault('forget connections', { at: DEFAULT_IDLE_LIMIT, resets: true })
      return {
        requests: [
          { ...fault('drop idle'), sendAt },
          { ...reset, sendAt },
        ],
      }
    },
  },
  'idle-closed': {
    text: 'The broker closed an idle connection, which is normal',
    confirm: 'It comes after the broker’s `connections.max.idle.ms`, and no warning follows.',
    longer: 'Nothing needs to change.',
  },
  'too-fast': {
    text: 'The producer sends faster than the broker accepts',
    confirm: 'The producer’s `record-queue-time-avg` grows, and its `buffer-available-bytes` falls.',
    longer: 'A longer timeout helps with a burst. If the rate stays too high, it only delays the error.',
    inOtherClients: {
      confirm: 'The time until a record is acknowledged keeps growing, and the error ends at a lower rate.',
    },
    setups: ({ timeout }) => ({
      requests: [
        {
          world: { service: Math.min(Math.ceil(timeout / 20), 1000) },
          burst: Math.ceil(timeout / 500) + 40,
          sendAt: 0,
        },
      ],
    }),
  },
  quota: {
    text: 'A quota throttles the client',
    confirm: 'The producer’s `produce-throttle-time-avg` is above 0.',
    longer: 'A longer timeout helps only with a burst.',
    inOtherClients: { confirm: 'The broker’s `throttle-time` for this client is above 0.' },
  },
  'broker-down': {
    text: 'A broker stopped or restarted',
    confirm: 'Its log or its uptime shows it, and `UnderReplicatedPartitions` rose on the other brokers.',
    longer: `${IF_LONGER} the failover, or the restart if no other replica can take over.`,
    setups: ({ at, after }) => ({
      failover: [
        fault('kill', { at }),
        fault('kill', { at, node: 1 }),
        { ...fault('shut down', { at, node: 1, until: after() }), ...twoOfTwo },
        fault('restart', { at }),
      ],
      requests: [at, Math.max(at - 1000, 0)].map((start) => fault('stop', { at: start, until: after() })),
      groups: [ofAll('move coordinator', { at, until: at + 10_000 })],
      consumers: [2, 0].map((node) => fault('kill', { at, node })),
    }),
  },
  'broker-paused': {
    text: 'A broker is overloaded or paused',
    confirm: 'Its GC log shows a long pause, or its `RequestHandlerAvgIdlePercent` is near 0.',
    longer: `${IF_LONGER} the pause.`,
    setups: ({ at, after }) => ({
      failover: [fault('pause', { at, until: after() })],
      consumers: [2, 0].map((node) => fault('pause', { at, node, until: after() + 10_000 })),
      requests: [fault('pause', { at, until: after() })],
    }),
  },
  follower: {
    text: 'A follower is slow or cut off',
    confirm: `The leader’s \`RemoteTimeMs\` for Produce is high. Later, ${topics('--under-replicated-partitions')} lists the partition.`,
    longer: `${IF_LONGER} the follower’s delay. The leader waits for up to 1.5 times replica.lag.time.max.ms.`,
    setups: ({ at, after }) => {
      const cut = fault('cut replication', { at, node: 1, until: 2 * after('replica.lag.time.max.ms') })
      return { failover: [cut, { ...cut, ...twoOfTwo }], consumers: [cut] }
    },
  },
  'no-leader': {
    text: 'The partition has no leader',
    confirm: `${topics('--unavailable-partitions')} lists it, and the controller’s \`OfflinePartitionsCount\` is above 0.`,
    longer: `${IF_LONGER} the time until a replica is back.`,
    setups: ({ after }) => ({ requests: [{ ...fault('no leader', { until: after() }), sendAt: 0 }] }),
  },
  'min-isr': {
    text: 'Too few replicas are in sync for min.insync.replicas',
    confirm: `${topics('--under-min-isr-partitions')} lists the partition. With brokers before Kafka 3.7, a topic that has too few replicas never recovers.`,
    longer: `${IF_LONGER} the time until a replica is back.`,
    setups: ({ at }) => ({ requests: [fault('answer error', { at: Math.max(at - 1000, 0) })] }),
  },
  'leader-moved': {
    text: 'A reassignment or a preferred leader election moved the leader',
    confirm: `${topics('--topic TOPIC')} shows another leader, and no broker has restarted.`,
    setups: ({ at }) => ({ requests: [{ ...fault('take over', { at: at - 1000, node: 1 }), world: { nodes: 2 } }] }),
  },
  'slow-link': {
    text: 'The link is too slow for the size of a fetch',
    confirm: 'The consumer’s `fetch-latency-max` is close to `request.timeout.ms`.',
    longer: 'A longer timeout helps, and so does a smaller fetch.max.bytes.',
  },
  'transaction-log': {
    text: 'The transaction log needs more replicas than there are brokers',
    confirm: `${topics('--topic __transaction_state')} finds nothing. See \`transaction.state.log.replication.factor\` and \`transaction.state.log.min.isr\`.`,
  },
  'long-transaction': {
    text: 'The transaction was open for longer than transaction.timeout.ms',
    confirm: `${TRANSACTION} shows its timeout and duration.`,
    longer: 'A longer timeout helps, up to the broker’s transaction.max.timeout.ms.',
  },
  'same-transactional-id': {
    text: 'Another producer has the same transactional.id',
    confirm: `The epoch in ${TRANSACTION} keeps growing.`,
  },
  'slow-batch': {
    text: 'A batch takes longer than max.poll.interval.ms',
    confirm: 'The consumer’s `time-between-poll-max` is above the interval, and `time-between-poll-avg` is high too.',
    longer: 'A longer max.poll.interval.ms helps, and so does a smaller max.poll.records.',
    inOtherClients: {
      text: 'The work between 2 polls takes longer than the poll interval',
      confirm: 'Log the time between 2 polls.',
      longer: 'A longer poll interval helps, and so does less work per poll.',
    },
    setups: ({ at, after }) => ({ groups: [fault('slow batch', { at, until: after('max.poll.interval.ms') })] }),
  },
  'application-hangs': {
    text: 'The application hangs in a call to another system',
    confirm: 'The consumer’s `last-poll-seconds-ago` keeps growing, and `jstack PID` shows the call.',
    longer: 'A longer timeout helps only if the call returns in time.',
    inOtherClients: { confirm: 'The consumer stops polling, and a stack dump shows the call.' },
    setups: ({ at, after }) => ({
      groups: [fault('slow batch', { at }), fault('slow batch', { at, until: 2 * after('max.poll.interval.ms') })],
    }),
  },
  'consumer-paused': {
    text: 'The consumer paused or lost its network',
    confirm: 'Its GC log shows a long pause, or its `last-heartbeat-seconds-ago` grows.',
    longer: 'A longer session helps if it outlasts the pause. A crash then takes longer to detect.',
    inOtherClients: {
      confirm:
        'All its threads stop logging for that time, or its container was throttled. Other consumers are not affected.',
    },
    setups: ({ at, after }) => {
      const until = Math.max(after('session.timeout.ms'), after('group.consumer.session.timeout.ms'))
      return { groups: [fault('pause', { at, until }), fault('cut link', { at, until })] }
    },
  },
  'consumer-killed': {
    text: 'The consumer was killed, or closed without leaving its group, as in Kafka Streams',
    confirm: `Its process ended 1 session earlier. Until the removal, ${group('--members')} still lists it.`,
    setups: ({ at }) => ({ groups: [fault('crash', { at })] }),
  },
  'members-change': {
    text: 'A consumer joined or left',
    confirm: 'The coordinator logs the reason after `Preparing to rebalance group`.',
    setups: ({ at }) => ({ groups: [fault('close', { at })] }),
  },
  'rebalance-waits': {
    text: 'The rebalance waits for a consumer that is in a long batch',
    confirm: `${group('--state')} stays at PreparingRebalance, and the consumers’ \`rebalance-latency-max\` is high.`,
    longer: `${IF_LONGER} the batch.`,
    inOtherClients: { confirm: `${group('--state')} stays at PreparingRebalance.` },
    setups: ({ at }) => ({
      groups: [
        {
          faults: [
            { kind: 'slow batch', node: 0, at, until: at + 60_000 },
            { kind: 'close', node: 1, at: at + 1000 },
          ],
        },
      ],
    }),
  },
  'no-coordinator': {
    text: 'The group has no coordinator',
    confirm: `${topics('--topic __consumer_offsets')} finds nothing, or a partition without a leader. See \`offsets.topic.replication.factor\`.`,
    longer: 'A longer timeout helps only if the coordinator is back in time.',
    setups: () => ({ requests: [ofAll('no coordinator')] }),
  },
  'offsets-min-isr': {
    text: 'The offsets topic has fewer replicas in sync than min.insync.replicas',
    confirm: `${topics('--under-min-isr-partitions')} lists \`__consumer_offsets\`.`,
    longer: `${IF_LONGER} the time until a replica is back.`,
    setups: ({ at, after }) => ({
      consumers: [
        {
          ...fault('shut down', { at, node: 1, until: after() }),
          workload: { replicas: 1 },
          config: { 'min.insync.replicas': 3 },
        },
      ],
    }),
  },
  'topic-deleted': { text: 'The topic was deleted', confirm: `${topics('--topic TOPIC')} does not find it.` },
  'no-majority': {
    text: 'The controllers have no majority',
    confirm: `${quorum('--status')} fails, and \`ActiveControllerCount\` is 0 on all controllers.`,
    longer: 'A longer timeout helps only if a majority is back in time.',
    setups: ({ at }) => ({ quorum: [{ faults: [1, 2].map((node) => ({ kind: 'stop', node, at })) }] }),
  },
  'controller-address': {
    isOfSetup: true,
    text: 'The address of a controller is wrong',
    confirm:
      'Compare `controller.quorum.voters` or `controller.quorum.bootstrap.servers` with the controller’s `listeners`.',
  },
  zookeeper: {
    text: 'ZooKeeper is down, slow or cut off',
    confirm:
      'ZooKeeper’s own log shows a restart, an election or a slow fsync, or `nc -vz HOST PORT` fails on the broker’s host.',
    longer: 'A longer timeout helps only if ZooKeeper responds in time.',
  },
  'slow-sink': {
    text: 'The connector writes to its target slowly',
    confirm: 'The task’s `put-batch-max-time-ms` is above the timeout.',
    longer: 'A longer timeout helps, and so does a smaller max.poll.records.',
  },
  'controller-stopped': {
    text: 'A controller stopped',
    confirm: `Its log or its uptime shows it, and ${quorum('--replication')} shows an old fetch time for it.`,
    setups: ({ at }) => ({ quorum: [fault('stop', { at })] }),
  },
  'controller-paused': {
    text: 'A controller is paused or cut off',
    confirm: `Its GC log shows a long pause, or ${quorum('--replication')} shows an old fetch time for it.`,
    longer: `${IF_LONGER} the pause. A real failure then takes longer to detect.`,
    setups: ({ at, after }) => ({
      quorum: [fault('pause', { at, until: after() }), fault('cut link', { at, until: after() })],
    }),
  },
  'controller-disk': {
    text: 'A controller has a slow disk',
    confirm: 'On its host, `iostat -x 1` shows a high write latency for the disk of its metadata log.',
    longer: `${IF_LONGER} the slowest write. A real failure then takes longer to detect.`,
  },
} satisfies { readonly [id: string]: UsualCause }

export type CauseId = keyof typeof causes
