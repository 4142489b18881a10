// Helpers that build the worlds and variants of client presets.

import { defaultKernelOf } from '../../../base/kafka/kernel/releases.ts'
import type { Config } from '../../../base/kafka/settings/types.ts'
import { defaultBrokerNode, type Node } from '../../../base/scenario/declared/nodes.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Variant, World } from '../../../base/scenario/scenario.ts'

export const SETUP = 'socket.connection.setup.timeout.ms'
export const SETUP_MAX = 'socket.connection.setup.timeout.max.ms'

/** Linux 3.7 to 6.4, which older clients ran on. An attempt takes 127 s. */
export const kernelBefore65 = defaultKernelOf('3.7')

const brokers = (count: number): readonly Node[] => Array.from({ length: count }, (_, i) => defaultBrokerNode(i + 1))

/** The first `count` brokers drop all packets for the whole run. */
const blackHoles = (count: number): readonly Fault[] =>
  Array.from({ length: count }, (_, node) => ({ at: 0, kind: 'black hole', node, on: true }))

export const world = (nodes: number, unreachable: number, change: Partial<World> = {}): World => ({
  nodes: brokers(nodes),
  kernel: { release: '6.5', synRetries: 6, linearTimeouts: 4 },
  latency: 1,
  service: 0,
  jitter: false,
  selectOvershootMs: 1,
  faults: blackHoles(unreachable),
  workload: { kind: 'send' },
  ...change,
})

export const variant = (name: string, kafka: string, producer?: NonNullable<Config['producer']>): Variant => ({
  name,
  kafka,
  config: producer ? { producer } : {},
})

/** A variant with only one fault enabled. `faults` is the number of faults. */
export const withOnlyFault = (of: Variant, fault: number, faults: number): Variant => ({
  ...of,
  world: { faults: Array.from({ length: faults }, (_, i) => [i, i === fault] as const) },
})
