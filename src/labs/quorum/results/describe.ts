// Describes a scenario for the header of a transcript.

import { formatDuration, formatMillis } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { quorumOf } from '../scenario/edit.ts'

export function describe(scenario: Scenario): readonly string[] {
  const { seed, until, world } = scenario
  const observers = world.nodes.filter(({ observer }) => observer).length
  const others = observers > 0 ? ` and ${formatCount(observers, 'observer')}` : ''
  const voters = formatCount(world.nodes.length - observers, 'voter')
  const leader = quorumOf(scenario)?.start === 'elected' ? 'newly elected' : 'stable'
  return [
    `The quorum has ${voters}${others}. The one-way latency is ${formatMillis(world.latency)}.`,
    `The run starts with a ${leader} leader and lasts ${formatDuration(until)}. The random seed is ${seed}.`,
  ]
}
