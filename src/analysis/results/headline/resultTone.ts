// Chooses the tone of a result, which is its color. The headline, the cards and the tables all use it, so that one
// quantity has one color.
//
// A wait has the color of what ends it, however long it is. For example, 131 s of the kernel's SYN retries have the tone
// `kernel`, and 30 s until request.timeout.ms expires have the tone `setting`. A wait that nothing ends is `bad`. A count
// or a margin is `good` or `bad`. Any other result is `plain`.

import type { Reading } from '../../../base/core/measure.ts'
import { totalLengthOf } from '../../../base/core/range.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { ResultTone } from '../result.ts'
import { type Run, waitsIn } from '../run.ts'
import { shownPartsOf } from '../waits/faultTime.ts'
import type { Wait } from '../waits/wait.ts'
import { waitContextOf } from '../waits/waitContext.ts'
import { ownerOfPart } from '../waits/waitEnds.ts'
import { neverEnds } from './readingWords.ts'

/** Returns the tone of a measure in a variant. */
export function chooseResultTone(run: Run, measureId: string, variant: number): ResultTone {
  const reading = run.readings[variant][measureId]
  if (!reading) return 'plain'
  if (neverEnds(reading)) return 'bad'
  const { unit, better } = labOf(run.scenario).measures[measureId]
  const isWaitingTime = unit === 'ms' && better === 'less'
  if (isWaitingTime) return chooseToneOfTime(run, measureId, variant, reading)
  return chooseToneOfCountOrMargin(run, measureId, variant, reading)
}

/** Returns the tone of the limit at which a wait fails, or of the timers that take most of it. Undefined for any other wait. */
export function toneOfWait(run: Run, variant: number, wait: Wait): 'kernel' | 'setting' | undefined {
  // `deadline` is the key of a limit on the whole wait, such as delivery.timeout.ms. It is set only if the wait fails
  // there.
  if (wait.deadline !== undefined) return 'setting'
  // A wait is divided into parts by what ends them. The owner of a part says whose timer that is: the kernel's or
  // Kafka's.
  const parts = shownPartsOf(wait, waitContextOf(run, variant))
  const halfOfWaitMs = totalLengthOf(parts) / 2
  for (const owner of ['kernel', 'setting'] as const) {
    const partsOfOwner = parts.filter((part) => ownerOfPart(part) === owner)
    if (totalLengthOf(partsOfOwner) > halfOfWaitMs) return owner
  }
  return undefined
}

function chooseToneOfTime(run: Run, measureId: string, variant: number, reading: Reading): ResultTone {
  if (reading.severity === 'none') return 'plain'
  const wait = waitsIn(run, variant).find(({ measure }) => measure === measureId)
  if (wait) return toneOfWait(run, variant, wait) ?? 'plain'
  // The lab does not divide this time into parts, so it is not known which timer ends it.
  if (reading.tone) return reading.tone
  return reading.fails ? 'bad' : 'plain'
}

function chooseToneOfCountOrMargin(run: Run, measureId: string, variant: number, reading: Reading): ResultTone {
  if (reading.tone) return reading.tone
  // The lab has not chosen a tone, so the severity decides.
  if (reading.severity === 'problem' || reading.severity === 'failure') return 'bad'
  // For example, it is no success that no record is lost if no write succeeds.
  if (run.readings.every((readings) => readings[measureId]?.hasNothingToCount)) return 'plain'

  const { better } = labOf(run.scenario).measures[measureId]
  // What is left is no problem. It is still not green if it counts something unwanted, such as 2 necessary elections,
  // or if the variant fails in another measure.
  const countsUnwantedEvents = reading.value > 0 && better === 'less' && !reading.isHealthy
  if (countsUnwantedEvents) return 'plain'
  const isNextToFailure = Object.values(run.readings[variant]).some((other) => other?.severity === 'failure')
  return isNextToFailure ? 'plain' : 'good'
}
