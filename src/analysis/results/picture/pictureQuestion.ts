// Chooses the "question" of a picture, which is the measure and the timers that it is about, and keeps it over edits.
//
// People learn from what an edit changes, so an edit must not change the subject. For example, a rolling restart has
// 12 rebalances. With a shorter session, consumers also time out, which is more serious. The picture still counts the
// rebalances. A preset declares its question. Any other scenario gets one from its first run that has a problem, and
// until then its question is provisional. After that, the measure changes only if the table marks a more serious outcome,
// or if an edit changes the faults or the differences (comparisonQuestion.ts).

import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import { timerWithKey } from '../../../base/core/timers.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { View } from '../../../base/scenario/declared/view.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import { findOwnComparison } from '../comparison/ownComparison.ts'
import { writtenExplanationOf } from '../explanations/written.ts'
import { askAbout, chooseMainMeasure, comparedOf } from '../mainMeasure.ts'
import { isBad } from '../measures.ts'
import { type Run, waitsIn } from '../run.ts'
import { collectCauseEvents, findKeyEvent } from '../view.ts'
import { measuredPartsOf } from '../waits/measuredParts.ts'
import { sumPartsByEnd } from '../waits/waitEnds.ts'
import { MAX_TRACED_EVENTS } from './involvement.ts'
import { canAsk, findPresetQuestion, hasAnyProblem, hasSameLabAndWorkload } from './presetQuestion.ts'
import { chooseQuestionTimers, MAX_QUESTION_TIMERS } from './questionTimers.ts'
import { shorterWaitsOf } from './shorterWaits.ts'

/** Returns the question that the run carries, or else that of its preset, or else one that suits its result. */
export function questionOf(run: Run, groups: readonly LaneGroup[]): PictureQuestion {
  // `canAsk` says that the run has the question's measure, and that the user has not chosen another.
  if (run.question && canAsk(run, run.question)) return withOnlyKnownTimers(run, run.question)
  return findPresetQuestion(run) ?? chooseQuestion({ ...run, question: undefined }, groups)
}

/** Returns the question of the run that follows an edit. */
export function questionAfterEdit(runBeforeEdit: Run, run: Run, groups: readonly LaneGroup[]): PictureQuestion {
  const { scenario: lastScenario, question: lastQuestion } = runBeforeEdit
  const isSameKind = hasSameLabAndWorkload(lastScenario, run.scenario)
  const hasUserChosenMeasure = lastScenario.measure !== run.scenario.measure
  if (lastQuestion?.isPinned && isSameKind && !hasUserChosenMeasure)
    return questionOf({ ...run, question: lastQuestion }, groups)

  // If the preset's question still fits the scenario, or fits it again, it wins. So the preset gets its own measure and
  // timers back, unless the user's own comparison has chosen another measure.
  const presetQuestion = findPresetQuestion(run)
  const isOnlyExample = !findOwnComparison(run.scenario, comparedOf(run))
  // The scenario can have been opened without that measure, for example without consumers.
  const regainsMeasure = presetQuestion !== undefined && isSameKind && !canAsk(runBeforeEdit, presetQuestion)
  const fitsPreset = isOnlyExample || regainsMeasure || presetQuestion?.measure === lastQuestion?.measure
  // A link in a document can show a claim, whose question marks events (`moments`). The preset's question does not
  // replace that.
  if (presetQuestion && fitsPreset && !lastQuestion?.moments) return presetQuestion

  const hasFirstProblem = lastQuestion?.isProvisional && hasAnyProblem(run)
  const keepsQuestion = isSameKind && !hasUserChosenMeasure && !hasFirstProblem
  return questionOf({ ...run, question: keepsQuestion ? lastQuestion : undefined }, groups)
}

/** Removes repeated and unknown timers, which a link can name. */
function withOnlyKnownTimers(run: Run, question: PictureQuestion): PictureQuestion {
  const labTimers = run.model.timers?.(run.scenario, 0) ?? []
  const knownIds = [...new Set(question.timers)].filter((id) => labTimers.some((timer) => timer.id === id))
  if (knownIds.length === question.timers.length) return question
  const { added = [], ...rest } = question
  const knownAddedIds = added.filter((id) => knownIds.includes(id))
  return withAddedTimers({ ...rest, timers: knownIds }, knownAddedIds)
}

/** Returns the question with lanes for these timers, below its others. */
export function withAddedTimers(question: PictureQuestion, timerIds: readonly string[] = []): PictureQuestion {
  const alreadyAdded = question.added ?? []
  if (timerIds.every((id) => alreadyAdded.includes(id))) return question
  const added = [...new Set([...alreadyAdded, ...timerIds])]
  const mainTimers = question.timers.filter((id) => !added.includes(id))
  return { ...question, timers: [...mainTimers, ...added], added }
}

/** Returns a question that suits the result of a run that has none. */
function chooseQuestion(run: Run, groups: readonly LaneGroup[]): PictureQuestion {
  const variants = comparedOf(run).filter((variant) => variant !== undefined)
  return chooseQuestionAbout(run, groups, variants, chooseMainMeasure(run))
}

/** Returns the question about a measure, with the timers that explain it in these variants. */
export function chooseQuestionAbout(
  run: Run,
  groups: readonly LaneGroup[],
  variants: readonly number[],
  measure: string,
): PictureQuestion {
  const variantsWithProblem = variants.filter((variant) => isBad(run.readings[variant][measure]))
  const isProblem = variantsWithProblem.length > 0
  const variantsToExplain = isProblem ? variantsWithProblem : variants
  const causesByVariant = variantsToExplain.map((variant) => [
    ...timersBehind(run, groups[variant], variant, measure),
    ...listTimersOfChosenRow(run, variant, measure),
  ])
  const timers = chooseQuestionTimers(run, groups, { measureId: measure, variants, isProblem, causesByVariant })
  return hasAnyProblem(run) ? { measure, timers } : { measure, timers, isProvisional: true }
}

/** Returns the timers that the explanation of a measure names, if the user has chosen it. They also say why it is 0. */
function listTimersOfChosenRow(run: Run, variant: number, measure: string): readonly string[] {
  if (!run.question?.isPinned) return []
  return writtenExplanationOf(run, variant, measure)?.timers ?? []
}

/** Returns a question as a link stores it. An empty id comes before the added timers: `writes,request,session,,backoff`. */
export function viewOfQuestion({
  measure,
  timers,
  added = [],
  moments,
  isProvisional,
  isPinned,
}: PictureQuestion): View {
  const ids = [measure, ...timers.filter((id) => !added.includes(id))]
  if (added.length > 0) ids.push('', ...added)
  let view: View = { question: ids.join(',') }
  if (moments) view = { ...view, moments: moments.join(';') }
  if (isProvisional) view = { ...view, provisional: true }
  if (isPinned) view = { ...view, pinned: true }
  return view
}

/** Returns the question that `viewOfQuestion` has stored, if any. */
export function readQuestion(view: View = {}): PictureQuestion | undefined {
  if (!view.question) return undefined
  const [mainIds, addedIds] = view.question.split(',,')
  const [measure, ...timers] = mainIds.split(',')
  let question: PictureQuestion = { measure, timers: timers.slice(0, MAX_QUESTION_TIMERS) }
  if (view.moments) question = { ...question, moments: view.moments.split(';') }
  if (view.provisional) question = { ...question, isProvisional: true }
  if (view.pinned) question = { ...question, isPinned: true }
  return withAddedTimers(question, addedIds?.split(','))
}

/**
 * Returns the id of a timer that the question lacks, although it decides something in one of these variants: the
 * question's problem, or else a counted event, or else a shorter wait.
 */
export function extraTimerOf(
  run: Run,
  groups: readonly LaneGroup[],
  variants: readonly (number | undefined)[],
): string | undefined {
  const { measure, timers } = questionOf(run, groups)
  const drawnVariants = variants.filter((variant) => variant !== undefined)
  const variantsWithProblem = drawnVariants.filter((variant) => isBad(run.readings[variant][measure]))

  // The candidates are collected in order of importance, and the first one without a lane wins.
  const candidates: (string | undefined)[] = []
  for (const variant of variantsWithProblem) {
    candidates.push(timersBehind(run, groups[variant], variant, measure).find((id) => id !== undefined))
  }
  for (const variant of drawnVariants) {
    const countedEvents = run.readings[variant][measure]?.events ?? []
    for (const event of countedEvents.slice(0, MAX_TRACED_EVENTS)) {
      candidates.push(findTimeoutsLeadingTo(run, groups[variant], variant, event).at(0))
    }
  }
  for (const variant of variantsWithProblem) candidates.push(...findTimeoutsOfShorterWaits(run, variant, measure))
  return candidates.find((id) => id !== undefined && !timers.includes(id))
}

/** A part of a wait with less than this fraction of the largest one is not worth a lane. */
const MINOR_FRACTION = 0.1

/**
 * Returns the ids of the timers that lead to a measure in a variant, the deciding one first. An entry is undefined where
 * something else has that place, such as the end of a fault.
 */
export function timersBehind(run: Run, group: LaneGroup, variant: number, measureId: string): (string | undefined)[] {
  const timers = run.model.timers?.(run.scenario, variant) ?? []
  const reading = run.readings[variant][measureId]
  if (timers.length === 0 || !reading || reading.severity === 'none') return []

  const timerIds: (string | undefined)[] = []
  // A limit on the whole wait, such as the delivery timeout, comes before the timers of its parts.
  const limitKey = waitsIn(run, variant).find((wait) => wait.measure === measureId)?.deadline
  if (limitKey !== undefined) timerIds.push(timerWithKey(timers, limitKey)?.id)

  // A share adds up the parts of the wait that end in the same way. The largest comes first.
  const shares = sumPartsByEnd(measuredPartsOf(run, variant, measureId))
  for (const share of shares) if (share.total >= MINOR_FRACTION * shares[0].total) timerIds.push(share.timerId)

  // A result without parts, such as a count, is traced back from its key event.
  const hasExpiry = group.periods?.some(({ end }) => end === 'expired')
  if (shares.length > 0 || !hasExpiry) return timerIds
  return [...timerIds, ...findTimeoutsLeadingTo(run, group, variant, findKeyEvent(run, variant, measureId))]
}

/** Returns the ids of the timeouts whose expiries lead to an event, the nearest first. */
function findTimeoutsLeadingTo(run: Run, { periods = [] }: LaneGroup, variant: number, event: EventIndex): string[] {
  const timeoutIds = listTimeoutIds(run, variant)
  const expiries = periods.filter((period) => period.end === 'expired' && timeoutIds.includes(period.timer))
  if (expiries.length === 0) return []
  const causes = [...collectCauseEvents(run, { variant, event }).events]
  const causingExpiries = causes.flatMap((cause) => expiries.filter((period) => period.endEvent === cause))
  return causingExpiries.map((period) => period.timer)
}

/** Returns the ids of the timeouts that take the most time in the waits other than a measure's longest one. */
function findTimeoutsOfShorterWaits(run: Run, variant: number, measureId: string): string[] {
  const timeoutIds = listTimeoutIds(run, variant)
  const shorterWaits = shorterWaitsOf(run, variant, measureId, measuredPartsOf(run, variant, measureId))
  return shorterWaits
    .map((wait) => sumPartsByEnd(wait.parts).at(0)?.timerId)
    .filter((id) => id !== undefined)
    .filter((id) => timeoutIds.includes(id))
}

/** Returns the ids of a variant's timers, without intervals such as a backoff. */
function listTimeoutIds({ model, scenario }: Run, variant: number): string[] {
  const timers = model.timers?.(scenario, variant) ?? []
  return timers.filter((timer) => !timer.isInterval).map((timer) => timer.id)
}

/** Returns the question about a row that the user has chosen. An example gets its own timers back with its own measure. */
export function chooseQuestionOfRow(
  run: Run,
  groups: readonly LaneGroup[],
  variants: readonly number[],
  measure: string,
): PictureQuestion {
  const presetQuestion = findPresetQuestion(run)
  const { timers } =
    presetQuestion?.measure === measure
      ? presetQuestion
      : chooseQuestionAbout(askAbout(run, measure), groups, variants, measure)
  return { measure, timers, isPinned: true }
}
