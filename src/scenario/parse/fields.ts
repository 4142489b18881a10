// The bounds of every number in a scenario that is not a Kafka setting, and the parser of its text.

import type { Problem } from '../../core/problem.ts'
import { parseTypedNumber, type Unit } from '../../core/text/typedNumber.ts'
import { limits } from '../scenario.ts'

export type Bounds = {
  readonly min: number
  readonly max: number
  readonly unit: Unit
  readonly name: string
}

const length = (name: string, min: number, max: number): Bounds => ({ name, min, max, unit: 'ms' })
const count = (name: string, min: number, max: number): Bounds => ({ name, min, max, unit: '' })

type HasNodes = { readonly maxNodes?: number }

/** How many nodes a link can list and a fault can name. A lab with fewer nodes keeps the faults of the others. */
export const nodeLimitOf = ({ maxNodes = 0 }: HasNodes): number => Math.max(maxNodes, limits.nodes)

export const faultNodeBoundsOf = (lab: HasNodes): Bounds => ({ ...fieldBounds.faultNode, max: nodeLimitOf(lab) - 1 })

/** The bounds of the numeric fields that are not Kafka settings. */
export const fieldBounds = {
  seed: count('The random seed', 0, limits.seed),
  until: length('The end of the run', 1, limits.untilMs),
  nodes: count('The number of brokers', 1, limits.nodes),
  voters: count('The number of voters', 1, limits.voters),
  addresses: count('The number of addresses', 1, limits.addresses),
  latency: length('The latency', 0, limits.latencyMs),
  service: length('The response time', 0, limits.serviceMs),
  synRetries: count('tcp_syn_retries', 1, limits.syns),
  linearTimeouts: count('tcp_syn_linear_timeouts', 0, limits.syns),
  rtoMax: length('tcp_rto_max_ms', 1000, 120_000),
  dataRetries: count('tcp_retries2', 0, 255),
  userTimeout: length('TCP_USER_TIMEOUT', 0, limits.kernelMs),
  // The kernel counts these two in seconds.
  keepaliveIdle: length('tcp_keepalive_time', 1000, limits.kernelMs),
  keepaliveInterval: length('tcp_keepalive_intvl', 1000, limits.kernelMs),
  keepaliveProbes: count('tcp_keepalive_probes', 1, limits.syns),
  wheelPhase: count('The phase of the timer wheel', 0, 4095),
  giveUpAfter: length('The connect timeout', 1, limits.untilMs),
  faultAt: length('The start of a fault', 0, limits.untilMs),
  faultUntil: length('The end of a fault', 1, limits.untilMs),
  faultNode: count('The node of a fault', 0, limits.nodes - 1),
  faultAddress: count('The address', 1, limits.addresses),
  slower: length('The extra latency', 1, limits.slowerMs),
  idleFor: length('The idle time after which a connection is dropped', 1, limits.untilMs),
  nth: count('The message number', 1, limits.nth),
  peer: count('The other node of a fault', 0, limits.nodes - 1),
  toldAfter: length('The time until the sender detects the loss', 0, limits.untilMs),
  linkNode: count('The node of a link', 0, limits.nodes - 1),
  fault: count('The fault', 0, limits.faults - 1),
  faultPartition: count('The partition of a fault', 0, limits.partitions - 1),
  partitions: count('The number of partitions', 1, limits.partitions),
  recordsPerBatch: count('The number of records in a batch', 1, limits.recordsPerBatch),
  recordSize: { name: 'The size of a record', min: 1, max: limits.recordSize, unit: 'bytes' },
  metadataLag: length('The age of metadata', 0, limits.untilMs),
  callAt: length('The time of a call', 0, limits.untilMs),
  callPartition: count('The partition of a record', 0, limits.partitions - 1),
  callCount: count('The number of records', 1, limits.records),
  callEvery: length('The time between records', 0, limits.untilMs),
  callTimeout: length('The timeout of a call', 0, limits.untilMs),
  callRepeats: count('The number of calls', 1, limits.records),
  callInterval: length('The time between calls', 0, limits.untilMs),
  closeTimeout: length('The timeout of close()', 0, limits.untilMs),
} as const satisfies { readonly [field: string]: Bounds }

export type FieldName = keyof typeof fieldBounds

/** A parsed value or a problem. `note` explains how Kafka treats a value that it accepts. */
export type Parsed<T> = { readonly value: T; readonly note?: string } | { readonly problem: Problem }

const formatWithUnit = (bounds: Bounds, n: number): string => (bounds.unit === '' ? String(n) : `${n} ${bounds.unit}`)

/** `from 0 to 60000 ms`. */
const rangeOf = (bounds: Bounds): string => `from ${bounds.min} to ${formatWithUnit(bounds, bounds.max)}`

/** A field of a lab brings its own bounds. */
const boundsOf = (field: FieldName | Bounds): Bounds => (typeof field === 'string' ? fieldBounds[field] : field)

/** `Use a whole number from 0 to 60000 ms.` */
export const boundsHint = (field: FieldName | Bounds): string => `Use a whole number ${rangeOf(boundsOf(field))}.`

/** The problem with a number in a field, or undefined if it is valid. */
export function outOfBounds(bounds: Bounds, n: number, path: string): Problem | undefined {
  const hint = boundsHint(bounds)
  const { name, min, max } = bounds
  if (!Number.isFinite(n)) return { path, what: `${name} must be a number.`, hint }
  if (!Number.isInteger(n))
    return { path, what: `${name} must be a whole number${bounds.unit === 'ms' ? ' of milliseconds' : ''}.`, hint }
  if (n < 0 && min >= 0) return { path, what: `${name} cannot be negative.`, hint }
  if (n < min) return { path, what: `${name} must be at least ${formatWithUnit(bounds, min)}.`, hint }
  if (n > max) return { path, what: `${name} must be at most ${formatWithUnit(bounds, max)}.`, hint }
  return undefined
}

/** Parses the text of a numeric field that is not a Kafka setting. */
export function parseField(
  field: FieldName | Bounds,
  text: string,
  path: string = typeof field === 'string' ? field : '',
): Parsed<number> {
  const bounds = boundsOf(field)
  const parsed = parseTypedNumber(text, bounds, path)
  const problem = 'value' in parsed && outOfBounds(bounds, parsed.value, path)
  return problem ? { problem } : parsed
}
