// Tracks which event caused another, within a step and across steps.

import { letterOf } from '../../base/core/text/letter.ts'
import { NONE } from '../../base/core/trace/eventKinds.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import * as kind from './trace/events.ts'
import type { PartitionEvent } from './trace/sentences.ts'

/**
 * The possible causes of each event kind within its step, most direct first. If none occurred, the cause is the step's
 * first effect.
 */
const causeKinds: { readonly [kind: number]: readonly number[] } = {
  [kind.ELECTED]: [kind.DETECTED, kind.RESTARTED],
  [kind.OFFLINE]: [kind.DETECTED],
  [kind.LOG_CUT]: [kind.ELECTED, kind.RESTARTED],
  [kind.IN_SYNC]: [kind.ELECTED, kind.OFFLINE, kind.DETECTED, kind.RESTARTED],
  [kind.LAST_STAYS]: [kind.OFFLINE],
  [kind.ELIGIBLE]: [kind.IN_SYNC],
  [kind.LEADER_MARK]: [kind.IN_SYNC],
  [kind.ACKNOWLEDGED]: [kind.LEADER_MARK, kind.IN_SYNC],
  [kind.FAILED_AFTER_APPEND]: [kind.LEADER_MARK],
  [kind.UNANSWERED]: [kind.ELECTED, kind.CRASHED],
  [kind.ACKED_LOST]: [kind.ELECTED],
  [kind.VISIBLE_LOST]: [kind.ELECTED],
  [kind.LOST_NO_MORE]: [kind.ELECTED],
  [kind.WRITES_BLOCKED]: [kind.OFFLINE, kind.IN_SYNC],
  [kind.WRITES_GO_ON]: [kind.IN_SYNC, kind.ELECTED],
}

export class CauseTracker {
  private stepEvent = -1
  private firstEffectEvent = -1
  /** The last event of each kind in the current step. */
  private readonly lastEventByKind = new Map<number, number>()
  private readonly crashes = new Map<string, number>()
  private readonly ackEvents = new Map<number, number>()
  private readonly truncations = new Map<string, number>()
  private readonly drops = new Map<string, number>()
  private isrShrinkEvent = -1

  /** Starts a new step, given the event of the step itself. */
  begin(event: EventIndex): void {
    this.stepEvent = event
    this.firstEffectEvent = -1
    this.lastEventByKind.clear()
  }

  /** The causes of an event: `cause` in the same step and `armedBy` in an earlier one. -1 means none. */
  of(happened: PartitionEvent): { readonly cause: EventIndex; readonly armedBy: EventIndex } {
    // That loss is not the effect of the last step, but of an earlier crash or truncation.
    const removal = happened.rule === 'last-copy-lost' ? this.truncations.get(letterOf(happened.facts[0])) : undefined
    const near = (causeKinds[happened.kind] ?? [])
      .map((what) => this.lastEventByKind.get(what))
      .find((event) => event !== undefined)
    return {
      cause: removal ?? near ?? (this.firstEffectEvent < 0 ? this.stepEvent : this.firstEffectEvent),
      armedBy: this.earlierCause(happened) ?? -1,
    }
  }

  /** Records an event that was written to the trace. */
  record({ kind: what, broker = '', facts }: PartitionEvent, event: EventIndex): void {
    if (this.firstEffectEvent < 0) this.firstEffectEvent = event
    this.lastEventByKind.set(what, event)
    if (what === kind.CRASHED) this.crashes.set(broker, event)
    if (what === kind.ACKNOWLEDGED) for (const id of facts) this.ackEvents.set(id, event)
    if (what === kind.LOG_CUT || what === kind.LOG_LOST) this.truncations.set(broker, event)
    if (what === kind.TOO_SLOW || what === kind.TOO_FAR_BEHIND) this.drops.set(broker, event)
    if (what === kind.IN_SYNC && facts[0] === NONE) this.isrShrinkEvent = event
  }

  /**
   * Links a detection or restart to the crash, and a loss to the acknowledgment. Links an election to the truncation of
   * the new leader's log, or to the ISR change that preceded it.
   */
  private earlierCause({ kind: what, broker = '', facts }: PartitionEvent): number | undefined {
    switch (what) {
      case kind.DETECTED:
      case kind.RESTARTED:
        return this.crashes.get(broker)
      case kind.ACKED_LOST:
        return facts
          .slice(1)
          .map((id) => this.ackEvents.get(id))
          .find((event) => event !== undefined)
      case kind.ELECTED:
        return this.truncations.get(broker) ?? this.drops.get(broker) ?? this.earlier(this.isrShrinkEvent)
      case kind.OFFLINE:
      case kind.LAST_STAYS:
        return this.earlier(this.isrShrinkEvent)
      default:
        return undefined
    }
  }

  /** Returns the event if it belongs to an earlier step, otherwise undefined. */
  private readonly earlier = (event: EventIndex): number | undefined =>
    event >= 0 && event < this.stepEvent ? event : undefined
}
