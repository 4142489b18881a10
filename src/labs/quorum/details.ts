// The parts of the `quorum` lab that the page loads on demand.

import { FAULT } from '../../core/trace/eventKinds.ts'
import { kindOf, timeOfRow } from '../../core/trace/trace.ts'
import { subjectAt } from '../../results/names.ts'
import { notableRows } from '../../results/notableEvents.ts'
import type { LabDetails } from '../lab.ts'
import { fullText } from './explain/sentences.ts'
import { snapText } from './explain/snapText.ts'
import { quorumTimersAt } from './explain/timers.ts'
import { topicOf, topics } from './explain/topics.ts'
import { releaseNotes } from './releaseNotes.ts'
import { describe } from './results/describe.ts'
import { summarizeQuorumPreset } from './results/presetSummaries.ts'
import { quorumVariantRuns, quorumWorldOf } from './results/variantRuns.ts'

export const details: LabDetails = {
  releaseNotes,
  answer: (preset, scenario, traces) => summarizeQuorumPreset(preset, quorumVariantRuns(scenario, traces)),
  describe,
  timers(trace, at, scenario, variant) {
    const world = quorumWorldOf(scenario, variant)
    return world ? quorumTimersAt(trace, at, world.config.requestTimeout) : []
  },
  topics,
  topicOf,
  notable: [['fault starts', 'faults start']],
  notableOf: (trace, row) => (kindOf(trace, row) === FAULT ? 'fault starts' : undefined),
  snapText,
  transcript(trace, line) {
    for (const row of notableRows(trace)) line(timeOfRow(trace, row), subjectAt(trace, row).name, fullText(trace, row))
  },
}
