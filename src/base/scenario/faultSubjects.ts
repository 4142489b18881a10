// What can fail in a scenario: its hosts, and things such as a zone or the coordinator. Times are in ms.

import { groupBy } from '../core/groupBy.ts'
import { faultHasDuration, faultKindOf } from './faultFields.ts'
import type { FaultSubject } from './faultKind.ts'
import { type Fault, isLinkFault } from './faults.ts'
import { labOf } from './labs.ts'
import type { Scenario } from './scenario.ts'
import { isFaultEnabledIn } from './variantWorld.ts'

/** A subject with the kinds of fault that it can have, the usual ones first. */
export type SubjectWithKinds = FaultSubject & { readonly kinds: readonly string[] }

/** A node or a link of a picture. `subjects` are ids. A link is named by one end, and between 2 hosts also by its `peer`. */
export type FaultSite = { readonly subjects: readonly string[]; readonly link?: Pick<Fault, 'peer'> }

export const hostIdOf = (scenario: Scenario, node: number): string => `${labOf(scenario).host} ${node + 1}`

function subjectsOfKind(scenario: Scenario, kind: string): readonly FaultSubject[] {
  const { subjects, wording: { target } = {} } = faultKindOf(scenario, kind)
  if (subjects) return subjects(scenario.world.workload)
  if (target) return [{ id: target, name: target, fields: {} }]
  return scenario.world.nodes.map(({ name }, node) => ({ id: hostIdOf(scenario, node), name, fields: { node } }))
}

/** The hosts come first. */
export function faultSubjectsOf(scenario: Scenario): SubjectWithKinds[] {
  const { faults } = labOf(scenario)
  const rankOf = (kind: string): number => (faults[kind].usual ? Number(isLinkFault({ kind })) : 2)
  const pairs = Object.keys(faults)
    .filter((kind) => faults[kind].workloads?.includes(scenario.world.workload.kind) ?? true)
    .sort((a, b) => rankOf(a) - rankOf(b))
    .flatMap((kind) => subjectsOfKind(scenario, kind).map((subject) => ({ subject, kind })))
  return [...groupBy(pairs, ({ subject }) => subject.id).values()].map((same) => ({
    ...same[0].subject,
    kinds: same.map(({ kind }) => kind),
  }))
}

/** The id of what a fault affects. Undefined if the scenario does not have that. */
export function subjectIdOf(scenario: Scenario, fault: Fault): string | undefined {
  // A fault that names no zone or consumer affects the first.
  return subjectsOfKind(scenario, fault.kind).find(({ fields }) =>
    Object.entries(fields).every(([name, value]) => (fault[name as keyof Fault] ?? value) === value),
  )?.id
}

/** Whether a fault is a state with a start and an end. A lost message is a single event. */
export const isLasting = (scenario: Scenario, { kind }: Pick<Fault, 'kind'>): boolean =>
  faultHasDuration(scenario, kind) && kind !== 'lose message'

function isAtSite(scenario: Scenario, fault: Fault, { subjects, link }: FaultSite): boolean {
  const isOwn = subjects.includes(subjectIdOf(scenario, fault) ?? '')
  if (!link) return isOwn
  const { node, peer } = fault
  const isOutgoing = isOwn && (peer ?? link.peer) === link.peer
  const isIncoming = node === link.peer && (peer === undefined || subjects.includes(hostIdOf(scenario, peer)))
  return isLinkFault(fault) && (isOutgoing || isIncoming)
}

/** The indexes of the faults that are in force at a site, in any variant. */
export const faultsInForce = (scenario: Scenario, site: FaultSite, now: number): number[] =>
  scenario.world.faults.flatMap((fault, index) => {
    const isOn = scenario.variants.some((variant) => isFaultEnabledIn(variant, index, fault))
    const isNow = isLasting(scenario, fault) && fault.at <= now && now < (fault.until ?? Infinity)
    return isOn && isNow && isAtSite(scenario, fault, site) ? index : []
  })
