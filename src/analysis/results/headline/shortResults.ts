// The result of each variant in a few words, such as `254 s` and `record failed after 60 s`.

import type { RunEndReason } from '../../../base/core/trace/trace.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { formatMeasureFigure, measuresBySeverity } from '../measures.ts'
import type { ShortResult } from '../result.ts'
import type { Run } from '../run.ts'
import { isStopped } from '../run.ts'
import { formatStop } from '../text/instants.ts'
import { chooseResultTone } from './resultTone.ts'

const stopReasons: { readonly [reason in RunEndReason]: string } = {
  until: '',
  rows: 'event limit reached',
  'events an instant': 'event limit reached',
  steps: 'step limit reached',
  thrown: 'poll() threw an exception',
}

/** Returns the result of each variant: the figure of the main measure, and that of the most serious other one. */
export function shortResultsOf(run: Run): readonly ShortResult[] {
  const mainId = chooseMainMeasure(run)
  return run.traces.map((trace, variant) => {
    if (isStopped(run, variant)) {
      return { figure: `stopped at ${formatStop(trace)}`, outcome: stopReasons[trace.ended], tone: 'plain' }
    }
    const mainFigure = formatMeasureFigure(run, mainId, variant)
    const otherIds = measuresBySeverity(run, [variant]).filter((id) => id !== mainId)
    const otherFigures = otherIds.map((id) => formatMeasureFigure(run, id, variant))
    const outcome = otherFigures.find((figure) => figure !== '' && figure !== mainFigure) ?? ''
    return { figure: mainFigure || 'does not apply', outcome, tone: chooseResultTone(run, mainId, variant) }
  })
}
