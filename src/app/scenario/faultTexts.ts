// What the list and the picture both say and know of faults.

import { formatPreciseDuration } from '../../core/text/duration.ts'
import { labOf } from '../../labs/lab.ts'
import { faultHasDuration } from '../../scenario/faultFields.ts'
import type { Fault } from '../../scenario/faults.ts'
import type { Node, Scenario, Variant } from '../../scenario/scenario.ts'

const formatFaultTime = (at: number): string => (at === 0 ? '0' : formatPreciseDuration(at))

/** `from 0`, `3 s to 9 s`, `at 3 s`. */
function formatFaultInterval({ at, until, kind }: Fault, lab: string): string {
  if (!faultHasDuration({ lab }, kind)) return `at ${formatFaultTime(at)}`
  return until === undefined ? `from ${formatFaultTime(at)}` : `${formatFaultTime(at)} to ${formatFaultTime(until)}`
}

/** The broker that a fault is of; one that is not there is said by its number. */
export const faultBrokerName = ({ node }: Fault, nodes: readonly Node[]): string =>
  nodes[node]?.name ?? `no such broker (${node + 1})`

const detailsOf = (fault: Fault, lab: string): string => labOf({ lab }).faults.details(fault)

/** `broker 1 black hole, from 0`, `broker 2 cut link to broker, 3 s to 9 s`, `n1 lose message Fetch answer to n2, from 0`. */
export const faultLabel = (fault: Fault, nodes: readonly Node[], lab: string): string =>
  `${faultBrokerName(fault, nodes)} ${fault.kind}${detailsOf(fault, lab)}, ${formatFaultInterval(fault, lab)}`

/** `black hole on broker 1, 3 s to 9 s`. */
export const accessibleFaultLabel = (fault: Fault, nodes: readonly Node[], lab: string): string =>
  `${fault.kind}${detailsOf(fault, lab)} on ${faultBrokerName(fault, nodes)}, ${formatFaultInterval(fault, lab)}`

/** Whether a fault is on in a variant. */
export const isFaultEnabledIn = ({ world }: Variant, index: number, { on }: Fault): boolean =>
  world?.faults?.find(([fault]) => fault === index)?.[1] ?? on

/** The first broker that nothing happens to yet. */
export function firstHealthyNode({ world: { nodes, faults } }: Scenario): number {
  const sound = nodes.findIndex((_, node) => !faults.some((fault) => fault.node === node))
  return Math.max(sound, 0)
}

/**
 * Where a copy of a fault goes, so that it can be told from the first: right behind it, or, where that has no end within the run, to the
 * next broker.
 */
export function placementOfCopy({ at, until, node }: Fault, { world, until: end }: Scenario): Partial<Fault> {
  if (until !== undefined && until < end) return { at: until, until: until + until - at }
  return { node: (node + 1) % world.nodes.length }
}
