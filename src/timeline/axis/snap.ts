// What an edge that is dragged comes to rest at: an event near it, else a round instant that a pixel can tell.

import type { Axis } from './axis.ts'

/** Something in the run that an edge can be put to. */
export type SnapTarget = { readonly at: number; readonly text: string }

/** What lies between two instants of the run, the more telling of one instant first. */
export type FindSnapTargets = (from: number, to: number) => readonly SnapTarget[]

/** Pixels within which an edge goes to what is there. */
const SNAP_DISTANCE = 6

type Scale = Pick<Axis, 'x' | 'at'>

/** What an instant snaps to: the nearest on the screen, of one instant the first; undefined where nothing is near. */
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

/** The largest of 1, 2, 5, 10, 20, 50 ... that a pixel is worth at an instant, in ms; at least 1. */
export function roundingStepAt(axis: Scale, at: number): number {
  const x = axis.x(at)
  const worth = Math.abs(axis.at(x + 1) - axis.at(x - 1)) / 2
  let size = 1
  while (size * 10 <= worth) size *= 10
  return size * (worth >= 5 * size ? 5 : worth >= 2 * size ? 2 : 1)
}

/** An instant as round as the screen can tell. */
export function roundInstant(axis: Scale, at: number): number {
  const step = roundingStepAt(axis, at)
  return Math.round(at / step) * step
}
