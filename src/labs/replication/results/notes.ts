// The notes below the headline of a partition's run.

import { asNotes, type LabNote } from '../../../analysis/results/notes/note.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { partitionOutcomes } from './recordOutcomes.ts'
import { skippedSteps } from './skippedSteps.ts'

export function notes(trace: Trace): LabNote[] {
  if (trace.ended !== 'until') return asNotes(['Shorten the schedule.'])
  // No column counts these.
  const unknown = partitionOutcomes(trace).records.filter((each) => each.unknown !== undefined).length
  // A step that only 1 variant skips is part of the result. One that all skip is likely a mistake.
  const skipped = skippedSteps([trace]).map(
    ({ description }): LabNote => ({ text: [description], more: describeLaterSkips }),
  )
  return [
    ...asNotes([
      acknowledgesNothing(trace)
        ? 'Nothing is lost, but no write succeeds.'
        : unknown > 0 &&
          `The producer does not get a response for ${formatCount(unknown, 'record')}, so it does not know the outcome.`,
    ]),
    ...skipped,
  ].map((note) => ({ ...note, needsAll: true }))
}

const describeLaterSkips = (count: number): string => `The run also skips ${formatCount(count, 'later step')}.`

function acknowledgesNothing(trace: Trace): boolean {
  const { records } = partitionOutcomes(trace)
  return records.length > 0 && records.every(({ acked }) => acked === undefined)
}
