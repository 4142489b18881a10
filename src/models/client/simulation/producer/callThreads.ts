// Models      when an application makes its scheduled producer calls: each on its own thread, or all on one.
// Kafka       no Kafka code.
// Leaves out  the time that the application needs between two calls.

import { type Engine, RANK_CALLS } from '../../../../base/core/engine/engine.ts'
import { later, NEVER } from '../../../../base/core/time.ts'
import type { ProducerCall } from '../../compile/world.ts'

export type CallThreads = {
  /** Makes the calls that are due at the start of the run. */
  start(cause: number): void
  /** Called when a call returns or throws. */
  callReturned(): void
}

type MakeCall = (call: ProducerCall, cause: number) => void

/** Each call starts at its time, even if earlier ones still block. The calls are sorted by time. */
export function threadPerCall(calls: readonly ProducerCall[], engine: Engine, makeCall: MakeCall): CallThreads {
  const schedule = (nth: number): void => engine.schedule(calls[nth]?.at ?? NEVER, RANK_CALLS, onCall, nth, 0, 0)
  const onCall = engine.on((nth, _, cause) => {
    schedule(nth + 1)
    makeCall(calls[nth], cause)
  })
  return {
    start(cause) {
      let next = 0
      while (calls[next]?.at <= engine.now) makeCall(calls[next++], cause)
      schedule(next)
    },
    callReturned() {},
  }
}

/** A call starts only when the previous one has returned. */
export function singleThread(calls: readonly ProducerCall[], engine: Engine, makeCall: MakeCall): CallThreads {
  let next = 0
  let isInCall = false
  let isMakingCalls = false
  const onNextCall = engine.on((_a, _b, cause) => makeDueCalls(cause))
  const scheduleNextCall = (): void =>
    engine.schedule(later(calls[next]?.at ?? NEVER, engine.now), RANK_CALLS, onNextCall, 0, 0, 0)

  /** Makes calls until one blocks or is not due yet. */
  function makeDueCalls(cause: number): void {
    isMakingCalls = true
    while (!isInCall && calls[next]?.at <= engine.now) {
      isInCall = true
      makeCall(calls[next++], cause)
    }
    isMakingCalls = false
    if (!isInCall) scheduleNextCall()
  }

  return {
    start: makeDueCalls,
    callReturned() {
      if (!isInCall) return
      isInCall = false
      if (!isMakingCalls) scheduleNextCall()
    },
  }
}
