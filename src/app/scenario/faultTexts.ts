// Fault descriptions and helpers shared by the fault list and the timeline.

import { formatPreciseDuration } from '../../core/text/duration.ts'
import { labOf } from '../../labs/lab.ts'
import { faultHasDuration } from '../../scenario/faultFields.ts'
import type { Fault } from '../../scenario/faults.ts'
import type { Node, Scenario, Variant } from '../../scenario/scenario.ts'

const formatFaultTime = (at: number): string => (at === 0 ? '0' : formatPreciseDuration(at))

/** For example, `from 0`, `3 s to 9 s` or `at 3 s`. */
function formatFaultInterval({ at, until, kind }: Fault, lab: string): string {
  if (!faultHasDuration({ lab }, kind)) return `at ${formatFaultTime(at)}`
  return until === undefined ? `from ${formatFaultTime(at)}` : `${formatFaultTime(at)} to ${formatFaultTime(until)}`
}

/** The name of a fault's broker. A missing broker is identified by its number. */
export const faultBrokerName = ({ node }: Fault, nodes: readonly Node[]): string =>
  nodes[node]?.name ?? `no such broker (${node + 1})`

const detailsOf = (fault: Fault, lab: string): string => labOf({ lab }).faults.details(fault)

/** For example, `broker 1 black hole, from 0` or `broker 2 cut link to broker, 3 s to 9 s`. */
export const faultLabel = (fault: Fault, nodes: readonly Node[], lab: string): string =>
  `${faultBrokerName(fault, nodes)} ${fault.kind}${detailsOf(fault, lab)}, ${formatFaultInterval(fault, lab)}`

/** A label for screen readers, such as `black hole on broker 1, 3 s to 9 s`. */
export const accessibleFaultLabel = (fault: Fault, nodes: readonly Node[], lab: string): string =>
  `${fault.kind}${detailsOf(fault, lab)} on ${faultBrokerName(fault, nodes)}, ${formatFaultInterval(fault, lab)}`

/** Whether a fault is enabled in a variant. */
export const isFaultEnabledIn = ({ world }: Variant, index: number, { on }: Fault): boolean =>
  world?.faults?.find(([fault]) => fault === index)?.[1] ?? on

/** The index of the first node without a fault, or 0 if all have one. */
export function firstHealthyNode({ world: { nodes, faults } }: Scenario): number {
  const sound = nodes.findIndex((_, node) => !faults.some((fault) => fault.node === node))
  return Math.max(sound, 0)
}

/**
 * Places a copy of a fault so that it does not overlap the original: right after it, or on the next broker if the
 * original does not end within the run.
 */
export function placementOfCopy({ at, until, node }: Fault, { world, until: end }: Scenario): Partial<Fault> {
  if (until !== undefined && until < end) return { at: until, until: until + until - at }
  return { node: (node + 1) % world.nodes.length }
}
