// The building blocks of the quorum presets.

import { IDLE_INTERVAL_KEY } from '../../../base/kafka/fetchBound.ts'
import type { Config } from '../../../base/kafka/settings/types.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { type Preset, preset } from '../../../base/scenario/preset.ts'
import { noClientDefaults, type Variant, type World } from '../../../base/scenario/scenario.ts'
import { defaultQuorumNode, type Quorum } from '../scenario/types.ts'

type Settings = NonNullable<Config['controller']>

/** A world with voters, then observers, and the same one-way latency on every link. */
export function worldWithQuorum(
  voters: number,
  latency: number,
  {
    observers = 0,
    faults = [],
    ...change
  }: Partial<Quorum> & Partial<Pick<World, 'faults'>> & { observers?: number } = {},
): World {
  const { kernel, ...client } = noClientDefaults
  const nodes = Array.from({ length: voters + observers }, (_, i) => ({
    ...defaultQuorumNode(i + 1),
    ...(i >= voters && { observer: true as const }),
  }))
  return { nodes, kernel, latency, ...client, faults, workload: { kind: 'quorum', start: 'steady', ...change } }
}

export const release = (kafka: string, controller?: Settings, name = `Kafka ${kafka}`): Variant => ({
  name,
  kafka,
  config: controller ? { controller } : {},
})

/** Turns off the periodic record in each variant, as KIP-1236 assumes. */
export const withIdleLog = (variants: readonly Variant[]): Variant[] =>
  variants.map((variant) => ({
    ...variant,
    config: { controller: { ...variant.config.controller, [IDLE_INTERVAL_KEY]: 0 } },
  }))

/** Enables only the faults whose indexes are in `on`. `faults` is the total count. */
export const withFaults = (of: Variant, on: readonly number[], faults: number): Variant => ({
  ...of,
  world: { ...of.world, faults: Array.from({ length: faults }, (_, i) => [i, on.includes(i)] as const) },
})

export const withLatency = (of: Variant, latency: number): Variant => ({ ...of, world: { ...of.world, latency } })

export const quorumPreset = (question: Omit<Parameters<typeof preset>[0], 'lab'>): Preset =>
  preset({ ...question, lab: 'quorum' })

/** A fault that drops the first or nth message of a kind from `node` to `peer`. */
export const loseMessage = (
  message: NonNullable<Fault['message']>,
  node: number,
  peer: number,
  on = true,
  nth?: number,
): Fault => ({
  at: 0,
  kind: 'lose message',
  node,
  peer,
  message,
  ...(nth !== undefined && { nth }),
  on,
})

export const cutLinks = (node: number, at: number, until?: number, on = true): Fault => ({
  at,
  ...(until !== undefined && { until }),
  kind: 'cut link',
  node,
  on,
})

/** Cuts one direction of the link between the leader and the second node. */
export const cutOneWay = (way: NonNullable<Fault['way']>): Fault => ({
  at: 0,
  kind: 'cut link',
  node: 1,
  peer: 0,
  way,
  on: false,
})

/** With this seed, the first follower waits two request timeouts for a lost Fetch response, which is the worse case. */
export const SEED_OF_TWO_TIMEOUTS = 44
