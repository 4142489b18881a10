// Lists the things that can fail in a scenario, and finds the faults that they have. The fault menu and the picture of the
// cluster use this. Such a thing is called a subject. It is a host, or something like a zone or the coordinator.
//
// For example, the second broker is `{ id: 'broker 2', name: 'broker 2', fields: { node: 1 } }`. A fault affects it if the
// fault has those `fields`. Times are in ms.
//
// A "site" is a node or a link in a picture. Several subjects can be at one node.

import { faultHasDuration, faultKindOf, hostName } from './faultFields.ts'
import type { FaultSubject } from './faultKind.ts'
import { type Fault, isLinkFault } from './faults.ts'
import { labOf } from './labs.ts'
import type { Scenario } from './scenario.ts'
import { isFaultEnabledIn } from './variantWorld.ts'

/** A subject with the kinds of fault that it can have, the usual ones first. */
export type SubjectWithKinds = FaultSubject & { readonly kinds: readonly string[] }

/** A node or a link of a picture, on which the user can add a fault. */
export type FaultSite = {
  /** The ids of the subjects at the node, or at one end of the link. */
  readonly subjects: readonly string[]
  /** Only a link has this. If it connects two hosts, `peer` is the index of the one at the other end. */
  readonly link?: Pick<Fault, 'peer'>
}

/** Returns all subjects of a scenario, each with the kinds of fault that it can have. The hosts come first. */
export function listFaultSubjects(scenario: Scenario): SubjectWithKinds[] {
  const subjectsById = new Map<string, FaultSubject & { readonly kinds: string[] }>()
  for (const kind of listKindsInMenuOrder(scenario)) {
    for (const subject of listSubjectsOfKind(scenario, kind)) {
      const known = subjectsById.get(subject.id)
      if (known) known.kinds.push(kind)
      else subjectsById.set(subject.id, { ...subject, kinds: [kind] })
    }
  }
  return [...subjectsById.values()]
}

/** Returns the kinds that affect the scenario's workload: the usual ones of nodes, then the usual ones of links, then the rest. */
function listKindsInMenuOrder(scenario: Scenario): string[] {
  const { faults } = labOf(scenario)
  const affectsWorkload = (kind: string): boolean => {
    const { workloads } = faults[kind]
    return !workloads || workloads.includes(scenario.world.workload.kind)
  }
  const rankOf = (kind: string): number => {
    if (!faults[kind].usual) return 2
    return isLinkFault({ kind }) ? 1 : 0
  }
  return Object.keys(faults)
    .filter(affectsWorkload)
    .sort((a, b) => rankOf(a) - rankOf(b))
}

/**
 * Returns what a kind of fault can affect. A kind can list its subjects, such as the zones, or name a single `target`, such
 * as the coordinator. Any other kind affects the hosts, which are the brokers or the nodes of a quorum.
 */
function listSubjectsOfKind(scenario: Scenario, kind: string): readonly FaultSubject[] {
  const { subjects, wording } = faultKindOf(scenario, kind)
  if (subjects) return subjects(scenario)
  if (wording?.target) return [{ id: wording.target, name: wording.target, fields: {} }]
  return scenario.world.nodes.map((_, node, nodes) => ({
    id: hostIdOf(scenario, node),
    name: hostName(node, nodes, scenario.lab),
    fields: { node },
  }))
}

/** Returns an id such as `broker 2`. It stays the same if the user renames the host. */
export const hostIdOf = (scenario: Scenario, node: number): string => `${labOf(scenario).host} ${node + 1}`

/** Returns the id of what a fault affects, or undefined if the scenario does not have that. */
export function subjectIdOf(scenario: Scenario, fault: Fault): string | undefined {
  const matchesFault = (subject: FaultSubject): boolean =>
    Object.entries(subject.fields).every(([name, value]) => {
      const valueInFault = fault[name as keyof Fault]
      return valueInFault === undefined || valueInFault === value
    })
  // A fault that names no zone, consumer or controller matches each of them. It affects the first zone or consumer, and the
  // controller that is active at the start.
  const matches = listSubjectsOfKind(scenario, fault.kind).filter(matchesFault)
  const subject = matches.find(({ isActiveAtStart }) => isActiveAtStart) ?? matches.at(0)
  return subject?.id
}

/** Returns whether a fault is a state with a start and an end. A lost message is a single event. */
export const isLasting = (scenario: Scenario, { kind }: Pick<Fault, 'kind'>): boolean =>
  faultHasDuration(scenario, kind) && kind !== 'lose message'

/** Returns the indexes of the faults that affect a site at the time `now`, in any variant. */
export function faultsInForce(scenario: Scenario, site: FaultSite, now: number): number[] {
  const indexes: number[] = []
  for (const [index, fault] of scenario.world.faults.entries()) {
    const isEnabled = scenario.variants.some((variant) => isFaultEnabledIn(variant, index, fault))
    const isActive = isLasting(scenario, fault) && fault.at <= now && now < (fault.until ?? Infinity)
    if (isEnabled && isActive && affectsSite(scenario, fault, site)) indexes.push(index)
  }
  return indexes
}

/** Returns whether a fault affects a node or a link of the picture. Only a cut or slow link counts for a link. */
function affectsSite(scenario: Scenario, fault: Fault, { subjects, link }: FaultSite): boolean {
  const subjectId = subjectIdOf(scenario, fault)
  const isOfThisEnd = subjectId !== undefined && subjects.includes(subjectId)
  if (!link) return isOfThisEnd
  if (!isLinkFault(fault)) return false

  // `subjects` is one end of the link, and `link.peer` is the other. A fault is on the link from its `node` to its `peer`,
  // and can name the two ends in either order. Without a `peer`, it affects all links of its node.
  const isOfOtherEnd = fault.node === link.peer
  if (fault.peer === undefined) return isOfThisEnd || isOfOtherEnd
  const pointsToOtherEnd = fault.peer === link.peer
  const pointsToThisEnd = subjects.includes(hostIdOf(scenario, fault.peer))
  return (isOfThisEnd && pointsToOtherEnd) || (isOfOtherEnd && pointsToThisEnd)
}
