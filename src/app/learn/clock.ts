// The instant that the picture of a lesson shows. It changes in each frame, without a React render.

import type { Range } from '../../base/core/range.ts'
import type { ClusterMessage } from '../../drawing/cluster/cluster.ts'
import { advance, scheduleOf } from '../../drawing/cluster/pace.ts'
import { prefersReducedMotion } from '../../drawing/timeline/reducedMotion.ts'

/** In real ms: the shortest and the longest play, and what each message adds. */
const PLAY = { least: 600, most: 4000, perMessage: 350 }

export class LessonClock {
  private readonly listeners = new Set<() => void>()
  private frame = 0

  /** `at` is in simulated ms. */
  constructor(public at: number) {}

  readonly subscribe = (changed: () => void): (() => void) => {
    this.listeners.add(changed)
    return () => this.listeners.delete(changed)
  }

  /** Moves through a range, slowly while a message travels. */
  play(range: Range, messages: readonly ClusterMessage[]): void {
    this.stop()
    if (range.from >= range.to || prefersReducedMotion()) return this.show(range.to)
    const schedule = scheduleOf(messages, range)
    const length = Math.min(PLAY.least + (PLAY.perMessage * (schedule.real.length - 3)) / 2, PLAY.most)
    let start: number | undefined
    const draw = (now: number): void => {
      start ??= now
      const share = (now - start) / length
      this.show(share < 1 ? advance(schedule, range.from, share * (schedule.real.at(-1) ?? 0)) : range.to)
      if (share < 1) this.frame = requestAnimationFrame(draw)
    }
    this.show(range.from)
    this.frame = requestAnimationFrame(draw)
  }

  stop(): void {
    cancelAnimationFrame(this.frame)
  }

  private show(at: number): void {
    this.at = at
    for (const changed of this.listeners) changed()
  }
}
