// Finds the faults that a client's run does not meet, so that it cannot show what they do.

import type { LabEvents } from '../../../analysis/results/labModel.ts'
import { wasFaultEncountered } from '../../../analysis/results/notes/faultEffect.ts'
import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { type EventIndex, eventsOfKind, type Trace, timeOf, wordAt } from '../../../base/core/trace/trace.ts'
import {
  describeNoEffect,
  type FaultRemark,
  type NoEffect,
  noEffect,
  type RemarkText,
  remarksOn,
} from '../../../base/scenario/faultRemarks.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Scenario, World } from '../../../base/scenario/scenario.ts'
import { BLOCKED, SEND, UNBLOCKED } from '../../../simulation/client/trace/events.ts'
import { leadersOf, usedPartitionsOf } from '../../shared/client/compile/producer.ts'
import { lacksNewConnection, noNewConnection } from '../../shared/client/results/unmetFaults.ts'
import { idleLimitIn } from '../../shared/client/scenario/callTimes.ts'

/** What the application does in a run. Times are in ms. */
export type Work = {
  /** When its last call or record ends. Infinity if that is after the run. */
  readonly endsAt: number
  /** The longest time between 2 of its calls. */
  readonly longestBreak: number
}

/** A fault that misses the application can still hit the client's own requests, such as a metadata refresh. */
const NO_CALL = 'does not affect any call'

const LATE: NoEffect = {
  because: 'the client is already done',
  change: 'Start it earlier, or add a later call.',
  partly: NO_CALL,
  isLate: true,
}

const isIdleLimit = (fault: Fault): boolean => idleLimitIn(fault) !== undefined

/** These change the answers of all brokers, or follow from an address, so the events of one broker say nothing. */
const isAlwaysMet = ({ kind }: Fault): boolean =>
  ['take over', 'no leader', 'no topic', 'no coordinator', 'wrong address', 'new address'].includes(kind)

/**
 * Of several faults, the client often needs only some brokers, which is a result. So a fault that the client does not
 * meet is reported only if it meets none. An idle limit is judged by the application's calls, not by the connection:
 * a client that closes the connection first avoids the fault, and has passed the test.
 */
export function unmetFaults(events: LabEvents, trace: Trace, { world }: Scenario, work: Work): FaultRemark[] {
  const { faults, nodes, latency } = world
  const applies = ({ on, node, at }: Fault): boolean => on && node < nodes.length && at <= trace.until
  const isMet = (fault: Fault, index: number): boolean =>
    isIdleLimit(fault) ||
    (!missesRecords(trace, world, fault) &&
      (isAlwaysMet(fault) ||
        (wasFaultEncountered(events, trace, index) !== false && !lacksNewConnection(trace, fault, nodes))))
  const meetsAny = faults.some((fault, index) => applies(fault) && isMet(fault, index))
  return remarksOn(faults, (fault) => {
    if (!applies(fault)) return undefined
    if (fault.at > work.endsAt + 2 * latency) return { text: describeNoEffect('This fault', LATE), noEffect: LATE }
    const idleFor = idleLimitIn(fault)
    if (idleFor !== undefined) return idleRemark(trace, idleFor, work)
    if (meetsAny) return undefined
    const { name } = nodes[fault.node]
    if (missesRecords(trace, world, fault))
      return noEffect(
        `${name} does not lead a partition that gets records`,
        'Choose another broker, or send records to a partition that it leads.',
      )
    return wasFaultEncountered(events, trace, faults.indexOf(fault))
      ? noNewConnection(nodes[fault.node])
      : noEffect(
          `the client does not use ${name} during the fault`,
          'Change the fault’s time or broker, or the random seed.',
        )
  })
}

/**
 * Whether a fault is on a broker that no record needs. With some seeds, the producer has a connection to it from its
 * bootstrap, which the fault ends. That tests nothing, unless the producer still waits for metadata or its ID.
 */
function missesRecords(trace: Trace, world: World, { kind, node, at }: Fault): boolean {
  const { workload } = world
  if (workload.kind !== 'produce' || kind === 'take over' || kind === 'no topic') return false
  const used = usedPartitionsOf(workload)
  const leads = leadersOf(world, workload.partitions, trace.until).some(({ leaders }) =>
    used.some((partition) => leaders[partition] === node + 1),
  )
  const isBefore = (event: EventIndex): boolean => timeOf(trace, event) < at
  return (
    !leads &&
    eventsOfKind(trace, SEND).some((event) => isBefore(event) && wordAt(trace, event, 'api') === 'PRODUCE') &&
    eventsOfKind(trace, BLOCKED, UNBLOCKED).every(isBefore)
  )
}

function idleRemark(trace: Trace, idleFor: number, { longestBreak }: Work): RemarkText | undefined {
  const limit = formatPreciseDuration(idleFor)
  return longestBreak < idleFor
    ? noEffect(
        `the application is never idle for ${limit}`,
        `Make a call more than ${limit} after the one before.`,
        trace.until >= idleFor ? NO_CALL : undefined,
      )
    : undefined
}
