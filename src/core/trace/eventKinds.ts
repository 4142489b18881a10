// The kinds of rows, and the fields that each declares. A row's fields lie in one pool of numbers, in the order given here.

/**
 * ms: a length (Infinity: nothing bounds it). instant: a point (Infinity: never). count: a plain number (NONE: none).
 * word: a number of the vocabulary. node: a client's node id (NONE: none). row: the number of another row (-1: none).
 */
export type FieldType = 'ms' | 'instant' | 'count' | 'word' | 'node' | 'row'

/** No such number. Not NaN, whose bits each engine may choose for itself. */
export const NONE = Number.NEGATIVE_INFINITY

export type EventKind = {
  readonly name: string
  readonly fields: readonly (readonly [name: string, type: FieldType])[]
  /** The type of any further values after the declared ones. */
  readonly rest?: FieldType
  /** It tells of the habits of a loop, such as a wait or a draw, and not of an event. */
  readonly quiet?: true
}

const table: EventKind[] = []

/**
 * Declares kinds, numbered one after the other from `first` on, and gives each its number. What only some runs write has a stretch of
 * numbers of its own, so that they are the same whatever is fetched first.
 */
export function defineKindsFrom(first: number) {
  let next = first
  return (name: string, fields: Record<string, FieldType>, rest?: FieldType, quiet?: 'quiet'): number => {
    table[next] = { name, fields: Object.entries(fields), ...(rest && { rest }), ...(quiet && { quiet: true }) }
    return next++
  }
}

const kind = defineKindsFrom(0)

/** The declarations by number. */
export const kinds: readonly EventKind[] = table

export const isQuiet = (kind: number): boolean => table[kind]?.quiet === true

// The run and its world.
export const RUN = kind('RUN', {})
/** A fault begins. `fault`: its index in the scenario. Subject: the broker. */
export const FAULT = kind('FAULT', { fault: 'count', what: 'word', until: 'instant' }, 'count')
/** A fault ends. Subject: the broker. */
export const HEALED = kind('HEALED', { fault: 'count', what: 'word' })
/** A limit of the run was reached: it ends here. */
export const LIMIT = kind('LIMIT', { what: 'word', limit: 'count' })
