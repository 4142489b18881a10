// Models      when an application makes its scheduled producer calls: each on its own thread, or all on one.
// Kafka       no Kafka code.
// Leaves out  the time that the application needs between two calls.

import { type Engine, RANK_CALLS } from '../../base/core/engine/engine.ts'
import { type Instant, later, NEVER } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { ProducerCall } from '../client/input/world.ts'

/** The calls of an application, in order of time. */
export type CallSource = {
  /** NEVER if there is no further call. */
  nextAt(): Instant
  take(): ProducerCall
  /** The threads set it, and the source calls it when the time of its next call has changed. */
  onChange?: () => void
  /** With one thread: the latest call has failed. */
  noteFailure?(): void
}

export function listedCalls(calls: readonly ProducerCall[]): CallSource {
  let next = 0
  return { nextAt: () => calls[next]?.at ?? NEVER, take: () => calls[next++] }
}

export type CallThreads = {
  /** Makes the calls that are due at the start of the run. */
  start(cause: EventIndex): void
  /** Called when a call returns or throws. */
  callReturned(result?: { readonly hasFailed: true }): void
}

type MakeCall = (call: ProducerCall, cause: EventIndex) => void

/** Returns a function that lets `onDue` run at the time of the next call. Only its latest use counts. */
function schedulerOf(calls: CallSource, engine: Engine, onDue: (cause: EventIndex) => void): () => void {
  let latest = 0
  const handler = engine.on((nth, _, cause) => nth === latest && onDue(cause))
  return () => engine.schedule(later(calls.nextAt(), engine.now), RANK_CALLS, handler, ++latest, 0, 0)
}

/** Each call starts at its time, even if earlier ones still block. */
export function threadPerCall(calls: CallSource, engine: Engine, makeCall: MakeCall): CallThreads {
  const scheduleNextCall = schedulerOf(calls, engine, (cause) => {
    const call = calls.take()
    scheduleNextCall()
    makeCall(call, cause)
  })
  return {
    start(cause) {
      while (calls.nextAt() <= engine.now) makeCall(calls.take(), cause)
      scheduleNextCall()
      calls.onChange = scheduleNextCall
    },
    callReturned() {},
  }
}

/** A call starts only when the previous one has returned. */
export function singleThread(calls: CallSource, engine: Engine, makeCall: MakeCall): CallThreads {
  let isInCall = false
  let isMakingCalls = false
  const scheduleNextCall = schedulerOf(calls, engine, makeDueCalls)

  /** Makes calls until one blocks or is not due yet. */
  function makeDueCalls(cause: EventIndex): void {
    isMakingCalls = true
    while (!isInCall && calls.nextAt() <= engine.now) {
      isInCall = true
      makeCall(calls.take(), cause)
    }
    isMakingCalls = false
    if (!isInCall) scheduleNextCall()
  }

  return {
    start(cause) {
      makeDueCalls(cause)
      calls.onChange = () => isInCall || scheduleNextCall()
    },
    callReturned(result) {
      if (!isInCall) return
      isInCall = false
      if (result?.hasFailed) calls.noteFailure?.()
      if (!isMakingCalls) scheduleNextCall()
    },
  }
}
