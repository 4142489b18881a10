// Which row of a partition's run brought another one about: within its step, and from a step before.

import { NONE } from '../../../core/trace/eventKinds.ts'
import * as kind from '../trace/events.ts'
import type { PartitionEvent } from '../trace/sentences.ts'

/** What brings a kind about within its step, the nearest first; else it is the first thing that the step did. */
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
  /** Rows of the step under way by kind, the last of each. */
  private readonly lastRowByKind = new Map<number, number>()
  private readonly crashes = new Map<string, number>()
  private readonly ackRows = new Map<number, number>()
  private readonly truncations = new Map<string, number>()
  private readonly drops = new Map<string, number>()
  private isrShrinkRow = -1

  /** A step begins with its row. */
  begin(row: number): void {
    this.stepRow = row
    this.firstEffectRow = -1
    this.lastRowByKind.clear()
  }

  /** The row that brings something about in its step, and one of an earlier step that it goes back to; -1 for none. */
  of(happened: PartitionEvent): { readonly cause: number; readonly armedBy: number } {
    const near = (causeKinds[happened.kind] ?? [])
      .map((what) => this.lastRowByKind.get(what))
      .find((row) => row !== undefined)
    return {
      cause: near ?? (this.firstEffectRow < 0 ? this.stepRow : this.firstEffectRow),
      armedBy: this.earlierCause(happened) ?? -1,
    }
  }

  /** A row was written. */
  record({ kind: what, broker = '', facts }: PartitionEvent, row: number): void {
    if (this.firstEffectRow < 0) this.firstEffectRow = row
    this.lastRowByKind.set(what, row)
    if (what === kind.CRASHED) this.crashes.set(broker, row)
    if (what === kind.ACKNOWLEDGED) for (const id of facts) this.ackRows.set(id, row)
    if (what === kind.LOG_CUT || what === kind.LOG_LOST) this.truncations.set(broker, row)
    if (what === kind.TOO_SLOW || what === kind.TOO_FAR_BEHIND) this.drops.set(broker, row)
    if (what === kind.IN_SYNC && facts[0] === NONE) this.isrShrinkRow = row
  }

  /** Dead brokers go back to their crash, what is lost to the answer that promised it, a leader to what its log lacks and why it may lead. */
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

  /** A row of an earlier step. */
  private readonly earlier = (row: number): number | undefined => (row >= 0 && row < this.stepRow ? row : undefined)
}
