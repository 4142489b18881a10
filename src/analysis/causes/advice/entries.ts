// Turns confirmed changes into the entries of "What to set", and rates each so that they can be ordered.
//
// An entry states an effect, such as "Failed: 801 → 0". The 801 should be the figure that the user sees in the table. The
// trials that confirmed the change can have another figure, because they can be reduced to a smaller system, or end at
// another time. So each change is run once more, in the same way as the run on the screen.
//
// A move says how one measure differs with a change: it `was` 801 and `is` 0, in the seed and fault time `where`.

import type { Measure, Reading, Readings } from '../../../base/core/measure.ts'
import type { Experiment, Trial } from '../../../base/runs/trial.ts'
import { withDetail } from '../../../base/scenario/detail.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { Advice, Sometimes } from '../../results/analysis.ts'
import { compareReadings, rankEnding, thresholds } from '../../results/compare.ts'
import { isProblem } from '../../results/measures.ts'
import { formatRunLength, isOutcomeKnown } from '../../results/notes/runLength.ts'
import type { Run } from '../../results/run.ts'
import type { Baseline, Move } from '../../trials/compare.ts'
import { NOTICED_MS } from '../../trials/fix.ts'
import { formatRequirement, usualRequirementOf } from '../../trials/requirement.ts'
import type { RatedChange } from '../adviceOrder.ts'
import { describeTriedChange, writeRemedyNote } from '../change.ts'
import { describeMove } from '../effects.ts'
import { readingGain } from '../gain.ts'
import { type ConfirmedChange, isDrastic } from './confirm.ts'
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
  const results = yield changes.map((change) => start.repeatWith(change.scenario))
  return changes.map((change, index) => buildEntry(change, start, results[index].measured?.readings ?? {}, context))
}

function chooseStartingRun({ run, variant, baseline }: EntryContext): StartingRun {
  const { model, scenario } = baseline.cases
  const [firstTrial] = baseline.runs
  const tableReadings = run.readings[variant]
  const toTrial = (changed: Scenario): Trial => baseline.cases.trialOf(firstTrial.where, changed)
  const isOnlyTrialReduced = !run.traces[variant].reduction && model.reductionOf?.(scenario) !== undefined
  const withShownDetail = (changed: Scenario): Scenario => (isOnlyTrialReduced ? withDetail(changed, 'exact') : changed)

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

/** `after` has the readings of the starting run with the change. */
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

/** Returns a gain in the run on the screen with the figures of the starting run. Any other move is returned as it is. */
function withFiguresOfTable(move: Move, before: Readings, after: Readings, context: EntryContext): Move {
  const { run, variant, baseline } = context
  if (move.isWorse || move.where !== baseline.runs[0].where) return move
  // Only the run on the screen is checked for a wait that never ends.
  const inTable = run.readings[variant][move.id]
  const neverEnds = inTable?.isEndless && move.measure.unit === 'ms' && before[move.id]?.atLeast
  const was = neverEnds ? inTable : before[move.id]
  const is = after[move.id]
  if (!was || !is) return move
  return readingGain(move.measure, was, is) > 0 ? { ...move, was, is } : move
}

/** `lengthMs` is the length of the run that the effects start from. */
function writeAdvice(change: ConfirmedChange, lengthMs: number, context: EntryContext): Advice {
  const { scenario, remedy, move, verified } = change
  const statedMoves = chooseStatedMoves(change, context.mainMeasure)
  const effects = statedMoves.map((stated) => describeMove(scenario, stated))
  const scope = describeScope(change, statedMoves, lengthMs, context.baseline)
  const worstAfter = move.after[move.after.length - 1]
  const missesWorstCase = !verified && rankEnding(move.is) === 0 && !helpsWorstCase(move)
  const advice: Advice = {
    ...describeTriedChange(change),
    measure: move.id,
    requirement: formatRequirement(usualRequirementOf(scenario, move.id, worstAfter.value)),
    result: effects.join(', ') + scope,
    shortResult: effects[0] + scope,
    note: missesWorstCase ? 'It helps in most runs, but not in the worst.' : writeRemedyNote(remedy, scenario),
  }
  return verified ? { ...advice, verified } : advice
}

/** Returns the words that follow the effects if those can differ from the table, or else an empty string. */
function describeScope(
  change: ConfirmedChange,
  statedMoves: readonly Move[],
  lengthMs: number,
  baseline: Baseline,
): string {
  const [firstTrial] = baseline.runs
  if (change.move.where !== firstTrial.where) return ' in such a run'
  // A count that keeps growing differs from the table's if the runs differ in length.
  const { measures } = labOf(change.scenario)
  const statesCount = statedMoves.some(({ id }) => measures[id].unit === 'count')
  const dependsOnLength = statesCount && !firstTrial.isSettled && lengthMs !== change.scenario.until
  return dependsOnLength ? ` in a run of ${formatRunLength(lengthMs)}` : ''
}

/** Returns the one or two effects that an entry states. The headline's measure comes first. */
function chooseStatedMoves({ scenario, move, moves }: ConfirmedChange, mainMeasure: string): Move[] {
  // "Pending: 1 → 0" would hide that the record now fails.
  if (move.is.fails) return [move]
  const { measures } = labOf(scenario)
  const otherGains = moves.filter(({ id, isWorse, was }) => id !== move.id && !isWorse && isProblem(measures[id], was))

  const mainGain = otherGains.find(({ id }) => id === mainMeasure)
  const isLarge = ({ was, is }: Move): boolean => was.fails || 2 * is.value < was.value
  // A measure with a `place` is always in the table.
  const second = mainGain ?? otherGains.find((gain) => isLarge(gain) && measures[gain.id].place)
  if (!second || second.where !== move.where) return [move]
  return second === mainGain ? [second, move] : [move, second]
}

function listGains(moves: readonly Move[]): RatedChange['statedGains'] {
  return Object.fromEntries(moves.map(({ id, measure, was, is }) => [id, readingGain(measure, was, is)]))
}

function rateSavedRecords({ moves }: ConfirmedChange): RatedChange['saves'] {
  const smallerLosses = moves.filter(({ measure, isWorse }) => measure.isLoss && !isWorse)
  if (smallerLosses.length === 0) return 'none'
  return smallerLosses.some(({ is }) => is.value === 0) ? 'all' : 'some'
}

/** Returns whether a change makes a wait longer, in the run on the screen or over all seeds and fault times. */
function lengthensWait(change: ConfirmedChange, measureId: string, before: Readings, after: Readings): boolean {
  const measure = labOf(change.scenario).measures[measureId]
  const overall = change.moves.find(({ id }) => id === measureId)
  // A lucky run can take longer with a change that shortens the others. It is then compared with one of those.
  const usualBefore = overall && !overall.isWorse ? overall.was : before[measureId]
  return isLongerWait(measure, usualBefore, after[measureId]) || isLongerWait(measure, overall?.was, overall?.is)
}

function isLongerWait(measure: Measure, was: Reading | undefined, is: Reading | undefined): boolean {
  if (!was || !is) return false
  const isWait = measure.unit === 'ms' && measure.better === 'less'
  return isWait && is.value >= NOTICED_MS && compareReadings(measure, was, is, thresholds.sameCase) === 'worse'
}
