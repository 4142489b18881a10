// Describes a scenario for exports.

import { formatMillis, formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { groupOf } from '../scenario/types.ts'

export function describe(scenario: Scenario): readonly string[] {
  const { nodes, latency } = scenario.world
  const { partitions, recordEvery, timePerRecord, backlog } = groupOf(scenario)
  return [
    `The group has ${formatCount(nodes.length, 'consumer')} and reads ${formatCount(partitions, 'partition')}. The one-way latency is ${formatMillis(latency)}.`,
    `Each partition ${backlog ? `starts with ${formatCount(backlog, 'record')} and ` : ''}gets a record every ${formatPreciseDuration(recordEvery)}. Processing a record takes ${formatPreciseDuration(timePerRecord)}.`,
  ]
}
