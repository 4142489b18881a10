// The trace of one run, stored as chunked columns. Each event refers to the event that caused it.
//
//   event 70 001 = chunk 1, slot 4 465      at subject kind rule cause armedBy fieldsFrom
//                                                                               └─> pool[fieldsFrom ..]

import type { TimerPeriod } from '../timers.ts'
import { type EventKind, kinds } from './eventKinds.ts'
import { type Rule, rules } from './rules.ts'
import { type Word, words } from './words.ts'

/** The position of an event in its trace, from 0. Events are in the order of their times. */
export type EventIndex = number

/** Stands for "no such event" where an `EventIndex` is expected. The columns hold only numbers, so it cannot be undefined. */
export const NO_EVENT: EventIndex = -1

const CHUNK_BITS = 16
/** The number of events in a full chunk, and of values in a full chunk of the pool. */
export const CHUNK_SIZE = 1 << CHUNK_BITS
/** Extracts the slot within a chunk from the index of an event or of a value in the pool. */
export const SLOT_MASK = CHUNK_SIZE - 1

/**
 * Up to CHUNK_SIZE events as columns. `at` fits in 32 bits because no run lasts for weeks. `cause` and `armedBy` are
 * indexes of events, or `NO_EVENT`. `fieldsFrom` is an index in the pool.
 */
export type Chunk = {
  readonly at: Int32Array
  readonly cause: Int32Array
  readonly armedBy: Int32Array
  readonly fieldsFrom: Int32Array
  readonly subject: Uint16Array
  readonly kind: Uint16Array
  readonly rule: Uint16Array
}

/** The first subject of every trace is the run itself. */
export const RUN_SUBJECT = 0

/**
 * The component that an event is about. `node` is its id in the client (negative for bootstrap servers) or in the
 * quorum. `host` is the index of the machine in the scenario's `world`.
 */
export type Subject = {
  readonly kind:
    | 'run'
    | 'caller'
    | 'client'
    | 'connection'
    | 'broker'
    | 'partition'
    | 'node'
    | 'producer'
    | 'controller'
  readonly name: string
  /** Its name in links and exported events, if users read another one: `n2` for `controller 2`. */
  readonly storedName?: string
  readonly node?: number
  readonly host?: number
  readonly partition?: number
}

export const storedNameOf = ({ name, storedName }: Subject): string => storedName ?? name

/** Why a run ended: it reached its end time, it reached a limit, or the simulated poll threw an exception. */
export type RunEndReason = 'until' | 'rows' | 'steps' | 'events an instant' | 'thrown'

/** Plain data, so that its buffers can be transferred between threads. */
export type Trace = {
  /** The lab that produced the trace and explains its events. */
  readonly lab: string
  readonly eventCount: number
  readonly chunks: readonly Chunk[]
  readonly pool: readonly Float64Array[]
  /** The number of values in the pool. */
  readonly fields: number
  readonly subjects: readonly Subject[]
  /** The last instant that the run covers. */
  readonly until: number
  readonly ended: RunEndReason
  /** Figures that the simulation counts without events. They are not part of the digest. */
  readonly totals?: { readonly [name: string]: number }
  /** Lists of numbers that are only drawn, and not part of the digest either. */
  readonly series?: { readonly [name: string]: readonly number[] }
  /** The periods of timers that the events do not show (periodLog.ts). A trial has none, and no digest covers them. */
  readonly periods?: readonly TimerPeriod[] | undefined
  /** The clients that its variant has chosen, whose words describe the events. No digest covers them. */
  readonly clients?: { readonly [role in 'producer' | 'consumers']?: 'java' | 'librdkafka' }
  /** Only a reduced run has it. */
  readonly reduction?: {
    /** The most records that a simulated one stands for. */
    readonly records: number
  }
  /** FNV-1a 32 over the columns in little-endian order, the pool and the words. It is computed on first use. */
  readonly digest: number
}

const chunkOf = (trace: Trace, event: EventIndex): Chunk => trace.chunks[event >>> CHUNK_BITS]

export const timeOf = (trace: Trace, event: EventIndex): number => chunkOf(trace, event).at[event & SLOT_MASK]
export const subjectOf = (trace: Trace, event: EventIndex): number => chunkOf(trace, event).subject[event & SLOT_MASK]
export const kindOf = (trace: Trace, event: EventIndex): number => chunkOf(trace, event).kind[event & SLOT_MASK]
export const causeOf = (trace: Trace, event: EventIndex): EventIndex => chunkOf(trace, event).cause[event & SLOT_MASK]
export const armedByOf = (trace: Trace, event: EventIndex): EventIndex =>
  chunkOf(trace, event).armedBy[event & SLOT_MASK]
export const ruleNumberOf = (trace: Trace, event: EventIndex): number =>
  chunkOf(trace, event).rule[event & SLOT_MASK] as number
export const ruleOf = (trace: Trace, event: EventIndex): Rule => rules[ruleNumberOf(trace, event)]
export const hasRule = (trace: Trace, event: EventIndex, rule: number): boolean =>
  event >= 0 && ruleOf(trace, event) === rules[rule]

export const subjectAt = (trace: Trace, event: EventIndex): Subject => trace.subjects[subjectOf(trace, event)]

/** Returns whether an event is of this kind. It is false for `NO_EVENT`. */
export const hasKind = (trace: Trace, event: EventIndex, kind: number): boolean =>
  event >= 0 && kindOf(trace, event) === kind

export const declarationOf = (trace: Trace, event: EventIndex): EventKind => kinds[kindOf(trace, event)]

const fieldsFromOf = (trace: Trace, event: EventIndex): number => chunkOf(trace, event).fieldsFrom[event & SLOT_MASK]

const poolValue = (trace: Trace, index: number): number => trace.pool[index >>> CHUNK_BITS][index & SLOT_MASK]

/** The n-th field of an event, for code that visits all fields. Use `fieldOf` to read a certain one. */
export const fieldAt = (trace: Trace, event: EventIndex, n: number): number =>
  poolValue(trace, fieldsFromOf(trace, event) + n)

export const hasFieldNamed = (trace: Trace, event: EventIndex, name: string): boolean =>
  declarationOf(trace, event).positions.has(name)

/** A field of an event, by the name that its kind declares. Throws if the kind has no such field. */
export function fieldOf(trace: Trace, event: EventIndex, name: string): number {
  const kind = declarationOf(trace, event)
  const n = kind.positions.get(name)
  if (n === undefined) throw new Error(`the event ${kind.name} has no field ${name}`)
  return fieldAt(trace, event, n)
}

/** Like `fieldOf`, for a field of the type `word`. */
export const wordAt = (trace: Trace, event: EventIndex, name: string): Word => words[fieldOf(trace, event, name)]

/** The values after the declared fields. */
export function restFieldsOf(trace: Trace, event: EventIndex): number[] {
  const from = fieldsFromOf(trace, event) + declarationOf(trace, event).fields.length
  const to = event + 1 < trace.eventCount ? fieldsFromOf(trace, event + 1) : trace.fields
  const rest: number[] = []
  for (let i = from; i < to; i++) rest.push(poolValue(trace, i))
  return rest
}

/** The events of up to 3 kinds, in order. */
export function eventsOfKind(trace: Trace, kind: number, second = kind, third = kind): EventIndex[] {
  const events: EventIndex[] = []
  trace.chunks.forEach(({ kind: column }, n) => {
    // Most kinds are rare, and the engine's own search skips the other events much faster than a loop.
    if (kind === second && kind === third)
      for (let slot = column.indexOf(kind); slot >= 0; slot = column.indexOf(kind, slot + 1))
        events.push(n * CHUNK_SIZE + slot)
    else
      for (let slot = 0; slot < column.length; slot++)
        if (column[slot] === kind || column[slot] === second || column[slot] === third)
          events.push(n * CHUNK_SIZE + slot)
  })
  return events
}

/** The first event at or after an instant, or the event count if there is none. Events are sorted by time. */
export function firstEventFrom(trace: Trace, at: number): EventIndex {
  let low = 0
  let high = trace.eventCount
  while (low < high) {
    const middle = (low + high) >>> 1
    if (timeOf(trace, middle) < at) low = middle + 1
    else high = middle
  }
  return low
}

/** All buffers of a trace, for a postMessage transfer list. */
export function buffersOf(trace: Trace): ArrayBuffer[] {
  const views = [...trace.pool, ...trace.chunks.flatMap((chunk) => Object.values(chunk))]
  return [...new Set(views.map((view) => view.buffer as ArrayBuffer))]
}
