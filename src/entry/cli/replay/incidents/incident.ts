// What all kinds of case in the layer incident-real share. They ran in real time, several times each.

import type { Difference, Recording } from '../recording.ts'
import { number, type ShapeCheck, tuple } from '../shape.ts'

/** A case of the layer. Its `variant` is a client release, such as client-3.9.1. */
export type Incident<Input = unknown, Seen = unknown> = Recording & {
  readonly kind: string
  readonly input: Input
  readonly seen: Seen
  /** How far a time can lie outside its recorded range. */
  readonly toleranceMs: number
}

/** The Kafka version in a variant such as client-3.9.1. */
export const releaseOf = (variant: string): string => variant.slice('client-'.length)

/** The validation and simulation of one kind of incident. */
export type IncidentKind = {
  /** The shape of the whole case. */
  readonly shape: ShapeCheck
  /** What a valid case depends on that is not modeled, if anything. */
  readonly leftOut?: (incident: Incident) => string | undefined
  /** Simulates a valid case with one seed. Returns undefined if the run matches. */
  readonly compare: (incident: Incident, seed: number) => Difference | undefined
}

/** The least and the greatest value over the recorded runs. */
export type RecordedRange = readonly [min: number, max: number]

export const range: ShapeCheck = tuple(number, number)

/** Whether a value lies in a range that is widened by `tolerance` at both ends. */
export const isInRange = (value: number, [min, max]: RecordedRange, tolerance: number): boolean =>
  value >= min - tolerance && value <= max + tolerance
