// The timers that get a lane although the picture's question lacks them.

import { answerOf } from '../headline/answer.ts'
import { waitMomentsOf } from '../headline/waitSentence.ts'
import type { Compared } from '../result.ts'
import { storyMeasureOf } from '../story/story.ts'
import type { ShownRun } from '../view.ts'
import { isTimed } from '../waits/waitEnds.ts'
import { extraTimerOf, questionOf } from './pictureQuestion.ts'
import { waitEndingOf } from './waitEnding.ts'

/** Their ids: a timer that decides the result in a compared variant, and each that the sentence about its wait can name. */
export function extraTimersOf(run: ShownRun, compared: Compared): string[] {
  const groups = run.variants.map(({ group }) => group)
  const { measure, timers } = questionOf(run, groups)
  const variants = compared.filter((variant) => variant !== undefined)
  const onBars = variants.flatMap((variant) => {
    const { part, timer } = waitEndingOf(run, variant, groups[variant].periods ?? [], measure) ?? {}
    return part && isTimed(part) && timer && !timer.isInterval ? timer.id : []
  })
  // An example's own sentence is about the timers of its question.
  const inSentences = answerOf(run, compared)
    ? []
    : variants.flatMap((variant) => waitMomentsOf(run, variant, storyMeasureOf(run, compared))?.timers ?? [])
  const all = [extraTimerOf(run, groups, compared) ?? [], onBars, inSentences].flat()
  return [...new Set(all)].filter((id) => !timers.includes(id))
}
