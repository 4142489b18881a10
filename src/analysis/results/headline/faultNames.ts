// Names the faults that tell a variant from others, for a variant that has no name of its own. Each name is as short as
// it can be without fitting another fault too, and can follow "with": `a freeze`, `a freeze (broker 2)`, `no fault`.

import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { withArticle } from '../../../base/core/text/grammar.ts'
import { faultKindOf, nameFaultSubject } from '../../../base/scenario/faultFields.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { describeFault, equalFaultsKeyOf, nameFault } from '../../../base/scenario/faultTexts.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { isFaultEnabledIn } from '../../../base/scenario/variantWorld.ts'

export const NO_FAULT = 'no fault'

/** One of the phrases between the commas of a name. */
export type NamePart = {
  readonly text: string
  /** It is known to read well after "with" in a sentence. */
  readonly fitsAfterWith: boolean
}

const asNoun = (text: string): NamePart => ({ text, fitsAfterWith: true })

/**
 * Returns the names of the faults that a variant has and some of its `peers` lack. The peers are the indexes of the
 * variants that it must be told from, and include the variant itself.
 */
export function nameDifferingFaults(scenario: Scenario, variant: number, peers: readonly number[]): NamePart[] {
  const { faults } = scenario.world
  const isEnabledIn = (index: number, fault: Fault): boolean =>
    isFaultEnabledIn(scenario.variants[index], faults.indexOf(fault), fault)
  const differingFaults = faults.filter((fault) => new Set(peers.map((peer) => isEnabledIn(peer, fault))).size > 1)
  if (differingFaults.length === 0) return []

  const faultsToName = differingFaults.filter((fault) => isEnabledIn(variant, fault))
  const sharedFaults = faults.filter((fault) => !differingFaults.includes(fault) && isEnabledIn(variant, fault))
  if (faultsToName.length === 0) return [asNoun(sharedFaults.length > 0 ? 'no further fault' : NO_FAULT)]
  const faultsOfOthers = differingFaults.filter((fault) => !faultsToName.includes(fault))
  const names = faultsToName.map((fault) => {
    // If all variants share a fault of the same kind, `a freeze` could mean that one. So the name then has its host.
    const needsHost = sharedFaults.some(({ kind }) => kind === fault.kind)
    return findShortestName(scenario, fault, faultsOfOthers, needsHost)
  })
  return [...new Map(names.map((name) => [name.text, name])).values()]
}

/**
 * Returns the first of these forms that no other fault among `allFaults` has: `a freeze`, `a freeze (broker 2)`,
 * `a freeze (broker 2) at 5 s`. If none is enough, the name says how long the fault lasts. Faults that differ in a
 * detail, such as the message that is lost, get their whole names.
 */
function findShortestName(scenario: Scenario, fault: Fault, allFaults: readonly Fault[], needsHost: boolean): NamePart {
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
  const detailsOf = (named: Fault): string => equalFaultsKeyOf({ ...named, node: 0 }, world.nodes, lab)
  const differsInDetail = otherFaults.some(
    (other) => nameKind(other) === nameKind(fault) && detailsOf(other) !== detailsOf(fault),
  )
  if (differsInDetail) return { text: nameFault(fault, world.nodes, lab), fitsAfterWith: false }

  const forms = needsHost ? [nameWithHost, nameWithStart] : [nameKind, nameWithHost, nameWithStart]
  for (const writeName of forms) {
    const name = writeName(fault)
    if (otherFaults.every((other) => writeName(other) !== name)) return asNoun(name)
  }
  if (fault.until === undefined) return asNoun(`${nameWithHost(fault)} that never ends`)
  return asNoun(`${nameWithHost(fault)} for ${formatPreciseDuration(fault.until - fault.at)}`)
}
