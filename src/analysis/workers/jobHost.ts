// The worker's side of the pool. Its jobs take turns in time slices, so a long job holds up no other.

import { errorMessage } from '../../base/core/errorMessage.ts'
import { runPlan } from '../../base/runs/runPlan.ts'
import { runTrials } from '../../base/runs/trials.ts'
import { loadPart } from '../../base/scenario/labs.ts'
import type { JobName, JobRequest, JobResponse, JobStarters } from './jobs.ts'
import { runSlice, yieldToMessages } from './slices.ts'

const PROGRESS_INTERVAL_MS = 100

const simulationJobs: JobStarters = {
  trials: async (trials) => runTrials(await loadPart(trials[0].plan.lab, 'engine'), trials),
  run: async (plan) => withoutProgress(runPlan(await loadPart(plan.lab, 'engine'), plan)),
}

function* withoutProgress<Result>(steps: Generator<unknown, Result>): Generator<undefined, Result> {
  let step = steps.next()
  for (; !step.done; step = steps.next()) yield
  return step.value
}

/** Creates the message handler. An exception in a job is a bug or a failed download, and is reported as `failed`. */
export function createJobHost(
  post: (response: JobResponse) => void,
  toolJobs: JobStarters = {},
): (request: JobRequest) => void {
  const starters = { ...simulationJobs, ...toolJobs }
  const jobs = new Map<number, { isPaused: boolean; resume?: () => void }>()

  async function run(id: number, name: JobName, input: unknown): Promise<void> {
    const start = starters[name] ?? (await loadPart(name, 'job'))
    const work: Generator<unknown, unknown> = await start(input as never)
    let step = work.next()
    let reportedAt = performance.now()
    for (let job = jobs.get(id); job; job = jobs.get(id)) {
      const current = job
      if (job.isPaused) await new Promise<void>((resolve) => Object.assign(current, { resume: resolve }))
      else if (step.done || runSlice(advance)) return post({ kind: 'done', id, value: step.value })
      else {
        if (performance.now() - reportedAt > PROGRESS_INTERVAL_MS) {
          reportedAt = performance.now()
          post({ kind: 'progress', id, value: step.value })
        }
        await yieldToMessages()
      }
    }

    function advance(): boolean {
      step = work.next()
      return step.done === true
    }
  }

  return (request) => {
    const { kind, id } = request
    if (request.kind === 'start') {
      jobs.set(id, { isPaused: false })
      void run(id, request.job, request.input)
        .catch((error) => post({ kind: 'failed', id, message: errorMessage(error) }))
        .finally(() => jobs.delete(id))
      return
    }
    const job = jobs.get(id)
    if (!job) return
    if (kind === 'cancel') jobs.delete(id)
    job.isPaused = kind === 'pause'
    job.resume?.()
  }
}
