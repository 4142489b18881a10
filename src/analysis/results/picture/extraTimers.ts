// The timers that get a lane although the picture's question lacks them.

import { explanationLinesOf } from '../explanations/lines.ts'
import type { Compared } from '../result.ts'
import type { ShownRun } from '../view.ts'
import { isTimed } from '../waits/waitEnds.ts'
import { extraTimerOf, questionOf } from './pictureQuestion.ts'
import { waitEndingOf } from './waitEnding.ts'

/** Their ids: a timer that decides the result in a compared variant, and each that an explanation names. */
export function extraTimersOf(run: ShownRun, compared: Compared): string[] {
  const groups = run.variants.map(({ group }) => group)
  const { measure, timers } = questionOf(run, groups)
  const variants = compared.filter((variant) => variant !== undefined)
  const onBars = variants.flatMap((variant) => {
    const { part, timer } = waitEndingOf(run, variant, groups[variant].periods ?? [], measure) ?? {}
    return part && isTimed(part) && timer && !timer.isInterval ? timer.id : []
  })
  const inSentences = explanationLinesOf(run, compared).flatMap((line) => line.timers ?? [])
  const all = [extraTimerOf(run, groups, compared) ?? [], onBars, inSentences].flat()
  return [...new Set(all)].filter((id) => !timers.includes(id))
}
