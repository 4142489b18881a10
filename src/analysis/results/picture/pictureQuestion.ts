// Chooses the measure and the timers that a scenario's picture is about, and keeps them over edits.
//
// People learn from what an edit changes, so an edit must not change the subject. For example, a rolling restart has
// 12 rebalances. With a shorter session, consumers also time out, which is more serious. The picture still counts the
// rebalances. An example declares its question. Any other scenario gets one from its first run that has a problem.
// After that, only the user changes the measure, unless an edit leaves a scenario that does not have it.

import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import { timerWithKey } from '../../../base/core/timers.ts'
import type { View } from '../../../base/scenario/declared/view.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { isFaultEnabledIn } from '../../../base/scenario/variantWorld.ts'
import { topicsOf } from '../headline/topics.ts'
import { comparedOf, isBad, measureOf, measuresBySeverity } from '../measures.ts'
import { type Run, waitsIn } from '../run.ts'
import { chainOf, keyRowOf } from '../view.ts'
import { measuredPartsOf } from '../waits/measuredParts.ts'
import { endedSharesOf } from '../waits/waitEnds.ts'
import { involvementOf, MAX_TRACED } from './involvement.ts'
import { shorterWaitsOf } from './shorterWaits.ts'

/** The most timers that a question has at first. The user can add more. */
const MAX_TIMERS = 3
/** Timers that only run are added up to this number. */
const MIN_TIMERS = 2

/** The question that the run carries, else that of its example, else one that suits its result. `groups` has each variant's lanes. */
export function questionOf(run: Run, groups: readonly LaneGroup[]): PictureQuestion {
  const { question } = run
  if (!question || !canAsk(run, question)) return declaredQuestionOf(run) ?? chooseQuestion(run, groups)
  // A link can name any timers.
  const declared = run.model.timers?.(run.scenario, 0) ?? []
  const timers = [...new Set(question.timers)].filter((id) => declared.some((timer) => timer.id === id))
  if (timers.length === question.timers.length) return question
  const { added, ...rest } = question
  return withAddedTimers(
    { ...rest, timers },
    added?.filter((id) => timers.includes(id)),
  )
}

/** The question with lanes for these timers, below its others. */
export function withAddedTimers(question: PictureQuestion, ids: readonly string[] = []): PictureQuestion {
  if (ids.every((id) => question.added?.includes(id))) return question
  const added = [...new Set([...(question.added ?? []), ...ids])]
  return { ...question, timers: [...question.timers.filter((id) => !added.includes(id)), ...added], added }
}

/** The keys of a view for a question. An empty id comes before the added timers: `writes,request,session,,backoff`. */
export function viewOfQuestion({ measure, timers, added = [], moments, isProvisional }: PictureQuestion): View {
  const own = timers.filter((id) => !added.includes(id))
  return {
    question: [measure, ...own, ...(added.length > 0 ? ['', ...added] : [])].join(),
    ...(moments && { moments: moments.join(';') }),
    ...(isProvisional && { provisional: true }),
  }
}

export function readQuestion({ question, moments, provisional }: View = {}): PictureQuestion | undefined {
  if (!question) return undefined
  const [own, added] = question.split(',,')
  const [measure, ...timers] = own.split(',', 1 + MAX_TIMERS)
  return withAddedTimers(
    {
      measure,
      timers,
      ...(moments && { moments: moments.split(';') }),
      ...(provisional && { isProvisional: true }),
    },
    added?.split(','),
  )
}

/** Returns the question of the run that follows an edit. `last` is the run before the edit, with its question. */
export function questionAfterEdit(
  last: Pick<Run, 'scenario' | 'question'>,
  run: Run,
  groups: readonly LaneGroup[],
): PictureQuestion {
  const declared = declaredQuestionOf(run)
  // An example gets its own timers back, and one that started healthy also its measure. A claim has its own question.
  const fitsExample = declared?.isProvisional || declared?.measure === last.question?.measure
  if (declared && fitsExample && !last.question?.moments) return declared

  const hasUserChosen = last.scenario.measure !== run.scenario.measure
  const hasFirstProblem = last.question?.isProvisional && hasProblem(run)
  const keepsQuestion = isSameKind(last.scenario, run.scenario) && !hasUserChosen && !hasFirstProblem
  return questionOf({ ...run, question: keepsQuestion ? last.question : undefined }, groups)
}

/** The id of a timer that the question lacks, and that decides its problem, a counted event or a shorter wait in one of these variants. */
export function extraTimerOf(
  run: Run,
  groups: readonly LaneGroup[],
  variants: readonly (number | undefined)[],
): string | undefined {
  const { measure, timers } = questionOf(run, groups)
  const drawn = variants.filter((variant) => variant !== undefined)
  const deciding = drawn
    .filter((variant) => isBad(run.readings[variant][measure]))
    .map((variant) => timersBehind(run, groups[variant], variant, measure).find((id) => id !== undefined))
  const ofEvents = drawn.flatMap((variant) =>
    (run.readings[variant][measure]?.rows ?? [])
      .slice(0, MAX_TRACED)
      .map((row) => timeoutsBefore(run, groups[variant], variant, row).at(0)),
  )
  const ofShorter = drawn
    .filter((variant) => isBad(run.readings[variant][measure]))
    .flatMap((variant) => {
      const timeouts = run.model.timers?.(run.scenario, variant).filter(({ isInterval }) => !isInterval) ?? []
      return shorterWaitsOf(run, variant, measure, measuredPartsOf(run, variant, measure))
        .map(({ parts }) => endedSharesOf(parts).at(0)?.timerId)
        .filter((id) => timeouts.some((timer) => timer.id === id))
    })
  return [...deciding, ...ofEvents, ...ofShorter].find((id) => id !== undefined && !timers.includes(id))
}

const hasProblem = ({ readings }: Run): boolean => readings.some((each) => Object.values(each).some(isBad))

/** Whether the run has the question's measure, and the user has not chosen another. */
const canAsk = (run: Run, question: PictureQuestion): boolean => measureOf({ ...run, question }) === question.measure

function declaredQuestionOf(run: Run): PictureQuestion | undefined {
  const preset = sourcePresetOf(run.scenario)
  const question = preset && isSameSituation(preset.scenario, run.scenario) ? preset.picture : undefined
  return question && canAsk(run, question) && !(question.isProvisional && hasProblem(run)) ? question : undefined
}

/** Whether both scenarios have the same lab and kind of workload, and therefore the same measures and timers. */
const isSameKind = (before: Scenario, after: Scenario): boolean =>
  before.lab === after.lab && before.world.workload.kind === after.world.workload.kind

/** Whether no fault is added or has another kind. More of the same faults can come with more nodes, as offline servers do. */
function isSameSituation(before: Scenario, after: Scenario): boolean {
  if (!isSameKind(before, after)) return false
  const [was, is] = [before, after].map(({ world, variants }) =>
    world.faults.filter((fault, index) => variants.some((variant) => isFaultEnabledIn(variant, index, fault))),
  )
  const hasMoreNodes = after.world.nodes.length > before.world.nodes.length
  return is.every(({ kind }) => {
    const [earlier, now] = [was, is].map((faults) => faults.filter((fault) => fault.kind === kind).length)
    return now <= earlier || (hasMoreNodes && earlier > 0)
  })
}

/**
 * The timers behind the result come first, then those of the example, those that expire, and those that only run. Beside
 * a problem, an expiry counts only if it has to do with it or fails something. The heartbeats of a broker that is cut off
 * time out, for example, and that changes nothing.
 */
function chooseQuestion(given: Run, groups: readonly LaneGroup[]): PictureQuestion {
  const run = { ...given, question: undefined }
  const variants = comparedOf(run).filter((variant) => variant !== undefined)
  const isPicked = measuresBySeverity(run).some((id) => id === run.scenario.measure)
  const measure = (!isPicked && topicsOf(run, variants)?.main) || measureOf(run)
  const affected = variants.filter((variant) => isBad(run.readings[variant][measure]))
  const behind = (affected.length > 0 ? affected : variants).map((variant) =>
    timersBehind(run, groups[variant], variant, measure),
  )
  const declared = run.model.timers?.(run.scenario, 0) ?? []
  const periods = variants.flatMap((variant) => groups[variant].periods ?? [])
  const running = declared.flatMap(({ id, isInterval }) =>
    !isInterval && periods.some(({ timer }) => timer === id) ? id : [],
  )
  const expiries = [
    ...variants.flatMap((variant) => [...involvementOf(run, variant, groups[variant].periods ?? [], measure).involved]),
    ...periods.filter(({ outcome }) => outcome || affected.length === 0),
  ].filter(({ end }) => end === 'expired')
  const ranked = new Set([
    ...behind.map(([deciding]) => deciding),
    ...behind.flat(),
    ...(sourcePresetOf(run.scenario)?.picture?.timers ?? []),
    ...running.filter((id) => expiries.some(({ timer }) => timer === id)),
  ])
  const ids = declared.map(({ id }) => id)
  const telling = [...ranked].filter((id) => id !== undefined && ids.includes(id)).slice(0, MAX_TIMERS)
  const chosen = [...new Set([...telling, ...running])].slice(0, Math.max(MIN_TIMERS, telling.length))
  return { measure, timers: ids.filter((id) => chosen.includes(id)), ...(!hasProblem(run) && { isProvisional: true }) }
}

/** A part of a wait with less than this share of the largest one is not worth a lane. */
const MINOR_SHARE = 0.1

/**
 * The ids of the timers that lead to a measure in a variant, the deciding one first. An entry is undefined where
 * something else has that place, such as the end of a fault.
 */
export function timersBehind(run: Run, group: LaneGroup, variant: number, id: string): (string | undefined)[] {
  const { periods = [] } = group
  const timers = run.model.timers?.(run.scenario, variant) ?? []
  const reading = run.readings[variant][id]
  if (timers.length === 0 || !reading || reading.severity === 'none') return []
  const { deadline } = waitsIn(run, variant).find(({ measure }) => measure === id) ?? {}
  const expired = periods.filter(({ end }) => end === 'expired')
  const shares = endedSharesOf(measuredPartsOf(run, variant, id))
  const ofParts = shares.filter(({ total }) => total >= MINOR_SHARE * shares[0].total).map(({ timerId }) => timerId)
  const ofWait = deadline === undefined ? ofParts : [timerWithKey(timers, deadline)?.id, ...ofParts]
  if (shares.length > 0 || expired.length === 0) return ofWait
  return [...ofWait, ...timeoutsBefore(run, group, variant, keyRowOf(run, variant, id))]
}

/** The ids of the timeouts whose expiries lead to an event, the nearest first. */
function timeoutsBefore(run: Run, { periods = [] }: LaneGroup, variant: number, row: number): string[] {
  const timeouts = run.model.timers?.(run.scenario, variant).filter(({ isInterval }) => !isInterval) ?? []
  const expired = periods.filter(({ end, timer }) => end === 'expired' && timeouts.some(({ id }) => id === timer))
  if (expired.length === 0) return []
  return [...chainOf(run, { variant, row }).rows].flatMap((cause) =>
    expired.filter(({ endRow }) => endRow === cause).map(({ timer }) => timer),
  )
}
