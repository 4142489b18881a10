// Names the faults that tell a variant from others, for a variant that has no name of its own. Each name is as short as
// it can be without fitting another fault too, and can follow "with": `a freeze`, `a freeze (broker 2)`, `no fault`.

import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { withArticle } from '../../../base/core/text/grammar.ts'
import { faultKindOf, nameFaultSubject } from '../../../base/scenario/faultFields.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { describeFault } from '../../../base/scenario/faultTexts.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { isFaultEnabledIn } from '../../../base/scenario/variantWorld.ts'

export const NO_FAULT = 'no fault'

/**
 * Returns the names of the faults that a variant has and some of its `peers` lack. The peers are the indexes of the
 * variants that it must be told from, and include the variant itself.
 */
export function nameDifferingFaults(scenario: Scenario, variant: number, peers: readonly number[]): string[] {
  const { faults } = scenario.world
  const isEnabledIn = (index: number, fault: Fault): boolean =>
    isFaultEnabledIn(scenario.variants[index], faults.indexOf(fault), fault)
  const differingFaults = faults.filter((fault) => new Set(peers.map((peer) => isEnabledIn(peer, fault))).size > 1)
  if (differingFaults.length === 0) return []

  const faultsToName = differingFaults.filter((fault) => isEnabledIn(variant, fault))
  const hasSharedFault = faults.some((fault) => !differingFaults.includes(fault) && isEnabledIn(variant, fault))
  if (faultsToName.length === 0) return [hasSharedFault ? 'no further fault' : NO_FAULT]
  // If all variants also share a fault, `a freeze` could mean that one. So the name then has its host.
  return faultsToName.map((fault) => findShortestName(scenario, fault, differingFaults, hasSharedFault))
}

/**
 * Returns the first of these forms that no other fault among `allFaults` has: `a freeze`, `a freeze (broker 2)`,
 * `a freeze (broker 2) at 5 s`. If none is enough, the name says how long the fault lasts.
 */
function findShortestName(scenario: Scenario, fault: Fault, allFaults: readonly Fault[], needsHost: boolean): string {
  const { world, lab } = scenario
  const nameKind = ({ kind }: Fault): string => {
    // A kind of fault can have its own words for the name of a variant, in `asVariant`.
    const { asVariant, noun = 'fault' } = faultKindOf(scenario, kind)
    return asVariant ?? withArticle(noun)
  }
  const nameWithHost = (named: Fault): string => `${nameKind(named)} (${nameFaultSubject(named, world.nodes, lab)})`
  const nameWithStart = (named: Fault): string => `${nameWithHost(named)} at ${formatPreciseDuration(named.at)}`

  const description = describeFault(fault, world.nodes, lab)
  const otherFaults = allFaults.filter((other) => describeFault(other, world.nodes, lab) !== description)
  const forms = needsHost ? [nameWithHost, nameWithStart] : [nameKind, nameWithHost, nameWithStart]
  for (const writeName of forms) {
    const name = writeName(fault)
    if (otherFaults.every((other) => writeName(other) !== name)) return name
  }
  if (fault.until === undefined) return `${nameWithHost(fault)} that never ends`
  return `${nameWithHost(fault)} for ${formatPreciseDuration(fault.until - fault.at)}`
}
