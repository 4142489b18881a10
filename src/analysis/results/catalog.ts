// A lab's catalog lists what can happen to a system: its usual failures, and harmless delays. Every timeout trades one of
// these situations for another, so a change is tried in all of them (answer/README.md). The review and Choose a timeout take their
// faults from the same entries, with parameters of their own. Times are in ms.

import { assert } from '../../base/core/assert.ts'
import { formatPreciseDuration } from '../../base/core/text/duration.ts'
import type { Fault } from '../../base/scenario/faults.ts'
import type { Scenario, World } from '../../base/scenario/scenario.ts'
import type { Present } from './remedy.ts'

/** When a situation starts, how long it lasts, and which node it hits. Without `lengthMs`, it has no end. */
export type SituationParameters = {
  readonly at: number
  readonly lengthMs?: number | undefined
  readonly node: number
  /** For a situation with one fault: its further fields, such as its zone, in place of the usual ones. */
  readonly fields?: Partial<Fault>
  /** For a situation with two steps: how long the first lasts before the second begins. */
  readonly firstStepMs?: number
}

/** What a situation replaces in a scenario's world. */
export type SituationWorld = Partial<World> & Pick<World, 'faults'>

/** The id of a timeout that a delay must stay below, or a function that derives such a limit from the inputs. */
export type DelayGuard = string | ((now: Present) => number)

export type CatalogEntry = {
  /** Links store it. */
  readonly id: string
  /** Returns a label such as `If the leader freezes for 5 s`, given the length as text. */
  describe(length: string): string
  readonly usual: SituationParameters
  worldFor(parameters: SituationParameters): SituationWorld
  /** If a comparison changes one of these, the length is chosen between its two values (answer/delay.ts). */
  readonly guards?: readonly DelayGuard[]
  /** The ids of further inputs that the situation is about. If one of them changes, the situation is run early. */
  readonly tests?: readonly string[]
  /** A comparison runs it only if it changes an input that the situation is about. */
  readonly needsChange?: true
  /** It has two faults at once, which is rarer than either. */
  readonly isDouble?: true
}

export type Catalog = {
  /** The first is the failure that most timeouts are meant for. */
  readonly entries: readonly CatalogEntry[]
  /** The ids of the inputs that any answer depends on. A note states them even if they have their defaults. */
  readonly facts: readonly string[]
  /** A sentence about what all entries assume. */
  readonly remark?: string
}

/** Returns a `worldFor` with one fault. */
export const oneFault =
  (kind: string, fields: Partial<Fault> = {}): CatalogEntry['worldFor'] =>
  (parameters) => ({ faults: [faultWith(kind, parameters, parameters.fields ?? fields)] })

/** Returns a `worldFor` with the same fault on each node of a system. */
export const faultOnEachNode =
  ({ world }: Scenario, kind: string): CatalogEntry['worldFor'] =>
  (parameters) => ({ faults: world.nodes.map((_, node) => faultWith(kind, { ...parameters, node })) })

export function faultWith(kind: string, parameters: SituationParameters, fields: Partial<Fault> = {}): Fault {
  const { at, lengthMs, node } = parameters
  const fault: Fault = { kind, node, at, on: true, ...fields }
  return lengthMs === undefined ? fault : { ...fault, until: at + lengthMs }
}

export const labelOfEntry = (entry: CatalogEntry, { lengthMs = 0 }: SituationParameters): string =>
  entry.describe(formatPreciseDuration(lengthMs))

/**
 * Returns the world of an entry, with some parameters of the caller's own. A length of undefined means that it has no end.
 * Throws if the catalog lacks the entry.
 */
export function worldOfEntry(
  catalog: Catalog | undefined,
  id: string,
  own: Partial<SituationParameters> = {},
): SituationWorld {
  const entry = catalog?.entries.find((each) => each.id === id)
  assert(entry !== undefined, `the catalog has no entry ${id}`)
  return entry.worldFor({ ...entry.usual, ...own })
}
