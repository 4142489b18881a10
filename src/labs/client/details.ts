// The parts of the `client` lab that the page loads on demand.

import type { LabDetails } from '../lab.ts'
import { notable, notableOf } from './explain/notable.ts'
import { snapText } from './explain/snapText.ts'
import { armedTimersInVariant } from './explain/timers.ts'
import { topicOf, topics } from './explain/topics.ts'
import { transcript } from './explain/transcript.ts'
import { releaseNotes } from './releaseNotes.ts'
import { describe } from './results/describe.ts'
import { summarizeClientPreset } from './results/presetSummaries.ts'

export const details: LabDetails = {
  releaseNotes,
  answer: summarizeClientPreset,
  describe,
  timers: armedTimersInVariant,
  topics: topics.filter((topic) => topic !== 'batches'),
  topicOf,
  notable,
  notableOf,
  snapText,
  transcript,
}
