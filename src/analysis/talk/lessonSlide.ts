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

  const answer = isAnswered ? prediction?.choices[rightChoiceOf(prediction, source)] : undefined
  const sentences = answer && prediction ? [prediction.prompt, answer.why] : [text, prediction?.prompt ?? '']
  const sentence = sentences.filter(Boolean).map(write).join(' ')
  return {
    scenario: { ...source.run.scenario, title: lesson.title },
    view,
    kind: 'lesson',
    label: lesson.title,
    sentence,
  }
}
