// Runs a variant again with changed inputs, and tells a real effect from an accident.
//
// The subject is the result to explain, such as a wait of 10 s. If half of a timeout shortens it to 5 s, that change has a
// gain of 0.5. But a gain does not prove that the timeout is the cause. The change can be harmful, it can get the work done
// just before the fault starts, or it can be lucky with this seed. `firstReal` runs further trials to rule those out.

import { NO_EVENT, timeOf } from '../../base/core/trace/trace.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import type { Experiment, Measurement } from '../../base/runs/trial.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { isBad } from '../results/measures.ts'
import { faultsOf, withFaultsLater, withoutFaults } from '../trials/faults.ts'
import type { Tester, TrialRequest } from '../trials/tester.ts'
import { type Change, isDuration, listChanges, listScaledValues, removesFault } from './changes.ts'
import { gainOf } from './gain.ts'
import { type Sample, toTrialInSample } from './samples.ts'
import type { CauseSubject } from './subject.ts'

/** A change of 1 input, or of 2 together, and its result. */
export type Effect = {
  readonly changes: readonly Change[]
  readonly after: Measurement
  /** From -1 to 1. It is positive if the result gets better. */
  readonly gain: number
}

/** Further seeds and fault times of a scenario, in which its result is as serious. There are none if chance does not matter. */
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
    private readonly otherCases: OtherCases,
  ) {}

  /** Returns the effects of multiplying each input by each multiplier. An input that is no number gets each of its choices. */
  tryScaled(inputs: readonly Input[], multipliers: readonly number[]): Experiment<Effect[]> {
    return this.tryValues(inputs, (input) => listScaledValues(this.subject.scenario, input, multipliers))
  }

  /** Returns the effects of setting each input to each of its values. Values that the variant cannot have are left out. */
  tryValues(inputs: readonly Input[], listValues: (input: Input) => readonly Value[]): Experiment<Effect[]> {
    const { scenario } = this.subject
    const changes = inputs.flatMap((input) => listChanges(scenario, input, listValues(input)))
    const fairChanges = changes.filter((change) => !removesFault(scenario, change))
    return this.tryChanges(fairChanges.map((change) => [change]))
  }

  /** Runs one trial for each list of changes. A trial that exceeds the budget or a limit gives no effect. */
  *tryChanges(changeLists: readonly (readonly Change[])[]): Experiment<Effect[]> {
    const { scenario, base } = this.subject
    const results = yield* this.measure(changeLists.map((changes) => ({ scenario: withChanges(scenario, changes) })))
    const effects: Effect[] = []
    for (const [index, after] of results.entries()) {
      if (after) effects.push({ changes: changeLists[index], after, gain: this.computeGain(base, after) })
    }
    return effects
  }

  /** Returns the first of the effects that has at least this gain, and not by accident. */
  *firstReal(effects: readonly Effect[], minGain: number): Experiment<Effect | undefined> {
    for (const effect of effects.filter(({ gain }) => gain >= minGain)) {
      if (yield* this.isHarmful(effect)) continue
      if (yield* this.escapesFault(effect)) continue
      if (yield* this.isLuck(effect, minGain)) continue
      return effect
    }
    return undefined
  }

  /** Returns the first of the effects that changes the result, for better or worse, or else the time of its event. */
  *firstActing(effects: readonly Effect[]): Experiment<Effect | undefined> {
    const changingResult = effects.find(({ gain }) => gain !== 0)
    if (changingResult) return changingResult
    for (const effect of effects) {
      if (yield* this.movesEvent(effect)) return effect
    }
    return undefined
  }

  /** Returns whether the event that shows the result occurs at another time with a change. */
  private *movesEvent({ changes }: Effect): Experiment<boolean> {
    const { scenario, measure, base, trace } = this.subject
    const [after] = yield* this.measure([{ scenario: withChanges(scenario, changes), withTrace: true }])
    if (!after?.trace) return false
    const eventBefore = base.readings[measure]?.event ?? NO_EVENT
    const eventAfter = after.readings[measure]?.event ?? NO_EVENT
    if (eventBefore === NO_EVENT || eventAfter === NO_EVENT) return false
    return timeOf(trace, eventBefore) !== timeOf(after.trace, eventAfter)
  }

  /**
   * Returns whether a lower setting only looks like an improvement. Either it causes a problem even without a fault, or the
   * wait is then over before the fault starts.
   */
  private *isHarmful({ changes, after }: Effect): Experiment<boolean> {
    const { scenario, measure, isTime } = this.subject
    const [{ kind, input, value }] = changes
    const faults = faultsOf(scenario)
    const lowersSetting = kind === 'setting' && Number(value) < Number(input?.get(scenario, 0))
    if (faults.length === 0 || !lowersSetting) return false

    const [healthyBefore, healthyAfter] = yield* this.measure([
      { scenario: withoutFaults(scenario, faults) },
      { scenario: withoutFaults(withChanges(scenario, changes), faults) },
    ])
    if (hasProblem(healthyAfter) && !hasProblem(healthyBefore)) return true

    const waitMs = after.readings[measure]?.value ?? 0
    // If the wait is as long as without any fault, and shorter than the time until the first fault, it has never met
    // the fault.
    const endsBeforeFault = isTime && waitMs > 0 && waitMs < findFirstFaultTime(scenario)
    return endsBeforeFault && waitMs === healthyAfter?.readings[measure]?.value
  }

  /** Returns whether a shorter time only gets the work done before the faults. Then the result is back if they start earlier too. */
  private *escapesFault({ changes, gain }: Effect): Experiment<boolean> {
    const { scenario, measure, base } = this.subject
    const faults = faultsOf(scenario)
    if (faults.length === 0 || changes.length > 1 || gain < FULL_GAIN) return false
    const [{ kind, input, value }] = changes
    if (!input || !isDuration(input)) return false

    // For example, a shorter backoff lets a record leave 400 ms sooner, just before a crash. If the crash also comes
    // 400 ms sooner and the result is the old one again, the backoff was not the cause.
    const shorterByMs = Number(input.get(scenario, 0)) - Number(value)
    const savedMs = kind === 'setting' ? shorterByMs : shorterByMs * DELAYS_PER_REQUEST
    const canMoveFaults = savedMs > 0 && savedMs < findFirstFaultTime(scenario)
    if (!canMoveFaults) return false

    const withEarlierFaults = withFaultsLater(withChanges(scenario, changes), faults, -savedMs)
    const [result] = yield* this.measure([{ scenario: withEarlierFaults }])
    return result !== undefined && result.readings[measure]?.value === base.readings[measure]?.value
  }

  /** Returns whether a change only shifts the random timing. Luck helps as often as it harms, so its mean gain with other seeds is small. */
  private *isLuck({ changes }: Effect, minGain: number): Experiment<boolean> {
    const { scenario, samples } = this.otherCases
    const changed = withChanges(scenario, changes)
    const resultsBefore = yield* this.measure(samples.map((sample) => toTrialInSample(sample, scenario)))
    const resultsAfter = yield* this.measure(samples.map((sample) => toTrialInSample(sample, changed)))

    let totalGain = 0
    let caseCount = 0
    for (const [index, after] of resultsAfter.entries()) {
      const before = resultsBefore[index]
      if (!before || !after) continue
      totalGain += this.computeGain(before, after)
      caseCount++
    }
    return caseCount > 0 && totalGain / caseCount < minGain / 2
  }

  /** Runs trials, and notes if the budget does not allow one. The tester remembers those that were made before. */
  private *measure(requests: readonly TrialRequest[]): Experiment<(Measurement | undefined)[]> {
    const results = yield* this.tester.measure(requests)
    if (results.includes(undefined) && !this.tester.allows(1)) this.isComplete = false
    return results
  }

  private computeGain(before: Measurement, after: Measurement): number {
    const { scenario, measure } = this.subject
    return gainOf(labOf(scenario).measures, measure, before, after)
  }
}

function withChanges(scenario: Scenario, changes: readonly Change[]): Scenario {
  let changed = scenario
  for (const { apply } of changes) changed = apply(changed)
  return changed
}

function hasProblem(result: Measurement | undefined): boolean {
  return result !== undefined && Object.values(result.readings).some(isBad)
}

function findFirstFaultTime(scenario: Scenario): number {
  return Math.min(...faultsOf(scenario).map((index) => scenario.world.faults[index].at))
}
