// Checks the effect of a fault: whether two runs have the same events, and whether anything encountered the fault.

import { FAULT, HEALED, kinds } from '../../../base/core/trace/eventKinds.ts'
import {
  causeOf,
  fieldAt,
  fieldOf,
  kindOf,
  restFieldsOf,
  subjectOf,
  type Trace,
  timeOfRow,
} from '../../../base/core/trace/trace.ts'
import type { LabEvents } from '../labModel.ts'
import { notableRows } from '../story/notableEvents.ts'

const nameOf = (trace: Trace, row: number): string => trace.subjects[subjectOf(trace, row)]?.name ?? ''

/** The start and end of a fault are inputs of the run. Only its effects count as events here. */
const isFaultBoundary = (trace: Trace, row: number): boolean => [FAULT, HEALED].includes(kindOf(trace, row))

const eventsOf = (trace: Trace): Int32Array => notableRows(trace).filter((row) => !isFaultBoundary(trace, row))

/** Whether two runs have the same events, ignoring polls, random draws, and the start and end of faults. */
export function sameEvents(a: Trace, b: Trace): boolean {
  if (a.digest === b.digest) return true
  const [ofA, ofB] = [eventsOf(a), eventsOf(b)]
  return ofA.length === ofB.length && ofA.every((row, i) => isSame(a, row, b, ofB[i]))
}

function isSame(a: Trace, rowA: number, b: Trace, rowB: number): boolean {
  const what = kindOf(a, rowA)
  if (what !== kindOf(b, rowB) || timeOfRow(a, rowA) !== timeOfRow(b, rowB) || nameOf(a, rowA) !== nameOf(b, rowB))
    return false
  const { fields = [], rest } = kinds[what] ?? {}
  // Ignore row references, because equal events can have different row numbers.
  const same = fields.every(([, type], n) => type === 'row' || fieldAt(a, rowA, n) === fieldAt(b, rowB, n))
  return same && (rest === undefined || rest === 'row' || `${restFieldsOf(a, rowA)}` === `${restFieldsOf(b, rowB)}`)
}

/**
 * Whether a fault caused an event, or its broker had any event while it was active. Undefined if the fault never
 * started in this run. `fault` is its index in the scenario.
 */
export function wasFaultEncountered({ isMet }: LabEvents, trace: Trace, fault: number): boolean | undefined {
  const began = faultRow(trace, fault)
  if (began === undefined) return undefined
  if (isMet) return isMet(trace, began)
  const until = fieldOf(trace, began, 'until')
  const broker = nameOf(trace, began)
  return notableRows(trace).some(
    (row) =>
      row > began &&
      !isFaultBoundary(trace, row) &&
      (causeOf(trace, row) === began || (timeOfRow(trace, row) <= until && nameOf(trace, row) === broker)),
  )
}

/** The event at which a fault began, or undefined if it never did. `fault`: its index in the scenario. */
export function faultRow(trace: Trace, fault: number): number | undefined {
  for (let row = 0; row < trace.rows; row++)
    if (kindOf(trace, row) === FAULT && fieldOf(trace, row, 'fault') === fault) return row
  return undefined
}
