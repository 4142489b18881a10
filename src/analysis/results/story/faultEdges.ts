// Lists the edges of a run's faults. An edge is the start or the end of a fault. For example, the failure of a zone has
// an event for each of its nodes, and these events form 1 edge.

import { groupBy } from '../../../base/core/groupBy.ts'
import { FAULT, HEALED } from '../../../base/core/trace/eventKinds.ts'
import { fieldOf, hasKind, rowsOfKind, timeOfRow } from '../../../base/core/trace/trace.ts'
import { faultKindOf } from '../../../base/scenario/faultFields.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import type { Run } from '../run.ts'
import { faultSentenceOf } from './mainCauses.ts'

type FaultEdge = {
  readonly role: 'fault' | 'repair'
  /** In ms. */
  readonly at: number
  readonly rows: readonly number[]
  /** The starts of one fault share a key, as those of a rolling restart do. So do its ends. */
  readonly key: string
  /** The sentence for the edge. If undefined, the sentence of its first event is used. */
  readonly text: string | undefined
}

/** The edges in order of time. */
export function faultEdgesOf(run: Run, variant: number): FaultEdge[] {
  const trace = run.traces[variant]
  const { faults } = worldOf(run.scenario, variant)
  const events = rowsOfKind(trace, FAULT, HEALED).map((row) => ({
    row,
    at: timeOfRow(trace, row),
    role: hasKind(trace, row, FAULT) ? ('fault' as const) : ('repair' as const),
    fault: fieldOf(trace, row, 'fault'),
    text: faultSentenceOf(run, variant, row),
  }))
  // The timeline draws equal faults of several nodes as 1 bar. They share its label, so they are grouped by it.
  const bars = new Map(events.flatMap(({ fault, text }) => (text ? [[fault, text]] : [])))
  return [...groupBy(events, ({ role, at }) => `${role} ${at}`).values()]
    .flatMap((together) => {
      // When a zone fails, only its first broker's event refers to a fault of the scenario. The others join that event.
      const main = together.find(({ fault }) => fault in faults) ?? together[0]
      const owned = together.map((event) => (event.fault in faults ? event : { ...main, row: event.row }))
      return [...groupBy(owned, ({ fault }) => bars.get(fault) ?? fault).values()]
    })
    .map((group): FaultEdge => {
      const [{ role, at, fault, text }] = group
      const edge = { role, at, rows: group.map(({ row }) => row), key: `${role} ${fault}`, text }
      if (role === 'fault' || !(fault in faults)) return edge
      const count = new Set(group.map((event) => event.fault)).size
      if (count > 1) return { ...edge, text: `${count === 2 ? 'Both' : `All ${count}`} faults end.` }
      const { noun, wording } = faultKindOf(run.scenario, faults[fault].kind)
      return wording?.target === 'cluster' && at === faults[fault].until ? { ...edge, text: `The ${noun} ends.` } : edge
    })
    .sort((a, b) => a.rows[0] - b.rows[0])
}
