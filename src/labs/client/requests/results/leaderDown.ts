// Finds a leader that stays down for so long that a real cluster would replace it. This lab has no controller.

import type { LabNote } from '../../../../analysis/results/notes/note.ts'
import { START } from '../../../../base/core/time.ts'
import type { Trace } from '../../../../base/core/trace/trace.ts'
import type { Node } from '../../../../base/scenario/declared/nodes.ts'
import type { Fault } from '../../../../base/scenario/faults.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { worldOf } from '../../../../base/scenario/variantWorld.ts'
import { compile } from '../compile.ts'

/** The default of broker.session.timeout.ms. */
const SESSION_MS = 9000

const blockAll = ['stop', 'new address', 'black hole', 'pause', 'unreachable', 'refuse', 'mute', 'cut link']
/** They spare open connections, of which there are none at the start. */
const blockNew = ['backlog full', 'stall']

const disables = ({ on, kind, at, address }: Fault, { addresses }: Node): boolean =>
  on &&
  (address === undefined || address * addresses === 1) &&
  (blockAll.includes(kind) || (at === START && blockNew.includes(kind)))

export const leaderNotes = (trace: Trace, scenario: Scenario, variant: number): LabNote[] =>
  leaderStaysDown(trace, scenario, variant)
    ? [
        {
          text: ['No other broker takes over in this lab, unless a fault makes it the leader.'],
          action: { kind: 'lab', lab: 'failover' },
        },
      ]
    : []

/** Whether a partition that gets records keeps an unusable leader for longer than a broker session. */
function leaderStaysDown(trace: Trace, scenario: Scenario, variant: number): boolean {
  const { nodes, faults } = worldOf(scenario, variant)
  const end = trace.until
  const outages = nodes.flatMap((broker, node) =>
    joined(
      faults.filter((fault) => fault.node === node && disables(fault, broker)),
      end,
    ).flatMap(({ from, to }) => (to - from > SESSION_MS ? { id: node + 1, from, to } : [])),
  )
  const producer = outages.length > 0 ? compile(scenario, variant).producer : undefined
  if (!producer) return false
  const partitions = new Set(producer.calls.flatMap((call) => (call.what === 'send' ? call.partition : [])))
  return outages.some(({ id, from, to }) => {
    const fencedAt = from + SESSION_MS
    // A real cluster has no other leader either if all brokers are down.
    if (outages.filter((each) => each.from <= fencedAt && to <= each.to).length === nodes.length) return false
    const terms = producer.leaders.filter(({ at }, n, all) => at < to && (all[n + 1]?.at ?? to) > from)
    return [...partitions].some((partition) => {
      const leaders = terms.flatMap(({ leaders }) => leaders[partition] ?? [])
      return leaders.length > 0 && leaders.every((leader) => leader === id)
    })
  })
}

/** The intervals that faults cover without a gap, up to `end`. */
function joined(faults: readonly Fault[], end: number): { from: number; to: number }[] {
  const intervals: { from: number; to: number }[] = []
  for (const { at, until = end } of faults.toSorted((a, b) => a.at - b.at)) {
    const [last, to] = [intervals.at(-1), Math.min(until, end)]
    if (last && at <= last.to) last.to = Math.max(last.to, to)
    else intervals.push({ from: at, to })
  }
  return intervals
}
