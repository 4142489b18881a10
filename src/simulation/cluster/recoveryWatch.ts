// Ends a trial when the system has worked again for a while.
//
// For example, a trial is to continue from 20 s to 100 s, and writes and reads are back at 23 s. It then ends at about
// 30 s. This check is cheap, and only a hint. `progressOf` reads the trace and decides whether the outcome is known. If it
// is not, the run continues.

import { type Engine, RANK_CALLER } from '../../base/core/engine/engine.ts'
import { instant } from '../../base/core/time.ts'
import { nextTick } from './input/phases.ts'

const CHECK_EVERY_MS = 1000

export class RecoveryWatch {
  private readonly onCheck: number
  /** Counts the calls of `stop`, so that a check of an earlier watch does nothing. */
  private stops = 0
  private workingSince = 0

  /** @param length for how many ms `isWorking` must hold */
  constructor(
    private readonly engine: Engine,
    private length: number,
    private readonly isWorking: () => boolean,
  ) {
    this.onCheck = engine.on((stops) => stops === this.stops && this.check())
  }

  /** Starts to watch at `from` ms. */
  start(from: number): void {
    this.workingSince = from
    this.scheduleCheck(from)
  }

  stop(): void {
    this.stops++
  }

  private check(): void {
    const { engine } = this
    if (!this.isWorking()) this.workingSince = engine.now
    if (engine.now - this.workingSince < this.length) return this.scheduleCheck(engine.now)
    engine.until = engine.now
    // If the run continues, the hint was wrong. Each wrong hint costs a reading of the trace, so they must become rare.
    this.length *= 2
  }

  private scheduleCheck(after: number): void {
    const at = nextTick(after, 0, CHECK_EVERY_MS)
    this.engine.schedule(instant(at), RANK_CALLER, this.onCheck, this.stops, 0, -1)
  }
}
