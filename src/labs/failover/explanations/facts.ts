import { settingValue } from '../../../analysis/results/settingValue.ts'
import type { Range } from '../../../base/core/range.ts'
import { timerWithKey } from '../../../base/core/timers.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { sessionKeyOf } from '../../../simulation/cluster/input/settingKeys.ts'
import { fullQueueKeyOf, nameSetting } from '../../shared/client/events/settingValue.ts'
import type { ReadRun } from '../consumers/results/readRun.ts'
import { readRunOf } from '../consumers/results/variantRun.ts'
import { isConnectionFault } from '../faults.ts'
import type { FailoverRun } from '../results/failoverRun.ts'
import type { OutagePart } from '../results/outages.ts'
import { runOf } from '../results/variantRun.ts'
import { failoverTimers } from '../timers.ts'
import { brokerName } from '../trace/queries.ts'

export type Facts = FailoverRun & {
  /** It has one variant. */
  readonly scenario: Scenario
  /** The key of the broker session, which differs between KRaft and ZooKeeper. */
  readonly sessionKey: string
  /** The id of the limit that a full queue of librdkafka has reached. */
  readonly queueLimit: string
  /** The producer's retry.backoff.ms. */
  readonly retryBackoff: number
  /** Returns a setting with its value, under the name that its client has for it: `request.timeout.ms=30000`. */
  setting(key: string): string
  /** Returns the ids of the timers that these settings control. */
  timersOf(...keys: string[]): string[]
  /** Returns the kind of fault with which a broker's trouble in this time begins. Undefined if it has none. */
  faultOf(broker: number, during: Range): string | undefined
  /** Returns a broker's name with its fault in this time: `the frozen broker 1`. */
  nameOf(broker: number, during: Range): string
}

export type GroupFacts = Facts & ReadRun

/** One part of a wait. `parts` are the cluster's and the producer's parts of that wait, in order. */
export type PartFacts = Facts & {
  readonly part: OutagePart
  readonly parts: readonly OutagePart[]
  /** The partition that waits. */
  readonly partition: number
  /** The consumers wait, and not the producer. */
  readonly isOfReads: boolean
}

const faultAdjectives: { readonly [kind: string]: string | undefined } = {
  kill: 'killed',
  pause: 'frozen',
  'black hole': 'offline',
  isolate: 'isolated',
}

/** The scenario has one variant. */
export function factsOf(trace: Trace, scenario: Scenario, comparedKeys?: readonly string[]): Facts {
  const run = runOf(trace, scenario, 0)
  const ofConnections = worldOf(scenario, 0)
    .faults.filter(({ on, kind }) => on && isConnectionFault(kind))
    .map(({ kind, node, at, until = Infinity }) => ({ kind, broker: node, at, until }))
  const faults = [...run.input.faults, ...ofConnections]

  function faultOf(broker: number, { from, to }: Range): string | undefined {
    const active = faults.filter((fault) => fault.broker === broker && fault.at < to && from <= fault.until)
    const startAt = Math.max(from, Math.min(...active.map(({ at }) => at)))
    const atStart = active.filter(({ at }) => at <= startAt).sort((a, b) => a.at - b.at)
    // Nothing that happens to an offline broker can be seen from outside.
    return (atStart.find(({ kind }) => kind === 'black hole') ?? atStart.at(-1))?.kind
  }

  return {
    ...run,
    scenario,
    sessionKey: sessionKeyOf(run.input.behavior),
    queueLimit: fullQueueKeyOf(scenario, 0),
    retryBackoff: Number(settingValue(scenario, 0, 'retry.backoff.ms')?.value),
    setting: (key) => nameSetting({ scenario, comparedKeys }, key),
    timersOf: (...keys) => keys.flatMap((key) => timerWithKey(failoverTimers(scenario)[0], key)?.id ?? []),
    faultOf,
    nameOf(broker, during) {
      const adjective = faultAdjectives[faultOf(broker, during) ?? '']
      return adjective ? `the ${adjective} ${brokerName(trace, broker)}` : brokerName(trace, broker)
    },
  }
}

/** The scenario has one variant, and consumers. */
export const groupFactsOf = (trace: Trace, scenario: Scenario, comparedKeys?: readonly string[]): GroupFacts => ({
  ...factsOf(trace, scenario, comparedKeys),
  ...readRunOf(trace, scenario, 0),
})
