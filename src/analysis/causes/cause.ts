// Finds the cause of a variant's result by changing one input at a time.

import type { Reading } from '../../base/core/measure.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { together } from '../../base/runs/trial.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import type { SwitchName } from '../../base/scenario/scenario.ts'
import type { Cause } from '../results/analysis.ts'
import { differenceOf, isBad } from '../results/measures.ts'
import { faultsOf, withoutFaults } from '../trials/faults.ts'
import type { Tester } from '../trials/tester.ts'
import type { Candidates } from './candidates.ts'
import { candidatesOf } from './candidates.ts'
import type { Change } from './changes.ts'
import { faultId, isLimit, scaledFaults } from './changes.ts'
import type { Sample } from './samples.ts'
import type { Effect } from './search.ts'
import { CLEAR_GAIN, FULL_GAIN, LARGE_GAIN, Search, SMALL_GAIN } from './search.ts'
import type { CauseSubject } from './subject.ts'

export type CauseFinding = {
  readonly cause: Cause
  /** The effect that the cause is named after. Absent if the cause is a fault that does not end. */
  readonly main: Effect | undefined
  /** The timeout that expires, if the cause is something else. */
  readonly limit: Effect | undefined
  /** The effect of the timeout that the lab names first, if it has a large one. */
  readonly timer?: Effect | undefined
  /** The indexes of the faults that the result needs. */
  readonly faults: readonly number[]
  /** The switch whose value in the latest release avoids the problem. */
  readonly behavior?: SwitchName | undefined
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
    private readonly subject: CauseSubject,
    private readonly tester: Tester,
  ) {
    this.candidates = candidatesOf(tester.model, subject)
    this.search = new Search(subject, tester, this.candidates.described)
    this.reading = subject.base.readings[subject.measure]
    this.enough = subject.repeats ? ENDLESS_GAIN : LARGE_GAIN
  }

  /** Tests what the trace proposes first, which takes few runs. */
  *begin(): Experiment<void> {
    if (this.isFine()) return
    const { described, proposed, scaled, reset } = this.candidates
    const first = described.slice(0, MAX_LEADING)
    ;[this.faults] = yield* together([
      neededFaults(this.subject, this.tester),
      this.tryLeading(first.slice(0, 1), (input) => scaled([input], [0.5])),
    ])
    // The limit that makes something fail comes before whatever makes the wait long.
    if (this.reading?.severity === 'failure')
      yield* this.tryLeading(first.slice(0, 1), (input) => [...scaled([input], [10]), ...reset([input])], {
        isFar: true,
      })
    yield* this.tryLeading(first, (input) => scaled([input], NEAR))
    const both = this.leading || !isBad(this.reading) ? [] : scaled(first.filter(isDuration), [2])
    if (both.length === 2) yield* this.search.try([both])
    this.leading ??= this.search.best('pair', FULL_GAIN)
    yield* this.tryLeading(first, (input) => [...reset([input]), ...scaled([input], FAR)], { isFar: true })
    if (!this.leading)
      yield* this.search.tryEach(scaled(proposed.filter((input) => !isLimit(input)).slice(0, MAX_LEADING), NEAR))
    // A longer timeout shows whether it would only delay a failure.
    const { kind, input } = this.leading?.changes[0] ?? {}
    if (input && kind === 'setting' && this.reading?.severity === 'failure')
      yield* this.search.tryEach(scaled([input], NEAR))
  }

  /** Tests the other inputs too. `samples` are those of `Search`. */
  *finish(samples: readonly Sample[]): Experiment<CauseFinding> {
    if (this.isFine()) return this.conclude()
    const { search, enough, reading } = this
    const { described, proposed, settings, inputs, scaled, reset, shortened } = this.candidates
    const isFound = (): boolean => this.leading !== undefined || search.bestLimit(enough) !== undefined
    search.samples = samples
    yield* search.confirmTried()
    yield* search.tryEach([...this.shorterFaults(0.5), ...scaled(proposed, NEAR)])
    const choices = isBad(reading) ? settings.filter(({ bounds }) => !bounds) : []
    yield* search.tryEach([...reset([...proposed, ...settings]), ...scaled(choices, NEAR)], { isFar: true })
    if (isFound()) return this.conclude()

    if (!search.best('fault', LARGE_GAIN)) yield* search.tryEach(this.shorterFaults(0.2))
    yield* search.tryEach(scaled([...settings, ...inputs.filter(isLimit)].filter(isDuration), NEAR))
    // A timeout that is longer than the wait does not show in the trace, but a short one could end the wait.
    const timeouts = [...proposed, ...settings, ...inputs].filter((input) => isDuration(input) && isLimit(input))
    const third = isBad(reading) && this.subject.isTime ? Number(((reading?.value ?? 0) / 3).toPrecision(1)) : 0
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
    const { severity = 'none' } = this.reading ?? {}
    return severity === 'none' || (severity === 'ordinary' && !this.subject.isTime)
  }

  /** Tries one input after another, until one has a clear effect. */
  private *tryLeading(
    inputs: readonly Input[],
    changesOf: (input: Input) => Change[],
    options?: { readonly isFar: boolean },
  ): Experiment<void> {
    for (const input of inputs) {
      if (this.leading) return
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
      (!isBad(reading) || (subject.isTime && input === this.candidates.described[0])) &&
      gain <= -LARGE_GAIN &&
      (kind === 'input' || value === 2 * Number(input?.get(subject.scenario, 0)))
    const isDueToFault =
      this.faults.length > 0 && !subject.base.isSettled && (!subject.isTime || reading?.severity === 'failure')
    const limit = this.leading ?? search.bestLimit(enough)
    // A shorter timeout could end the wait, but one that does not expire decides nothing.
    const isUnreached = ({ changes: [{ id, input, value }], gain }: Effect): boolean =>
      id === limit?.changes[0].id &&
      gain === 0 &&
      input !== undefined &&
      isDuration(input) &&
      Number(value) > Number(input.get(subject.scenario, 0))
    const followsFault =
      subject.isTime &&
      !reading?.fails &&
      (this.candidates.waitsForFault ||
        (!this.candidates.expired.includes(limit?.changes[0].id ?? '') && search.effects.some(isUnreached)))
    if (followsFault && this.candidates.waitsForFault && this.faults.length > 0) return search.best('fault', enough)
    return (
      (followsFault ? search.best('fault', enough) : undefined) ??
      limit ??
      search.best('fault', enough) ??
      search.best('pair', FULL_GAIN) ??
      search.best('input', enough) ??
      search.best('fault', SMALL_GAIN) ??
      search.effects.find((effect) => !effect.isFar && (delaysFailure(subject, effect) || slowsDown(effect))) ??
      (isDueToFault ? undefined : search.ranked(SMALL_GAIN).find(({ changes }) => changes.length === 1))
    )
  }

  private conclude(): CauseFinding {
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
    const [named] = this.candidates.described
    // That a shorter timeout would make the wait fail does not show that this one expires.
    const showsTimer = ({ changes: [{ input, value }, second], gain }: Effect): boolean =>
      input === named &&
      !second &&
      (Number(value) < Number(named.get(subject.scenario, 0)) ? gain : Math.abs(gain)) >= LARGE_GAIN
    const timer = named && isDuration(named) ? effects.find(showsTimer) : undefined
    const ofFaults = kind === 'fault' ? faults.map((index) => faultId(subject.scenario, index)) : []
    const limit =
      !(main?.changes[0].input && isLimit(main.changes[0].input)) && kind !== 'none' && !subject.isTime
        ? limitOfFailures(subject, effects, this.candidates.described)
        : undefined
    return {
      ...common,
      cause: { kind, inputs: [...new Set([...ids, ...ofFaults, ...(limit ? [limit.changes[0].id] : [])])] },
      main,
      timer,
      limit: limit ?? (kind === 'setting' && main?.changes.every(({ input }) => input !== named) ? timer : undefined),
    }
  }
}

/** Whether a change of a setting only makes the same failure happen later. */
export function delaysFailure({ base, measure }: CauseSubject, { changes, gain, after }: Effect): boolean {
  const [was, is] = [base.readings[measure], after.readings[measure]]
  const isSameEnd = Boolean(was?.fails && is?.fails)
  return changes[0].kind === 'setting' && gain <= -SMALL_GAIN && isSameEnd
}

/**
 * Makes one of the settings `ids` the cause, if it explains the result about as well. With `isProven`, other runs have
 * shown that it avoids the result, so it also replaces a setting that only helps if it is changed a lot.
 */
export function preferring(finding: CauseFinding, ids: readonly string[], isProven: boolean): CauseFinding {
  const { cause, main, effects } = finding
  const toMatch = cause.kind === 'input' ? 0 : (main?.gain ?? 0) / 2
  const least = isProven && main?.isFar && main.gain < FULL_GAIN ? 0 : Math.max(LARGE_GAIN, toMatch)
  const preferred = effects.find(
    ({ changes: [{ id, kind }, second], gain, isConfirmed }) =>
      isConfirmed && !second && kind === 'setting' && ids.includes(id) && gain >= least,
  )
  if (!preferred || cause.kind === 'none' || (cause.kind === 'fault' && !isProven)) return finding
  return {
    ...finding,
    main: preferred,
    limit: preferred.changes[0].id === finding.timer?.changes[0].id ? undefined : finding.timer,
    cause: { kind: 'setting', inputs: [...new Set([preferred.changes[0].id, ...cause.inputs])] },
  }
}

/** The timeout that the trace names for failures, if another value changes when they happen or how many there are. */
function limitOfFailures(
  { base, measure }: CauseSubject,
  effects: readonly Effect[],
  [named]: readonly Input[],
): Effect | undefined {
  const failing = Object.entries(base.readings).filter(
    ([id, reading]) => reading?.fails || (id === measure && reading?.severity === 'failure'),
  )
  return effects.find(
    ({ changes: [{ input }, second], after }) =>
      input && input === named && !second && failing.some(([id, was]) => differenceOf(was, after.readings[id]) > 0),
  )
}

/** Removes faults one after another, and keeps those without which the result is different. */
function* neededFaults({ scenario, measure, base }: CauseSubject, tester: Tester): Experiment<number[]> {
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
