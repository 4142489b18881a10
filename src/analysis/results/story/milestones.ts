// Lists the milestones (important events) of a variant's run. Times are in ms. The page selects from this list for the
// Why panel, the story during playback, Skip and Present.
//
// It has 3 sources: the faults and repairs, the expired periods that the timeline draws, and the events that the lab
// does not call routine. A leader that freezes at 5 s gives a fault, an expired broker session and an election at 14 s,
// an expired request timeout at 36 s, and the outcomes of the records.
//
// Dragging a value starts a new run in each frame, and a run can have a million events. So an event is classified only
// when a caller asks for it, and sentences.ts describes only the milestones that are shown.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { memoize } from '../../../base/core/memoize.ts'
import type { Timer, TimerPeriod } from '../../../base/core/timers.ts'
import { type EventIndex, kindOf, ruleOf, subjectOf, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import type { LabMilestone } from '../result.ts'
import type { ShownRun } from '../view.ts'
import { faultEdgesOf } from './faultEdges.ts'
import { countBefore, notableEvents } from './notableEvents.ts'

export type TimedPeriod = { readonly timer: Timer; readonly period: TimerPeriod }

/** An important event of a run, such as a fault, an expired timeout, an election, or the outcome of a record. */
export type Milestone = Omit<LabMilestone, 'role'> & {
  /** A `repair` ends a fault. A `miss` is a timer that stops without expiring. A `symptom` is shown only in playback. */
  readonly role: LabMilestone['role'] | 'repair' | 'miss' | 'symptom'
  readonly at: number
  /** -1 if the trace has no event for it, as when a load balancer silently drops a connection. */
  readonly event: EventIndex
  /** Milestones that repeat each other have the same key. */
  readonly key: string
  /** It is told for its own sake, and does not lead to the result. */
  readonly isAside?: boolean
  /** The period that ends here. */
  readonly timed?: TimedPeriod
  /** The lab's sentence for this kind of event, if it is a symptom of a fault, such as a lost request. */
  readonly symptom?: string | undefined
}

export type Expiry = Milestone & { readonly timed: TimedPeriod }

export const inOrder = (a: Milestone, b: Milestone): number => a.at - b.at || a.event - b.event

export class Milestones {
  /** The faults and repairs, in order. */
  readonly faults: readonly Milestone[]
  /** The expired timeouts, in order. Backoffs and other intervals are not among them. */
  readonly expiries: readonly Expiry[]
  private readonly trace: Trace
  private readonly byEvent = new Map<number, Milestone>()

  constructor(
    private readonly run: ShownRun,
    variant: number,
  ) {
    this.trace = run.traces[variant]
    this.faults = faultEdgesOf(run, variant).map(({ events, ...edge }) => {
      const milestone = { ...edge, event: events[0] }
      for (const event of events) this.byEvent.set(event, milestone)
      return milestone
    })
    this.expiries = this.readExpiries(variant)
  }

  /** The milestone that an event is, or is a part of. Undefined for a routine event. */
  ofEvent(event: EventIndex): Milestone | undefined {
    const { run, trace, byEvent } = this
    if (event < 0 || event >= trace.eventCount || byEvent.has(event)) return byEvent.get(event)
    const own = run.model.events.milestoneOf(trace, event)
    const symptom = run.model.events.symptomOf?.(trace, event)
    if (!own && !symptom) return undefined
    const milestone: Milestone = { ...eventAt(trace, event), role: 'symptom', symptom, ...own }
    byEvent.set(event, milestone)
    return milestone
  }

  /** The milestones from one instant to another, both included, in order. */
  *between(from: number, to: number): Generator<Milestone> {
    const { trace, expiries } = this
    const events = notableEvents(trace)
    let next = countUpTo(expiries, from - 1, ({ at }) => at)
    for (let n = countBefore(trace, events, from), end = countBefore(trace, events, to + 1); n < end; n++) {
      const milestone = this.ofEvent(events[n])
      if (milestone?.event !== events[n] || milestone.timed) continue
      while (next < expiries.length && inOrder(expiries[next], milestone) < 0) yield expiries[next++]
      yield milestone
    }
    while (next < expiries.length && expiries[next].at <= to) yield expiries[next++]
  }

  /** The time of the last fault or repair up to `at`, or 0. Repeated events are counted again from that time. */
  lastChangeAt(at: number): number {
    return this.faults[countUpTo(this.faults, at, (fault) => fault.at) - 1]?.at ?? 0
  }

  /** The first expiry of each timer after each fault or repair. */
  newExpiries(): Expiry[] {
    const latest = new Map<Timer, number>()
    return this.expiries.filter(({ at, timed: { timer } }) => {
      const before = latest.get(timer) ?? -1
      latest.set(timer, at)
      return before < this.lastChangeAt(at)
    })
  }

  private readExpiries(variant: number): Expiry[] {
    const { model, scenario, variants } = this.run
    const timeouts = model.timers?.(scenario, variant).filter(({ isInterval }) => !isInterval) ?? []
    const expiries: Expiry[] = []
    const latest = new Map<string, Expiry>()
    for (const period of variants[variant].group.periods ?? []) {
      const timer = period.end === 'expired' && timeouts.find(({ id }) => id === period.timer)
      if (!timer) continue
      const { endEvent: event, endedAt: at, armedAt, node, peer } = period
      const key = `${timer.id} ${node} ${peer}`
      let expiry = latest.get(key)
      // Several periods can share 1 expiry: a disconnect ends all requests in flight, and a voter can enter its next
      // state with a timer that has already expired.
      if (expiry?.at !== at || (expiry.event !== event && armedAt < at)) {
        const own = event < 0 ? undefined : model.events.milestoneOf(this.trace, event)
        expiry = { ...own, role: 'expiry', at, event, key, timed: { timer, period } }
        latest.set(key, expiry)
        expiries.push(expiry)
      }
      if (event >= 0 && !this.byEvent.has(event)) this.byEvent.set(event, expiry)
    }
    return expiries.sort(inOrder)
  }
}

/** Returns the fields of a milestone that follow from its event alone. */
export const eventAt = (trace: Trace, event: EventIndex): Pick<Milestone, 'event' | 'at' | 'key'> => ({
  event,
  at: timeOf(trace, event),
  key: `${kindOf(trace, event)} ${ruleOf(trace, event).id} ${subjectOf(trace, event)}`,
})

const listOf = memoize((_: object, run: ShownRun, variant: number) => new Milestones(run, variant))

/** The list of a variant. It is built once for a run. */
export const milestonesIn = (run: ShownRun, variant: number): Milestones => listOf(run.variants[variant], run, variant)
