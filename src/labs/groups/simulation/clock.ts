// The timers of a run. `now` leaves out skipped time, so a skip moves no deadline except those of the scenario.

import { Engine, RANK_PROCESS, type Rank } from '../../../base/core/engine/engine.ts'
import { instant, NEVER } from '../../../base/core/time.ts'
import type { Timer } from './context.ts'

/** The limit of the event queue. */
const LARGEST_KEY = 131_071

/** A deadline that moves later keeps its queue entry, so restarting a session timer does not touch the queue. */
export class QueuedTimer implements Timer {
  deadline: number = NEVER
  private queuedAt: number = NEVER

  constructor(
    private readonly clock: Clock,
    private readonly id: number,
    private readonly rank: Rank,
    private readonly expire: () => void,
  ) {}

  set(at: number): void {
    const { clock } = this
    this.deadline = Math.max(at, clock.now)
    if (this.deadline >= this.queuedAt) return
    this.queuedAt = this.deadline
    // The order of processes does not depend on when they set their timers, which fast-forwarding changes.
    const key = this.rank === RANK_PROCESS ? Math.min(this.id, LARGEST_KEY) : 0
    clock.schedule(instant(this.deadline), this.rank, clock.timerEntry, this.id, 0, -1, key)
  }

  handleEntry(): void {
    const { now } = this.clock
    if (now !== this.queuedAt) return
    this.queuedAt = NEVER
    if (this.deadline > now) this.set(this.deadline)
    else this.expire()
  }
}

export class Clock extends Engine {
  /** The number of queue entries handled so far. */
  entries = 0
  readonly timerEntry = this.on((id) => {
    this.entries++
    this.timers[id]?.handleEntry()
  })
  private skipped = 0
  private nextScenarioEvent: number = NEVER
  private readonly timers: QueuedTimer[] = []
  private readonly scenarioDeadlines = new Map<Timer, number>()

  /** The time in ms as the scenario and the trace count it, including skipped time. */
  get scenarioTime(): number {
    return this.now + this.skipped
  }

  timer(expire: () => void, rank: Rank = RANK_PROCESS): QueuedTimer {
    const timer = new QueuedTimer(this, this.timers.length, rank, expire)
    this.timers.push(timer)
    return timer
  }

  /** A timer whose deadlines are in scenario time. When it expires, it must be set again or end the run. */
  scenarioTimer(expire: () => void, rank: Rank): Timer {
    const timer = this.timer(expire, rank)
    return {
      set: (at) => {
        this.scenarioDeadlines.set(timer, at)
        this.nextScenarioEvent = Math.min(...this.scenarioDeadlines.values())
        timer.set(at - this.skipped)
      },
    }
  }

  /** The time in ms until the next scenario timer expires. */
  timeToScenarioEvent(): number {
    return this.nextScenarioEvent - this.scenarioTime
  }

  /** Advances the scenario time by `length` ms, which must not exceed `timeToScenarioEvent()`. */
  skip(length: number): void {
    this.skipped += length
    for (const [timer, at] of this.scenarioDeadlines) timer.set(at - this.skipped)
  }
}
