// Finds the cause of a variant's result by changing one input at a time.

import type { Reading } from '../core/measure.ts'
import { labOf } from '../labs/index.ts'
import type { Cause } from '../results/analysis.ts'
import { differenceOf, isBad } from '../results/measures.ts'
import type { Experiment } from '../results/trial.ts'
import { together } from '../results/trial.ts'
import type { Input } from '../scenario/inputs/input.ts'
import { faultsOf, withoutFaults } from '../trials/faults.ts'
import type { Tester } from '../trials/tester.ts'
import type { Candidates } from './candidates.ts'
import { candidatesOf } from './candidates.ts'
import type { Change } from './changes.ts'
import { faultId, scaledFaults } from './changes.ts'
import { gainOf } from './gain.ts'
import type { Sample } from './samples.ts'
import type { Effect } from './search.ts'
import { CLEAR_GAIN, FULL_GAIN, LARGE_GAIN, Search, SMALL_GAIN } from './search.ts'
import type { Subject } from './subject.ts'

export type Finding = {
  readonly cause: Cause
  /** The effect that the cause is named after. Absent if the cause is a fault that does not end. */
  readonly main: Effect | undefined
  /** If no setting changes the number of failures: the one that decides when they happen. */
  readonly limit: Effect | undefined
  /** The indexes of the faults that the result needs. */
  readonly faults: readonly number[]
  /** Whether the budget allowed all trials. */
  readonly isComplete: boolean
  /** The keys that the trace names. */
  readonly keys: readonly string[]
  /** In the order in which they were tried. */
  readonly effects: readonly Effect[]
}

/** Doubling the period of a problem that repeats without end halves its count, and explains nothing. */
const ENDLESS_GAIN = 0.7
const NEAR = [0.5, 2]
const FAR = [4, 0.1, 10]
const MAX_LEADING = 2
const MAX_PAIRED = 4
/** With more faults, they are only removed and shortened together. */
const MAX_SEPARATE_FAULTS = 8

const isDuration = ({ bounds }: Input): boolean => bounds?.unit === 'ms'

export class CauseFinder {
  private readonly search: Search
  private readonly candidates: Candidates
  private readonly reading: Reading | undefined
  /** The gain from which an input explains the result. */
  private readonly enough: number
  private faults: readonly number[] = []
  private leading: Effect | undefined

  constructor(
    private readonly subject: Subject,
    private readonly tester: Tester,
  ) {
    this.search = new Search(subject, tester)
    this.candidates = candidatesOf(tester.model, subject)
    this.reading = subject.base.readings[subject.measure]
    this.enough = subject.repeats ? ENDLESS_GAIN : LARGE_GAIN
  }

  /** Tests what the trace proposes first, which takes few runs. Undefined if that is not the cause. */
  *begin(): Experiment<Finding | undefined> {
    const { described, scaled, reset } = this.candidates
    const first = described.slice(0, MAX_LEADING)
    ;[this.faults] = yield* together([
      neededFaults(this.subject, this.tester),
      this.tryLeading(first.slice(0, 1), (input) => scaled([input], [0.5])),
    ])
    if (this.isFine()) return this.conclude()
    yield* this.tryLeading(first, (input) => scaled([input], NEAR))
    const both = this.leading || !isBad(this.reading) ? [] : scaled(first.filter(isDuration), [2])
    if (both.length === 2) yield* this.search.try([both])
    this.leading ??= this.search.best('pair', FULL_GAIN)
    yield* this.tryLeading(first, (input) => [...reset([input]), ...scaled([input], FAR)], { isFar: true })
    // A longer timeout shows whether it would only delay a failure.
    const { kind, input } = this.leading?.changes[0] ?? {}
    if (input && kind === 'setting' && this.reading?.severity === 'failure')
      yield* this.search.tryEach(scaled([input], NEAR))
    return this.leading && this.conclude()
  }

  /** Tests the other inputs too. A cause that `begin` has found stays. `samples` are those of `Search`. */
  *finish(samples: readonly Sample[]): Experiment<Finding> {
    const { search, enough, reading } = this
    const { described, proposed, settings, inputs, scaled, reset, shortened } = this.candidates
    const isFound = (): boolean => this.leading !== undefined || this.isFine() || search.bestLimit(enough) !== undefined
    search.samples = samples
    yield* search.confirmTried()
    yield* search.tryEach([...this.shorterFaults(0.5), ...scaled(proposed, NEAR)])
    const choices = isBad(reading) ? settings.filter(({ bounds }) => !bounds) : []
    yield* search.tryEach([...reset([...proposed, ...settings]), ...scaled(choices, NEAR)], { isFar: true })
    if (isFound()) return this.conclude()

    if (!search.best('fault', LARGE_GAIN)) yield* search.tryEach(this.shorterFaults(0.2))
    yield* search.tryEach(scaled(settings.filter(isDuration), NEAR))
    // A timeout that is longer than the wait does not show in the trace, but a short one could end the wait.
    const timeouts = [...proposed, ...settings].filter((input) => isDuration(input) && input.keyIn)
    const third = isBad(reading) && reading?.noun === undefined ? Number(((reading?.value ?? 0) / 3).toPrecision(1)) : 0
    yield* search.tryEach([...scaled(proposed, FAR), ...(third >= 1 ? shortened(timeouts, third) : [])], {
      isFar: true,
    })
    // Of 2 timeouts that follow each other, a shorter one alone may only give the other more time.
    const series = third >= 1 && !isFound() ? shortened(described.filter(isDuration), third).slice(0, 2) : []
    if (series.length === 2 && this.faults.length > 0) yield* search.try([series], { isFar: true })
    if (isFound() || search.best('fault', enough)) return this.conclude()

    yield* search.tryEach(scaled([...settings, ...inputs], NEAR))
    if (isFound() || !isBad(reading)) return this.conclude()

    const longer = scaled(
      proposed.filter((input) => isDuration(input) && !input.isFactor),
      [4],
    ).slice(0, MAX_PAIRED)
    yield* search.try(
      longer.flatMap((a, n) => longer.slice(n + 1).map((b) => [a, b])),
      { isFar: true },
    )
    if (!search.best('input', enough)) yield* search.tryEach(scaled(inputs, FAR), { isFar: true })
    return this.conclude()
  }

  /** Whether there is no problem and no time to explain. */
  private isFine(): boolean {
    const { severity = 'none', noun } = this.reading ?? {}
    return severity === 'none' || (severity === 'ordinary' && noun !== undefined)
  }

  /** Tries one input after another, until one has a clear effect. */
  private *tryLeading(
    inputs: readonly Input[],
    changesOf: (input: Input) => Change[],
    options?: { readonly isFar: boolean },
  ): Experiment<void> {
    for (const input of inputs) {
      if (this.leading || this.isFine()) return
      yield* this.search.tryEach(changesOf(input), options)
      this.leading = this.search.effects.find(
        ({ gain, changes, isFar }) =>
          changes.length === 1 && gain >= (isFar ? FULL_GAIN : Math.max(CLEAR_GAIN, this.enough)),
      )
    }
  }

  private shorterFaults(factor: number): Change[] {
    const { scenario } = this.subject
    const ending = this.faults.filter((index) => scenario.world.faults[index].until !== undefined)
    const each = ending.length <= MAX_SEPARATE_FAULTS ? ending.map((index) => [index]) : []
    return [...each, ...(ending.length > 1 ? [ending] : [])].map((group) => scaledFaults(scenario, group, factor))
  }

  private mainEffect(): Effect | undefined {
    const { search, enough, subject, reading } = this
    // A latency of 1 ms cannot be halved, and half of a timeout may not be enough for the next step. Doubling shows both.
    // For a problem, this counts only for the timeout that the trace names first.
    const slowsDown = ({ changes: [{ kind, input, value }], gain }: Effect): boolean =>
      (!isBad(reading) || (reading?.noun === undefined && input === this.candidates.described[0])) &&
      gain <= -LARGE_GAIN &&
      (kind === 'input' || value === 2 * Number(input?.get(subject.scenario, 0)))
    const isDueToFault =
      this.faults.length > 0 &&
      !subject.base.isSettled &&
      (reading?.noun !== undefined || reading?.severity === 'failure')
    return (
      this.leading ??
      search.bestLimit(enough) ??
      search.best('fault', enough) ??
      search.best('pair', FULL_GAIN) ??
      search.best('input', enough) ??
      search.best('fault', SMALL_GAIN) ??
      search.effects.find((effect) => !effect.isFar && (delaysFailure(subject, effect) || slowsDown(effect))) ??
      (isDueToFault ? undefined : search.ranked(SMALL_GAIN).find(({ changes }) => changes.length === 1))
    )
  }

  private conclude(): Finding {
    const { subject, search, faults } = this
    const effects = [...search.effects]
    const common = { faults, effects, keys: this.candidates.keys, isComplete: this.tester.skipped === 0 }
    if (this.isFine()) return { ...common, cause: { kind: 'none', inputs: [] }, main: undefined, limit: undefined }
    const main = this.mainEffect()
    const kind = main?.changes[0].kind ?? (faults.length > 0 ? 'fault' : 'none')
    const also = main
      ? search.ranked(Math.max(LARGE_GAIN, main.gain / 2)).filter(({ changes }) => changes.length === 1)
      : []
    const ids = [main ?? [], also].flat().flatMap(({ changes }) => changes.map(({ id }) => id))
    const ofFaults = kind === 'fault' ? faults.map((index) => faultId(subject.scenario, index)) : []
    const limit = kind === 'fault' && this.reading?.noun !== undefined ? limitOfFailures(subject, effects) : undefined
    return { ...common, cause: { kind, inputs: [...new Set([...ids, ...ofFaults])] }, main, limit }
  }
}

/** Whether a change of a setting only makes the same failure happen later. */
export function delaysFailure({ base, measure }: Subject, { changes, gain, after }: Effect): boolean {
  const [was, is] = [base.readings[measure], after.readings[measure]]
  const isSameEnd = Boolean(was?.fails && is?.fails)
  return changes[0].kind === 'setting' && gain <= -SMALL_GAIN && isSameEnd
}

/**
 * Makes one of the settings `ids` the cause, if it explains the result about as well. With `isProven`, other runs have
 * shown that it avoids the result, so it also replaces a setting that only helps if it is changed a lot.
 */
export function preferring(finding: Finding, ids: readonly string[], isProven: boolean): Finding {
  const { cause, main, effects } = finding
  const least = isProven && main?.isFar && main.gain < FULL_GAIN ? 0 : Math.max(LARGE_GAIN, (main?.gain ?? 0) / 2)
  const preferred = effects.find(
    ({ changes: [{ id, kind }, second], gain, isConfirmed }) =>
      isConfirmed && !second && kind === 'setting' && ids.includes(id) && gain >= least,
  )
  if (!preferred || cause.kind === 'none') return finding
  return {
    ...finding,
    main: preferred,
    cause: { kind: 'setting', inputs: [...new Set([preferred.changes[0].id, ...cause.inputs])] },
  }
}

function limitOfFailures({ scenario, base }: Subject, effects: readonly Effect[]): Effect | undefined {
  const { measures } = labOf(scenario)
  const time = Object.keys(measures).find(
    (id) => measures[id].unit === 'ms' && base.readings[id]?.severity === 'failure',
  )
  if (time === undefined) return undefined
  return effects.find(
    ({ changes, after }) =>
      changes[0].kind === 'setting' &&
      changes[0].input?.bounds?.unit === 'ms' &&
      gainOf(measures, time, base, after) >= LARGE_GAIN,
  )
}

/** Removes faults one after another, and keeps those without which the result is different. */
function* neededFaults({ scenario, measure, base }: Subject, tester: Tester): Experiment<number[]> {
  const all = faultsOf(scenario)
  let unneeded: number[] = []
  for (const group of all.length > MAX_SEPARATE_FAULTS ? [all] : all.toReversed().map((index) => [index])) {
    const [after] = yield* tester.measure([{ scenario: withoutFaults(scenario, [...unneeded, ...group]) }])
    const [was, is] = [base.readings[measure], after?.readings[measure]]
    if (was && is && differenceOf(was, is) === 0) unneeded = [...unneeded, ...group]
  }
  // Of equal faults on several nodes, any could be the one that is not needed.
  const sortOf = (index: number): string => JSON.stringify({ ...scenario.world.faults[index], node: 0 })
  const needed = all.filter((index) => !unneeded.includes(index)).map(sortOf)
  return all.filter((index) => needed.includes(sortOf(index)))
}
