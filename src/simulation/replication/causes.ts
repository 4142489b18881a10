// Tracks which event caused another, within a step and across steps.

import { NONE } from '../../base/core/trace/eventKinds.ts'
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
  private stepRow = -1
  private firstEffectRow = -1
  /** The last row of each kind in the current step. */
  private readonly lastRowByKind = new Map<number, number>()
  private readonly crashes = new Map<string, number>()
  private readonly ackRows = new Map<number, number>()
  private readonly truncations = new Map<string, number>()
  private readonly drops = new Map<string, number>()
  private isrShrinkRow = -1

  /** Starts a new step, given the row of the step itself. */
  begin(row: number): void {
    this.stepRow = row
    this.firstEffectRow = -1
    this.lastRowByKind.clear()
  }

  /** The causes of an event: `cause` in the same step and `armedBy` in an earlier one. -1 means none. */
  of(happened: PartitionEvent): { readonly cause: number; readonly armedBy: number } {
    const near = (causeKinds[happened.kind] ?? [])
      .map((what) => this.lastRowByKind.get(what))
      .find((row) => row !== undefined)
    return {
      cause: near ?? (this.firstEffectRow < 0 ? this.stepRow : this.firstEffectRow),
      armedBy: this.earlierCause(happened) ?? -1,
    }
  }

  /** Records an event that was written to the trace. */
  record({ kind: what, broker = '', facts }: PartitionEvent, row: number): void {
    if (this.firstEffectRow < 0) this.firstEffectRow = row
    this.lastRowByKind.set(what, row)
    if (what === kind.CRASHED) this.crashes.set(broker, row)
    if (what === kind.ACKNOWLEDGED) for (const id of facts) this.ackRows.set(id, row)
    if (what === kind.LOG_CUT || what === kind.LOG_LOST) this.truncations.set(broker, row)
    if (what === kind.TOO_SLOW || what === kind.TOO_FAR_BEHIND) this.drops.set(broker, row)
    if (what === kind.IN_SYNC && facts[0] === NONE) this.isrShrinkRow = row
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
          .map((id) => this.ackRows.get(id))
          .find((row) => row !== undefined)
      case kind.ELECTED:
        return this.truncations.get(broker) ?? this.drops.get(broker) ?? this.earlier(this.isrShrinkRow)
      case kind.OFFLINE:
      case kind.LAST_STAYS:
        return this.earlier(this.isrShrinkRow)
      default:
        return undefined
    }
  }

  /** Returns the row if it belongs to an earlier step, otherwise undefined. */
  private readonly earlier = (row: number): number | undefined => (row >= 0 && row < this.stepRow ? row : undefined)
}
