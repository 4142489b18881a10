// The lane of one consumer: what it does, its faults, its session timer and its poll timer.

import { finishTracks, Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { Lane, Tone, Track } from '../../../base/core/lanes/lane.ts'
import { pushBracket } from '../../../base/core/lanes/periodBracket.ts'
import { usedBy } from '../../../base/core/routinePeriods.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { capitalize, formatCount } from '../../../base/core/text/grammar.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import { FAULT } from '../../../base/core/trace/eventKinds.ts'
import { fieldOf, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import type { GroupFaultKind } from '../../../models/group/faults.ts'
import { keyInForce, settingKeys } from '../../../models/group/scenario/settingKeys.ts'
import type { GroupWorld } from '../../../models/group/scenario/world.ts'
import * as kind from '../../../models/group/trace/events.ts'
import { removesOldMember } from '../../../models/group/trace/oldMembers.ts'
import * as rule from '../../../models/group/trace/rules.ts'
import { SESSION_TIMER, sessionTrack } from './session.ts'
import { StateColumns } from './states.ts'

export const activityStyles: { readonly [activity in kind.Activity]: readonly [Tone, string] } = {
  polling: ['healthy', 'polling'],
  processing: ['healthy', 'processing'],
  committing: ['pending', 'commitSync()'],
  joining: ['changing', 'joining'],
  waiting: ['changing', 'waiting · rebalance'],
  paused: ['failed', 'paused'],
  down: ['failed', 'down'],
}

export class ConsumerLane {
  private readonly labels = new Labels()

  private readonly states = new StateColumns(this.labels)
  private readonly batches = new TrackColumns('span', this.labels, undefined, { within: true })
  private readonly bands = new TrackColumns('band', this.labels)

  private readonly pollTimeouts = new TrackColumns('dot', this.labels, undefined, { apart: true })
  private readonly removals = new TrackColumns('dot', this.labels)
  private readonly details = new TrackColumns('dot', this.labels, undefined, { detail: true })
  /** The latest LONG_BATCH row. */
  private batchRow = -1
  private crashedAt = -1
  private hasSessionExpired = false

  constructor(
    private readonly trace: Trace,
    private readonly world: GroupWorld,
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

  finish(isMain: boolean): Lane {
    const { until } = this.trace
    const { bands, states, batches, pollTimeouts, removals, details } = this
    const showsSession = this.hasSessionExpired || (isMain && pollTimeouts.length === 0)

    const id = `consumer ${this.index + 1}`
    return {
      id,
      name: capitalize(id),
      about: showsSession ? SESSION_TIMER : '',
      ...(!isMain && { role: 'detail' }),
      labels: this.labels.texts,
      tracks: [
        ...finishTracks([bands], until),
        ...this.sessionTracks(id).map((track): Track => (showsSession ? track : { ...track, detail: true })),
        ...finishTracks([states, batches, this.pollTimers(id), pollTimeouts, removals, details], until),
      ],
    }
  }

  private activity(at: number, row: number): void {
    const activity = wordAt(this.trace, row, 'activity') as kind.Activity
    if (activity === 'processing' && this.batchRow >= 0) this.showBatch(at)
    else if (activity === 'down' && this.crashedAt === at) this.states.enter(at, 'failed', 'crashed', row)
    else this.states.enter(at, ...activityStyles[activity], row)
    if (activity === 'down' && this.batches.length > 0) this.batches.shortenTo(this.batches.length - 1, at)
  }

  /** Of the poll timer, the lane has the expiries and the longest period. */
  private pollTimers(name: string): TrackColumns {
    const track = new TrackColumns('bracket', this.labels, undefined, { refers: true })
    const own = this.trace.periods?.filter(({ timer, node }) => timer === 'poll' && node === name) ?? []
    const longest = own.reduce((a, b) => (usedBy(b) > usedBy(a) ? b : a), own[0])
    for (const period of own)
      if (period.end === 'expired' || (period === longest && !period.routine && usedBy(period) > 0))
        pushBracket(track, period, settingKeys.maxPollInterval)
    return track
  }

  /** The sawtooth is that of the latest member. A session that runs on beside it has a bracket. */
  private sessionTracks(name: string): Track[] {
    const { trace, world, labels } = this
    const all = trace.periods?.filter(({ timer, peer }) => timer === 'session' && peer === name) ?? []
    const startOf = ({ routine, armedAt }: TimerPeriod): number => routine?.from ?? armedAt
    const old = new TrackColumns('bracket', labels, undefined, { refers: true, apart: true })
    const latest: TimerPeriod[] = []
    for (const [n, period] of all.sort((a, b) => startOf(a) - startOf(b) || a.endedAt - b.endedAt).entries())
      if (n + 1 === all.length || startOf(all[n + 1]) >= period.endedAt) latest.push(period)
      else pushBracket(old, period, keyInForce(settingKeys.sessionTimeout, world), 'session of the old member')
    return latest.length === 0
      ? []
      : [sessionTrack(latest, labels, world, trace.until), ...finishTracks([old], trace.until)]
  }

  private showBatch(at: number): void {
    const takes = this.field(this.batchRow, 'takes')
    const length = Number.isFinite(takes) ? `1 batch takes ${formatDuration(takes)}` : 'never ends'
    this.states.enter(at, 'healthy', `processing · ${length}`, this.batchRow)
  }

  private removed(at: number, row: number, why: number): void {
    const removed = removesOldMember(this.trace, row) ? 'old member removed' : 'removed'
    this.hasSessionExpired ||= why === rule.SESSION_TIMEOUT
    if (why === rule.SESSION_TIMEOUT) this.removals.push(at, at, 'failed', `${removed} · session timeout`, row)
    else if (why === rule.REBALANCE_TIMEOUT) this.removals.push(at, at, 'failed', `${removed} · rebalance timeout`, row)
    else if (why === rule.NEW_MEMBER_TIMEOUT) this.removals.push(at, at, 'failed', 'removed · new member timeout', row)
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
