// Finds the cause of a variant's result: it gathers the evidence, and applies the rules in their order.

import type { Experiment } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { SwitchName } from '../../base/scenario/scenario.ts'
import type { Cause } from '../results/analysis.ts'
import { isBad } from '../results/measures.ts'
import type { Tester } from '../trials/tester.ts'
import { type Candidates, candidatesOf } from './candidates.ts'
import { type CauseRuleName, causeRules, type Evidence } from './causeRules.ts'
import { type Factor, factorOf, faultId, keyInForce } from './changes.ts'
import { neededFaults } from './neededFaults.ts'
import { type Effect, LARGE_GAIN, type OtherCases, Search } from './search.ts'
import type { CauseSubject } from './subject.ts'

export type CauseFinding = {
  readonly cause: Cause
  /** Undefined if no rule applies, or if there is nothing to explain. */
  readonly rule: CauseRuleName | undefined
  /** The effect that the cause is named after. Absent if no shorter fault shows that the fault is the cause. */
  readonly main: Effect | undefined
  /** The inputs that are the cause. Empty if the faults are. */
  readonly factors: readonly Factor[]
  /** The limit at which the wait fails, unless that is the cause itself. */
  readonly limit?: Factor | undefined
  /** The indexes of the faults that the result needs. */
  readonly faults: readonly number[]
  /** The switch whose value in the latest release avoids the problem. */
  readonly behavior?: SwitchName | undefined
  /** Whether the budget allowed all trials. */
  readonly isComplete: boolean
  /** The ids of the timers and suspects. */
  readonly keys: readonly string[]
}

/** Doubling the period of a problem that repeats without end halves its count, and explains nothing. */
const ENDLESS_GAIN = 0.7

/** `others` are the cases that tell a real effect from luck. */
export function* findCause(
  subject: CauseSubject,
  tester: Tester,
  others: OtherCases,
  candidates: Candidates = candidatesOf(tester.model, subject),
): Experiment<CauseFinding> {
  const keys = keysOf(candidates)
  const nothing = { cause: { kind: 'none', inputs: [] }, rule: undefined, main: undefined, factors: [], keys } as const
  const { fails = false } = subject.base.readings[subject.measure] ?? {}
  if (!needsCause(subject, candidates)) return { ...nothing, faults: [], isComplete: true }

  const search = new Search(subject, tester, others)
  const { faults, isTested } = yield* neededFaults(subject, tester)
  search.isComplete = isTested
  const isWait = subject.isTime && !fails
  const found = { ...candidates, subject, search, faults, isWait, enough: subject.repeats ? ENDLESS_GAIN : LARGE_GAIN }
  const tested = { faults, keys }
  for (const { name, pick } of causeRules) {
    const picked = yield* pick(found)
    if (!picked) continue
    const main = picked === 'faults' ? undefined : picked
    // Only their removal confirms the faults.
    if (!main && !isTested) continue
    return { ...tested, ...causeFrom(found, main?.changes ?? []), rule: name, main, isComplete: search.isComplete }
  }
  return { ...nothing, ...tested, isComplete: search.isComplete }
}

const keysOf = ({ timers, suspects }: Candidates): string[] => [...timers, ...suspects].map(({ id }) => id)

/** A shorter wait is noise, unless a timer ends it or its lab counts milliseconds. */
const NOISE_MS = 1000

function needsCause({ scenario, base, measure, isTime }: CauseSubject, { timers }: Candidates): boolean {
  const reading = base.readings[measure]
  if (reading?.severity !== 'ordinary') return isBad(reading)
  return (
    isTime && (reading.value >= NOISE_MS || timers.length > 0 || labOf(scenario).measures[measure].isExact === true)
  )
}

function causeFrom(
  { subject: { scenario }, faults, failure, isFilledByBackoffs }: Evidence,
  picked: readonly Factor[],
): Pick<CauseFinding, 'cause' | 'factors' | 'limit'> {
  const kind = picked.at(0)?.kind ?? 'fault'
  const ofFaults = kind === 'fault' ? faults.map((index) => faultId(scenario, index)) : []
  const limit =
    failure && picked.every(({ input }) => input !== failure.deadline)
      ? factorOf(scenario, failure.deadline)
      : undefined
  const waited = isFilledByBackoffs ? undefined : failure?.waited
  const second = limit?.id ?? (waited && keyInForce(scenario, waited))
  const inputs = [...new Set([...picked.map(({ id }) => id), ...ofFaults, ...(second ? [second] : [])])]
  return { cause: { kind, inputs }, factors: kind === 'fault' ? [] : picked, limit }
}
