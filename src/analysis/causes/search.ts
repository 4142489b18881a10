// Runs changes of a variant, and ranks their effects.

import type { Experiment, Measurement } from '../../base/runs/trial.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { isBad, rankOf } from '../results/measures.ts'
import { faultsOf, withFaultsLater, withoutFaults } from '../trials/faults.ts'
import type { Tester } from '../trials/tester.ts'
import type { Change } from './changes.ts'
import { isLimit } from './changes.ts'
import { gainOf } from './gain.ts'
import { type Sample, variationIn } from './samples.ts'
import type { CauseSubject } from './subject.ts'

/** A change of 1 input, or of 2 together, and its result. */
export type Effect = {
  readonly changes: readonly Change[]
  readonly after: Measurement
  /** From -1 to 1. If the seed matters, the largest gains are reduced to what other seeds confirm. */
  readonly gain: number
  readonly isConfirmed: boolean
  /** It is more than a halving or doubling, so it says less about the present value. */
  readonly isFar: boolean
}

/** Fractions by which a change improves a result. */
export const SMALL_GAIN = 0.1
/** Next to a fault's length, a setting is the cause from this gain on. */
export const LARGE_GAIN = 0.25
/** About what halving gives if the result follows the input. */
export const CLEAR_GAIN = 0.4
export const FULL_GAIN = 0.9
/** A tenth of a timeout can cut a wait by 90%, but the problem is still there. */
const MOST_WHILE_REMAINING = 0.85
const MAX_CONFIRMED = 4
/** The latency or the response time passes about this often until a request completes. */
const DELAYS_PER_REQUEST = 4

type Kind = Change['kind'] | 'pair'

export class Search {
  readonly effects: Effect[] = []
  /** Other cases in which the result is as serious. They confirm large gains. Empty if chance does not matter. */
  samples: readonly Sample[] = []

  private unchanged: readonly (Measurement | undefined)[] | undefined

  constructor(
    private readonly subject: CauseSubject,
    private readonly tester: Tester,
    /** The inputs whose effect the lab can describe. */
    private readonly described: readonly Input[],
  ) {}

  tryEach(changes: readonly Change[], options?: { readonly isFar: boolean }): Experiment<void> {
    const isNew = ({ id, value }: Change): boolean =>
      !this.effects.some(({ changes: [first, second] }) => !second && first.id === id && first.value === value)
    return this.try(
      changes.filter(isNew).map((change) => [change]),
      options,
    )
  }

  *try(all: readonly (readonly Change[])[], { isFar = false } = {}): Experiment<void> {
    const results = yield* this.tester.measure(all.map((changes) => ({ scenario: this.changed(changes) })))
    const tried = results.flatMap((after, n): Effect[] => {
      if (!after) return []
      const { base, measure, repeats } = this.subject
      if (
        this.doesLess(after) &&
        all[n].every(({ kind, input }) => kind === 'setting' && !this.described.some((each) => each === input))
      )
        return []
      // A much longer timeout makes a repeating problem much rarer, which does not make it the cause.
      const remains =
        isFar && isBad(after.readings[measure]) && rankOf(after.readings[measure]) >= rankOf(base.readings[measure])
      const most = remains ? (repeats && !after.isSettled ? CLEAR_GAIN : MOST_WHILE_REMAINING) : 1
      return [
        {
          changes: all[n],
          after,
          gain: Math.min(most, this.gain(base, after)),
          isConfirmed: this.samples.length === 0,
          isFar,
        },
      ]
    })
    const found = yield* this.withoutEscapes(yield* this.withoutHarmful(tried))
    this.effects.push(...found)
    yield* this.confirmLargest(found)
  }

  /** A record that is refused neither waits nor is lost. That alone explains nothing. */
  private doesLess({ readings }: Measurement): boolean {
    const { scenario, base, measure } = this.subject
    return Object.entries(labOf(scenario).measures).some(([id, { unit, better }]) => {
      const added =
        unit === 'count' && id !== measure ? Number(readings[id]?.value) - Number(base.readings[id]?.value) : 0
      return better === 'more' ? added < 0 : added > 0 && readings[id]?.severity === 'failure'
    })
  }

  /** Confirms the effects that were tried before there were seeds. */
  *confirmTried(): Experiment<void> {
    if (this.samples.length === 0) return
    this.effects.splice(0, Infinity, ...this.effects.map((effect) => ({ ...effect, isConfirmed: false })))
    // The gains of large changes would crowd out those that say more.
    for (const isFar of [false, true]) yield* this.confirmLargest(this.effects.filter((each) => each.isFar === isFar))
  }

  private *confirmLargest(effects: readonly Effect[]): Experiment<void> {
    const open = effects.filter(({ gain, isConfirmed }) => gain >= SMALL_GAIN && !isConfirmed)
    for (const effect of open.sort((a, b) => b.gain - a.gain).slice(0, MAX_CONFIRMED))
      this.effects[this.effects.indexOf(effect)] = yield* this.confirm(effect)
  }

  /** The effects with at least this gain. Of about equal ones, the first that was tried comes first. */
  ranked(least: number): Effect[] {
    const followsFault = this.effects.some(({ changes, gain }) => changes[0].kind === 'fault' && gain >= LARGE_GAIN)
    const level = ({ gain, isFar }: Effect): number => (gain >= FULL_GAIN ? 3 : isFar ? 0 : gain >= CLEAR_GAIN ? 2 : 1)
    return this.effects
      .filter(({ changes }) => !changes[0].isUnrelated)
      .filter((effect) => effect.isConfirmed && effect.gain >= least && (level(effect) > 0 || !followsFault))
      .sort((a, b) => level(b) - level(a))
  }

  best(kind: Kind, least: number): Effect | undefined {
    return this.ranked(least).find(({ changes }) => (changes.length > 1 ? 'pair' : changes[0].kind) === kind)
  }

  /** The best setting or timeout. */
  bestLimit(least: number): Effect | undefined {
    return this.ranked(least).find(
      ({ changes }) => changes.length === 1 && changes[0].input && isLimit(changes[0].input),
    )
  }

  /**
   * Leaves out shorter values that only look like an improvement: a timeout that expires even without a fault, and a
   * wait that is then over before the fault starts.
   */
  private *withoutHarmful(effects: readonly Effect[]): Experiment<readonly Effect[]> {
    const { scenario, measure } = this.subject
    const faults = faultsOf(scenario)
    const shorter = effects.filter(
      ({ gain, changes: [{ kind, input, value }] }) =>
        gain >= SMALL_GAIN && kind === 'setting' && Number(value) < Number(input?.get(scenario, 0)),
    )
    if (faults.length === 0 || shorter.length === 0) return effects
    const scenarios = [scenario, ...shorter.map(({ changes }) => this.changed(changes))]
    const results = yield* this.tester.measure(scenarios.map((each) => ({ scenario: withoutFaults(each, faults) })))
    const [hasProblem, ...harms] = results.map((result) => Object.values(result?.readings ?? {}).some(isBad))
    const firstFaultAt = Math.min(...faults.map((index) => scenario.world.faults[index].at))
    const isMisleading = ({ after }: Effect, n: number): boolean => {
      const { value = 0 } = after.readings[measure] ?? {}
      const isEarly = this.subject.isTime && value > 0 && value < firstFaultAt
      return (harms[n] && !hasProblem) || (isEarly && value === results[n + 1]?.readings[measure]?.value)
    }
    const misleading = shorter.filter(isMisleading)
    return effects.filter((effect) => !misleading.includes(effect))
  }

  /**
   * Leaves out shorter times that only get the work done before the faults start. The result is back if the faults
   * start earlier too.
   */
  private *withoutEscapes(effects: readonly Effect[]): Experiment<readonly Effect[]> {
    const { scenario, measure, base } = this.subject
    const faults = faultsOf(scenario)
    const firstFaultAt = Math.min(...faults.map((index) => scenario.world.faults[index].at))
    const moved = effects.flatMap((effect) => {
      const [{ kind, input, value }, second] = effect.changes
      if (faults.length === 0 || second || effect.gain < FULL_GAIN || input?.bounds?.unit !== 'ms') return []
      const saved = (Number(input.get(scenario, 0)) - Number(value)) * (kind === 'setting' ? 1 : DELAYS_PER_REQUEST)
      if (!(saved > 0 && saved < firstFaultAt)) return []
      return { effect, scenario: withFaultsLater(this.changed(effect.changes), faults, -saved) }
    })
    const results = yield* this.tester.measure(moved.map((each) => ({ scenario: each.scenario })))
    const was = base.readings[measure]
    const escapes = moved.filter((_, n) => was && results[n]?.readings[measure]?.value === was.value)
    return effects.filter((effect) => escapes.every((each) => each.effect !== effect))
  }

  /** A change also shifts the random timing, so a gain with one seed can be luck. */
  private *confirm(effect: Effect): Experiment<Effect> {
    const { samples, tester } = this
    this.unchanged ??= yield* tester.measure(samples.map((each) => variationIn(each, this.subject.scenario)))
    const scenario = this.changed(effect.changes)
    const gains = (yield* tester.measure(samples.map((each) => variationIn(each, scenario)))).flatMap((after, n) => {
      const before = this.unchanged?.[n]
      return before && after ? this.gain(before, after) : []
    })
    if (gains.length === 0) return effect
    // It may help only with those seeds that show the problem, while luck helps as often as it harms.
    const mean = gains.reduce((sum, gain) => sum + gain, 0) / gains.length
    return { ...effect, gain: Math.min(effect.gain, Math.max(0, 2 * mean)), isConfirmed: true }
  }

  private changed(changes: readonly Change[]): Scenario {
    return changes.reduce((before, { apply }) => apply(before), this.subject.scenario)
  }

  private gain(before: Measurement, after: Measurement): number {
    const { scenario, measure } = this.subject
    return gainOf(labOf(scenario).measures, measure, before, after)
  }
}
