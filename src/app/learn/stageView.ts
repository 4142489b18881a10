// What the picture of a step shows.

import { isAboutWholeRun, type Lesson, type LessonStep } from '../../analysis/learn/lesson.ts'
import { measureOf } from '../../analysis/results/measures.ts'
import { nameOfMessage } from '../../analysis/results/sequence.ts'
import { isStepBased } from '../../analysis/results/text/instantText.ts'
import { type Lane, tones } from '../../base/core/lanes/lane.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { PictureQuestion } from '../../base/scenario/pictureQuestion.ts'
import type { CardRow } from '../../drawing/cluster/card.ts'
import type { ClusterMessage } from '../../drawing/cluster/cluster.ts'
import type { ClusterState, ShownNode, stateReader } from '../../drawing/cluster/state.ts'
import type { StoredRun } from '../state/state.ts'
import { stripOf } from '../timeline/strip.ts'

/** A figure opens in the lab with its latest timers. */
const MAX_QUESTION_TIMERS = 3

/** The measure and the timers of a step's lanes. Below a cluster, those are only the timers that the step names. */
export const questionOfStep = (lesson: Lesson, step: LessonStep): PictureQuestion => ({
  ...lesson.picture,
  ...step.scene.picture,
  ...(!isAboutWholeRun(step) && { timers: step.lanes ?? [] }),
  ...(step.figure && { timers: step.figure.timers.slice(-MAX_QUESTION_TIMERS) }),
})

/** The ids of the timers in a step's figure, and of the highlighted one. The answer to a prediction adds its timer. */
export function figureOfStep(
  { figure, prediction }: LessonStep,
  hidesAnswer: boolean,
): { readonly nested?: readonly string[] | undefined; readonly selected?: string | undefined } {
  const answer = hidesAnswer ? undefined : prediction?.timer
  if (figure && answer) return { nested: [...figure.timers, answer], selected: answer }
  return { nested: figure?.timers, selected: figure?.selected }
}

/** In ms. A run ends soon after its answer, so an axis of that length would give the answer. */
export const axisEndOf = (run: StoredRun, at: number, hidesAnswer: boolean): number =>
  hidesAnswer && !isStepBased(run.scenario) ? Math.ceil(1.25 * at) : run.until

/** All variants, up to an instant in ms. */
export const variantsUntil = ({ traces }: StoredRun, at: number): { open: number[]; shownUntil: number[] } => ({
  open: [...traces.keys()],
  shownUntil: traces.map(() => at),
})

/** The lanes below the cluster at an instant in ms. */
export function stripAt(
  run: StoredRun,
  at: number,
  { hidesAnswer, isBrief }: { readonly hidesAnswer: boolean; readonly isBrief: boolean },
): ReturnType<typeof stripOf> {
  const { scenario, readings, until } = run
  // A healthy run says that writes do not stop, and not that this is still unknown.
  const isHealthy =
    scenario.world.faults.length === 0 &&
    !isStepBased(scenario) &&
    readings.every((each) => each[measureOf(run)]?.severity === 'none')
  const shown = variantsUntil(run, isHealthy && !hidesAnswer ? until : at)
  const isCompared = run.traces.length > 1
  const strip = stripOf(run, { ...shown, hasTimers: !hidesAnswer, namesMeasure: !isCompared, isBrief })
  // The name of a variant and the measure are too long for one line beside their lane.
  const about = labOf(scenario).measures[measureOf(run)].column
  const named = (lane: Lane): Lane => (isCompared && lane.kind === 'result' ? { ...lane, about } : lane)
  const shownLane = (lane: Lane): Lane => named(hidesAnswer ? withGrayWait(lane, at) : lane)
  const groups = strip.groups.map((each) => ({
    ...each,
    group: { ...each.group, lanes: each.group.lanes.map(shownLane) },
  }))
  return { ...strip, groups }
}

/** The color of a wait that goes on at an instant in ms would tell which timer ends it. */
function withGrayWait(lane: Lane, at: number): Lane {
  if (lane.result?.form !== 'wait') return lane
  const gray = tones.indexOf('pending')
  const tracks = lane.tracks.map((track) =>
    track.to.at(-1) === at ? { ...track, tone: track.tone.map(() => gray) } : track,
  )
  return { ...lane, tracks }
}

export const isAmong = (message: ClusterMessage, names: LessonStep['messages'] = []): boolean =>
  names.some((name) => nameOfMessage(message).toLowerCase().includes(name.toLowerCase()))

/** Without `ids`, all timers go. The place of a timer stays, so that the card keeps its size. */
function withoutTimers({ node, card, strong, machine }: ShownNode, ids?: readonly string[]): ShownNode {
  const isHidden = (id = ''): boolean => ids?.includes(id) ?? true
  const shown = (row: CardRow): CardRow =>
    row.kind === 'timer' && isHidden(row.running?.id ?? row.about)
      ? { ...row, running: undefined, label: undefined, instead: undefined }
      : row
  const sections = card.sections.map((section) => ({ ...section, rows: section.rows.map(shown) }))
  return { node, machine, card: { ...card, sections, facts: [] }, strong: strong.filter(({ id }) => !isHidden(id)) }
}

/** The state of the cluster at an instant in ms, without the timers with the ids `hidden`. While a question is open, it has none. */
export function shownState(
  stateAt: ReturnType<typeof stateReader>,
  at: number,
  step: LessonStep,
  hidesAnswer: boolean,
  hidden: readonly string[] = [],
): ClusterState {
  const { timers, messages } = step
  const state = stateAt(at, {
    timers,
    messages: (message) => isAmong(message, messages),
  })
  if (!hidesAnswer && hidden.length === 0) return state
  return {
    ...state,
    nodes: state.nodes.map((node) => withoutTimers(node, hidesAnswer ? undefined : hidden)),
  }
}
