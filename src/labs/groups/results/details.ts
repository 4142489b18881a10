// The texts about results that only the Explanation section and transcripts need.

import { formatDuration, formatMillis } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import type { LabDetails } from '../../lab.ts'
import { groupOf } from '../scenario/edit.ts'
import { summarizePreset } from './presetSummaries.ts'
import { variantRuns } from './variantRun.ts'

export const resultDetails: Pick<LabDetails, 'answer' | 'describe'> = {
  answer: (preset, scenario, traces) => summarizePreset(preset, variantRuns(scenario, traces)),
  describe(scenario) {
    const { seed, until, world } = scenario
    const { partitions, recordEvery, timePerRecord } = groupOf(scenario)
    return [
      `The group has ${formatCount(world.nodes.length, 'consumer')} and reads ${formatCount(partitions, 'partition')}. The one-way latency is ${formatMillis(world.latency)}.`,
      `Each partition gets a record every ${formatDuration(recordEvery)}. Processing a record takes ${formatDuration(timePerRecord)}.`,
      `The run lasts ${formatDuration(until)}. The random seed is ${seed}.`,
    ]
  },
}
