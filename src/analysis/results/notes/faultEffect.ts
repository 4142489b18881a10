// Finds out whether a fault had any effect. If a broker is offline from 5 s to 10 s, and no client talks to it in that
// time, a run without failures proves nothing, and the user must be told so.
//
// There are two checks: whether two runs have the same events, and whether anything in one run encountered the fault. Both
// look only at notable events, which leaves out polls and random draws.

import { FAULT, HEALED, kinds } from '../../../base/core/trace/eventKinds.ts'
import {
  causeOf,
  type EventIndex,
  fieldAt,
  fieldOf,
  kindOf,
  restFieldsOf,
  subjectOf,
  type Trace,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import type { LabEvents } from '../labModel.ts'
import { notableEvents } from '../story/notableEvents.ts'

/** Returns whether two runs have the same notable events, apart from the start and end of faults. */
export function sameEvents(traceA: Trace, traceB: Trace): boolean {
  // The digest is a hash of all events.
  if (traceA.digest === traceB.digest) return true
  const eventsA = listComparedEvents(traceA)
  const eventsB = listComparedEvents(traceB)
  if (eventsA.length !== eventsB.length) return false
  return eventsA.every((eventA, position) => isSameEvent(traceA, eventA, traceB, eventsB[position]))
}

/**
 * Returns whether a fault caused an event, or its broker had any event while it was active. Returns undefined if the
 * fault never started in this run. `faultIndex` is its index in the scenario.
 */
export function wasFaultEncountered({ isMet }: LabEvents, trace: Trace, faultIndex: number): boolean | undefined {
  const startEvent = findFaultStartEvent(trace, faultIndex)
  if (startEvent === undefined) return undefined
  // A lab can have its own rule, `isMet`, which answers the same question.
  if (isMet) return isMet(trace, startEvent)

  const faultEndAt = fieldOf(trace, startEvent, 'until')
  const broker = getSubjectName(trace, startEvent)
  return notableEvents(trace).some((event) => {
    if (event <= startEvent || isFaultBoundary(trace, event)) return false
    if (causeOf(trace, event) === startEvent) return true
    return timeOf(trace, event) <= faultEndAt && getSubjectName(trace, event) === broker
  })
}

/** Returns the event at which a fault began, or undefined if it never did. */
export function findFaultStartEvent(trace: Trace, faultIndex: number): EventIndex | undefined {
  for (let event = 0; event < trace.eventCount; event++) {
    if (kindOf(trace, event) === FAULT && fieldOf(trace, event, 'fault') === faultIndex) return event
  }
  return undefined
}

function listComparedEvents(trace: Trace): Int32Array {
  return notableEvents(trace).filter((event) => !isFaultBoundary(trace, event))
}

/** Returns whether an event is the start or end of a fault. Those are inputs of the run, and only their effects count here. */
function isFaultBoundary(trace: Trace, event: EventIndex): boolean {
  const kind = kindOf(trace, event)
  return kind === FAULT || kind === HEALED
}

/** Returns whether two events of different runs have the same kind, time, subject and fields. */
function isSameEvent(traceA: Trace, eventA: EventIndex, traceB: Trace, eventB: EventIndex): boolean {
  const kind = kindOf(traceA, eventA)
  if (kind !== kindOf(traceB, eventB)) return false
  if (timeOf(traceA, eventA) !== timeOf(traceB, eventB)) return false
  if (getSubjectName(traceA, eventA) !== getSubjectName(traceB, eventB)) return false

  // A field that refers to another event is ignored, because equal events can have different indexes.
  const { fields = [], rest: restType } = kinds[kind] ?? {}
  const haveSameFields = fields.every(
    ([, type], position) => type === 'event' || fieldAt(traceA, eventA, position) === fieldAt(traceB, eventB, position),
  )
  if (!haveSameFields) return false
  // Some kinds of events end with a list of any length.
  if (restType === undefined || restType === 'event') return true
  return String(restFieldsOf(traceA, eventA)) === String(restFieldsOf(traceB, eventB))
}

/** Returns the name of whom an event is about, such as a broker. */
function getSubjectName(trace: Trace, event: EventIndex): string {
  return trace.subjects[subjectOf(trace, event)]?.name ?? ''
}
