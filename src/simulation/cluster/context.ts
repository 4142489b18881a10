// What the parts of a simulated cluster share: the input, the clock, the timers and the trace.

import { type Engine, RANK_WORLD } from '../../base/core/engine/engine.ts'
import { scaleToInt, uniform } from '../../base/core/random.ts'
import { instant } from '../../base/core/time.ts'
import type { PeriodLog } from '../../base/core/trace/periodLog.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { TraceContext } from '../client/trace/subjects.ts'
import { seededPhases } from './input/phases.ts'
import { allAssignmentsOf, type FailoverInput, type Phases, type Timing } from './input/world.ts'
import { KnownLeaders } from './trace/knownLeaders.ts'

export class Context {
  readonly timing: Timing
  readonly assignments: FailoverInput['assignments']
  readonly phases: readonly Phases[]
  readonly controllerSubject: number
  /** Undefined in a trial. */
  readonly knownLeaders: KnownLeaders | undefined
  /** The latest event that changed a process, a session or a role. */
  lastChange = 0
  /** Called after each timer. */
  afterTimer: () => void = () => {}
  private readonly actions = new Map<number, () => void>()
  private timers = 0
  private readonly onTimer: number

  constructor(
    readonly input: FailoverInput,
    readonly engine: Engine,
    readonly tracing: TraceContext,
    /** Undefined in a trial. */
    readonly periods?: PeriodLog,
  ) {
    this.assignments = allAssignmentsOf(input)
    this.knownLeaders = periods && new KnownLeaders(periods.now)
    this.timing = input.timing ?? timingOf(input)
    this.phases = input.phases ?? input.brokers.map((broker) => seededPhases(input, broker))
    this.controllerSubject = tracing.writer.subjects.length - 1
    this.onTimer = engine.on((id, isRoutine) => {
      const action = this.actions.get(id)
      this.actions.delete(id)
      action?.()
      if (!isRoutine) this.afterTimer()
    })
  }

  nameOf(broker: number): string {
    return this.tracing.writer.subjects[this.tracing.broker(broker)].name
  }

  get now(): number {
    return this.engine.now
  }

  /**
   * Runs an action at an instant, or now if that has passed. Fetches and records are too frequent for this. A routine
   * action changes no role or session, so `afterTimer` is not called.
   */
  at(at: number, action: () => void, isRoutine = false): void {
    if (at === Infinity) return
    this.actions.set(this.timers, action)
    this.engine.schedule(
      instant(Math.max(at, this.now)),
      RANK_WORLD,
      this.onTimer,
      this.timers++,
      Number(isRoutine),
      -1,
    )
  }

  record(
    subject: number,
    kind: number,
    rule: number,
    cause: EventIndex,
    fields: readonly number[],
    armedBy = -1,
  ): number {
    const { writer } = this.tracing
    const event = writer.startEvent(this.now, subject, kind, rule, cause, armedBy)
    for (let n = 0; n < fields.length; n++) writer.field(fields[n])
    return event
  }

  /** Like `record`, for a change of a process, a session or a role. */
  recordChange(...event: Parameters<Context['record']>): number {
    this.lastChange = this.record(...event)
    return this.lastChange
  }
}

/** Each broker fetches and applies the metadata on its own (MetadataLoader), so a leader can learn last of its successor. */
function timingOf({ seed, brokers, workload }: FailoverInput): Timing {
  const { startupTime, catchUpTime, metadataDelay, metadataSpread } = workload
  const spreads = brokers.map((broker) => scaleToInt(uniform(seed, String(broker), 'spread', 0), metadataSpread + 1))
  return {
    startup: (_, now) => ({
      asksAt: now + startupTime,
      readyAt: now + startupTime + metadataDelay,
      unfenceDelay: metadataDelay,
    }),
    metadataDelay: (broker, isResuming) => metadataDelay + (isResuming ? 0 : spreads[broker]),
    caughtUpAt: (_, now, isBehind) => (isBehind ? now + catchUpTime : now),
  }
}

/** The age of the producer's metadata at the start, in ms. A running producer can be anywhere between 2 updates. */
export const seededMetadataAge = ({ seed, world: { config } }: FailoverInput): number =>
  Number.isFinite(config.metadataMaxAge)
    ? Math.floor(uniform(seed, 'producer', 'metadata age', 0) * config.metadataMaxAge)
    : 0
