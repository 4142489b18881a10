// What a step changes in the partition, for the Partition section.

import { linkedText, type RichText } from '../../../base/core/text/richText.ts'
import { firstRowFrom, kindOf, type Trace } from '../../../base/core/trace/trace.ts'
import { STEP_MS } from '../scenario/world.ts'
import * as kind from '../trace/events.ts'
import { stepAt } from './recordOutcomes.ts'
import { fullText } from './sentences.ts'

/** The event kinds that the record list and the result already show. */
const outcomeKinds: readonly number[] = [
  kind.ACKNOWLEDGED,
  kind.ACKED_LOST,
  kind.VISIBLE_LOST,
  kind.LOST_NO_MORE,
  kind.WRITES_BLOCKED,
  kind.WRITES_GO_ON,
]

/** Describes the effects of a step and marks failures. Omits the step itself and the events in `outcomeKinds`. */
export function describeStepEffects(
  trace: Trace,
  step: number,
): { readonly said: RichText; readonly isBad: boolean }[] {
  const happened: { said: RichText; isBad: boolean }[] = []
  for (let row = firstRowFrom(trace, step * STEP_MS); row < trace.rows && stepAt(trace, row) === step; row++) {
    const what = kindOf(trace, row)
    if (what === kind.STEP || what === kind.SKIPPED || outcomeKinds.includes(what)) continue
    const isBad = [kind.FAILED_AFTER_APPEND, kind.UNANSWERED, kind.WRITE_REFUSED].includes(what)
    happened.push({ said: [linkedText(fullText(trace, row), row)], isBad })
  }
  return happened
}
