// The starts and ends of a run's faults. The failure of a zone has an event for each of its nodes, but is 1 edge here.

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
  /** Undefined if the sentence of the first event says it. */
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
  // Equal faults of several nodes have 1 bar, and so 1 sentence.
  const bars = new Map(events.flatMap(({ fault, text }) => (text ? [[fault, text]] : [])))
  return [...groupBy(events, ({ role, at }) => `${role} ${at}`).values()]
    .flatMap((together) => {
      // Of the nodes of a zone, only the first broker has the scenario's own fault.
      const main = together.find(({ fault }) => fault in faults) ?? together[0]
      const owned = together.map((event) => (event.fault in faults ? event : { ...main, row: event.row }))
      return [...groupBy(owned, ({ fault }) => bars.get(fault) ?? fault).values()]
    })
    .map((alike): FaultEdge => {
      const [{ role, at, fault, text }] = alike
      const edge = { role, at, rows: alike.map(({ row }) => row), key: `${role} ${fault}`, text }
      if (role === 'fault' || !(fault in faults)) return edge
      const count = new Set(alike.map((event) => event.fault)).size
      if (count > 1) return { ...edge, text: `${count === 2 ? 'Both' : `All ${count}`} faults end.` }
      const { noun, wording } = faultKindOf(run.scenario, faults[fault].kind)
      return wording?.target === 'cluster' && at === faults[fault].until ? { ...edge, text: `The ${noun} ends.` } : edge
    })
    .sort((a, b) => a.rows[0] - b.rows[0])
}
