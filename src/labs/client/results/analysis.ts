// What the reason needs to know about a variant's run, up to its result.

import { kindOf, type Trace, wordAt } from '../../../core/trace/trace.ts'
import { settingInForce } from '../../../models/client/explain/settingValue.ts'
import { setupTimeoutRule } from '../../../models/client/explain/sysctlValue.ts'
import { type ConnectionAttempt, connectionAttemptsIn } from '../../../models/client/results/connectionAttempts.ts'
import { noWait, type WaitTotals, waitsSinceLost, waitsWithin } from '../../../models/client/results/waits.ts'
import { METADATA } from '../../../models/client/trace/events.ts'
import type { SettingWithOrigin } from '../../../results/result.ts'
import { variantName } from '../../../results/variantNames.ts'
import type { Scenario, World } from '../../../scenario/scenario.ts'
import { worldOf } from '../../../scenario/variantWorld.ts'
import {
  connectionResult,
  type ProducerIdOutcome,
  producerIdOutcomeOf,
  type SendOutcome,
  sendOutcomeOf,
} from './connections.ts'
import type { Goal } from './goal.ts'
import { goalOf } from './goal.ts'

type Measured = {
  readonly goal: Goal
  /** The time and row of the result: undefined and -1 if the run has none. */
  readonly at: number | undefined
  readonly row: number
  /** The run ended early and has no result. */
  readonly stopped: boolean
  readonly send: SendOutcome | undefined
  readonly producerId: ProducerIdOutcome | undefined
  /** The attempts to reach the goal. With a leader, only those to the leader since its connection was lost. */
  readonly attempts: readonly ConnectionAttempt[]
  /** Largest first. `main` is the largest. */
  readonly waits: readonly WaitTotals[]
  readonly main: WaitTotals
  /** The broker that got every attempt without success, although the cluster has others. */
  readonly onlyTarget: string | undefined
  /** The row at which the client first returned to its bootstrap servers, or -1. */
  readonly rebootstrapRow: number
}

export type RunAnalysis = Measured & {
  readonly index: number
  readonly name: string
  readonly trace: Trace
  readonly world: World
  /** Looks up a setting or sysctl in this variant. */
  setting(key: string): SettingWithOrigin | undefined
}

const cache = new WeakMap<Trace, Measured>()

export function analyzeRun(
  scenario: Scenario,
  traces: readonly Trace[],
  index: number,
  name: string = variantName(scenario, index),
): RunAnalysis {
  const trace = traces[index]
  const measured = cache.get(trace) ?? measure(scenario, trace, index)
  cache.set(trace, measured)
  return {
    ...measured,
    index,
    name,
    trace,
    world: worldOf(scenario, index),
    setting: (key) => settingInForce(scenario, index, key),
  }
}

function measure(scenario: Scenario, trace: Trace, variant: number): Measured {
  const { headline: at, row } = connectionResult(trace, scenario)
  const rows = row < 0 ? trace.rows : row + 1
  const { workload, nodes } = scenario.world
  const leader = workload.kind === 'leader' ? (nodes[workload.node]?.name ?? '') : undefined
  const { goal, attempts, lost } = goalOf(trace, connectionAttemptsIn(trace, rows), leader)
  const setupRule = setupTimeoutRule(scenario, variant)
  const waits = lost ? waitsSinceLost(trace, rows, setupRule, lost) : waitsWithin(trace, rows, setupRule)
  const isRepeated = attempts.length > 1 && attempts.every(({ host }) => host === attempts[0].host)
  const hasChoice = goal === 'metadata' && scenario.world.nodes.length > 1
  return {
    goal,
    at,
    row,
    stopped: row < 0 && trace.ended !== 'until',
    send: sendOutcomeOf(trace),
    producerId: producerIdOutcomeOf(trace, at),
    attempts,
    waits,
    main: waits[0] ?? noWait,
    onlyTarget: row < 0 && hasChoice && isRepeated ? attempts[0].name : undefined,
    rebootstrapRow: goal === 'metadata' ? firstRebootstrapRow(trace, rows) : -1,
  }
}

function firstRebootstrapRow(trace: Trace, rows: number): number {
  for (let row = 0; row < rows; row++)
    if (kindOf(trace, row) === METADATA && wordAt(trace, row, 'what') === 'rebootstrap') return row
  return -1
}
