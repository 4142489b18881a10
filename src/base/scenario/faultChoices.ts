// What the fault menu offers at first. Times are in ms.

import { type FaultSite, faultSubjectsOf, faultsInForce, type SubjectWithKinds } from './faultSubjects.ts'
import { isLinkFault } from './faults.ts'
import type { Lab } from './lab.ts'
import type { Scenario } from './scenario.ts'
import { isFaultEnabledIn } from './variantWorld.ts'

/** The other kinds are behind "More faults". */
const MAX_USUAL_KINDS = 6

/** Returns the kinds that come before "More faults". The first one and the fault's `current` kind always do. */
export function usualKindsOf({ faults }: Lab, kinds: readonly string[], current?: string): string[] {
  return kinds.filter((kind, n) => {
    if (n === 0 || kind === current) return true
    return faults[kind].usual !== undefined && n < MAX_USUAL_KINDS
  })
}

/** Returns the first host of the site that is healthy at the time `at`, or else its first subject. */
export function preselectedSubjectOf(scenario: Scenario, site: FaultSite, at: number): SubjectWithKinds | undefined {
  const subjects = faultSubjectsOf(scenario).filter(({ id }) => site.subjects.includes(id))
  const isHealthyHost = ({ id, fields }: SubjectWithKinds): boolean =>
    'node' in fields && faultsInForce(scenario, { ...site, subjects: [id] }, at).length === 0
  return subjects.find(isHealthyHost) ?? subjects.at(0)
}

/** Returns the kinds of fault that a subject does not have yet at the time `at`. */
export function kindsToAdd(scenario: Scenario, site: FaultSite, subject: SubjectWithKinds, at: number): string[] {
  const presentKinds = new Set<string>()
  for (const index of faultsInForce(scenario, { ...site, subjects: [subject.id] }, at)) {
    const fault = scenario.world.faults[index]
    // A fault of only some variants, or of another link of the node, can be added again.
    const isInAllVariants = scenario.variants.every((variant) => isFaultEnabledIn(variant, index, fault))
    const coversSite = site.link !== undefined || fault.peer === undefined
    if (isInAllVariants && coversSite) presentKinds.add(fault.kind)
  }
  const kinds = site.link ? subject.kinds.filter((kind) => isLinkFault({ kind })) : subject.kinds
  return kinds.filter((kind) => !presentKinds.has(kind))
}
