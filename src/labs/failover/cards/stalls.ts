// The partitions whose writes or reads have stopped, and the activity that follows from them. Times are in ms.
//
// A result measures a wait from its start. At that instant, nobody can tell it from a healthy one. So a wait is a stall
// only once it has taken longer than usual, and its length then counts from its start.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { periodLengthMs } from '../../../base/core/routinePeriods.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import type { Words } from '../../../drawing/cluster/card.ts'
import type { Activity, PresentWait } from '../../../drawing/cluster/cluster.ts'
import { ascending } from '../../../drawing/cluster/history.ts'
import { routineWithin, type TimerInRun } from '../../../drawing/cluster/periods.ts'
import { namesOf, shareOf, type Weighted } from './partitionNames.ts'
import type { Servers } from './servers.ts'

/** `queue` is the client's partition. `to` is Infinity if the run ends first. */
export type Stall = Weighted & { readonly queue: number; readonly from: number; readonly to: number }

export type Cause = Pick<PresentWait, 'reason' | 'timer'>

type Described = {
  readonly name: string
  /** It stands between the name and the partitions. */
  readonly preposition: string
  causeOf(stall: Stall, at: number): Cause
  /** The timers that a cause can have, and the time after which those of the client are late. */
  readonly timers: readonly string[]
  readonly usual: number
  /** The other instants at which a cause can change. */
  times(): readonly number[]
}

export class Stalls {
  private readonly byQueue: readonly (readonly Stall[])[]

  /** @param all in order of time within each queue */
  constructor(
    private readonly servers: Servers,
    private readonly all: readonly Stall[],
    private readonly usual: number,
  ) {
    this.byQueue = [...groupBy(all, ({ queue }) => queue).values()]
  }

  /** The oldest comes first. */
  at(at: number): Stall[] {
    return this.byQueue
      .map((stalls) => stalls[countUpTo(stalls, at - this.usual, ({ from }) => from) - 1])
      .filter((stall) => stall && at < stall.to)
      .sort((a, b) => a.from - b.from || a.queue - b.queue)
  }

  /** The status of the client's card. */
  statusAt(at: number): Words | undefined {
    const { servers } = this
    const stalls = this.at(at)
    if (stalls.length === 0) return undefined
    if (servers.realPartitions === 1) return 'waiting'
    return [
      `waits for ${shareOf(servers, stalls)}`,
      `waits for ${namesOf(
        servers,
        stalls.toSorted((a, b) => a.queue - b.queue),
      )}`,
      'waiting',
    ]
  }

  activity(described: Described): Activity {
    const { servers } = this
    const { name, preposition, causeOf } = described
    let changes: readonly number[] | undefined
    return {
      name,
      changes: () => (changes ??= this.changesOf(described)),
      stateAt: (at) => {
        const stalls = this.at(at)
        if (stalls.length === 0) return { label: 'working', tone: 'healthy', says: `${name} work` }
        const which = servers.realPartitions > 1 ? ` ${preposition} ${shareOf(servers, stalls)}` : ''
        const cause = causeOf(stalls[0], at)
        return {
          label: 'stopped',
          tone: cause.timer?.owner ?? 'pending',
          says: `${name}${which} have stopped for`,
          wait: { since: stalls[0].from, isLongest: stalls.some(({ from }) => from > stalls[0].from), ...cause },
        }
      },
    }
  }

  private changesOf({ timers, usual, times }: Described): number[] {
    if (this.all.length === 0) return []
    const { source, run, quorum, brokers } = this.servers
    const range = {
      from: Math.min(...this.byQueue.map(([{ from }]) => from)),
      to: Math.min(
        run.trace.until,
        this.all.reduce((last, { to }) => Math.max(last, to), 0),
      ),
    }
    const periodsOf = (timer: TimerInRun): TimerPeriod[] =>
      timer.periods.flatMap((entry) => {
        const folded =
          entry.routine && entry.routine.times.longest >= usual ? routineWithin(entry, timer, range, Infinity) : []
        return [...folded.filter((each) => periodLengthMs(each) >= usual), entry]
      })
    const ofCauses = new Set([
      ...times(),
      ...[quorum, ...brokers].flatMap((each) => each.times),
      ...run.input.faults.flatMap(({ at, until }) => [at, until]),
      ...run.periods.flat().map(({ from }) => from),
      ...source.timers
        .flatMap((timer) => (timers.includes(timer.id) ? periodsOf(timer) : []))
        .flatMap(({ armedAt, deadline, endedAt }) => [
          armedAt,
          Math.min(armedAt + usual, endedAt),
          Math.min(deadline, endedAt),
          endedAt,
        ]),
    ])
    const during = [...ofCauses].filter((at) => this.all.some(({ from, to }) => from < at && at < to))
    return ascending([...during, ...this.all.flatMap(({ from, to }) => [from + this.usual, to])]).filter(
      (at) => at <= run.trace.until,
    )
  }
}
