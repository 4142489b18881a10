// Describes a scenario for exports.

import { formatFractionalDuration, formatMillis } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { describeArrivals } from '../../../base/scenario/declared/recordRate.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { groupOf } from '../scenario/types.ts'

export function describe(scenario: Scenario): readonly string[] {
  const { nodes, latency } = scenario.world
  const { partitions, timePerRecord, backlog } = groupOf(scenario)
  return [
    `The group has ${formatCount(nodes.length, 'consumer')} and reads ${formatCount(partitions, 'partition')}. The one-way latency is ${formatMillis(latency)}.`,
    `Each partition ${backlog ? `starts with ${formatCount(backlog, 'record')} and ` : ''}${describeArrivals(groupOf(scenario))}. Processing a record takes ${formatFractionalDuration(timePerRecord)}.`,
  ]
}
