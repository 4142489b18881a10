// The runs of the course, and the learner's progress. A lesson has its own worker, so the open lab stays as it is.

import { create } from 'zustand'
import type { WorkerClient, WorkerRequest, WorkerResponse } from '../../analysis/workers/client.ts'
import { createWorkerClient } from '../../analysis/workers/client.ts'
import { planOf } from '../../base/runs/plan.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { loadPage } from './loadPage.ts'
import { readStored, writeStored } from './localStorage.ts'
import { SlowRun } from './slowRun.ts'
import type { Run } from './state.ts'

const runs = new WeakMap<Scenario, Promise<Run>>()
let client: WorkerClient | undefined
let receive: (response: WorkerResponse) => void
let lastId = 0
/** The worker abandons a request when the next one arrives, so they take turns. */
let queue: Promise<unknown> = Promise.resolve()

/** The latest request. */
let request: WorkerRequest | undefined

/** Whether the user has stopped that request. Later ones wait until `resumeCourse`. */
export const useCourseStopped = create<boolean>()(() => false)

export const slowCourseRun: SlowRun = new SlowRun(() => {
  client?.close()
  slowCourseRun.end()
  useCourseStopped.setState(true)
})

function send(): void {
  useCourseStopped.setState(false)
  client ??= createWorkerClient((response) => receive(response))
  if (request) client.send(request, slowCourseRun.begin())
}

/** Starts a stopped run again. */
export function resumeCourse(): void {
  if (useCourseStopped.getState()) send()
}

async function runInWorker(scenario: Scenario): Promise<Run> {
  const { model } = await loadPage(scenario.lab)
  const response = await new Promise<WorkerResponse>((resolve) => {
    receive = resolve
    request = { kind: 'run', id: ++lastId, plan: planOf(model, scenario, { extend: false }) }
    send()
  })
  slowCourseRun.end()
  if (response.kind === 'crashed')
    throw new Error(response.isLoadError ? 'a script could not be loaded' : response.message)
  return { ...response.outcome, variants: response.variants, model, scenario, edits: 0, openings: 0 }
}

/** Rejects if the lab cannot be loaded or the run fails. The next call then tries again. */
export function runForCourse(scenario: Scenario): Promise<Run> {
  const known = runs.get(scenario)
  if (known) return known
  const run = queue.then(() => runInWorker(scenario))
  runs.set(scenario, run)
  queue = run.catch(() => runs.delete(scenario))
  return run
}

/** The number of the furthest step that was shown in this browser, or 0. */
export const progressIn = (lesson: string): number => Number(readStored(`learn.${lesson}`)) || 0

export const recordProgress = (lesson: string, step: number): void =>
  writeStored(`learn.${lesson}`, String(Math.max(step, progressIn(lesson))))
