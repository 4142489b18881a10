// When a kernel timer fires. An ideal timer fires at its deadline. A real one is in a timer wheel with coarser buckets
// for longer timeouts, so it fires late, never early. Linux kernel/time/timer.c (calc_wheel_index).

/** A timer wheel. `hz` is jiffies per second, and `phase` is the jiffy count at the start of the run. */
export type Wheel = { readonly hz: number; readonly phase: number }

/** Returns when a timer fires that starts at `at` with the timeout `wait`. All values are in ms, not rounded. */
export type TimerExpiry = (at: number, wait: number) => number

const onTime: TimerExpiry = (at, wait) => at + wait

/** The number of buckets per level, minus 1. Each level is 8 times as coarse as the previous one. */
const LEVEL_RANGE = 63
const LEVEL_FACTOR = 8

/** The tolerance for floating-point error when rounding to whole jiffies. */
const JIFFY_EPSILON = 1e-6

/** The timers of a kernel: delayed by the timer wheel, or on time if there is none. */
export function timersOf(wheel: Wheel | undefined): TimerExpiry {
  if (wheel === undefined) return onTime
  const { hz, phase } = wheel
  return (at, wait) => {
    const armed = Math.floor(phase + (at * hz) / 1000 + JIFFY_EPSILON)
    const length = Math.ceil((wait * hz) / 1000 - JIFFY_EPSILON)
    const grain = bucketOf(length)
    const fires = (Math.floor((armed + length) / grain) + 1) * grain
    return ((fires - phase) * 1000) / hz
  }
}

/** The length of a jiffy with 250, the default of CONFIG_HZ (kernel/Kconfig.hz). */
export const USUAL_JIFFY_MS = 1000 / 250

/** Returns by how many ms a real timer with the timeout `wait` is late on average. That is half of its bucket. */
export function usualDelayOf(wait: number): number {
  return (bucketOf(Math.ceil(wait / USUAL_JIFFY_MS)) * USUAL_JIFFY_MS) / 2
}

/** Returns the width of the bucket for a timeout. Both are in jiffies. */
function bucketOf(length: number): number {
  let grain = 1
  for (let reach = LEVEL_RANGE; length >= reach; reach *= LEVEL_FACTOR) grain *= LEVEL_FACTOR
  return grain
}
