// A lesson is data. Its numbers and its right answers come from runs (values.ts).
//
// A text can have {expressions}, `code`, and [terms|tone] in the color that the tone has in the picture.

import { assert } from '../../base/core/assert.ts'
import type { Tone } from '../../base/core/lanes/lane.ts'
import { memoize } from '../../base/core/memoize.ts'
import { formatDuration, formatResultDuration } from '../../base/core/text/duration.ts'
import { fromValue } from '../../base/scenario/file.ts'
import { describeProblem } from '../../base/scenario/parse/reader.ts'
import type { PictureQuestion } from '../../base/scenario/pictureQuestion.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { isExactIn } from '../results/measures.ts'
import { amountIn, isTrue, type Moments, type ValueSource, withValues } from '../results/values.ts'
import type { SidesKey } from '../sweep/sides/tradeOff.ts'

/** The kernel of KIP-601 and of the first screen, which ends a connection attempt after 127 s. */
export const TAUGHT_KERNEL = { release: '3.7' }

export type LessonScene = {
  /** As in a scenario file, with 1 or 2 variants. */
  readonly scenario: object
  readonly moments?: Moments
  /** Where its picture differs from that of the lesson. */
  readonly picture?: Partial<PictureQuestion>
}

export type PredictionChoice = {
  readonly label: string
  /** It is the right choice if this comparison is true in the run. */
  readonly when: string
  /** Why it is right or wrong. */
  readonly why: string
}

export type Prediction = {
  readonly prompt: string
  readonly choices: readonly PredictionChoice[]
  /** The moment that the picture goes on to after the answer. */
  readonly showsAt: string
  /** The id of the timer that is the answer. No earlier step shows it. */
  readonly timer?: string
}

export type Task = {
  /** The ids of the inputs that the learner can change. */
  readonly inputs: readonly string[]
  /** The checklist: a line, the requirement that judges it (trials/requirement.ts), and its picture's length in ms. */
  readonly checks: readonly (readonly [label: string, requirement: string, until?: number])[]
  /** Values that pass, as they are typed, by input. */
  readonly solution: { readonly [id: string]: string }
}

export type LessonStep = {
  readonly scene: LessonScene
  /** The moment that it shows, as an expression. By default, the end of the run. */
  readonly at?: string
  /** One idea in at most 25 words, with the prompt of its prediction. */
  readonly text: string
  /** The ids of the timers that are emphasized. */
  readonly timers?: readonly string[]
  /** The ids of the timers that have a lane below the cluster. */
  readonly lanes?: readonly string[]
  /** It shows these timers as their figure does, and no cluster. `selected` is highlighted. Both are ids. */
  readonly figure?: { readonly timers: readonly string[]; readonly selected?: string }
  /** The messages that are shown, with their responses, each by a part of its name. */
  readonly messages?: readonly string[]
  /** Texts that the picture must have at that moment, and comparisons that must be true. A test checks them. */
  readonly shows?: readonly string[]
  readonly expected?: readonly string[]
  readonly prediction?: Prediction
  readonly task?: Task
  /** Its picture is both sides of a timeout in its scene, in which the learner chooses a value. */
  readonly sides?: SidesKey
  /** The lines to remember. */
  readonly summary?: readonly string[]
}

export type Lesson = {
  /** Its name in links. It never changes. */
  readonly id: string
  readonly title: string
  /** The settings that it explains. */
  readonly settings: readonly string[]
  readonly picture: PictureQuestion
  /** The ids of the timers that no step explains, and that the cards therefore leave out. */
  readonly omittedTimers?: readonly string[]
  readonly steps: readonly LessonStep[]
}

/** A figure, a comparison, a task or a summary is about how long things take. At the end of its run, the cluster shows none of that. */
export const isAboutWholeRun = ({ scene, at, timers, shows, prediction, figure }: LessonStep): boolean =>
  figure !== undefined ||
  ([timers, shows, prediction].every((part) => part === undefined) &&
    (at === undefined || scenarioOfScene(scene).variants.length > 1))

/** Whether a step asks a question, or sets the scene of one. Its picture must then not give the answer. */
export const leadsToQuestion = ({ steps }: Lesson, step: LessonStep): boolean =>
  steps.slice(steps.indexOf(step)).some(({ scene, prediction }) => prediction && scene === step.scene)

/** The ids of the timers that the lesson does not explain, or that answer the questions of later steps. */
export function timersHiddenIn({ steps, omittedTimers = [] }: Lesson, step: LessonStep): string[] {
  const laterSteps = steps.slice(steps.indexOf(step) + 1)
  return [...omittedTimers, ...laterSteps.flatMap(({ prediction }) => prediction?.timer ?? [])]
}

/** The same object for each call. Throws if the scene is not valid. */
export const scenarioOfScene = memoize((scene: LessonScene): Scenario => {
  const read = fromValue(scene.scenario)
  assert(
    'scenario' in read && !read.warnings,
    [...('problems' in read ? read.problems : []), ...(read.warnings ?? [])].map(describeProblem).join(),
  )
  return read.scenario
})

/** In ms. */
export const instantOf = (expression: string | undefined, source: ValueSource): number =>
  expression === undefined ? source.run.until : amountIn(expression, source).value

export const rightChoiceOf = ({ choices }: Prediction, source: ValueSource): number =>
  choices.findIndex(({ when }) => isTrue(when, source))

export type TextPart = { readonly text: string; readonly isCode?: boolean; readonly tone?: Tone }

/** A text with the numbers of the run, rounded as in its picture, in its parts. */
export const partsOf = (text: string, source: ValueSource): TextPart[] =>
  withValues(text, source, isExactIn(source.run.scenario) ? formatDuration : formatResultDuration)
    .split(/(\[[^\]]+\|\w+\]|`[^`]+`)/)
    .filter(Boolean)
    .map((piece) => {
      const [, term = piece, tone] = /^\[(.+)\|(\w+)\]$/.exec(piece) ?? []
      return { text: term.replaceAll('`', ''), isCode: term.startsWith('`'), ...(tone && { tone: tone as Tone }) }
    })
