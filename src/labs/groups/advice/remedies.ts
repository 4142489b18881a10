// What an operator can set for a consumer group. This lab adds the size of the group.

import type { Present, Remedy } from '../../../analysis/results/remedy.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { consumerRemedies } from '../../shared/group/remedies.ts'
import { countWorkingConsumers } from '../results/lag.ts'
import { groupWorldOf } from '../scenario/compile.ts'

export function remedies(scenario: Scenario, now: Present): Remedy[] {
  const world = groupWorldOf(scenario, 0)
  const { partitions, recordEvery, timePerRecord } = world
  // The consumers that a fault stops for good are part of the group's size.
  const sizeFor = (time: number): number =>
    Math.ceil(partitions / Math.floor(recordEvery / time)) + now('nodes') - countWorkingConsumers(world)
  const [least, roomy] = [1.01, 1.3].map((factor) => sizeFor(factor * timePerRecord))
  const sizes = [...new Set([roomy, least])].filter((size) => size > now('nodes') && size < Infinity)
  const [first, ...others] = consumerRemedies(world, now, {
    removals: ['removals'],
    unread: ['unread'],
    processedTwice: 'duplicates',
  })
  return [
    first,
    {
      options: sizes.map((nodes) => ({ nodes })),
      isDesign: true,
      avoids: ['lagGrowth'],
      reduces: ['lagGrowth'],
      noteFor: ({ world }) =>
        world.nodes.length > least && least > now('nodes')
          ? `${least} consumers would also keep up, but with little spare capacity.`
          : undefined,
    },
    ...others,
  ]
}
