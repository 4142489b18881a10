// The parts of the `replication` lab that the page loads on demand.

import { RUN } from '../../core/trace/eventKinds.ts'
import { kindOf, timeOfRow } from '../../core/trace/trace.ts'
import { subjectAt } from '../../results/names.ts'
import type { LabDetails } from '../lab.ts'
import { releaseNotes } from './releaseNotes.ts'
import { describePartitionPreset } from './results/presetSummaries.ts'
import { fullText, INITIAL_STATE_TEXT } from './results/sentences.ts'
import { sequence } from './results/sequence.ts'
import { topicOf, topics } from './results/topics.ts'
import { replicationOf } from './scenario/edit.ts'
import { scheduleInWords } from './scenario/scheduleText.ts'

export const details: LabDetails = {
  releaseNotes,
  answer: describePartitionPreset,
  describe(scenario) {
    const { order = 'ABC', schedule = '' } = replicationOf(scenario) ?? {}
    return [
      `One partition has the replicas ${order.split('').join(', ')}. ${INITIAL_STATE_TEXT}`,
      `Schedule: ${scheduleInWords(schedule) || 'no steps'}.`,
    ]
  },
  // The model has no clock, so it has no timers.
  timers: () => [],
  topics,
  topicOf,
  notable: [],
  notableOf: () => undefined,
  snapText: () => undefined,
  sequence,
  transcript(trace, line) {
    for (let row = 0; row < trace.rows; row++)
      if (kindOf(trace, row) !== RUN) line(timeOfRow(trace, row), subjectAt(trace, row).name, fullText(trace, row))
  },
}
