// Finds the cause of one result of a variant, which is called the subject.
//
// A cause needs two kinds of evidence. The trace proposes candidates, such as the timer that ends a wait, and a trial must
// confirm one of them. For example, a client waits 262 s because the kernel repeats its SYN with `tcp_syn_retries=6`. With
// half of that value, it waits 38 s, so that input is the cause.
//
// The rules in causeRules.ts say which trials to run. They are applied in their order, and the first that picks something decides.

import type { Experiment } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { SwitchName } from '../../base/scenario/scenario.ts'
import type { Cause } from '../results/analysis.ts'
import { isBad } from '../results/measures.ts'
import type { Tester } from '../trials/tester.ts'
import { type Candidates, findCauseCandidates } from './candidates.ts'
import { type CauseRuleName, causeRules, type Evidence } from './causeRules.ts'
import { type Factor, keyInForce, toFactor, toFaultInputId } from './changes.ts'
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

/** The gain that explains a problem which repeats without end. Doubling its period halves its count, and explains nothing. */
const ENDLESS_GAIN = 0.7
/** A shorter wait is noise, unless a timer ends it or its lab counts milliseconds. */
const NOISE_MS = 1000

/** Returns the cause of a subject. `otherCases` are the seeds and fault times that tell a real effect from luck. */
export function* findCause(
  subject: CauseSubject,
  tester: Tester,
  otherCases: OtherCases,
  candidates: Candidates = findCauseCandidates(tester.model, subject),
): Experiment<CauseFinding> {
  const keys = [...candidates.timers, ...candidates.suspects].map(({ id }) => id)
  const noCause = { cause: { kind: 'none', inputs: [] }, rule: undefined, main: undefined, factors: [], keys } as const
  if (!needsCause(subject, candidates)) return { ...noCause, faults: [], isComplete: true }

  const search = new Search(subject, tester, otherCases)
  // This removes the faults one by one, and keeps those without which the result is different.
  const { faults, isTested: areFaultsTested } = yield* neededFaults(subject, tester)
  search.isComplete = areFaultsTested
  const evidence: Evidence = {
    ...candidates,
    subject,
    search,
    faults,
    isWait: subject.isTime && !subject.base.readings[subject.measure]?.fails,
    requiredGain: subject.repeats ? ENDLESS_GAIN : LARGE_GAIN,
  }

  for (const rule of causeRules) {
    const picked = yield* rule.pick(evidence)
    if (!picked) continue
    // A rule picks either an effect or the faults. The faults can only be blamed if the budget allowed the trials
    // without them.
    if (picked === 'faults' && !areFaultsTested) continue
    const main = picked === 'faults' ? undefined : picked
    const named = nameCause(evidence, main?.changes ?? [])
    return { faults, keys, ...named, rule: rule.name, main, isComplete: search.isComplete }
  }
  return { ...noCause, faults, isComplete: search.isComplete }
}

/** Returns whether a result is a problem, or else a wait that is worth explaining. */
function needsCause({ scenario, base, measure, isTime }: CauseSubject, { timers }: Candidates): boolean {
  const reading = base.readings[measure]
  // An `ordinary` reading is one that every run has, such as a response time. Any other one is absent, or is a problem.
  if (reading?.severity !== 'ordinary') return isBad(reading)
  if (!isTime) return false
  const countsMilliseconds = labOf(scenario).measures[measure].isExact === true
  return reading.value >= NOISE_MS || timers.length > 0 || countsMilliseconds
}

/** Returns the cause for the inputs that a rule has picked. If it has picked none, the faults are the cause. */
function nameCause(evidence: Evidence, picked: readonly Factor[]): Pick<CauseFinding, 'cause' | 'factors' | 'limit'> {
  const { subject, faults, failure, isFilledByBackoffs } = evidence
  const { scenario } = subject
  const kind = picked.at(0)?.kind ?? 'fault'
  const inputIds = new Set(picked.map(({ id }) => id))
  if (kind === 'fault') {
    for (const faultIndex of faults) inputIds.add(toFaultInputId(scenario, faultIndex))
  }

  // A wait that fails has two inputs: what it was waiting for (`waited`), and the limit that it reached (`deadline`).
  // The cause names both, so the one that the rule has not picked is added. Backoffs that only fill the time are not
  // named.
  let limit: Factor | undefined
  if (failure) {
    const isLimitPicked = picked.some(({ input }) => input === failure.deadline)
    if (!isLimitPicked) {
      limit = toFactor(scenario, failure.deadline)
      inputIds.add(limit.id)
    } else if (failure.waited && !isFilledByBackoffs) {
      inputIds.add(keyInForce(scenario, failure.waited))
    }
  }
  return { cause: { kind, inputs: [...inputIds] }, factors: kind === 'fault' ? [] : picked, limit }
}
