// The system of this lab as a sentence.

import { capitalize } from '../../base/core/text/grammar.ts'
import { listQuorumNodes } from '../../base/kafka/quorumNames.ts'
import { hostName } from '../../base/scenario/faultFields.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { counted, release, type SentencePart } from '../../base/scenario/sentence.ts'
import { zoneNames, zoneNetworkOf, zonesOf } from '../shared/zones.ts'
import { listNodesInZone } from './scenario/zones.ts'

export function sentenceOf(scenario: Scenario): SentencePart[] {
  return [release, ' on ', counted('nodes', 'controller'), ' in ', ...zonesOf(scenario), `.${describePlaces(scenario)}`]
}

/** Says which nodes fail with a zone: ` Zone A has controllers 1 and 3, and zone B has controller 2.` It is empty for a single zone. */
function describePlaces({ world }: Scenario): string {
  const { zones } = zoneNetworkOf(world)
  if (zones === 1) return ''
  const clauses: string[] = []
  for (const zone of zoneNames) {
    const names = listNodesInZone(world, zone).map((node) => hostName(node, world.nodes, 'quorum'))
    if (names.length > 0) clauses.push(`zone ${zone} has ${listQuorumNodes(names)}`)
  }
  const list = clauses.length === 1 ? clauses[0] : `${clauses.slice(0, -1).join(', ')}, and ${clauses.at(-1)}`
  return ` ${capitalize(list)}.`
}
