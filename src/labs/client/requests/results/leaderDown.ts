// Warns that this lab has no controller, when that makes a result misleading. For example, the leader is killed at 5 s
// and stays down. A real cluster would elect another leader after about 9 s, but here the records wait until they
// expire. The note then points the user to the Failover lab.

import type { LabNote } from '../../../../analysis/results/notes/note.ts'
import { START } from '../../../../base/core/time.ts'
import type { Trace } from '../../../../base/core/trace/trace.ts'
import type { Node } from '../../../../base/scenario/declared/nodes.ts'
import type { Fault } from '../../../../base/scenario/faults.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { worldOf } from '../../../../base/scenario/variantWorld.ts'
import type { Leaders } from '../../../../simulation/client/input/world.ts'
import { compile } from '../compile.ts'

/** The default of broker.session.timeout.ms. A real controller replaces a leader that is silent for this long. */
const SESSION_TIMEOUT_MS = 9000

/** These kinds of faults make all connections to a broker unusable. */
const BLOCK_ALL_CONNECTIONS = [
  'stop',
  'new address',
  'black hole',
  'pause',
  'unreachable',
  'refuse',
  'mute',
  'cut link',
]
/** These spare open connections. So they only count from the start of the run, when there are none. */
const BLOCK_NEW_CONNECTIONS = ['backlog full', 'stall']

/** A time in which a broker cannot be used. */
type BrokerDowntime = { readonly brokerId: number; readonly from: number; to: number }

/** Returns the note, if a partition that gets records keeps an unusable leader for longer than a broker's session. */
export function leaderNotes(trace: Trace, scenario: Scenario, variant: number): LabNote[] {
  if (!leaderStaysDown(trace, scenario, variant)) return []
  return [
    {
      text: ['In this lab, no other broker takes over as the leader, unless you add that as a fault.'],
      action: { kind: 'lab', lab: 'failover' },
    },
  ]
}

/**
 * Returns whether a real controller would have moved the leader of a partition that gets records, and this run does
 * not.
 */
function leaderStaysDown(trace: Trace, scenario: Scenario, variant: number): boolean {
  const { nodes, faults } = worldOf(scenario, variant)
  const allDowntimes = nodes.flatMap((broker, index) => findDowntimes(broker, index, faults, trace.until))
  const longDowntimes = allDowntimes.filter(({ from, to }) => to - from > SESSION_TIMEOUT_MS)
  if (longDowntimes.length === 0) return false
  // `compile` returns the input of the simulation, which has the partition of each send(), and the leaders over time.
  const { producer } = compile(scenario, variant)
  if (!producer) return false

  const usedPartitions = new Set<number>()
  for (const call of producer.calls) if (call.what === 'send') usedPartitions.add(call.partition)

  return longDowntimes.some((downtime) => {
    const fencedAt = downtime.from + SESSION_TIMEOUT_MS
    // These last from the moment at which a real controller would replace the broker until it is back. They include its
    // own.
    const concurrentDowntimes = longDowntimes.filter(({ from, to }) => from <= fencedAt && downtime.to <= to)
    // A real cluster has no other leader either if all brokers are down.
    if (concurrentDowntimes.length === nodes.length) return false
    const assignments = findAssignmentsDuring(downtime, producer.leaders)
    return [...usedPartitions].some((partition) => isOnlyLeader(downtime.brokerId, partition, assignments))
  })
}

/** Returns the times in which a broker cannot be used. Faults that overlap or touch give one downtime. */
function findDowntimes(
  broker: Node,
  brokerIndex: number,
  faults: readonly Fault[],
  runEndAt: number,
): BrokerDowntime[] {
  const disablingFaults = faults.filter((fault) => fault.node === brokerIndex && disablesBroker(fault, broker))
  const downtimes: BrokerDowntime[] = []
  for (const { at, until = runEndAt } of disablingFaults.sort((a, b) => a.at - b.at)) {
    const endAt = Math.min(until, runEndAt)
    const previous = downtimes.at(-1)
    if (previous && at <= previous.to) previous.to = Math.max(previous.to, endAt)
    else downtimes.push({ brokerId: brokerIndex + 1, from: at, to: endAt })
  }
  return downtimes
}

/**
 * Returns whether a fault is enabled (`on`), and leaves the client no way to use the broker. Addresses count from 1.
 */
function disablesBroker(fault: Fault, broker: Node): boolean {
  if (!fault.on) return false
  const affectsAllAddresses = fault.address === undefined || (fault.address === 1 && broker.addresses === 1)
  if (!affectsAllAddresses) return false
  if (BLOCK_ALL_CONNECTIONS.includes(fault.kind)) return true
  return fault.at === START && BLOCK_NEW_CONNECTIONS.includes(fault.kind)
}

/** Returns the assignments of leaders to partitions that apply during a downtime. Each applies until the next one starts. */
function findAssignmentsDuring({ from, to }: BrokerDowntime, assignments: readonly Leaders[]): Leaders[] {
  return assignments.filter((assignment, index) => {
    const replacedAt = assignments[index + 1]?.at ?? to
    return assignment.at < to && replacedAt > from
  })
}

/** Returns whether this broker leads the partition in some of the assignments, and no other broker does in any. */
function isOnlyLeader(brokerId: number, partition: number, assignments: readonly Leaders[]): boolean {
  const leaderIds = assignments.map(({ leaders }) => leaders[partition]).filter((id) => id !== undefined)
  return leaderIds.length > 0 && leaderIds.every((id) => id === brokerId)
}
