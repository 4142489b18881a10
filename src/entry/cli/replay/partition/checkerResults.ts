// Compares the partition checker with the results of other checkers: state counts (layer `partition-count`) and results
// over all assignment orders (layer `partition-cell`). Both come from one JSON document.

import { type CheckInput, PartitionCheck } from '../../../../labs/replication/promises/search.ts'
import type { ReplicationBehaviorId } from '../../../../simulation/replication/input/behavior.ts'
import { readStep, withChoice } from '../../../../simulation/replication/input/schedule.ts'
import {
  assignments,
  type PartitionBounds,
  type PartitionSpec,
  partitionProblems,
} from '../../../../simulation/replication/input/world.ts'
import { Partition } from '../../../../simulation/replication/partition.ts'
import { impossibleReason } from '../../../../simulation/replication/possibleSteps.ts'
import {
  BlockedWritesCheck,
  hasAckedLoss,
  hasVisibleLoss,
  type SafetyProperty,
} from '../../../../simulation/replication/properties.ts'
import { State } from '../../../../simulation/replication/state.ts'
import { canonicalJson, type Difference, endMismatch, type NotBuilt, type Recording } from '../recording.ts'
import { isObject } from '../shape.ts'
import { configOf, type RecordedSettings } from './layer.ts'

type Bounds = PartitionBounds & { readonly trackSeen: boolean }
type Input = { readonly knobs: RecordedSettings; readonly order: PartitionSpec['order']; readonly bounds: Bounds }

type Shortest = { readonly length: number; readonly schedule: readonly string[] }
type Count = {
  readonly states: number
  readonly transitions: number
  readonly depth: number
  readonly levels: readonly number[]
  readonly byAction: { readonly [word: string]: number }
  readonly violating: { readonly [property in SafetyProperty]?: number }
  /** Absent if it was not computed. */
  readonly digest?: string
  readonly shortest: { readonly [property in SafetyProperty]?: Shortest }
}

type CellResult = {
  readonly holds: boolean
  readonly holdsForFixedOrders: boolean
  readonly shortestByOrder: { readonly [order: string]: number | null }
  readonly length?: number
  readonly order?: PartitionSpec['order']
  readonly schedule?: readonly string[]
  readonly lengthAny?: number
  readonly scheduleAny?: readonly string[]
}
type Cell = { readonly verdict: { readonly [property in SafetyProperty]?: CellResult }; readonly statesAny?: number }

type Document = { readonly [part in 'rows' | 'counts' | 'cells']: readonly unknown[] }
type Fields = { readonly [field: string]: unknown }

const partsOf = (entry: unknown): Fields => (isObject(entry) ? entry : {})

export const isCheckerResults = (document: unknown): document is Document =>
  isObject(document) && ['rows', 'counts', 'cells'].every((part) => Array.isArray(document[part]))

/** Creates one case per count and per cell, without validating them. */
export function casesOf(document: Document): Fields[] {
  const shared = { draws: [], events: [] }
  const rows = document.rows.map(partsOf)
  const known = rows.map(({ row }) => row)
  return [
    ...document.counts.map(partsOf).map(({ id, variant, knobs, order, bounds, ...end }, n) => {
      const input = { knobs, order, bounds }
      return { ...shared, id: id ?? `counts[${n}]`, layer: 'partition-count', variant: variant ?? '', input, end }
    }),
    ...document.cells.map(partsOf).map(({ row, column, bounds, ...end }, n) => {
      const { variant = '', knobs } = rows.find((each) => each.row === row) ?? {}
      const input = { row, rows: known, knobs, order: 'any', bounds }
      const id = `verdict/${row ?? `cells[${n}]`}/${column ?? ''}`
      return { ...shared, id, layer: 'partition-cell', variant, input, end }
    }),
  ]
}

/** Larger than any recorded state space. */
const MAX_STATES = 50_000_000

/** Returns NotBuilt if the bounds do not fit the packed state. */
function unsupportedBounds(spec: PartitionSpec): NotBuilt | undefined {
  const unfit = partitionProblems(spec).find(({ path }) => path.startsWith('bounds.'))
  return unfit && { what: 'not built', reason: `${unfit.path}: ${unfit.what} ${unfit.hint}` }
}

export function replayCount({ variant, input, end }: Recording): Difference | NotBuilt | undefined {
  const count = end as Count
  const spec = specOf(variant, input as Input)
  const unfit = unsupportedBounds(spec)
  if (unfit) return unfit
  const properties = Object.keys(count.violating) as SafetyProperty[]
  const check = runCheck(spec, properties, (input as Input).bounds.trackSeen, 'end')
  const { states, transitions, depth, levels, byAction, violating, breaks } = check.result()
  const none = Object.fromEntries(properties.map((property) => [property, 0]))
  const got = { states, transitions, depth, levels, byAction, violating: { ...none, ...violating } }
  for (const [key, value] of Object.entries(got)) {
    const expected: unknown = count[key as keyof typeof got]
    if (canonicalJson(expected) !== canonicalJson(value)) return endMismatch({ [key]: expected }, { [key]: value })
  }
  const digest = count.digest && check.digest()
  if (digest !== count.digest) return endMismatch({ digest: count.digest }, { digest })
  for (const property of properties) {
    const length = breaks.find((found) => found.property === property)?.steps.length
    const difference = shortestDifference(check.partition, property, count.shortest[property], length)
    if (difference) return difference
  }
  return undefined
}

/**
 * The length of the shortest counterexample must match exactly. The recorded schedule may be one of several, and must
 * violate the property here too.
 */
function shortestDifference(
  partition: Partition,
  property: SafetyProperty,
  shortest: Shortest | undefined,
  length: number | undefined,
): Difference | undefined {
  if (shortest?.length !== length) return endMismatch({ [property]: shortest?.length }, { [property]: length })
  return shortest && !reachesViolation(partition, shortest.schedule, property)
    ? endMismatch({ [property]: shortest.schedule }, `not ${property} there`)
    : undefined
}

export function replayCell({ variant, input, end }: Recording): Difference | NotBuilt | undefined {
  const { verdict, statesAny } = end as Cell
  const any = specOf(variant, input as Input)
  const unfit = unsupportedBounds(any)
  if (unfit) return unfit
  const properties = Object.keys(verdict) as SafetyProperty[]
  const inAnyOrder = runCheck(any, properties, false, 'all broken').result()
  const lengthIn = (breaks: typeof inAnyOrder.breaks, property: SafetyProperty): number | null =>
    breaks.find((found) => found.property === property)?.steps.length ?? null
  const byOrder = assignments.map((order) => ({
    order,
    breaks: runCheck({ ...any, order }, properties, false, 'all broken').result().breaks,
  }))
  for (const property of properties) {
    const expected = verdict[property] as CellResult
    const shortest = Object.fromEntries(byOrder.map(({ order, breaks }) => [order, lengthIn(breaks, property)]))
    const lengths = Object.values(shortest).filter((length) => length !== null)
    const lengthAny = lengthIn(inAnyOrder.breaks, property)
    const got = {
      holds: lengthAny === null,
      holdsForFixedOrders: lengths.length === 0,
      shortestByOrder: shortest,
      length: lengths.length > 0 ? Math.min(...lengths) : undefined,
      lengthAny: lengthAny ?? undefined,
    }
    for (const [key, value] of Object.entries(got)) {
      const wanted: unknown = expected[key as keyof typeof got]
      if (canonicalJson(wanted) !== canonicalJson(value))
        return endMismatch({ [property]: { [key]: wanted } }, { [key]: value })
    }
    for (const [schedule, order] of [
      [expected.schedule, expected.order],
      [expected.scheduleAny, 'any'],
    ] as const) {
      if (!schedule || !order || reachesViolation(new Partition({ ...any, order }, false), schedule, property)) continue
      return endMismatch({ [property]: schedule }, `not ${property} there`)
    }
  }
  if (statesAny !== undefined && inAnyOrder.breaks.length === 0 && inAnyOrder.states !== statesAny) {
    return endMismatch({ statesAny }, { statesAny: inAnyOrder.states })
  }
  return undefined
}

function specOf(variant: string, { knobs, order, bounds }: Input): PartitionSpec {
  return { variant: variant as ReplicationBehaviorId, config: configOf(knobs), order, bounds }
}

function runCheck(
  question: PartitionSpec,
  properties: readonly SafetyProperty[],
  tracksSeen: boolean,
  until: CheckInput['until'],
): PartitionCheck {
  const check = new PartitionCheck({ question, properties, tracksSeen, until, statesMax: MAX_STATES })
  while (!check.advance(MAX_STATES));
  return check
}

/**
 * Whether a schedule can reach a state that violates the property. With order `any`, every candidate of each election
 * is tried.
 */
function reachesViolation(partition: Partition, schedule: readonly string[], property: SafetyProperty): boolean {
  let states = [partition.initialState()]
  for (const words of schedule) {
    const step = readStep(words)
    if (typeof step === 'object') return false
    states = states.flatMap((s) => {
      const reached: State[] = []
      for (let choice = 0; impossibleReason(partition, s, step) === undefined; ) {
        const after = new State()
        after.copy(s)
        partition.apply(after, withChoice(step, choice))
        reached.push(after)
        if (++choice >= partition.candidates) break
      }
      return reached
    })
  }
  const blockage = new BlockedWritesCheck(partition)
  return states.some((state) => {
    if (property === 'blocked') return blockage.isBlocked(state)
    return property === 'ackedLoss' ? hasAckedLoss(state) : hasVisibleLoss(state)
  })
}
