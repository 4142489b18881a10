// The system of this lab as a sentence.

import { capitalize, formatList } from '../../base/core/text/grammar.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { counted, release, type SentencePart } from '../../base/scenario/sentence.ts'
import { zoneNames, zoneNetworkOf, zoneOf, zonesOf } from '../shared/zones.ts'

export function sentenceOf(scenario: Scenario): SentencePart[] {
  return [release, ' on ', counted('nodes', 'controller'), ' in ', ...zonesOf(scenario), `.${describePlaces(scenario)}`]
}

/** Says which voters fail with a zone: ` Zone A has n1 and n3, and zone B has n2.` It is empty for a single zone. */
function describePlaces({ world }: Scenario): string {
  const { zones } = zoneNetworkOf(world)
  if (zones === 1) return ''
  const clauses: string[] = []
  for (const zone of zoneNames.slice(0, Math.min(zones, world.nodes.length))) {
    const voters = world.nodes.filter((_, index) => zoneOf(index, zones) === zone)
    clauses.push(`zone ${zone} has ${formatList(voters.map(({ name }) => name))}`)
  }
  const list = clauses.length === 1 ? clauses[0] : `${clauses.slice(0, -1).join(', ')}, and ${clauses.at(-1)}`
  return ` ${capitalize(list)}.`
}
