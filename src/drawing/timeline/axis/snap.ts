// Snaps a dragged edge to a nearby event, or else to a round instant at pixel resolution.

import type { Axis } from './axis.ts'

/** An instant in the run that an edge can snap to. */
export type SnapTarget = { readonly at: number; readonly text: string }

/**
 * Returns the snap targets between two instants. Among targets at the same instant, the most informative comes first.
 */
export type FindSnapTargets = (from: number, to: number) => readonly SnapTarget[]

/** The maximum distance for snapping, in pixels. */
const SNAP_DISTANCE = 6

type Scale = Pick<Axis, 'x' | 'at'>

/** The snap target nearest to an instant on the screen. The first one wins a tie. Undefined if none is close enough. */
export function nearestSnapTarget(axis: Scale, at: number, near: FindSnapTargets): SnapTarget | undefined {
  const x = axis.x(at)
  let best: SnapTarget | undefined
  let least = SNAP_DISTANCE
  for (const snap of near(axis.at(x - SNAP_DISTANCE), axis.at(x + SNAP_DISTANCE))) {
    const away = Math.abs(axis.x(snap.at) - x)
    if (away < least || (best === undefined && away <= least)) {
      best = snap
      least = away
    }
  }
  return best
}

/** The largest of 1, 2, 5, 10, 20, 50 ... ms that fits in so many pixels at an instant. At least 1. */
export function roundingStepAt(axis: Scale, at: number, pixels = 1): number {
  const x = axis.x(at)
  const maxStepMs = (pixels * Math.abs(axis.at(x + 1) - axis.at(x - 1))) / 2
  let powerOfTen = 1
  while (powerOfTen * 10 <= maxStepMs) powerOfTen *= 10
  if (maxStepMs >= 5 * powerOfTen) return 5 * powerOfTen
  if (maxStepMs >= 2 * powerOfTen) return 2 * powerOfTen
  return powerOfTen
}

/** Rounds an instant to a multiple of `roundingStepAt`. Within 3 steps of a much rounder one, it is that: 20 s for 19.98 s. */
export function roundInstant(axis: Scale, at: number): number {
  const step = roundingStepAt(axis, at)
  const [fine, round] = [step, 50 * step].map((size) => Math.round(at / size) * size)
  return step > 1 && Math.abs(round - at) <= 3 * step ? round : fine
}

/** The round times of a drag are at most this many pixels apart. */
const ROUND_PIXELS = 20

/** The nearest round time in ms: a multiple of 1 s on an axis of 50 s, and of 5 s on one of 300 s. */
export function roundTimeNear(axis: Scale, at: number): number {
  const step = roundingStepAt(axis, at, ROUND_PIXELS)
  // Steps of 2 would leave out 5 s and 45 s.
  const size = String(step).startsWith('2') ? step / 2 : step
  return Math.round(at / size) * size
}
