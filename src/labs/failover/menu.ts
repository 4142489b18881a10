// The lab's questions, and the order of its presets.

import { livePreset, type Preset, type PresetGroups, questionPreset } from '../../base/scenario/preset.ts'
import { keys, REQUEST_KEY, SETUP_KEY } from '../../simulation/cluster/input/settingKeys.ts'
import { zonedWorld } from './consumerPresets.ts'
import { FAULT_AT, worldWith } from './presets.ts'
import { defaultFailover } from './scenario/types.ts'

const config = { cluster: { [keys.minIsr]: 2 } }

const workload = { ...defaultFailover, consumers: 1 }

/** A question with both ways in which hosts fail. A killed process resets its connections. A host without power does not. */
function withBothFailures(target: 'broker' | 'zone', question: Preset): Preset {
  const { scenario } = question
  const [variant] = scenario.variants
  const variants = [
    { ...variant, name: `a killed ${target}` },
    {
      ...variant,
      name: `an offline ${target}`,
      world: {
        faults: [
          [0, false],
          [1, true],
        ] as const,
      },
    },
  ]
  return { ...question, scenario: { ...scenario, variants } }
}

export const failoverQuestions: readonly Preset[] = [
  withBothFailures(
    'broker',
    questionPreset({
      lab: 'failover',
      id: 'broker-dies',
      revision: 3,
      place: 1,
      title: 'A broker dies',
      question: 'How long do writes and reads stop?',
      picture: { measure: 'readGap', timers: ['broker-session', 'request', 'consumer-request'] },
      sliders: [keys.session, 'request.timeout.ms', REQUEST_KEY],
      inputs: ['rate', 'replicas', 'consumers', 'acks', keys.session, 'request.timeout.ms'],
      world: {
        ...worldWith([
          { at: FAULT_AT, kind: 'kill', node: 0, on: true },
          { at: FAULT_AT, kind: 'black hole', node: 0, on: false },
        ]),
        workload,
      },
      config,
    }),
  ),
  questionPreset({
    lab: 'failover',
    id: 'broker-roll',
    revision: 2,
    place: 2,
    title: 'I restart my brokers',
    question: 'Does a rolling restart work without failed or lost records?',
    picture: { measure: 'readGap', timers: ['fetch-backoff'] },
    sliders: ['replica.fetch.backoff.ms'],
    inputs: ['rate', 'replicas', 'consumers', keys.minIsr, 'acks', 'startupTime'],
    world: { ...worldWith([{ at: FAULT_AT, kind: 'rolling restart', node: 0, on: true }]), workload },
    config,
  }),
  withBothFailures(
    'zone',
    questionPreset({
      lab: 'failover',
      id: 'zone-fails',
      revision: 2,
      place: 3,
      seed: 4,
      title: 'A zone fails',
      question: 'What do my producers and consumers see?',
      picture: { measure: 'readGap', timers: ['session', 'consumer-setup', 'consumer-request'] },
      sliders: ['session.timeout.ms', SETUP_KEY, REQUEST_KEY],
      inputs: ['zones', 'nodes', 'consumers', 'session.timeout.ms', 'request.timeout.ms', REQUEST_KEY],
      world: zonedWorld([
        { at: FAULT_AT, kind: 'stop zone', node: 0, on: true },
        { at: FAULT_AT, kind: 'cut zone', node: 0, on: false },
      ]),
      config,
    }),
  ),
]

export const failoverGroups: PresetGroups = {
  examples: ['killed-or-frozen', 'killed-or-shut-down', 'follower-fails', 'consumers-frozen-leader'],
  common: [
    'killed-or-frozen',
    'killed-or-shut-down',
    'follower-fails',
    'java-or-librdkafka',
    'broker-rolling-restart',
    'paused-leader-truncates',
    'isolated-leader',
    'failover-duplicates',
  ],
  old: ['zookeeper-or-kraft'],
}

export const liveCluster: Preset = livePreset({
  lab: 'failover',
  id: 'break-cluster',
  link: 'break-zones',
  system: 'A cluster in 3 zones',
  question: 'What do the producer and the consumers see when a broker or a zone fails?',
  invitation: 'Click a broker to break it or its zone',
  picture: { measure: 'outage', timers: ['broker-session', 'request'], isProvisional: true },
  inputs: [keys.session, 'request.timeout.ms', 'latency'],
  until: 600_000,
  world: { ...worldWith([], { partitions: 3, recordEvery: 1000, zones: 3, consumers: 1 }), latency: 20 },
  variants: [{ name: 'Kafka 4.4', kafka: '4.4', config }],
})
