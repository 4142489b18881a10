// Durations and instants of simulated time, in whole milliseconds like Kafka's own clocks.

declare const length: unique symbol
declare const point: unique symbol

/** A duration in milliseconds. FOREVER means unbounded. */
export type Ms = number & { readonly [length]: true }

/** A point in simulated time, in milliseconds since the start of the run. NEVER means that it does not occur. */
export type Instant = number & { readonly [point]: true }

/** A duration of n milliseconds. */
export const ms = (n: number): Ms => n as Ms

/** The instant n milliseconds after the start of the run. */
export const instant = (n: number): Instant => n as Instant

export const SECOND_MS = 1000
export const MINUTE_MS = 60_000
export const HOUR_MS = 3_600_000

export const FOREVER = Number.POSITIVE_INFINITY as Ms
export const NEVER = Number.POSITIVE_INFINITY as Instant
export const START = 0 as Instant

/** The instant `span` after `at`. */
export const plus = (at: Instant, span: Ms): Instant => (at + span) as Instant

/** The time between two instants. Negative if `to` is earlier. */
export const elapsed = (from: Instant, to: Instant): Ms => (to - from) as Ms

/** The time left until `deadline`, never less than 0. */
export const remaining = (deadline: Instant, now: Instant): Ms => (deadline > now ? deadline - now : 0) as Ms

/** The later of two instants. */
export const later = (a: Instant, b: Instant): Instant => Math.max(a, b) as Instant

/** Rounds a time in ms up to a multiple of 1000. */
export const ceilToSeconds = (time: number): number => Math.ceil(time / 1000) * 1000
