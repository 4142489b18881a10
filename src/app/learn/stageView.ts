// Decides what the picture of a lesson's step shows. Usually that is the cluster at one instant, with a card for each node
// and a strip of lanes below it. A step with a `figure` shows only some timers, nested in each other.
//
// Much of this file keeps the picture from giving away an answer. For example, a step asks which timeout expires first. Until
// the learner has answered (`hidesAnswer`), the cards have no timers, the wait is gray, and the axis does not end where the
// run does. All instants (`at`) are in ms.

import { isAboutWholeRun, type Lesson, type LessonStep } from '../../analysis/learn/lesson.ts'
import { chooseMainMeasure } from '../../analysis/results/mainMeasure.ts'
import { nameOfMessage } from '../../analysis/results/sequence.ts'
import { isStepBased } from '../../analysis/results/text/instantText.ts'
import { type Lane, tones } from '../../base/core/lanes/lane.ts'
import type { View } from '../../base/scenario/declared/view.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { PictureQuestion } from '../../base/scenario/pictureQuestion.ts'
import type { CardRow } from '../../drawing/cluster/card.ts'
import type { ClusterMessage } from '../../drawing/cluster/cluster.ts'
import type { ClusterState, createClusterStateReader, ShownNode } from '../../drawing/cluster/state.ts'
import type { StoredRun } from '../state/state.ts'
import { writeQuestion } from '../state/view/question.ts'
import { buildStrip } from '../timeline/strip.ts'

type Strip = ReturnType<typeof buildStrip>

/** A figure opens in the lab with this many of its latest timers. */
const MAX_QUESTION_TIMERS = 3
/** While the answer is hidden, the axis ends at this multiple of the present instant. */
const HIDDEN_AXIS_FACTOR = 1.25

/** Returns the measure and the timers of a step's lanes. Below a cluster, those are only the timers that the step names. */
export function questionOfStep(lesson: Lesson, step: LessonStep): PictureQuestion {
  // The step's scene can override the question of the lesson.
  const question = { ...lesson.picture, ...step.scene.picture }
  if (step.figure) return { ...question, timers: step.figure.timers.slice(-MAX_QUESTION_TIMERS) }
  if (isAboutWholeRun(step)) return question
  return { ...question, timers: step.lanes ?? [] }
}

/**
 * Returns the view in which the lab or a slide draws a step. One about the whole run has the timeline with the same lanes.
 * Any other has the Cluster tab at the instant `at`.
 */
export function viewOfStep(step: LessonStep, run: StoredRun, at = 0): View {
  return isAboutWholeRun(step) ? writeQuestion(run) : { tab: 'cluster', playhead: at }
}

/** Returns the ids of the timers in a step's figure, and of the highlighted one. The answer to a prediction adds its timer. */
export function figureOfStep(
  { figure, prediction }: LessonStep,
  hidesAnswer: boolean,
): { readonly nested?: readonly string[] | undefined; readonly selected?: string | undefined } {
  const answerTimer = hidesAnswer ? undefined : prediction?.timer
  if (figure && answerTimer) return { nested: [...figure.timers, answerTimer], selected: answerTimer }
  return { nested: figure?.timers, selected: figure?.selected }
}

/** Returns where the time axis ends, in ms. A run ends soon after its answer, so an axis of that length would give it away. */
export function axisEndOf(run: StoredRun, at: number, hidesAnswer: boolean): number {
  if (!hidesAnswer || isStepBased(run.scenario)) return run.until
  return Math.ceil(HIDDEN_AXIS_FACTOR * at)
}

/** Returns the options of a picture that draws all variants (`open`), each up to an instant (`shownUntil`). */
export function variantsUntil({ traces }: StoredRun, at: number): { open: number[]; shownUntil: number[] } {
  return { open: [...traces.keys()], shownUntil: traces.map(() => at) }
}

/** Returns the lanes below the cluster, as far as they have come at an instant. They have one group for each variant. */
export function stripAt(
  run: StoredRun,
  at: number,
  { hidesAnswer, isBrief }: { readonly hidesAnswer: boolean; readonly isBrief: boolean },
): Strip {
  // A healthy run is drawn in full, so that it says that writes do not stop, and not that this is still unknown.
  const drawnUntil = isHealthy(run) && !hidesAnswer ? run.until : at
  const isComparison = run.traces.length > 1
  const strip = buildStrip(run, {
    ...variantsUntil(run, drawnUntil),
    hasTimers: !hidesAnswer,
    namesMeasure: !isComparison,
    isBrief,
  })

  const measureName = labOf(run.scenario).measures[chooseMainMeasure(run)].column
  function adaptLane(original: Lane): Lane {
    const lane = hidesAnswer ? withGrayWait(original, at) : original
    // The names of a variant and of the measure are too long for one line, so the measure becomes the lane's subtitle.
    return isComparison && lane.kind === 'result' ? { ...lane, about: measureName } : lane
  }
  const groups = strip.groups.map((variant) => {
    const lanes = variant.group.lanes.map(adaptLane)
    return { ...variant, group: { ...variant.group, lanes } }
  })
  return { ...strip, groups }
}

/** Returns whether a run has no fault, and the problem that it measures occurs in no variant. */
function isHealthy(run: StoredRun): boolean {
  if (run.scenario.world.faults.length > 0 || isStepBased(run.scenario)) return false
  return run.readings.every((readings) => readings[chooseMainMeasure(run)]?.severity === 'none')
}

/** Returns the lane with a wait that still goes on in gray, because its color would tell which timer ends it. */
function withGrayWait(lane: Lane, at: number): Lane {
  if (lane.result?.form !== 'wait') return lane
  const gray = tones.indexOf('pending')
  const tracks = lane.tracks.map((track) => {
    // A track has the ends of its bars in `to`, and their colors in `tone`. The lane was cut at `at`, so a bar that
    // ends there is still going on.
    const isOngoing = track.to.at(-1) === at
    return isOngoing ? { ...track, tone: track.tone.map(() => gray) } : track
  })
  return { ...lane, tracks }
}

/** Returns the state of the cluster at an instant, without the timers in `hiddenTimerIds`. With `hidesAnswer`, it has none. */
export function shownState(
  readState: ReturnType<typeof createClusterStateReader>,
  at: number,
  step: LessonStep,
  hidesAnswer: boolean,
  hiddenTimerIds: readonly string[] = [],
): ClusterState {
  const state = readState(at, { timers: step.timers, messages: (message) => isAmong(message, step.messages) })
  if (!hidesAnswer && hiddenTimerIds.length === 0) return state
  const isHidden = (timerId = ''): boolean => hidesAnswer || hiddenTimerIds.includes(timerId)
  return { ...state, nodes: state.nodes.map((node) => withoutTimers(node, isHidden)) }
}

/** Returns whether the name of a message contains one of `nameParts`, ignoring case: `fetch` matches `Fetch`. */
export function isAmong(message: ClusterMessage, nameParts: LessonStep['messages'] = []): boolean {
  return nameParts.some((part) => nameOfMessage(message).toLowerCase().includes(part.toLowerCase()))
}

/** Returns a node whose card lacks the hidden timers and its list of facts. */
function withoutTimers(shownNode: ShownNode, isHidden: (timerId: string | undefined) => boolean): ShownNode {
  const { node, card, strong: emphasizedTimers, machine } = shownNode
  // The row of a timer stays and is empty, so that the card keeps its size.
  function emptyIfHidden(row: CardRow): CardRow {
    // `running` is the timer that runs at this instant. If none does, `about` says which timer the row is for.
    if (row.kind !== 'timer' || !isHidden(row.running?.id ?? row.about)) return row
    return { ...row, running: undefined, label: undefined, instead: undefined }
  }
  const sections = card.sections.map((section) => ({ ...section, rows: section.rows.map(emptyIfHidden) }))
  const strong = emphasizedTimers.filter(({ id }) => !isHidden(id))
  return { node, machine, card: { ...card, sections, facts: [] }, strong }
}
