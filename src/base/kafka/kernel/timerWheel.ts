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
    let grain = 1
    for (let reach = LEVEL_RANGE; length >= reach; reach *= LEVEL_FACTOR) grain *= LEVEL_FACTOR
    const fires = (Math.floor((armed + length) / grain) + 1) * grain
    return ((fires - phase) * 1000) / hz
  }
}
