// The color of a result. The headline, the cards and the tables all use it, so that one quantity has one color.

import { totalLengthOf } from '../../../base/core/range.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { ResultTone } from '../result.ts'
import { type Run, waitsIn } from '../run.ts'
import { shownPartsOf } from '../waits/faultTime.ts'
import type { Wait } from '../waits/wait.ts'
import { waitContextOf } from '../waits/waitContext.ts'
import { ownerOfPart } from '../waits/waitEnds.ts'
import { neverEnds } from './readingWords.ts'

/**
 * A wait has the color of what ends it, however long it is, and is bad if nothing does. A count or a margin is good or
 * bad, but not good next to a failure.
 */
export function toneOf(run: Run, id: string, variant: number): ResultTone {
  const readings = run.readings[variant]
  const reading = readings[id]
  if (!reading) return 'plain'
  if (neverEnds(reading)) return 'bad'
  const { unit, better } = labOf(run.scenario).measures[id]
  const { severity, value, isHealthy, tone, fails } = reading
  if (unit === 'ms' && better === 'less') {
    if (severity === 'none') return 'plain'
    const wait = waitsIn(run, variant).find(({ measure }) => measure === id)
    return wait ? (toneOfWait(run, variant, wait) ?? 'plain') : (tone ?? (fails ? 'bad' : 'plain'))
  }
  if (tone) return tone
  if (severity === 'problem' || severity === 'failure') return 'bad'
  if (run.readings.every((each) => each[id]?.hasNothingToCount)) return 'plain'
  const occurs = value > 0 && better === 'less' && !isHealthy
  return occurs || Object.values(readings).some((each) => each?.severity === 'failure') ? 'plain' : 'good'
}

/** The color of the limit at which a wait fails, or of the timers that take most of it. Undefined for any other wait. */
export function toneOfWait(run: Run, variant: number, wait: Wait): 'kernel' | 'setting' | undefined {
  if (wait.deadline !== undefined) return 'setting'
  const parts = shownPartsOf(wait, waitContextOf(run, variant))
  const takesMost = (owner: ResultTone): boolean =>
    2 * totalLengthOf(parts.filter((part) => ownerOfPart(part) === owner)) > totalLengthOf(parts)
  return (['kernel', 'setting'] as const).find(takesMost)
}
