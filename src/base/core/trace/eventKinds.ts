// The kinds of trace events and their fields. Field values are stored in one shared pool of numbers, in declaration
// order.

import { assert } from '../assert.ts'

/**
 * ms: a duration, or Infinity for unbounded.
 * instant: a point in time, or Infinity for never.
 * count: a plain number, or NONE.
 * word: an index in `words`.
 * node: a node id as the client knows it, or NONE.
 * event: the index of another event, or -1 for none.
 */
export type FieldType = 'ms' | 'instant' | 'count' | 'word' | 'node' | 'event'

/** Marks an absent number. NaN is not used because its bit pattern can differ between JavaScript engines. */
export const NONE = Number.NEGATIVE_INFINITY

export type EventKind = {
  readonly name: string
  readonly fields: readonly (readonly [name: string, type: FieldType])[]
  /** The position of each field, by its name. */
  readonly positions: ReadonlyMap<string, number>
  /** The type of any further values after the declared ones. */
  readonly rest?: FieldType
  /** It records routine activity of a loop, such as a wait or a random draw, and nothing notable. */
  readonly quiet?: true
}

const table: EventKind[] = []

/**
 * Returns a function that declares event kinds and numbers them consecutively from `first`. Kinds that only some runs
 * use have their own range, so the numbers do not depend on the order in which modules load. It throws if a number is taken.
 */
export function defineKindsFrom(first: number) {
  let next = first
  return (name: string, fields: Record<string, FieldType>, rest?: FieldType, quiet?: 'quiet'): number => {
    assert((table[next]?.name ?? name) === name, `the events ${table[next]?.name} and ${name} have the number ${next}`)
    const positions = new Map(Object.keys(fields).map((field, n) => [field, n]))
    table[next] = {
      name,
      fields: Object.entries(fields),
      positions,
      ...(rest && { rest }),
      ...(quiet && { quiet: true }),
    }
    return next++
  }
}

const kind = defineKindsFrom(0)

/** All event kinds, indexed by number. */
export const kinds: readonly EventKind[] = table

export const isQuiet = (kind: number): boolean => table[kind]?.quiet === true

const routineKinds = new Set<number>()

/** Declares the kinds that a healthy system has for each record or message. The list of main events leaves them out. */
export function defineRoutine(...routine: readonly number[]): void {
  for (const each of routine) routineKinds.add(each)
}

export const isRoutine = (kind: number): boolean => routineKinds.has(kind)

// Events of the run, the cluster and the network.
export const RUN = kind('RUN', {})
/** A fault begins. `fault` is its index in the scenario. Subject: the broker. */
export const FAULT = kind('FAULT', { fault: 'count', what: 'word', until: 'instant' }, 'count')
/** A fault ends. Subject: the broker. */
export const HEALED = kind('HEALED', { fault: 'count', what: 'word' })
/** The run reached a limit and ends here. */
export const LIMIT = kind('LIMIT', { what: 'word', limit: 'count' })
