// Turns confirmed changes into the entries of "What to set", and rates each so that they can be ordered.
//
// An entry states an effect, such as "7.6 s instead of 10 s". The 10 s should be the figure in the user's table. The
// trials that confirmed the change can have another figure, because they can be reduced to a smaller system, or end at
// another time. So each change is run once more, in the same way as the run on the screen.
//
// Three kinds of runs occur here. The shown run is the one on the screen, whose readings are in the table. The baseline
// has one trial of the unchanged variant for each case, that is, for each seed and fault time. The starting run gives
// the figure before the arrow, and is either the shown run or the first trial of the baseline.
//
// A gain is the fraction by which a measure improves.

import type { Measure, Reading, Readings } from '../../../base/core/measure.ts'
import type { Experiment, Trial } from '../../../base/runs/trial.ts'
import { withDetail } from '../../../base/scenario/detail.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { describeBenefit } from '../../causes/effects.ts'
import { readingGain } from '../../causes/gain.ts'
import type { Advice, Sometimes } from '../../results/analysis.ts'
import { compareReadings, rankEnding, thresholds } from '../../results/compare.ts'
import { isProblem } from '../../results/measures.ts'
import { formatRunLength, isOutcomeKnown } from '../../results/notes/runLength.ts'
import type { Run } from '../../results/run.ts'
import type { Baseline, Move } from '../../trials/compare.ts'
import { NOTICED_MS } from '../../trials/fix.ts'
import { formatRequirement, usualRequirementOf } from '../../trials/requirement.ts'
import { describeTriedChange } from '../changeWords.ts'
import { writeRemedyNote } from '../remedies/triedChange.ts'
import { type ConfirmedChange, isDrastic } from './confirm.ts'
import type { RatedChange } from './order.ts'
import { helpsWorstCase } from './reduce.ts'

type EntryContext = {
  readonly run: Run
  readonly variant: number
  /** The trials of the variant without a change. The first has the seed and the fault time of the run on the screen. */
  readonly baseline: Baseline
  /** The id of the headline's measure. */
  readonly mainMeasure: string
  /** The id of the first measure that has an explanation. It is the headline's, unless only other runs have a problem. */
  readonly firstMeasure: string
  /** A problem that only other runs have. */
  readonly hiddenProblem: Sometimes | undefined
}

/** The run that the entries start from. */
type StartingRun = {
  readonly readings: Readings
  readonly lengthMs: number
  /** Returns the trial that repeats this run with a change. */
  repeatWith(changed: Scenario): Trial
}

type RatedEntry = RatedChange & { readonly advice: Advice }

/** Returns an entry for each change, in the same order. */
export function* buildEntries(changes: readonly ConfirmedChange[], context: EntryContext): Experiment<RatedEntry[]> {
  const start = chooseStartingRun(context)
  // Yielding a list of trials runs them, and gives their results in the same order.
  const results = yield changes.map((change) => start.repeatWith(change.scenario))
  return changes.map((change, index) => buildEntry(change, start, results[index].measured?.readings ?? {}, context))
}

/** Returns the shown run if the first trial is no good copy of it, and otherwise that trial. */
function chooseStartingRun({ run, variant, baseline }: EntryContext): StartingRun {
  const { model, scenario } = baseline.cases
  const [firstTrial] = baseline.runs
  const tableReadings = run.readings[variant]
  const toTrial = (changed: Scenario): Trial => baseline.cases.trialOf(firstTrial.where, changed)
  // Trials simulate a large system in a reduced form. If the shown run is exact, its repetition must be exact too.
  const isOnlyTrialReduced = !run.traces[variant].reduction && model.reductionOf?.(scenario) !== undefined
  const withShownDetail = (changed: Scenario): Scenario => (isOnlyTrialReduced ? withDetail(changed, 'exact') : changed)

  // The trial was stopped while its figures were still changing, and the shown run went on for longer.
  const endsBeforeShownRun = !firstTrial.isSettled && scenario.until === 'auto' && run.until > firstTrial.until
  if (endsBeforeShownRun) {
    const repeatWith = (changed: Scenario): Trial => toTrial({ ...withShownDetail(changed), until: run.until })
    return { readings: tableReadings, lengthMs: run.until, repeatWith }
  }
  if (isOnlyTrialReduced && isOutcomeKnown(run, variant)) {
    const repeatWith = (changed: Scenario): Trial => toTrial(withShownDetail(changed))
    return { readings: tableReadings, lengthMs: firstTrial.until, repeatWith }
  }
  return { readings: firstTrial.readings, lengthMs: firstTrial.until, repeatWith: toTrial }
}

/**
 * Returns the entry for a change, with the ratings that order it. `after` has the readings of the starting run with the
 * change.
 */
function buildEntry(
  confirmed: ConfirmedChange,
  start: StartingRun,
  after: Readings,
  context: EntryContext,
): RatedEntry {
  const { baseline, mainMeasure, firstMeasure, hiddenProblem } = context
  const before = start.readings
  const restate = (move: Move): Move => withFiguresOfTable(move, before, after, context)
  const change = { ...confirmed, move: restate(confirmed.move), moves: confirmed.moves.map(restate) }
  // `restate` returns the same object if it keeps the figures of the trials.
  const isRestated = change.move !== confirmed.move
  const lengthMs = isRestated ? start.lengthMs : baseline.runs[0].until

  const example = change.move.id === hiddenProblem?.id ? hiddenProblem.example : undefined
  const advice: Advice = { ...writeAdvice(change, lengthMs, context), example }
  return {
    advice,
    settings: change.settings,
    gain: listGains(change.moves)[mainMeasure] ?? 0,
    statedGains: listGains(chooseStatedMoves(change, mainMeasure)),
    result: advice.result,
    saves: rateSavedRecords(change),
    lengthens: lengthensWait(change, firstMeasure, before, after),
    avoidsDisruption: change.moves.some(
      ({ id, measure, isWorse }) => measure.isDisruption && !isWorse && readingGain(measure, before[id], after[id]) > 0,
    ),
    isDrastic: isDrastic(change),
  }
}

/**
 * Returns a move with the figures of the starting run, if it is an improvement in the case of the shown run and those
 * figures show it too. Any other move is returned as it is.
 */
function withFiguresOfTable(move: Move, before: Readings, after: Readings, context: EntryContext): Move {
  const { run, variant, baseline } = context
  if (move.isWorse || move.where !== baseline.runs[0].where) return move
  // A trial only knows that a wait was still going on at its end (`atLeast`). Only the shown run is checked for a wait
  // that never ends (`isEndless`), so its reading is used for such a wait.
  const inTable = run.readings[variant][move.id]
  const neverEnds = inTable?.isEndless && move.measure.unit === 'ms' && before[move.id]?.atLeast
  const was = neverEnds ? inTable : before[move.id]
  const is = after[move.id]
  if (!was || !is) return move
  return readingGain(move.measure, was, is) > 0 ? { ...move, was, is } : move
}

/** Returns the texts of an entry. `lengthMs` is the length of the run that the effects start from. */
function writeAdvice(change: ConfirmedChange, lengthMs: number, context: EntryContext): Advice {
  const { scenario, remedy, move, verified } = change
  const statedMoves = chooseStatedMoves(change, context.mainMeasure)
  const scope = describeScope(change, statedMoves, lengthMs, context.baseline)
  // `move.after` has the readings of all cases with the change, from the smallest to the largest.
  const worstAfter = move.after[move.after.length - 1]
  // A `verified` change removes the problem in all cases. An ending of rank 0 means that the example succeeds.
  const missesWorstCase = !verified && rankEnding(move.is) === 0 && !helpsWorstCase(move)
  const advice: Advice = {
    ...describeTriedChange(change),
    measure: move.id,
    requirement: formatRequirement(usualRequirementOf(scenario, move.id, worstAfter.value)),
    result: describeBenefit(scenario, statedMoves, scope),
    shortResult: describeBenefit(scenario, statedMoves.slice(0, 1), scope),
    note: missesWorstCase
      ? 'This change helps in most runs, but not in the worst run.'
      : writeRemedyNote(remedy, scenario),
  }
  return verified ? { ...advice, verified } : advice
}

/** Returns the words that say in which run the effects occur, if they can differ from the table, or else an empty string. */
function describeScope(
  change: ConfirmedChange,
  statedMoves: readonly Move[],
  lengthMs: number,
  baseline: Baseline,
): string {
  const [firstTrial] = baseline.runs
  if (change.move.where !== firstTrial.where) return 'in such a run'
  // A count that keeps growing differs from the table's if the runs differ in length.
  const { measures } = labOf(change.scenario)
  const statesCount = statedMoves.some(({ id }) => measures[id].unit === 'count')
  const dependsOnLength = statesCount && !firstTrial.isSettled && lengthMs !== change.scenario.until
  return dependsOnLength ? `in a run of ${formatRunLength(lengthMs)}` : ''
}

/** Returns the one or two effects that an entry states. The headline's measure comes first. */
function chooseStatedMoves({ scenario, move, moves }: ConfirmedChange, mainMeasure: string): Move[] {
  // If the wait now ends in an error, that is the only effect to state. "Pending: 1 → 0" would hide that the record
  // fails.
  if (move.is.fails) return [move]
  const { measures } = labOf(scenario)
  const otherGains = moves.filter(({ id, isWorse, was }) => id !== move.id && !isWorse && isProblem(measures[id], was))

  const mainGain = otherGains.find(({ id }) => id === mainMeasure)
  const isLarge = ({ was, is }: Move): boolean => was.fails || 2 * is.value < was.value
  // The second effect is that on the headline's measure, or else a large one on a measure that the table always shows.
  // Such a measure has a `place`.
  const second = mainGain ?? otherGains.find((gain) => isLarge(gain) && measures[gain.id].place)
  // Both figures must come from the same case.
  if (!second || second.where !== move.where) return [move]
  return second === mainGain ? [second, move] : [move, second]
}

function listGains(moves: readonly Move[]): RatedChange['statedGains'] {
  return Object.fromEntries(moves.map(({ id, measure, was, is }) => [id, readingGain(measure, was, is)]))
}

/** Returns how many of the failed or lost records a change saves. `isLoss` marks the measures that count those. */
function rateSavedRecords({ moves }: ConfirmedChange): RatedChange['saves'] {
  const smallerLosses = moves.filter(({ measure, isWorse }) => measure.isLoss && !isWorse)
  if (smallerLosses.length === 0) return 'none'
  return smallerLosses.some(({ is }) => is.value === 0) ? 'all' : 'some'
}

/** Returns whether a change makes a wait longer, in the run on the screen or over all seeds and fault times. */
function lengthensWait(change: ConfirmedChange, measureId: string, before: Readings, after: Readings): boolean {
  const measure = labOf(change.scenario).measures[measureId]
  const overall = change.moves.find(({ id }) => id === measureId)
  // The shown run can be lucky, so that it takes longer with a change that shortens the wait in the other cases. If the
  // change is an improvement overall, the new wait is therefore compared with the old wait of the move's example.
  const usualBefore = overall && !overall.isWorse ? overall.was : before[measureId]
  return isLongerWait(measure, usualBefore, after[measureId]) || isLongerWait(measure, overall?.was, overall?.is)
}

function isLongerWait(measure: Measure, was: Reading | undefined, is: Reading | undefined): boolean {
  if (!was || !is) return false
  const isWait = measure.unit === 'ms' && measure.better === 'less'
  return isWait && is.value >= NOTICED_MS && compareReadings(measure, was, is, thresholds.sameCase) === 'worse'
}
