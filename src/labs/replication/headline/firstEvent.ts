// Chooses the event that explains the headline.

import type { Trace } from '../../../core/trace/trace.ts'
import type { LabModel } from '../../model.ts'
import type { PartitionMeasure } from '../measures.ts'
import { partitionMeasures } from '../measures.ts'
import { lastRowOfKind, lastRowOfRule } from '../results/history.ts'
import { stepAt } from '../results/recordOutcomes.ts'
import * as kind from '../trace/events.ts'
import { rowsOf } from './readings.ts'

const countOf = (measure: string, trace: Trace): number => rowsOf(trace)[measure as PartitionMeasure].length

/**
 * What to explain: the given measure, or the first other one in which the runs differ if they agree on it. `subject` is
 * the index of the run with the higher count.
 */
function topicOf(
  main: string,
  [a, b = a]: readonly Trace[],
): { measure: PartitionMeasure; differs: boolean; subject: number } {
  const ids = [main, ...Object.keys(partitionMeasures)] as PartitionMeasure[]
  const different = ids.find((id) => countOf(id, a) !== countOf(id, b))
  const measure = different ?? ids.find((id) => countOf(id, a) > 0) ?? 'acked'
  return { measure, differs: different !== undefined, subject: countOf(measure, a) >= countOf(measure, b) ? 0 : 1 }
}

/** The event that the headline is about. Undefined if nothing notable happens. */
export const firstEvent: LabModel['firstEvent'] = ({ traces }, main, [first, second = first]) => {
  const variants = [first.index, second.index]
  const pair = variants.map((variant) => traces[variant])
  const { measure, differs, subject } = topicOf(main, pair)
  const eligible = measure === 'blocked' && differs ? lastRowOfRule(pair[1 - subject], 'elected-eligible') : -1
  // An election from the ELR says more than the blocked writes that it avoids.
  if (eligible >= 0) return { variant: variants[1 - subject], row: eligible }
  const [trace, variant] = [pair[subject], variants[subject]]
  // Without a failure, show the event that put the records at risk.
  const risks =
    measure === 'acked' && !differs ? [kind.STAYS_OUT, kind.ELECTED].map((what) => lastRowOfKind(trace, what)) : []
  const otherSteps = rowsOf(pair[1 - subject])[measure].map((row) => stepAt(pair[1 - subject], row))
  const rows = rowsOf(trace)[measure]
  const row =
    risks.find((each) => each >= 0) ?? rows.find((each) => !otherSteps.includes(stepAt(trace, each))) ?? rows.at(0)
  return row === undefined ? undefined : { variant, row }
}
