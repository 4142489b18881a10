// Animates the change between the elastic and the linear axis. It takes 150 ms, or no time if the user prefers reduced
// motion.

import { prefersReducedMotion } from '../reducedMotion.ts'

const DURATION_MS = 150
/** Limits the first step after a pause to about 2 frames. */
const MAX_FRAME_MS = 32

export class AxisTransition {
  private straight: number | undefined
  private lastAt = 0

  /** The blend from 0 (elastic) to 1 (linear), eased at both ends. Before the first frame it is `target`. */
  at(target: number): number {
    const t = this.straight ?? target
    return t * t * (3 - 2 * t)
  }

  /** Advances by one frame. Returns true while the transition is still running. */
  step(target: number, now: number): boolean {
    const still = this.straight === undefined || prefersReducedMotion()
    const from = this.straight ?? target
    const most = still ? 1 : Math.min(now - this.lastAt, MAX_FRAME_MS) / DURATION_MS
    this.lastAt = now
    this.straight = from + Math.min(Math.max(target - from, -most), most)
    return this.straight !== target
  }
}
