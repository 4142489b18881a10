// The presets that have consumers.

import { defaultBrokerNode } from '../../base/scenario/declared/nodes.ts'
import type { Fault } from '../../base/scenario/faults.ts'
import type { Preset } from '../../base/scenario/preset.ts'
import type { World } from '../../base/scenario/scenario.ts'
import { keys, REQUEST_KEY } from '../../simulation/cluster/input/settingKeys.ts'
import { failoverPreset, fault, variant, worldWith } from './presets.ts'

const SESSION = 'session.timeout.ms'
const AUTO_COMMIT = 'enable.auto.commit'
const REQUEST = 'request.timeout.ms'

/** 6 brokers and 3 consumers in 3 zones. */
export const zonedWorld = (faults: readonly Fault[]): World => ({
  ...worldWith(faults, { partitions: 3, recordEvery: 1000, zones: 3, consumers: 3, coordinator: 2 }),
  nodes: [1, 2, 3, 4, 5, 6].map(defaultBrokerNode),
})

/** The last of 4 brokers is the coordinator, and has no replica of the topic. */
const frozenCoordinator: World = {
  ...worldWith([fault('pause', 3)], { recordEvery: 1000, consumers: 1, coordinator: 4 }),
  nodes: [1, 2, 3, 4].map(defaultBrokerNode),
}

export const consumerPresets: readonly Preset[] = [
  failoverPreset({
    id: 'consumers-frozen-leader',
    link: 'reads',
    title: 'The leader freezes while a consumer reads from it',
    question: 'The leader freezes, and the producer has a short request timeout. When does the consumer read again?',
    picture: { measure: 'readGap', timers: ['broker-session', 'request', 'consumer-request'] },
    sliders: [REQUEST_KEY, REQUEST],
    inputs: [REQUEST_KEY, REQUEST, keys.session, 'consumers'],
    until: 42_000,
    world: worldWith([fault('pause', 0)], { recordEvery: 500, consumers: 1, coordinator: 2 }),
    variants: [
      variant('30 s consumer timeout', { [REQUEST]: 15_000 }),
      variant('15 s consumer timeout', { [REQUEST]: 15_000 }, { [REQUEST_KEY]: 15_000 }),
    ],
    phrases: ['with a 30 s consumer timeout', 'with a 15 s consumer timeout'],
  }),
  failoverPreset({
    id: 'coordinator-freezes',
    link: 'commits',
    title: 'The coordinator freezes (commitSync() and auto-commit)',
    question: 'The failed broker has no replica of the topic. Why does the consumer stop?',
    inputs: [AUTO_COMMIT, REQUEST_KEY, 'default.api.timeout.ms', 'coordinator'],
    until: 48_000,
    world: frozenCoordinator,
    variants: [variant('commitSync()', {}, { [AUTO_COMMIT]: 'false' }), variant('auto-commit')],
  }),
  failoverPreset({
    id: 'healthy-consumer-removed',
    link: 'removed',
    title: 'The coordinator of a healthy consumer freezes',
    question:
      'The group’s coordinator freezes. With group.protocol=consumer, what goes wrong if the request timeout is long?',
    measure: 'processedTwice',
    inputs: [REQUEST_KEY, 'group.consumer.session.timeout.ms', 'group.protocol'],
    until: 85_000,
    world: frozenCoordinator,
    variants: [
      variant('60 s consumer timeout', {}, { 'group.protocol': 'consumer', [REQUEST_KEY]: 60_000 }),
      variant('30 s consumer timeout', {}, { 'group.protocol': 'consumer' }),
    ],
    phrases: ['with a 60 s consumer timeout', 'with a 30 s consumer timeout'],
  }),
  failoverPreset({
    id: 'zone-with-consumers',
    link: 'zone-reads',
    title: 'A zone fails, and one of the consumers is in it',
    question: 'The leaders have moved, and writes continue. When is every partition read again?',
    inputs: ['zones', 'nodes', 'consumers', SESSION, 'coordinator'],
    seed: 4,
    until: 60_000,
    world: zonedWorld([fault('stop zone', 0)]),
    variants: [variant('45 s session timeout'), variant('20 s session timeout', {}, { [SESSION]: 20_000 })],
    phrases: ['with a 45 s session timeout', 'with a 20 s session timeout'],
  }),
]
