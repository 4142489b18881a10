// Runs changes of a variant, and tells a real effect from an accident. README.md defines the words.

import { timeOfRow } from '../../base/core/trace/trace.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import type { Experiment, Measurement } from '../../base/runs/trial.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { isBad } from '../results/measures.ts'
import { faultsOf, withFaultsLater, withoutFaults } from '../trials/faults.ts'
import type { Tester, TrialRequest } from '../trials/tester.ts'
import { type Change, changesTo, isDuration, removesFault, scaledValues } from './changes.ts'
import { gainOf } from './gain.ts'
import { type Sample, variationIn } from './samples.ts'
import type { CauseSubject } from './subject.ts'

/** A change of 1 input, or of 2 together, and its result. */
export type Effect = {
  readonly changes: readonly Change[]
  readonly after: Measurement
  /** From -1 to 1. It is positive if the result gets better. */
  readonly gain: number
}

/** Further cases of a scenario, in which its result is as serious. There are none if chance does not matter. */
export type OtherCases = { readonly scenario: Scenario; readonly samples: readonly Sample[] }

/** Fractions by which a change improves a result. */
export const SMALL_GAIN = 0.1
export const LARGE_GAIN = 0.25
/** From this gain on, the problem is gone. */
export const FULL_GAIN = 0.9

/** The latency or the response time passes about this often until a request completes. */
const DELAYS_PER_REQUEST = 4

export class Search {
  /** Whether the budget has allowed all trials so far. */
  isComplete = true

  constructor(
    private readonly subject: CauseSubject,
    private readonly tester: Tester,
    private readonly others: OtherCases,
  ) {}

  /** The effects of multiplying each input by each factor. An input that is no number gets each of its choices. */
  scale(inputs: readonly Input[], factors: readonly number[]): Experiment<Effect[]> {
    return this.set(inputs, (input) => scaledValues(this.subject.scenario, input, factors))
  }

  /** Values that the variant cannot have are left out. */
  set(inputs: readonly Input[], valuesOf: (input: Input) => readonly Value[]): Experiment<Effect[]> {
    const { scenario } = this.subject
    const changes = inputs.flatMap((input) => changesTo(scenario, input, valuesOf(input)))
    return this.try(changes.filter((change) => !removesFault(scenario, change)).map((change) => [change]))
  }

  /** One trial for each list of changes. The tester knows those that were made before. */
  *try(all: readonly (readonly Change[])[]): Experiment<Effect[]> {
    const results = yield* this.measure(all.map((changes) => ({ scenario: changed(this.subject.scenario, changes) })))
    return results.flatMap((after, n) =>
      after ? { changes: all[n], after, gain: this.gain(this.subject.base, after) } : [],
    )
  }

  /** The first of the effects that has this gain, and not by accident. */
  *firstReal(effects: readonly Effect[], least: number): Experiment<Effect | undefined> {
    for (const effect of effects.filter(({ gain }) => gain >= least)) {
      const isAccident = (yield* this.isHarmful(effect)) || (yield* this.escapesFault(effect))
      if (!isAccident && !(yield* this.isLuck(effect, least))) return effect
    }
    return undefined
  }

  /** The first of the effects that changes the result or the time of its event, for better or worse. */
  *firstActing(effects: readonly Effect[]): Experiment<Effect | undefined> {
    const { scenario, measure, base, trace } = this.subject
    const changing = effects.find(({ gain }) => gain !== 0)
    if (changing) return changing
    for (const effect of effects) {
      const [after] = yield* this.measure([{ scenario: changed(scenario, effect.changes), withTrace: true }])
      const [was, is] = [base, after].map((each) => each?.readings[measure]?.row ?? -1)
      if (after?.trace && was >= 0 && is >= 0 && timeOfRow(trace, was) !== timeOfRow(after.trace, is)) return effect
    }
    return undefined
  }

  /**
   * Whether a shorter timeout only looks like an improvement: it expires even without a fault, or the wait is then over
   * before the fault starts.
   */
  private *isHarmful({ changes, after }: Effect): Experiment<boolean> {
    const { scenario, measure, isTime } = this.subject
    const [{ kind, input, value }] = changes
    const faults = faultsOf(scenario)
    if (faults.length === 0 || kind !== 'setting' || !(Number(value) < Number(input?.get(scenario, 0)))) return false
    const healthy = yield* this.measure(
      [scenario, changed(scenario, changes)].map((each) => ({ scenario: withoutFaults(each, faults) })),
    )
    const [hadProblem, hasProblem] = healthy.map((result) => Object.values(result?.readings ?? {}).some(isBad))
    const wait = after.readings[measure]?.value ?? 0
    const isEarly = isTime && wait > 0 && wait < firstFaultAt(scenario)
    return (hasProblem && !hadProblem) || (isEarly && wait === healthy[1]?.readings[measure]?.value)
  }

  /** Whether a shorter time only gets the work done before the faults. Then the result is back if they start earlier too. */
  private *escapesFault({ changes, gain }: Effect): Experiment<boolean> {
    const { scenario, measure, base } = this.subject
    const [{ kind, input, value }, second] = changes
    const faults = faultsOf(scenario)
    if (faults.length === 0 || second || gain < FULL_GAIN || !input || !isDuration(input)) return false
    const saved = (Number(input.get(scenario, 0)) - Number(value)) * (kind === 'setting' ? 1 : DELAYS_PER_REQUEST)
    if (!(saved > 0 && saved < firstFaultAt(scenario))) return false
    const [earlier] = yield* this.measure([{ scenario: withFaultsLater(changed(scenario, changes), faults, -saved) }])
    return earlier !== undefined && earlier.readings[measure]?.value === base.readings[measure]?.value
  }

  /** A change also shifts the random timing. Luck helps as often as it harms, so its mean gain in other cases is small. */
  private *isLuck({ changes }: Effect, least: number): Experiment<boolean> {
    const { scenario, samples } = this.others
    const inOthers = (each: Scenario): TrialRequest[] => samples.map((sample) => variationIn(sample, each))
    const before = yield* this.measure(inOthers(scenario))
    const gains = (yield* this.measure(inOthers(changed(scenario, changes)))).flatMap((after, n) => {
      const was = before[n]
      return was && after ? this.gain(was, after) : []
    })
    return gains.length > 0 && gains.reduce((sum, gain) => sum + gain, 0) / gains.length < least / 2
  }

  private *measure(requests: readonly TrialRequest[]): Experiment<(Measurement | undefined)[]> {
    const results = yield* this.tester.measure(requests)
    if (results.includes(undefined) && !this.tester.allows(1)) this.isComplete = false
    return results
  }

  private gain(before: Measurement, after: Measurement): number {
    const { scenario, measure } = this.subject
    return gainOf(labOf(scenario).measures, measure, before, after)
  }
}

const changed = (scenario: Scenario, changes: readonly Change[]): Scenario =>
  changes.reduce((before, { apply }) => apply(before), scenario)

const firstFaultAt = (scenario: Scenario): number =>
  Math.min(...faultsOf(scenario).map((index) => scenario.world.faults[index].at))
