// What to set: the remedies that runs confirm, each with its effect and its cost.

import type { Measure, Reading } from '../../base/core/measure.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { toSignificant } from '../../base/core/text/number.ts'
import type { Experiment, Measurement, Trial } from '../../base/runs/trial.ts'
import { withDetail } from '../../base/scenario/detail.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { inputsOf, releaseInput, variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import type { Advice, VariantAnswer } from '../results/analysis.ts'
import { ownerOf } from '../results/applied.ts'
import { compareReadings, endingOf, thresholds } from '../results/compare.ts'
import { isBad, isProblem } from '../results/measures.ts'
import { formatRunLength, isOutcomeKnown } from '../results/notes/runLength.ts'
import { MARGIN, type Remedy } from '../results/remedy.ts'
import type { Run } from '../results/run.ts'
import { passes } from '../trials/check.ts'
import { Baseline, type Move } from '../trials/compare.ts'
import { faultsOf } from '../trials/faults.ts'
import { type Fixed, firstFix, NOTICED_MS } from '../trials/fix.ts'
import { absenceOf, formatRequirement, holds, usualRequirementOf } from '../trials/requirement.ts'
import { orderByGain, type RatedChange } from './adviceOrder.ts'
import { remediesFor } from './causeRemedies.ts'
import { changeOf, goalOf, isRaised, noteOf, optionOf, type TriedChange } from './change.ts'
import { defaultValues } from './changes.ts'
import { describeMove } from './effects.ts'
import { readingGain } from './gain.ts'
import { deadlineRemedies, newSettingRemedies, upgradeRemedies } from './resultRemedies.ts'
import { adviceForRequirements } from './searchedAdvice.ts'
import { describeSideEffects } from './sideEffects.ts'
import { failingSooner } from './soonerError.ts'

/** An option that runs confirm. `move` is that of the measure that it was tried for. */
type Confirmed = Fixed<TriedChange> & { readonly remedy: Remedy; readonly move: Move; readonly verified?: string }

const MAX_ENTRIES = 3
/** The cases in which a change is compared. */
const CASES = 12
/** If only some runs have the problem, it takes more cases to see what helps them. */
const MORE_CASES = 36
/** A shorter wait needs no advice, nor does one that is small next to another, or a smaller count. */
const LONG_WAIT_MS = 1500
const LARGE_COUNT = 100
/** A fault can leave a few of a problem that a remedy is meant to avoid. From this many on, removing the rest is a gain. */
const REPEATED_COUNT = 5

/** What to set for a variant of a run, the best first. `answer` is what the tests say about that variant. */
export function* adviceFor(run: Run, variant: number, answer: VariantAnswer): Experiment<Advice[]> {
  const scenario = withOnlyVariant(run.scenario, variant)
  const required = yield* adviceForRequirements(run.model, scenario, run.scenario.requirements ?? [])
  const entries = required.length > 0 ? required : yield* adviceForProblems(run, variant, answer)
  return entries.map((advice) => {
    const notes = [advice.note, describeSideEffects(scenario, advice)]
    return { ...advice, note: notes.filter(Boolean).join(' ') || undefined }
  })
}

/** Returns the confirmed remedies for the problems of a variant, the best first. */
function* adviceForProblems(run: Run, variant: number, answer: VariantAnswer): Experiment<Advice[]> {
  const { model } = run
  const scenario = withOnlyVariant(run.scenario, variant)
  const hidden = answer.sometimes?.isShown ? undefined : answer.sometimes
  const own = yield* Baseline.of(model, scenario, hidden ? MORE_CASES : CASES, hidden?.example)
  const listed = remediesFor(model, scenario, answer.explanations)
  const [fitted, upgrades] = [deadlineRemedies(own, answer), upgradeRemedies(run, variant)]
  const problems = Object.keys(answer.explanations)
  const [stated] = problems
  const main = hidden && !isBad(own.runs[0]?.readings[stated]) ? hidden.id : stated
  const searches = [avoiding, reducing]
  let confirmed = yield* confirm(own, listed, searches)
  confirmed = yield* confirm(own, [...upgrades, ...fitted], searches, confirmed)
  // Nobody upgrades for a problem that a setting of the present release solves.
  const newer = confirmed.every(isDrastic) ? newSettingRemedies(model, scenario, problems) : []
  confirmed = yield* confirm(own, newer, searches, confirmed)
  const canSucceed = confirmed.some(({ move }) => move.is.value === 0 || endingOf(move.is) < endingOf(move.was))
  if (!canSucceed) confirmed = yield* confirm(own, [...listed, ...newer], [endingSooner(main)], confirmed)
  const found = confirmed.filter((change) => listed.includes(change.remedy) || !preventsRecovery(change))
  const cause = answer.explanations[main]?.cause.inputs[0]
  const remedies = [...listed, ...fitted, ...upgrades, ...newer]
  const placeOf = (change: Confirmed): number => {
    const {
      remedy,
      verified,
      settings: [{ id, input }],
    } = change
    // An unusual value or an upgrade goes before a usual setting only with a clearly better result.
    if (!listed.includes(remedy) && found.every((other) => other === change || endsBetter(change, other, main)))
      return -1
    // Without a fault, a longer limit would only hide the user's value that makes a healthy system fail.
    const isOwnCause = id === cause && defaultValues(scenario, input).length > 0
    if (isOwnCause && verified !== undefined && faultsOf(scenario).length === 0) return -1
    // A change of the design removes the root cause, so it need not work in every run.
    const isSure = verified !== undefined || ownerOf(scenario, id) === 'design'
    return isSure ? remedies.indexOf(remedy) : remedies.length + Number(id !== cause)
  }
  if (found.length === 0) return []
  const sorted = found.toSorted((a, b) => placeOf(a) - placeOf(b))
  const [shown] = own.runs
  const basis = basisOf(run, variant, own)
  const results = yield sorted.map(({ scenario: changed }) => basis.trialWith(changed))
  const rated = sorted.map((tried, n) => {
    const [before, after] = [basis.readings, results[n].measured?.readings ?? {}]
    // An entry starts from the figure in the table.
    const asShown = (move: Move): Move => {
      const inTable = run.readings[variant][move.id]
      // Only the shown run is checked for a wait that never ends.
      const neverEnds = inTable?.isEndless && move.measure.unit === 'ms' && before[move.id]?.atLeast
      const [was, is] = [neverEnds ? inTable : before[move.id], after[move.id]]
      const isGain = move.where === shown.where && !move.isWorse && readingGain(move.measure, was, is) > 0
      return was && is && isGain ? { ...move, was, is } : move
    }
    const each = { ...tried, move: asShown(tried.move), moves: tried.moves.map(asShown) }
    const { until } = each.move === tried.move ? shown : basis
    const advice = {
      ...adviceOf(own, each, main, until),
      example: each.move.id === hidden?.id ? hidden.example : undefined,
    }
    const overall = each.moves.find(({ id }) => id === stated)
    // A lucky run can take longer with a change that shortens the others. It is then compared with one of those.
    const usual = overall && !overall.isWorse ? overall.was : before[stated]
    const pairs = [{ was: usual, is: after[stated] }, ...(overall ? [overall] : [])]
    const lengthens = pairs.some(({ was, is }) => was && is && isLongerWait(labOf(scenario).measures[stated], was, is))
    const avoidsDisruption = each.moves.some(
      ({ id, measure, isWorse }) => measure.isDisruption && !isWorse && readingGain(measure, before[id], after[id]) > 0,
    )
    return { advice, lengthens, avoidsDisruption, result: advice.result, ...ratingOf(each, main) }
  })
  return orderByGain(rated).map(({ advice }) => advice)
}

/** Whether a wait no longer ends with a change, under any of the faults that its costs are measured with. */
const preventsRecovery = ({ costs }: Confirmed): boolean =>
  costs.some(({ moves }) => moves.some(({ was, is }) => is.atLeast && !was.atLeast))

/** Whether the worst case of a measure is clearly better with a change than with another. */
function endsBetter(change: Confirmed, other: Confirmed, id: string): boolean {
  const [is, was] = [change, other].map(({ moves }) => moves.find((move) => move.id === id)?.after.at(-1))
  const measure = labOf(change.scenario).measures[id]
  return is !== undefined && was !== undefined && compareReadings(measure, was, is, thresholds.otherCase) === 'better'
}

/** The readings that the entries start from, the length of their run in ms, and the same run with a change. */
type Basis = Pick<Measurement, 'readings' | 'until'> & { trialWith(changed: Scenario): Trial }

/** The first trial can differ from the table: it can be reduced, or end at another time if it never settles. */
function basisOf(run: Run, variant: number, { cases, runs: [first] }: Baseline): Basis {
  const { model, scenario } = cases
  const isExact = !run.traces[variant].reduction && model.reductionOf?.(scenario) !== undefined
  const asShown = (changed: Scenario): Scenario => (isExact ? withDetail(changed, 'exact') : changed)
  const [readings, until] = [run.readings[variant], run.until]
  if (!first.isSettled && scenario.until === 'auto' && until > first.until)
    return { readings, until, trialWith: (changed) => cases.trialOf(first.where, { ...asShown(changed), until }) }
  return isExact && isOutcomeKnown(run, variant)
    ? { ...first, readings, trialWith: (changed) => cases.trialOf(first.where, asShown(changed)) }
    : { ...first, trialWith: (changed) => cases.trialOf(first.where, changed) }
}

const isLongerWait = (measure: Measure, was: Reading, is: Reading): boolean =>
  measure.unit === 'ms' &&
  measure.better === 'less' &&
  is.value >= NOTICED_MS &&
  compareReadings(measure, was, is, thresholds.sameCase) === 'worse'

/** `main` is the id of the headline's measure. */
function ratingOf(confirmed: Confirmed, main: string): Omit<RatedChange, 'lengthens' | 'avoidsDisruption' | 'result'> {
  const { settings, moves } = confirmed
  const gainsOf = (some: readonly Move[]): RatedChange['statedGains'] =>
    Object.fromEntries(some.map(({ id, measure, was, is }) => [id, readingGain(measure, was, is)]))
  const saved = moves.filter(({ measure, isWorse }) => measure.isLoss && !isWorse)
  return {
    settings,
    gain: gainsOf(moves)[main] ?? 0,
    statedGains: gainsOf(statedMovesOf(confirmed, main)),
    saves: saved.some(({ is }) => is.value === 0) ? 'all' : saved.length > 0 ? 'some' : 'none',
    isDrastic: isDrastic(confirmed),
  }
}

/** Whether a change affects the whole host, or gives up a guarantee. */
const isDrastic = ({ scenario, settings, remedy }: Confirmed): boolean =>
  remedy.givesUp !== undefined || settings.some(({ id }) => ownerOf(scenario, id) === 'host')

/** Finds the first option of a remedy that helps in a certain way. */
type RemedySearch = (own: Baseline, remedy: Remedy, optionsOf: () => TriedChange[]) => Experiment<Confirmed | undefined>

/** Returns the search for a change that reports a failure sooner. `main` is the id of the headline's measure. */
const endingSooner = (main: string): RemedySearch =>
  function* (own, remedy, optionsOf) {
    const fixed = yield* failingSooner(own, remedy, optionsOf, main)
    return fixed && { ...fixed, remedy }
  }

/** The `known` changes, and those of the remedies that runs confirm. The searches run in their order. */
function* confirm(
  own: Baseline,
  remedies: readonly Remedy[],
  searches: readonly RemedySearch[],
  known: readonly Confirmed[] = [],
): Experiment<Confirmed[]> {
  const found = [...known]
  const inputs = variableInputsOf(own.cases.scenario)
  // A known change that only reduces a problem leaves room for another value that avoids it.
  const isFinal = (change: Confirmed): boolean =>
    change.verified !== undefined || change.remedy.isDesign === true || !known.includes(change)
  const isNew = ({ settings: [step] }: TriedChange): boolean =>
    found
      .filter(isFinal)
      .every(({ settings }) =>
        settings.every(
          (other) => other.id !== step.id || (step.id !== releaseInput.id && isRaised(other) !== isRaised(step)),
        ),
      )
  for (const search of searches)
    for (const remedy of remedies.toSorted(
      (a, b) => Number(a.isLastResort ?? false) - Number(b.isLastResort ?? false),
    )) {
      // Other changes cannot be judged while records are lost.
      if (found.some((each) => each.remedy.mayFail)) return found
      const options = (): TriedChange[] =>
        remedy.options
          .flatMap((values) => optionOf(own.cases.scenario, own.cases.model, inputs, values) ?? [])
          .filter(isNew)
      const next = found.length < (remedy.isLastResort ? 1 : MAX_ENTRIES) && (yield* search(own, remedy, options))
      if (next) found.push(next)
    }
  return found
}

/** The inputs that get the margin, and their names in a sentence. */
const withRoom = [
  [/^fault\.\d+\.(length|downtime)$/, 'faults'],
  [/^timePerRecord$/, 'batches'],
  [/^service$/, 'responses'],
  [/^startupTime$/, undefined],
] as const

/** The inputs that the margin changes, with their longer values. */
const longerInputsOf = (scenario: Scenario): { input: Input; to: number; name: string | undefined }[] =>
  inputsOf(scenario).flatMap((input) => {
    const kind = withRoom.find(([ids]) => ids.test(input.id))
    const from = kind && input.get(scenario, 0)
    if (!kind || typeof from !== 'number') return []
    const to = Number.isInteger(from) ? Math.round(MARGIN * from) : toSignificant(MARGIN * from)
    return to > from ? { input, to, name: kind[1] } : []
  })

/** The scenario with longer faults, batches, responses and restarts. */
const withMargin = (scenario: Scenario): Scenario =>
  longerInputsOf(scenario).reduce((after, { input, to }) => input.set(after, [0], to), scenario)

function describeVerification(scenario: Scenario): string {
  if (labOf(scenario).steps) return 'Verified with these steps.'
  const names = [...new Set(longerInputsOf(scenario).flatMap(({ name }) => name ?? []))]
  return `Verified also with ${names.length > 0 ? `${formatList(names)} that are 25% longer` : 'other timings'}.`
}

/** A wait need not follow the length of a fault, so a longer timeout needs the margin itself too. */
function marginScenariosOf({ scenario, settings: [step] }: TriedChange): Scenario[] {
  const { input, to } = step
  const isLonger = input.bounds?.unit === 'ms' && isRaised(step)
  return [withMargin(scenario), ...(isLonger ? [input.set(scenario, [0], Math.round(Number(to) / MARGIN))] : [])]
}

/** The first option with which a problem is gone: with the margin, and in all cases that `verify` runs. */
function* avoiding(own: Baseline, remedy: Remedy, optionsOf: () => TriedChange[]): Experiment<Confirmed | undefined> {
  const { model, scenario } = own.cases
  const { measures } = labOf(scenario)
  const isRepeated = (reading: Reading | undefined): boolean =>
    remedy.avoidsOrdinary === true && (reading?.value ?? 0) >= REPEATED_COUNT
  const occurs = (id: string, reading: Reading | undefined): boolean =>
    id in measures &&
    (measures[id].unit === 'ms' ? endingOf(reading) > 0 : isProblem(measures[id], reading) || isRepeated(reading))
  const isPassing = (id: string, { readings, isSettled }: Measurement): boolean =>
    measures[id].isHarmless === true &&
    isSettled &&
    faultsOf(scenario).length > 0 &&
    (readings[id]?.value ?? 0) < REPEATED_COUNT
  const [problem] = (remedy.avoids ?? []).flatMap((id) =>
    own.runs.flatMap((run) => (occurs(id, run.readings[id]) && !isPassing(id, run) ? { id, where: run.where } : [])),
  )
  if (!problem) return undefined
  const requirements = [absenceOf(scenario, problem.id)]
  function* screens(option: TriedChange): Experiment<boolean> {
    const [{ measured }] = yield [own.cases.trialOf(problem.where, withMargin(option.scenario))]
    // A record that is still pending has not failed yet.
    const succeeds = remedy.mayFail || Object.values(measured?.readings ?? {}).every((each) => endingOf(each) === 0)
    return succeeds && holds(requirements[0], measured?.readings[problem.id])
  }
  function* confirms(option: TriedChange): Experiment<boolean> {
    for (const each of marginScenariosOf(option))
      if (!(yield* passes(model, each, requirements, 2 * CASES))) return false
    return yield* passes(model, option.scenario, requirements, own.isLarge ? 2 * CASES : 'full')
  }
  const options = optionsOf()
  // If the largest change does not help, the others are not tried.
  if (options.length > 2 && !remedy.mayFail && !(yield* screens(options[options.length - 1]))) return undefined
  const fixed = yield* firstFix(own, options, { ...goalOf(remedy), screens, confirms })
  const move = fixed?.moves.find(({ id }) => id === problem.id)
  return fixed && move && { ...fixed, remedy, move, verified: describeVerification(scenario) }
}

function helpsWorstCase({ measure, before, after }: Move): boolean {
  const [was, is] = [before[before.length - 1], after[after.length - 1]]
  return endingOf(is) === 0 && compareReadings(measure, was, is, thresholds.sameCase) === 'better'
}

/** The median falls to a third, and the worst case stays about as it is. */
function helpsMostCases({ measure, before, after }: Move): boolean {
  const [middle, last] = [before.length >> 1, before.length - 1]
  const isNoWorse = compareReadings(measure, before[last], after[last], thresholds.sameCase) !== 'worse'
  return isNoWorse && endingOf(after[middle]) === 0 && 3 * after[middle].value < before[middle].value
}

/** The first option that makes a long wait or a problem clearly smaller. A wait that only fails sooner does not count. */
function* reducing(own: Baseline, remedy: Remedy, optionsOf: () => TriedChange[]): Experiment<Confirmed | undefined> {
  const { model, scenario } = own.cases
  const { measures } = labOf(scenario)
  const largest = (id: string): number =>
    Math.max(0, ...own.runs.map(({ readings }) => (readings[id]?.isPartial ? 0 : (readings[id]?.value ?? 0))))
  const waits = Object.keys(measures).filter((id) => measures[id].unit === 'ms')
  const longWait = Math.max(LONG_WAIT_MS, ...waits.map((id) => largest(id) / 4))
  const ids =
    remedy.reduces?.filter(
      (id) =>
        largest(id) >= (waits.includes(id) ? longWait : remedy.avoids?.includes(id) ? REPEATED_COUNT : LARGE_COUNT),
    ) ?? []
  if (ids.length === 0) return undefined
  const gainIn = (moves: readonly Move[] = []): Move | undefined =>
    moves.find((move) => ids.includes(move.id) && !move.isWorse && (helpsWorstCase(move) || helpsMostCases(move)))
  const fixed = yield* firstFix(own, optionsOf(), {
    ...goalOf(remedy),
    *screens(option) {
      return gainIn(yield* own.compare(option.scenario)) !== undefined
    },
    *confirms(option, moves) {
      if (moves.some(({ id, isWorse, is }) => isWorse && waits.includes(id) && is.value >= longWait)) return false
      const where = gainIn(moves)?.where
      const example = where === own.runs[0].where ? undefined : where
      const longer = yield* Baseline.of(model, withMargin(scenario), own.isLarge ? 1 : CASES / 2, example)
      // A problem that depends on the timing can be absent from these runs.
      const occurs = ids.some((id) => longer.runs.some(({ readings }) => 2 * (readings[id]?.value ?? 0) >= largest(id)))
      return !occurs || gainIn(yield* longer.compare(withMargin(option.scenario))) !== undefined
    },
  })
  const move = gainIn(fixed?.moves)
  return fixed && move && { ...fixed, remedy, move }
}

/** The 1 or 2 effects that an entry states. `main` is the id of the headline's measure. */
function statedMovesOf({ scenario, move, moves }: Confirmed, main: string): Move[] {
  // "Pending: 1 → 0" would hide that the record now fails.
  if (move.is.fails) return [move]
  const { measures } = labOf(scenario)
  const gains = moves.filter(
    ({ id, isWorse, was, is }) =>
      id !== move.id &&
      !isWorse &&
      isProblem(measures[id], was) &&
      (id === main || was.fails || 2 * is.value < was.value),
  )
  const second = gains.find(({ id }) => id === main) ?? gains.find(({ id }) => measures[id].place)
  return second?.where !== move.where ? [move] : second.id === main ? [second, move] : [move, second]
}

/** `until` is the length in ms of the run that the effects start from. */
function adviceOf(own: Baseline, confirmed: Confirmed, main: string, until: number): Advice {
  const { scenario, remedy, move, verified } = confirmed
  const { measures } = labOf(scenario)
  const shown = statedMovesOf(confirmed, main)
  const [first] = own.runs
  // A count that keeps growing differs from the table's if the runs differ in length.
  const isOpen = !first.isSettled && until !== scenario.until && shown.some(({ id }) => measures[id].unit === 'count')
  const scope = move.where !== first.where ? ' in such a run' : isOpen ? ` in a run of ${formatRunLength(until)}` : ''
  const isPartial = !verified && endingOf(move.is) === 0 && !helpsWorstCase(move)
  return {
    ...changeOf(confirmed),
    measure: move.id,
    requirement: formatRequirement(usualRequirementOf(scenario, move.id, move.after[move.after.length - 1].value)),
    result: shown.map((each) => describeMove(scenario, each)).join(', ') + scope,
    shortResult: describeMove(scenario, shown[0]) + scope,
    note: isPartial ? 'It helps in most runs, but not in the worst.' : noteOf(remedy, scenario),
    ...(verified && { verified }),
  }
}
