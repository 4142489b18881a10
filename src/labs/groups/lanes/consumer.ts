// The lane of one consumer: what it does, its faults and its timeouts.

import { finishTracks, Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import { detailed, type LabelSource } from '../../../base/core/lanes/label.ts'
import type { Lane, Tone } from '../../../base/core/lanes/lane.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { capitalize, formatCount } from '../../../base/core/text/grammar.ts'
import { FAULT } from '../../../base/core/trace/eventKinds.ts'
import { fieldOf, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import type { GroupFaultKind } from '../../../simulation/group/input/world.ts'
import * as kind from '../../../simulation/group/trace/events.ts'
import * as rule from '../../../simulation/group/trace/rules.ts'
import { removesOldMember } from '../../shared/group/trace/oldMembers.ts'
import { StateColumns } from './states.ts'

export const activityStyles: { readonly [activity in kind.ConsumerActivity]: readonly [Tone, LabelSource] } = {
  polling: ['healthy', 'polling'],
  processing: ['healthy', 'processing'],
  committing: ['pending', 'committing'],
  joining: ['changing', 'joining'],
  waiting: ['changing', detailed('waiting', 'rebalance')],
  paused: ['failed', 'frozen'],
  down: ['failed', 'down'],
}

export class ConsumerLane {
  private readonly labels = new Labels()

  private readonly states = new StateColumns(this.labels)
  private readonly batches = new TrackColumns('span', this.labels, undefined, { within: true })
  private readonly bands = new TrackColumns('band', this.labels)

  private readonly pollTimeouts = new TrackColumns('dot', this.labels)
  private readonly removals = new TrackColumns('dot', this.labels)
  private readonly details = new TrackColumns('dot', this.labels, undefined, { detail: true })
  /** The latest LONG_BATCH row. */
  private batchRow = -1
  private crashedAt = -1

  constructor(
    private readonly trace: Trace,
    private readonly index: number,
  ) {
    this.states.enter(0, 'plain', 'not started', 0)
  }

  row(row: number, at: number, what: number, why: number): void {
    switch (what) {
      case kind.ACTIVITY:
        this.activity(at, row)
        break
      case kind.BATCH:
        this.batches.push(
          at,
          at + this.field(row, 'takes'),
          'healthy',
          formatCount(this.field(row, 'records'), 'record'),
          row,
        )
        break
      case kind.LONG_BATCH:
        this.batchRow = row
        this.showBatch(at)
        break

      case kind.POLL_TIMEOUT:
        this.pollTimeouts.push(at, at, 'failed', 'poll timeout', row)
        break
      case kind.REMOVED:
        this.removed(at, row, why)
        break
      case kind.COMMIT_FAILED:
        this.details.push(at, at, 'failed', 'commit failed', row)
        break
      case FAULT:
        this.fault(at, row)
        break
    }
  }

  finish(isDetail: boolean): Lane {
    const { until } = this.trace
    const { bands, states, batches, pollTimeouts, removals, details } = this

    const id = `consumer ${this.index + 1}`
    return {
      id,
      name: capitalize(id),
      about: '',
      node: id,
      ...(isDetail && { role: 'detail' }),
      labels: this.labels.all,
      tracks: finishTracks([bands, states, batches, pollTimeouts, removals, details], until),
    }
  }

  private activity(at: number, row: number): void {
    const activity = wordAt(this.trace, row, 'activity') as kind.ConsumerActivity
    if (activity === 'processing' && this.batchRow >= 0) this.showBatch(at)
    else if (activity === 'down' && this.crashedAt === at) this.states.enter(at, 'failed', 'killed', row)
    else this.states.enter(at, ...activityStyles[activity], row)
    if (activity === 'down' && this.batches.length > 0) this.batches.shortenTo(this.batches.length - 1, at)
  }

  private showBatch(at: number): void {
    const takes = this.field(this.batchRow, 'takes')
    const length = Number.isFinite(takes) ? `1 batch takes ${formatDuration(takes)}` : 'never ends'
    this.states.enter(at, 'healthy', detailed('processing', length), this.batchRow)
  }

  private removed(at: number, row: number, why: number): void {
    const removed = removesOldMember(this.trace, row) ? 'old member removed' : 'removed'
    if (why === rule.SESSION_TIMEOUT) this.removals.push(at, at, 'failed', detailed(removed, 'session timeout'), row)
    else if (why === rule.REBALANCE_TIMEOUT)
      this.removals.push(at, at, 'failed', detailed(removed, 'rebalance timeout'), row)
    else if (why === rule.NEW_MEMBER_TIMEOUT)
      this.removals.push(at, at, 'failed', detailed('removed', 'new member timeout'), row)
    else this.details.push(at, at, 'plain', 'left the group', row)
  }

  private fault(at: number, row: number): void {
    const what = wordAt(this.trace, row, 'what') as GroupFaultKind
    this.bands.push(at, what === 'start' ? at : this.field(row, 'until'), 'fault', what, row)
    if (what === 'crash') this.crashedAt = at
  }

  private field(row: number, name: string): number {
    return fieldOf(this.trace, row, name)
  }
}
