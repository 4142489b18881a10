// Resolves the defaults of a step (scenario/schedule.ts) against a state.

import { letterOf } from '../../../core/text/letter.ts'
import {
  brokerOf,
  CRASH,
  KEEP_ALL,
  kindOf,
  PRODUCE,
  type Step,
  specifiedLogEnd,
  specifiedWatermark,
  stepKeywords,
} from '../scenario/schedule.ts'
import { logEndOffset } from './log.ts'
import type { State } from './state.ts'

/** The log end offset after a crash. */
export function logEndAfterCrash(step: Step, s: State): number {
  const end = specifiedLogEnd(step)
  return end === KEEP_ALL ? logEndOffset(s.log[brokerOf(step)] as number) : end
}

/** The high watermark on disk after a crash. */
export function watermarkAfterCrash(step: Step, s: State): number {
  const watermark = specifiedWatermark(step)
  return watermark === KEEP_ALL ? Math.min(s.hw[brokerOf(step)] as number, logEndAfterCrash(step, s)) : watermark
}

/** Formats a step taken in state `s`. A crash shows `h=` and `k=` only if it keeps less than it could. */
export function formatStepInState(step: Step, s: State): string {
  const kind = kindOf(step)
  const word = stepKeywords[kind] ?? ''
  if (kind === PRODUCE) return word
  const broker = brokerOf(step)
  const texts: string[] = []
  if (kind === CRASH) {
    const end = logEndAfterCrash(step, s)
    const watermark = watermarkAfterCrash(step, s)
    if (watermark !== Math.min(s.hw[broker] as number, end)) texts.push(`h=${watermark}`)
    if (end !== logEndOffset(s.log[broker] as number)) texts.push(`k=${end}`)
  }
  return `${word} ${letterOf(broker)}${texts.length > 0 ? `[${texts.join(',')}]` : ''}`
}
