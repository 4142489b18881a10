// The format of a recorded case, shared by all layers.

import { groupBy } from '../../../base/core/groupBy.ts'
import { isObject } from './shape.ts'

export type Draw = readonly [at: number, name: string, argument: unknown, value: unknown]
export type Event = readonly [at: number, kind: string, ...arguments: unknown[]]

export type Recording = {
  readonly id: string
  readonly layer: string
  readonly variant: string
  readonly input: unknown
  readonly draws: readonly Draw[]
  readonly events: readonly Event[]
  readonly end?: unknown
  /** The observations of a case that was recorded in real time. */
  readonly seen?: unknown
  /** What each release does with a configuration. */
  readonly verdicts?: unknown
}

/** The first mismatch between a replay and its recording, at `index` in the part named by `what`. */
export type Difference = {
  readonly what: 'events' | 'draws' | 'end' | 'run' | 'read' | 'verdicts'
  readonly index: number
  readonly expected: unknown
  readonly got: unknown
}

/** A case that needs something that is not modeled. */
export type NotBuilt = { readonly what: 'not built'; readonly reason: string }

/** A case that passes under a condition that the report must name. */
export type PassRemark = { readonly what: 'remark'; readonly text: string }

/** How many cases agree with the simulation. `mark` is the fraction that must. */
export type AgreeingShare = {
  readonly label: string
  readonly agree: number
  readonly of: number
  readonly mark: number
}

export const shareOf = <Case>(
  label: string,
  mark: number,
  cases: readonly Case[],
  agrees: (each: Case) => boolean,
): AgreeingShare => ({ label, mark, agree: cases.filter(agrees).length, of: cases.length })

export const meetsMark = ({ agree, of, mark }: AgreeingShare): boolean => agree >= mark * of

export const formatShare = ({ label, agree, of, mark }: AgreeingShare): string =>
  `${agree} of ${of} ${label} agree (${100 * mark}% must)`

/** A recording of several cases. It passes if `own` meets its mark. `shares` are added up over all recordings. */
export type CaseShares = {
  readonly what: 'cases'
  readonly own: AgreeingShare
  readonly misses: readonly string[]
  readonly shares: readonly AgreeingShare[]
}

/** Adds up the shares with the same label. */
export const totalShares = (shares: readonly AgreeingShare[]): AgreeingShare[] =>
  [...groupBy(shares, ({ label }) => label).values()].map((same) => ({
    ...same[0],
    agree: same.reduce((sum, { agree }) => sum + agree, 0),
    of: same.reduce((sum, { of }) => sum + of, 0),
  }))

/** Replays a valid case. Returns undefined if everything matches. */
export type Replay = (recording: Recording) => Difference | NotBuilt | PassRemark | CaseShares | undefined

/** The validation and replay of one kind of recording. */
export type Layer = {
  /** Returns an error message if the case has an unknown or malformed value, or undefined if it can be replayed. */
  readonly unreadable: (recording: Recording) => string | undefined
  readonly replay: Replay
}

/** Serializes a value for comparison, with sorted keys and -0 as 0. */
export const canonicalJson = (value: unknown): string =>
  JSON.stringify(value, (_, inner: unknown) =>
    isObject(inner) ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1))) : inner,
  ) ?? 'nothing'

/** Recordings write an infinite or unknown number as null. */
export const finiteOrNull = (value: number): number | null => (Number.isFinite(value) ? value : null)

/** A difference in the state at the end of a case. */
export const endMismatch = (expected: unknown, got: unknown): Difference => ({ what: 'end', index: 0, expected, got })

export const compareEnds = (expected: unknown, got: unknown): Difference | undefined =>
  canonicalJson(expected) === canonicalJson(got) ? undefined : endMismatch(expected, got)

/** The first place where two lists differ. */
export function firstDifference(
  what: 'events' | 'draws',
  expected: readonly unknown[],
  got: readonly unknown[],
): Difference | undefined {
  const length = Math.max(expected.length, got.length)
  for (let index = 0; index < length; index++) {
    if (canonicalJson(expected[index]) !== canonicalJson(got[index])) {
      return { what, index, expected: expected[index], got: got[index] }
    }
  }
  return undefined
}
