// Finds the cause of a variant's result: it gathers the evidence, and applies the rules in their order.

import type { Experiment } from '../../base/runs/trial.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import type { SwitchName } from '../../base/scenario/scenario.ts'
import type { Cause } from '../results/analysis.ts'
import { correctionOf } from '../trials/faults.ts'
import type { Tester } from '../trials/tester.ts'
import { candidatesOf } from './candidates.ts'
import type { CauseRuleName, Evidence } from './causeRules.ts'
import { causeRules } from './causeRules.ts'
import { changesTo, faultId, scaledValues } from './changes.ts'
import { neededFaults } from './neededFaults.ts'
import type { Effect } from './search.ts'
import { LARGE_GAIN, type OtherCases, Search, SMALL_GAIN } from './search.ts'
import type { CauseSubject } from './subject.ts'

export type CauseFinding = {
  readonly cause: Cause
  /** Undefined if no rule applies, or if there is nothing to explain. */
  readonly rule: CauseRuleName | undefined
  /** The effect that the cause is named after. Absent if no shorter fault shows that the fault is the cause. */
  readonly main: Effect | undefined
  /** The indexes of the faults that the result needs. */
  readonly faults: readonly number[]
  /** The switch whose value in the latest release avoids the problem. */
  readonly behavior?: SwitchName | undefined
  /** Whether the budget allowed all trials. */
  readonly isComplete: boolean
  /** The ids of the timers and suspects. */
  readonly keys: readonly string[]
  /** In the order in which they were tried. */
  readonly effects: readonly Effect[]
}

/** Doubling the period of a problem that repeats without end halves its count, and explains nothing. */
const ENDLESS_GAIN = 0.7

/** `others` are the cases that tell a real effect from luck. */
export function* findCause(subject: CauseSubject, tester: Tester, others: OtherCases): Experiment<CauseFinding> {
  const candidates = candidatesOf(tester.model, subject)
  const keys = [...candidates.timers, ...candidates.suspects].map(({ id }) => id)
  const nothing = { cause: { kind: 'none', inputs: [] }, rule: undefined, main: undefined, keys } as const
  const { severity = 'none', fails = false } = subject.base.readings[subject.measure] ?? {}
  if (severity === 'none' || (severity === 'ordinary' && !subject.isTime))
    return { ...nothing, faults: [], effects: [], isComplete: true }

  const search = new Search(subject, tester, others)
  const { faults, isTested } = yield* neededFaults(subject, tester)
  search.isComplete = isTested
  const isWait = subject.isTime && !fails
  const found = { ...candidates, subject, search, faults, isWait, enough: subject.repeats ? ENDLESS_GAIN : LARGE_GAIN }
  const tested = { faults, keys, effects: search.effects }
  for (const { name, pick } of causeRules) {
    const picked = yield* pick(found)
    if (!picked) continue
    const main = picked === 'faults' ? undefined : picked
    const cause = causeFrom(found, main)
    // The last stages add no cause. They let the explanation say what does not help.
    const isSure =
      cause.kind !== 'fault' ||
      correctionOf(subject.scenario, faults) !== undefined ||
      (yield* tryAllTimeouts(found, tester))
    if (fails) yield* tryMuchLongerLimit(found, main)
    if (isWait && main && main.gain < 0 && faults.length > 0) yield* tryTwoShorterTimeouts(found)
    return { ...tested, cause, rule: name, main, isComplete: search.isComplete && isSure }
  }
  return { ...nothing, ...tested, isComplete: search.isComplete }
}

function causeFrom({ subject, faults }: Evidence, main: Effect | undefined): Cause {
  const kind = main?.changes[0].kind ?? 'fault'
  const ofFaults = kind === 'fault' ? faults.map((index) => faultId(subject.scenario, index)) : []
  return { kind, inputs: [...new Set([...(main?.changes.map(({ id }) => id) ?? []), ...ofFaults])] }
}

/**
 * If a fault is the cause, the explanation says whether any timeout helps. A timeout that is longer than the wait does
 * not show in the trace, so it is also tried at a third of the wait. False if the budget is too small to try them all.
 */
function* tryAllTimeouts({ subject, search, durations }: Evidence, tester: Tester): Experiment<boolean> {
  const { scenario } = subject
  if (!tester.allows(3 * durations.length)) return false
  yield* search.set(durations, (input) => [...scaledValues(scenario, input, [0.5, 2]), ...shortValues(subject, input)])
  return true
}

/** A third of the wait, in ms, if the input is much longer. */
function shortValues({ scenario, base, measure, isTime }: CauseSubject, input: Input): number[] {
  const third = isTime ? Number(((base.readings[measure]?.value ?? 0) / 3).toPrecision(1)) : 0
  return third >= 1 && Number(input.get(scenario, 0)) > 2 * third ? [third] : []
}

/** Of 2 timeouts that follow each other, a shorter one alone may only give the other more time. */
function* tryTwoShorterTimeouts({ subject, search, suspects, durations }: Evidence): Experiment<void> {
  const both = suspects
    .filter((input) => durations.includes(input))
    .flatMap((input) => changesTo(subject.scenario, input, shortValues(subject, input)))
  if (both.length >= 2) yield* search.try([both.slice(0, 2)])
}

/** Shows whether a longer timeout avoids a failure, or only delays it. */
function* tryMuchLongerLimit({ search }: Evidence, main: Effect | undefined): Experiment<void> {
  yield* search.scale(main?.changes.flatMap(({ kind, input }) => (kind === 'setting' && input) || []) ?? [], [10])
}

/** Whether a change of a setting only makes the same failure happen later. */
export function delaysFailure({ base, measure }: CauseSubject, { changes, gain, after }: Effect): boolean {
  const [was, is] = [base.readings[measure], after.readings[measure]]
  const isSameEnd = Boolean(was?.fails && is?.fails)
  return changes[0].kind === 'setting' && gain <= -SMALL_GAIN && isSameEnd
}
