// Compares the runs of two variants: finds the events that have no match in the other run, and the first of them.
//
// Two events match if their time, subject, kind and compared fields are equal. Both runs can therefore be scanned
// together, one instant at a time, without alignment. The order within an instant matters little (such as which broker
// a loop serves first), so those events are matched as a multiset. This takes linear time and can stop at the first
// difference. A longest common subsequence would treat a run that is 50 ms later as identical, but timing is what the
// user wants to compare.

import { groupBy } from '../../../base/core/groupBy.ts'
import { linkedNumber, type RichText, strong, type TextPiece } from '../../../base/core/text/richText.ts'
import { type EventKind, FAULT, HEALED, kinds } from '../../../base/core/trace/eventKinds.ts'
import {
  type EventIndex,
  fieldAt,
  kindOf,
  restFieldsOf,
  subjectOf,
  type Trace,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import { variantName } from '../headline/variantNames.ts'
import type { ComparisonRules, LabEvents } from '../labModel.ts'
import type { Run } from '../run.ts'
import { formatInstantIn, formatStop } from '../text/instants.ts'
import { countBefore, notableEvents } from './notableEvents.ts'

/**
 * The time at which two runs first differ, and each run's first unmatched event at that time (undefined if it has none).
 */
export type FirstDifference = {
  readonly at: number
  readonly events: readonly [EventIndex | undefined, EventIndex | undefined]
  /** Set if the inputs differ earlier or are the only difference: the faults, the initial state, or both. */
  readonly given?: 'faults' | 'starts' | 'both'
}

/**
 * Fields that only identify a request or the start of a scan. They are not compared, and neither is the sequence number
 * of a quorum message.
 */
const ignoredFields = ['correlation', 'offset', 'request']
const isSequenceNumber = (fields: EventKind['fields'], name: string): boolean =>
  name === 'nth' && fields.some(([other]) => other === 'from' || other === 'to')

/**
 * The indexes of the fields to compare for an event kind. Durations and instants, such as deadlines, are skipped. They
 * show up as a difference when they take effect.
 */
function comparedFields(kind: number): readonly number[] {
  const { fields = [] } = kinds[kind] ?? {}
  comparedFieldsCache[kind] ??= fields.flatMap(([name, type], n) =>
    (type === 'word' || type === 'node' || type === 'count') &&
    !ignoredFields.includes(name) &&
    !isSequenceNumber(fields, name)
      ? [n]
      : [],
  )
  return comparedFieldsCache[kind]
}
const comparedFieldsCache: (readonly number[])[] = []

/** The variable-length values of an event to compare, in canonical order. */
const comparedRest = ({ trace, rules }: EventCursor, event: EventIndex): readonly number[] =>
  rules?.restOf?.(trace, event) ?? nodesOf(trace, event)

/** The kind of input that an event records: a fault or the initial state. Undefined if the event records behavior. */
function inputKindAt(rules: ComparisonRules | undefined, trace: Trace, event: EventIndex): FirstDifference['given'] {
  const what = kindOf(trace, event)
  return what === FAULT || what === HEALED ? 'faults' : rules?.given(trace, event)
}

/** A cursor over the notable events of one of the two runs. */
class EventCursor {
  event = -1
  /** The time of the current event, or Infinity at the end. */
  at = Number.POSITIVE_INFINITY
  private readonly subjects: Uint16Array
  private readonly events: Int32Array
  private nextIndex = 0
  private readonly ignores: ((kind: number) => boolean) | undefined

  /** The number of events read so far. */
  get eventsRead(): number {
    return this.nextIndex
  }

  /** `names` is shared by both cursors, so that equal subjects get the same id. */
  constructor(
    readonly trace: Trace,
    readonly rules: ComparisonRules | undefined,
    names: Map<string, number>,
  ) {
    this.subjects = Uint16Array.from(trace.subjects, ({ kind: what, name, node }) => {
      const text = `${what} ${node} ${name}`
      if (!names.has(text)) names.set(text, names.size)
      return names.get(text) as number
    })
    // Routine polls and random draws are not compared.
    this.events = notableEvents(trace)
    this.ignores = rules?.ignores
    this.next()
  }

  next(): void {
    do this.event = this.events[this.nextIndex++] ?? this.trace.eventCount
    while (this.event < this.trace.eventCount && this.ignores?.(kindOf(this.trace, this.event)))
    this.at = this.event < this.trace.eventCount ? timeOf(this.trace, this.event) : Number.POSITIVE_INFINITY
  }

  subject(event: EventIndex): number {
    return this.subjects[subjectOf(this.trace, event)]
  }

  /** Returns the remaining events at an instant and advances past them. */
  takeEventsAt(at: number): EventIndex[] {
    const events: EventIndex[] = []
    for (; this.at === at; this.next()) events.push(this.event)
    return events
  }

  /** A string key of the subject, kind and compared fields. */
  keyOf(event: EventIndex): string {
    const { trace } = this
    const what = kindOf(trace, event)
    let key = `${this.subject(event)} ${what}`
    for (const n of comparedFields(what)) key += ` ${fieldAt(trace, event, n)}`
    return kinds[what]?.rest === undefined ? key : `${key} ${comparedRest(this, event)}`
  }
}

/** The nodes that an event lists. They are sorted because the client's order is random. */
const nodesOf = (trace: Trace, event: EventIndex): readonly number[] => restFieldsOf(trace, event).sort((a, b) => a - b)

/** Whether both cursors are at equal events. */
function isEqual(a: EventCursor, b: EventCursor): boolean {
  const what = kindOf(a.trace, a.event)
  if (what !== kindOf(b.trace, b.event) || a.subject(a.event) !== b.subject(b.event)) return false
  for (const n of comparedFields(what)) if (fieldAt(a.trace, a.event, n) !== fieldAt(b.trace, b.event, n)) return false
  return kinds[what]?.rest === undefined || a.keyOf(a.event) === b.keyOf(b.event)
}

/** An incremental comparison of two runs, one instant at a time. The caller can advance it in slices and stop early. */
export class Comparison {
  /** The first difference in behavior and the first difference in input found so far. */
  private behaviorDifference: FirstDifference | undefined
  private inputDifference: FirstDifference | undefined
  /** A mask per run, with 1 for each event that has no match in the other run. */
  readonly differs: readonly [Uint8Array, Uint8Array]
  isDone = false
  private readonly sides: readonly [EventCursor, EventCursor]

  constructor(first: Trace, second: Trace, rules?: ComparisonRules) {
    const names = new Map<string, number>()
    this.sides = [new EventCursor(first, rules, names), new EventCursor(second, rules, names)]
    this.differs = [new Uint8Array(first.eventCount), new Uint8Array(second.eventCount)]
    // Equal digests mean identical traces, including deadlines and random draws.
    this.isDone = first.digest === second.digest
  }

  /**
   * The first difference in behavior found so far. If the comparison ends without one, the first difference in input.
   */
  get firstDifference(): FirstDifference | undefined {
    return this.behaviorDifference ?? (this.isDone ? this.inputDifference : undefined)
  }

  /**
   * Compares `events` more events, counted over both runs, and completes the last instant. Defaults to all events.
   * Returns true when done.
   */
  advance(events = Number.POSITIVE_INFINITY): boolean {
    const [a, b] = this.sides
    const end = a.eventsRead + b.eventsRead + events
    while (a.eventsRead + b.eventsRead < end && !this.isDone) this.step()
    return this.isDone
  }

  private step(): void {
    const [a, b] = this.sides
    const at = Math.min(a.at, b.at)
    this.isDone = at === Number.POSITIVE_INFINITY
    while (!this.isDone && a.at === at && b.at === at && isEqual(a, b)) {
      a.next()
      b.next()
    }
    if (!this.isDone) this.recordUnmatched(at, ...unmatched(a, a.takeEventsAt(at), b, b.takeEventsAt(at)))
  }

  private recordUnmatched(at: number, ofA: readonly number[], ofB: readonly number[]): void {
    for (const event of ofA) this.differs[0][event] = 1
    for (const event of ofB) this.differs[1][event] = 1
    if (this.behaviorDifference || ofA.length + ofB.length === 0) return
    const [a, b] = this.sides
    const acted = [
      ofA.find((event) => !inputKindAt(a.rules, a.trace, event)),
      ofB.find((event) => !inputKindAt(b.rules, b.trace, event)),
    ] as const
    if (acted.some((event) => event !== undefined)) {
      const { given } = this.inputDifference ?? {}
      this.behaviorDifference = { at, events: acted, ...(given && { given }) }
      return
    }
    const kindsOfGiven = [
      this.inputDifference?.given,
      ...ofA.map((event) => inputKindAt(a.rules, a.trace, event)),
      ...ofB.map((event) => inputKindAt(b.rules, b.trace, event)),
    ].filter((given) => given !== undefined)
    const [given = 'faults'] = kindsOfGiven
    this.inputDifference = {
      at,
      events: [ofA[0], ofB[0]],
      ...this.inputDifference,
      given: kindsOfGiven.every((each) => each === given) ? given : 'both',
    }
  }
}

/** Each run's events at one instant that have no match in the other run, in event order. */
function unmatched(
  a: EventCursor,
  ofA: readonly number[],
  b: EventCursor,
  ofB: readonly number[],
): [number[], number[]] {
  // Fast path for the most common case: only one run has events at this instant.
  if (ofA.length === 0 || ofB.length === 0) return [[...ofA], [...ofB]]
  const waiting = groupBy(ofB.toReversed(), (event) => b.keyOf(event))
  const left = ofA.filter((event) => waiting.get(a.keyOf(event))?.pop() === undefined)
  return [left, [...waiting.values()].flat().sort((x, y) => x - y)]
}

/** Describes when two variants first differ and what each one does at that time. */
export function describeFirstDifference(
  { scenario, traces, model }: Pick<Run, 'scenario' | 'traces' | 'model'>,
  [first, second]: readonly [number, number],
  firstDifference: FirstDifference | undefined,
): RichText {
  const nameOf = (variant: number) => strong(variantName(scenario, variant))
  if (!firstDifference) return [nameOf(first), ' and ', nameOf(second), ' have the same events at the same times.']
  const { at, events } = firstDifference
  const does = (variant: number, event: EventIndex | undefined): TextPiece[] => [
    ' ',
    nameOf(variant),
    describeActivity(model.events, traces[variant], event, at),
  ]
  const [ofFirst, ofSecond] = [does(first, events[0]), does(second, events[1])]
  // The variant that has an event comes first. If both have one, the second variant comes first.
  const both = events[1] === undefined ? [...ofFirst, ...ofSecond] : [...ofSecond, ...ofFirst]
  return [
    'The first difference is at ',
    linkedNumber(formatInstantIn(traces[first], at), -1),
    '.',
    ...both,
    ...describeInputDifference(model.events.comparison, traces[first], traces[second], firstDifference),
  ]
}

const inputDifferenceTexts = {
  faults: 'faults differ',
  starts: 'initial states differ',
  both: 'faults and initial states differ',
}

/** Notes that the inputs differ earlier, or that only they differ. A fault can start long before it has an effect. */
function describeInputDifference(
  rules: ComparisonRules | undefined,
  first: Trace,
  second: Trace,
  { events: [a, b], given: what }: FirstDifference,
): TextPiece[] {
  if (what === undefined) return []
  const isAlone = [
    a !== undefined && inputKindAt(rules, first, a),
    b !== undefined && inputKindAt(rules, second, b),
  ].some(Boolean)
  return [isAlone ? ' There is no other difference.' : ` Before that, only their ${inputDifferenceTexts[what]}.`]
}

function describeActivity({ sentence }: LabEvents, trace: Trace, event: EventIndex | undefined, at: number): string {
  if (event !== undefined) return `: ${sentence(trace, event)}`
  const events = notableEvents(trace)
  const next = events[countBefore(trace, events, at + 1)]
  if (next !== undefined) return `: The next event is at ${formatInstantIn(trace, timeOf(trace, next))}.`
  return trace.until < at ? `: The run stopped at ${formatStop(trace)}.` : ': There are no more events.'
}
