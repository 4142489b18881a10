// Describes a scenario for exports.

import { formatMillis } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { listQuorumNodes } from '../../../base/kafka/quorumNames.ts'
import { hostName } from '../../../base/scenario/faultFields.ts'
import type { Scenario, World } from '../../../base/scenario/scenario.ts'
import { describeUnusedZoneLatency, zoneNames, zoneNetworkOf } from '../../shared/zones.ts'
import { quorumOf } from '../scenario/edit.ts'
import { describeLatency } from '../scenario/inputs.ts'
import { zoneOfNode } from '../scenario/latencies.ts'

export function describe(scenario: Scenario): readonly string[] {
  const { world } = scenario
  const observers = world.nodes.filter(({ observer }) => observer).length
  const others = observers > 0 ? ` and ${formatCount(observers, 'observer')}` : ''
  const voters = formatCount(world.nodes.length - observers, 'controller')
  const { start, followerOffset } = quorumOf(scenario) ?? {}
  const leader = start === 'elected' ? 'newly elected' : 'stable'
  const apart = start === 'steady' && followerOffset ? ` The followers fetch up to ${followerOffset} ms apart.` : ''
  const lines = [
    `The quorum has ${voters}${others}. The one-way latency is ${describeLatency(scenario)}.`,
    `It starts with a ${leader} leader.${apart}`,
  ]
  const zones = describeZones(world) ?? describeUnusedZoneLatency(world)
  if (zones) lines.push(zones)
  return lines
}

/** Says which nodes each zone has, and how far apart the zones are. Undefined if there is only one zone. */
function describeZones(world: World): string | undefined {
  const { zones, zoneLatency } = zoneNetworkOf(world)
  if (zones === 1) return undefined
  const sentences = zoneNames.slice(0, zones).map((zone) => {
    const members = [...world.nodes.keys()].filter((index) => zoneOfNode(world.nodes, index, zones) === zone)
    if (members.length === 0) return `Zone ${zone} has no node.`
    return `Zone ${zone} has ${listQuorumNodes(members.map((index) => hostName(index, world.nodes, 'quorum')))}.`
  })
  return [...sentences, `The zones are ${formatMillis(zoneLatency)} apart.`].join(' ')
}
