// The status of a run that takes long. The lab and the course each have a worker, and so each has a status.

import { create } from 'zustand'
import type { RunProgress } from '../../analysis/workers/messages.ts'

/** A run that finishes within this time shows no status. */
const SLOW_AFTER_MS = 400

/** `progress` is undefined until the worker has reported any. */
type Status = { readonly isRunning: boolean; readonly isSlow: boolean; readonly progress: RunProgress | undefined }

const IDLE: Status = { isRunning: false, isSlow: false, progress: undefined }

export class SlowRun {
  readonly useStatus = create<Status>()(() => IDLE)
  private timer: ReturnType<typeof setTimeout> | undefined

  /** `stop` ends the run at the user's request. */
  constructor(readonly stop: () => void) {}

  /** Call it for each request. A replacement does not restart the timer. Returns the progress callback. */
  begin(): (progress: RunProgress) => void {
    this.useStatus.setState({ isRunning: true, progress: undefined })
    this.timer ??= setTimeout(() => this.useStatus.setState({ isSlow: true }), SLOW_AFTER_MS)
    return (progress) => this.useStatus.setState({ progress })
  }

  end(): void {
    clearTimeout(this.timer)
    this.timer = undefined
    this.useStatus.setState(IDLE, true)
  }
}
