// The preset scenarios of the failover lab.

import type { Value } from '../../base/kafka/settings/types.ts'
import { defaultBrokerNode } from '../../base/scenario/declared/nodes.ts'
import type { Fault } from '../../base/scenario/faults.ts'
import { type Preset, preset } from '../../base/scenario/preset.ts'
import { noClientDefaults, type Variant, type World } from '../../base/scenario/scenario.ts'
import type { ClusterFaultKind } from '../../simulation/cluster/input/faultEffects.ts'
import { keys } from '../../simulation/cluster/input/settingKeys.ts'
import { defaultFailover, type Failover } from './scenario/types.ts'

/** 3 brokers with a one-way latency of 1 ms. */
export const worldWith = (faults: readonly Fault[], workload: Partial<Failover> = {}): World => ({
  nodes: [1, 2, 3].map(defaultBrokerNode),
  kernel: noClientDefaults.kernel,
  latency: 1,
  service: 1,
  jitter: true,
  selectOvershootMs: 1,
  faults,
  workload: { ...defaultFailover, ...workload },
})

export const FAULT_AT = 5000

export const fault = (
  kind: ClusterFaultKind | 'stop zone' | 'cut zone',
  node: number,
  lasts?: number,
  on = true,
): Fault => ({
  at: FAULT_AT,
  ...(lasts !== undefined && { until: FAULT_AT + lasts }),
  kind,
  node,
  on,
})

type Settings = { readonly [key: string]: Value }

/** The topic has min.insync.replicas=2. `settings` are those of the producer. */
export const variant = (name: string, settings: Settings = {}, others: Settings = {}): Variant => ({
  name,
  kafka: '4.4',
  config: { cluster: { ...settings, [keys.minIsr]: 2, ...others } },
})

/** 2 variants that each have one of the first 2 faults. */
const oneFaultEach = (first: string, second: string): Variant[] => [
  variant(first),
  {
    ...variant(second),
    world: {
      faults: [
        [0, false],
        [1, true],
      ],
    },
  },
]

export const failoverPreset = (about: Omit<Parameters<typeof preset>[0], 'lab' | 'seed'> & { seed?: number }): Preset =>
  preset({ seed: 1, ...about, lab: 'failover' })

const REQUEST = 'request.timeout.ms'
const usualInputs = ['rate', keys.session, REQUEST, 'replicas', keys.minIsr]

export const failoverPresets: readonly Preset[] = [
  failoverPreset({
    id: 'killed-or-frozen',
    link: 'frozen',
    title: 'A killed leader and a frozen one',
    question: 'The leader crashes or freezes. How long do writes stop?',
    picture: { measure: 'outage', timers: ['broker-session', 'request'] },
    sliders: [REQUEST, keys.session],
    inputs: ['rate', keys.session, REQUEST],
    until: 38_000,
    world: worldWith([fault('kill', 0), fault('pause', 0, undefined, false)]),
    variants: oneFaultEach('a crash', 'a freeze'),
  }),
  failoverPreset({
    id: 'java-or-librdkafka',
    link: 'librdkafka',
    title: 'The leader freezes (Java or librdkafka?)',
    question: 'The leader freezes. How long does each client wait with its defaults?',
    picture: { measure: 'outage', timers: ['broker-session', 'request'] },
    sliders: [REQUEST, keys.session],
    inputs: ['rate', keys.session, REQUEST, 'partitions'],
    until: 72_000,
    world: worldWith([fault('pause', 0)]),
    variants: [
      variant('Java 4.4'),
      {
        name: 'librdkafka',
        kafka: '4.4',
        clients: { producer: 'librdkafka', consumers: 'librdkafka' },
        config: { cluster: { [keys.minIsr]: 2 } },
      },
    ],
  }),
  failoverPreset({
    id: 'killed-or-shut-down',
    link: 'killed',
    title: 'A killed leader and a controlled shutdown',
    question: 'How long do writes stop if you end a broker with SIGKILL instead of SIGTERM?',
    picture: { measure: 'outage', timers: ['broker-session'] },
    sliders: [keys.session],
    inputs: usualInputs,
    until: 20_000,
    world: worldWith([fault('kill', 0), fault('shut down', 0, undefined, false)]),
    variants: oneFaultEach('a killed leader', 'a controlled shutdown'),
  }),
  failoverPreset({
    id: 'follower-fails',
    showsFailure: true,
    link: 'follower',
    title: 'A follower is killed, or cannot fetch',
    question: 'The leader works, and two replicas are enough for min.insync.replicas. Why does the producer wait?',
    picture: { measure: 'outage', timers: ['broker-session', 'replica-lag'] },
    sliders: [keys.lagTime, keys.session],
    inputs: ['rate', keys.session, keys.lagTime, 'acks', keys.minIsr],
    until: 60_000,
    world: worldWith([fault('kill', 1), fault('cut replication', 1, 50_000, false)]),
    variants: oneFaultEach('a killed follower', 'a follower that cannot fetch'),
  }),
  failoverPreset({
    id: 'quick-restart',
    link: 'bounce',
    title: 'The leader is killed, and can restart at once',
    question: 'A killed leader is started again at once. Do writes resume sooner?',
    inputs: [keys.session, 'startupTime', REQUEST],
    until: 22_000,
    world: worldWith([fault('kill', 0), fault('kill', 0, 200, false)]),
    variants: oneFaultEach('no restart', 'an immediate restart'),
  }),
  failoverPreset({
    id: 'zookeeper-or-kraft',
    link: 'zookeeper',
    title: 'The leader is killed (ZooKeeper or KRaft?)',
    question: 'How much sooner does a KRaft controller replace a killed leader?',
    inputs: ['mode', keys.zookeeperSession, keys.session, keys.heartbeat],
    until: 30_000,
    world: worldWith([fault('kill', 0)]),
    variants: [
      { ...variant('ZooKeeper', { acks: 'all', 'enable.idempotence': 'true' }), kafka: '2.8' },
      variant('KRaft'),
    ],
    phrases: ['with ZooKeeper on Kafka 2.8', 'with KRaft on Kafka 4.4'],
  }),
  failoverPreset({
    id: 'broker-gc-pause',
    link: 'broker-gc',
    title: 'The leader has a GC pause (broker session timeout)',
    question: 'The leader freezes for 6 s. Does a shorter broker.session.timeout.ms help?',
    inputs: [keys.session, keys.heartbeat, REQUEST, 'acks'],
    seed: 2,
    until: 18_000,
    world: worldWith([fault('pause', 0, 6000)]),
    variants: [variant('9 s session timeout'), variant('4 s session timeout', {}, { [keys.session]: 4000 })],
    phrases: ['with a 9 s session timeout', 'with a 4 s session timeout'],
  }),
  failoverPreset({
    id: 'paused-leader-truncates',
    link: 'truncates',
    title: 'The leader freezes and wakes up again',
    question: 'A frozen leader wakes up after it was replaced. What happens to the records that waited for it?',
    measure: 'lost',
    inputs: ['acks', keys.session, REQUEST, 'metadataDelay'],
    until: 28_000,
    world: worldWith([fault('pause', 0, 16_125)]),
    variants: [variant('acks=1', { acks: '1' }), variant('acks=all')],
  }),
  failoverPreset({
    id: 'failover-duplicates',
    link: 'copies',
    revision: 2,
    title: 'A follower is killed (idempotence and duplicates)',
    question: 'Writes time out while the leader waits for a killed follower. Do the retries write the records twice?',
    measure: 'duplicates',
    inputs: ['enable.idempotence', REQUEST, keys.session, 'retries'],
    seed: 3,
    until: 20_000,
    world: worldWith([fault('kill', 1)]),
    variants: [
      variant('idempotence off', { [REQUEST]: 3000, 'enable.idempotence': 'false' }),
      variant('idempotence on', { [REQUEST]: 3000 }),
    ],
  }),
  failoverPreset({
    id: 'broker-rolling-restart',
    link: 'two-of-two',
    title: 'The brokers restart one by one (replicas and min.insync.replicas)',
    question: 'Every shutdown is controlled. Why do writes stop?',
    inputs: ['replicas', keys.minIsr, 'startupTime', 'catchUpTime', keys.session],
    until: 55_000,
    world: worldWith([fault('rolling restart', 0)], { replicas: 2 }),
    variants: [variant('min.insync.replicas=2'), { name: 'min.insync.replicas=1', kafka: '4.4', config: {} }],
  }),
  failoverPreset({
    id: 'sweep-acks-min-isr',
    link: 'sweep-isr',
    title: 'Which settings keep writes safe while a broker is down?',
    question: 'One of three brokers is down. With which settings do writes continue without lost records?',
    inputs: ['acks', keys.minIsr, 'replicas', keys.session],
    until: 50_000,
    world: worldWith([fault('pause', 0, 15_000), { ...fault('kill', 0), at: 25_000 }]),
    variants: [variant('Kafka 4.4')],
    vary: [`${keys.minIsr}=1..3`, 'acks=1,all'],
    requirements: ['lost = 0', 'outage <= 20 s'],
  }),
  failoverPreset({
    id: 'combined-node-killed',
    link: 'combined',
    title: 'A broker that is also a controller is killed',
    question: 'Each of the three nodes is both a broker and a controller. Does it matter which one fails?',
    inputs: ['combinedNodes', 'electionTime', keys.session],
    seed: 2,
    until: 25_000,
    world: worldWith([fault('kill', 0), fault('kill', 1, undefined, false)], { partitions: 2, combinedNodes: true }),
    variants: oneFaultEach('the active controller killed', 'a standby killed'),
  }),
  failoverPreset({
    id: 'zone-killed-or-cut',
    link: 'zone-cut',
    title: 'A zone is killed or goes offline',
    question: 'How long do writes stop when one of three zones fails?',
    inputs: ['zones', 'nodes', keys.session, REQUEST],
    until: 45_000,
    world: {
      ...worldWith([fault('stop zone', 0), fault('cut zone', 0, undefined, false)], { zones: 3 }),
      nodes: [1, 2, 3, 4, 5, 6].map(defaultBrokerNode),
    },
    variants: oneFaultEach('a killed zone', 'an offline zone'),
  }),
  failoverPreset({
    id: 'isolated-leader',
    showsFailure: true,
    link: 'isolation',
    title: 'The leader is isolated from the other brokers',
    question: 'The leader is cut off from the cluster, but the producer still reaches it. What happens to the records?',
    measure: 'lost',
    inputs: ['acks', keys.session, REQUEST],
    until: 32_000,
    world: worldWith([fault('isolate', 0, 20_000)]),
    variants: [variant('acks=1', { acks: '1' }), variant('acks=all')],
  }),
]
