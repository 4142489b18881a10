// Turns a step of a lesson into a slide. The slide has the step's scenario and words, so it stays if the lesson changes.

import type { View } from '../../base/scenario/declared/view.ts'
import type { TextSlide } from '../../base/talk/talk.ts'
import { type Lesson, type LessonStep, partsOf, rightChoiceOf } from '../learn/lesson.ts'
import type { ValueSource } from '../results/values.ts'
import type { RunSlide } from './runSlide.ts'

export type ShownStep = {
  readonly lesson: Lesson
  readonly step: LessonStep
  readonly source: ValueSource
  /** The view in which the lab draws the step. */
  readonly view: View
  readonly isAnswered: boolean
}

export function slideOfLessonStep({ lesson, step, source, view, isAnswered }: ShownStep): RunSlide | TextSlide {
  const write = (text: string): string =>
    partsOf(text, source)
      .map((part) => part.text)
      .join('')
  const { text, prediction, summary } = step
  if (summary) return { heading: `To remember: ${lesson.title}`, text: summary.map(write).join('\n') }

  // The picture of a slide has all timers, and so would give the answer.
  if (prediction && !isAnswered) {
    const choices = prediction.choices.map(({ label }, index) => `${index + 1}. ${label}`)
    return { heading: write(prediction.prompt), text: [text, ...choices].map(write).join('\n') }
  }
  const sentence = write(
    prediction ? `${prediction.prompt} ${prediction.choices[rightChoiceOf(prediction, source)].why}` : text,
  )
  return {
    scenario: { ...source.run.scenario, title: lesson.title },
    view,
    kind: 'lesson',
    label: lesson.title,
    sentence,
  }
}
