// The pool for all work with many runs. Its workers start when they are first needed, and none of them handles edits.

import { arrayOf } from '../../base/core/arrays.ts'
import type { Trial, TrialResult } from '../../base/runs/trial.ts'
import type { JobName, JobRequest, JobResponse, Jobs } from './jobs.ts'
import { yieldToMessages } from './slices.ts'

/** A Web Worker or a worker thread that runs `createJobHost`. */
export type PoolWorker = { post(request: JobRequest): void; terminate(): void }

/** `onError` is for what the worker cannot report itself, such as running out of memory. */
export type Spawn = (onResponse: (response: JobResponse) => void, onError: (message: string) => void) => PoolWorker

export type PoolTask<Result> = {
  /** Rejects if the job fails or is canceled. */
  readonly result: Promise<Result>
  setPaused(isPaused: boolean): void
}

type TaskOptions<Progress> = {
  /** Cancels the job within one time slice of its worker. */
  readonly signal?: AbortSignal | undefined
  /** Called about 10 times per second. */
  onProgress?(progress: Progress): void
}

type Listener = (response: JobResponse) => void
type Member = { readonly worker: PoolWorker; readonly tasks: Map<number, Listener> }

/** A trial with more events takes about as long as the start of a worker. */
export const LARGE_TRIAL_EVENTS = 40_000

export class Pool {
  private members: Member[] = []
  private lastId = 0
  private hasLargeTrials = false

  constructor(
    private readonly spawn: Spawn,
    /** The most workers. */
    readonly size: number,
    /** The most workers once the trials prove to be large. Then one more is worth its start. */
    private readonly largeSize = size,
  ) {}

  /** Starts the first worker ahead of its first job, or all workers ahead of long work. */
  prepare({ isLong = false } = {}): void {
    while (this.members.length < (isLong ? this.largeSize : 1)) this.addMember()
  }

  /** Starts a job in the worker that has the fewest. */
  start<Name extends JobName>(
    job: Name,
    input: Jobs[Name]['input'],
    { signal, onProgress }: TaskOptions<Jobs[Name]['progress']> = {},
  ): PoolTask<Jobs[Name]['result']> {
    const id = ++this.lastId
    const [idlest] = this.members.toSorted((a, b) => a.tasks.size - b.tasks.size)
    const isEnough = idlest && (idlest.tasks.size === 0 || this.members.length >= this.workers)
    const { worker, tasks } = isEnough ? idlest : this.addMember()
    const result = new Promise<Jobs[Name]['result']>((resolve, reject) => {
      signal?.throwIfAborted()
      const cancel = (): void => {
        tasks.delete(id)
        worker.post({ kind: 'cancel', id })
        reject(signal?.reason)
      }
      const receive = (response: JobResponse): void => {
        if (response.kind === 'progress') return onProgress?.(response.value as Jobs[Name]['progress'])
        tasks.delete(id)
        signal?.removeEventListener('abort', cancel)
        if (response.kind === 'failed') reject(new Error(response.message))
        else resolve(response.value as Jobs[Name]['result'])
      }
      tasks.set(id, receive)
      signal?.addEventListener('abort', cancel)
      worker.post({ kind: 'start', id, job, input })
    })
    return { result, setPaused: (isPaused) => worker.post({ kind: isPaused ? 'pause' : 'resume', id }) }
  }

  /** Spreads trials over the workers. The results are in the order of the trials. Long work gets all workers. */
  async runTrials(trials: readonly Trial[], signal?: AbortSignal, { isLong = false } = {}): Promise<TrialResult[]> {
    // Even without a trial, the caller's thread gets a pause for its input.
    if (trials.length === 0) return yieldToMessages().then(() => [])
    this.hasLargeTrials ||= isLong
    const results = await (isLong ? this.runFromQueue(trials, signal) : this.runInParts(trials, signal))
    this.hasLargeTrials = results.some(({ events }) => events > LARGE_TRIAL_EVENTS)
    return results
  }

  /** Neighbors cost about the same, so the workers take them in turns. */
  private async runInParts(trials: readonly Trial[], signal: AbortSignal | undefined): Promise<TrialResult[]> {
    const count = Math.min(trials.length, this.workers)
    const parts = arrayOf(count, (part) => trials.filter((_, n) => n % count === part))
    const done = await Promise.all(parts.map((part) => this.start('trials', part, { signal }).result))
    return trials.map((_, n) => done[n % count][Math.floor(n / count)])
  }

  /**
   * A trial of a review can cost 10 times as much as its neighbor, so each worker takes the next one when it is free.
   * They start at the end, where a review has its longest failures. Otherwise one worker would run those alone.
   */
  private async runFromQueue(trials: readonly Trial[], signal: AbortSignal | undefined): Promise<TrialResult[]> {
    const results = new Array<TrialResult>(trials.length)
    let left = trials.length
    const work = async (): Promise<void> => {
      while (left > 0) {
        const n = --left
        const [result] = await this.start('trials', [trials[n]], { signal }).result
        results[n] = result
      }
    }
    await Promise.all(arrayOf(this.workers, work))
    return results
  }

  private get workers(): number {
    return this.hasLargeTrials ? this.largeSize : this.size
  }

  /** Ends all workers. Their jobs never finish. */
  close(): void {
    for (const { worker } of this.members.splice(0)) worker.terminate()
  }

  private addMember(): Member {
    const tasks = new Map<number, Listener>()
    const worker = this.spawn(
      (response) => tasks.get(response.id)?.(response),
      (message) => {
        worker.terminate()
        this.members = this.members.filter((member) => member.worker !== worker)
        for (const [id, receive] of tasks) receive({ kind: 'failed', id, message })
      },
    )
    const member = { worker, tasks }
    this.members.push(member)
    return member
  }
}
