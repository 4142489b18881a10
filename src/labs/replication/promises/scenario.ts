// Converts a cell of the promise table to a scenario with its release, its settings and the schedule that breaks the
// promise.

import type { Config, Value } from '../../../base/kafka/settings/types.ts'
import { noClientDefaults, type Scenario, type Variant } from '../../../base/scenario/scenario.ts'
import {
  type Assignment,
  type PartitionConfig,
  partitionDefaults,
  STEP_MS,
} from '../../../simulation/replication/input/world.ts'
import { endOfSchedule } from '../scenario/scheduleField.ts'
import { settingNameIn } from '../scenario/settingNames.ts'
import { type Replication, replicas } from '../scenario/types.ts'
import type { PromiseColumn, PromiseRow } from './table.ts'

/** A cell of the promise table with its counterexample. */
export type CellCounterexample = {
  readonly row: PromiseRow
  readonly column: PromiseColumn
  readonly order: Assignment
  readonly steps: readonly string[]
  readonly title: string
}

/** A scenario with one variant that plays the counterexample. It opens at the step that breaks the promise. */
export function counterexampleScenario({ row, column, order, steps, title }: CellCounterexample): Scenario {
  const workload: Replication = { kind: 'replication', order, schedule: steps.join('; ') }
  const variant: Variant = {
    name: `Kafka ${column.release}`,
    kafka: column.release,
    config: configOf(row.config, column),
  }
  return {
    v: 1,
    lab: 'replication',
    title,
    seed: 1,
    until: endOfSchedule(workload),
    world: { nodes: replicas, latency: 0, ...noClientDefaults, faults: [], workload },
    variants: [variant],
    view: { playhead: steps.length * STEP_MS },
  }
}

/** A value of replica.lag.max.messages that no log in the model can reach. */
const UNREACHABLE_LAG = 4000

/** The settings that differ from the release's defaults, under the names that the release uses. */
function configOf(config: PartitionConfig, { variant, release }: PromiseColumn): Config {
  const defaults = partitionDefaults[variant]
  const { acks, 'replica.lag.max.messages': lagMax = UNREACHABLE_LAG, ...others } = config
  const set: [key: string, value: Value][] = []
  if (acks !== defaults.acks) {
    const name = settingNameIn(release, 'acks') ?? 'acks'
    // `acks` is a string, but its older name takes a number.
    const acksText = acks === -1 ? 'all' : String(acks)
    set.push([name, name === 'acks' ? acksText : acks])
  }
  for (const [key, value] of Object.entries(others)) {
    if (value !== defaults[key as keyof typeof others])
      set.push([key, typeof value === 'boolean' ? String(value) : value])
  }
  if (lagMax !== (defaults['replica.lag.max.messages'] ?? UNREACHABLE_LAG))
    set.push(['replica.lag.max.messages', lagMax])
  if (variant === 'kafka-4.0-elr') set.push(['eligible.leader.replicas.version', '1'])
  return set.length === 0 ? {} : { topic: Object.fromEntries(set) }
}
