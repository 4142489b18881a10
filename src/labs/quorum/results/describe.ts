// Describes a scenario for exports.

import { formatCount } from '../../../base/core/text/grammar.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { quorumOf } from '../scenario/edit.ts'
import { describeLatency } from '../scenario/inputs.ts'

export function describe(scenario: Scenario): readonly string[] {
  const { world } = scenario
  const observers = world.nodes.filter(({ observer }) => observer).length
  const others = observers > 0 ? ` and ${formatCount(observers, 'observer')}` : ''
  const voters = formatCount(world.nodes.length - observers, 'voter')
  const { start, followerOffset } = quorumOf(scenario) ?? {}
  const leader = start === 'elected' ? 'newly elected' : 'stable'
  const apart = start === 'steady' && followerOffset ? ` The followers fetch up to ${followerOffset} ms apart.` : ''
  return [
    `The quorum has ${voters}${others}. The one-way latency is ${describeLatency(scenario)}.`,
    `It starts with a ${leader} leader.${apart}`,
  ]
}
