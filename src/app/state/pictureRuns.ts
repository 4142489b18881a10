// Runs the scenarios of each picture outside the lab: a lesson, a figure, a finding or a failure of a review. They have
// their own worker, so the open lab stays as it is, and they never wait behind trials.
//
// A picture asks for all its runs at once, and gets them together. The worker finishes a request before it takes the picture's
// next one, because otherwise a drag would cancel each run. So of 20 edits during one run, only the last runs afterward.

import { create } from 'zustand'
import type { LabModel } from '../../analysis/results/labModel.ts'
import { createWorker, createWorkerClient, type WorkerClient, type WorkerPort } from '../../analysis/workers/client.ts'
import type { WorkerRequest, WorkerResponse } from '../../analysis/workers/messages.ts'
import { errorMessage } from '../../base/core/errorMessage.ts'
import { memoize } from '../../base/core/memoize.ts'
import { compilePlan } from '../../base/runs/plan.ts'
import type { Trial } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { loadPage } from './loadPage.ts'
import { SlowRun } from './slowRun.ts'
import type { StoredRun } from './state.ts'

export type RunRequest = {
  readonly scenario: Scenario
  /** The run has the length and the readings of this trial of the scenario. */
  readonly trial?: Trial
  /** If its outcome is open at its end, it gets a longer run too, as in the lab. */
  readonly isFollowed?: boolean
}

export type RunsResult = { readonly runs: readonly StoredRun[] } | { readonly error: string }

/** `picture` is any object that stays the same for one picture. */
type Order = { readonly picture: object; readonly requests: readonly RunRequest[]; report(result: RunsResult): void }

/** A run holds its trace. This many are enough to return to the last few pictures. */
const MAX_KEPT = 8

/** By `keyOf`, the least recently used first. Each attaches the kept result to the caller's scenario object. */
const kept = new Map<string, (scenario: Scenario) => StoredRun>()
const waiting = new Map<object, Order>()
const idleListeners: (() => void)[] = []
let current: Order | undefined
let client: WorkerClient | undefined
let sent: { readonly request: WorkerRequest; receive(response: WorkerResponse): void } | undefined
let lastId = 0

/** Whether the user has stopped the current run. Later ones wait until `resumeRuns`. */
export const useRunsStopped = create<boolean>()(() => false)

export const slowPictureRun: SlowRun = new SlowRun(() => {
  client?.close()
  slowPictureRun.end()
  useRunsStopped.setState(true)
})

/** `started` is a worker that is loading its engine already. It serves as the first one. */
export function prepareRuns(started?: WorkerPort): WorkerClient {
  const spare = [started]
  client ??= createWorkerClient(
    (response) => response.id === sent?.request.id && sent.receive(response),
    () => spare.pop() ?? createWorker(),
  )
  return client
}

/** Resolves when no picture is waiting for a run. */
export const whenPicturesHaveRun = (): Promise<void> =>
  new Promise((resolve) => (current ? idleListeners.push(resolve) : resolve()))

/** Starts a stopped run again. */
export function resumeRuns(): void {
  if (useRunsStopped.getState()) send()
}

/** It replaces an order of the same picture that is still waiting. */
export function orderRuns(order: Order): void {
  const known = order.requests.flatMap((request) => knownRunOf(request) ?? [])
  if (known.length === order.requests.length) {
    cancelRuns(order.picture)
    return order.report({ runs: known })
  }
  waiting.set(order.picture, order)
  if (!current) startNext()
}

export function cancelRuns(picture: object): void {
  waiting.delete(picture)
  if (current?.picture === picture) startNext()
}

/** Runs a scenario that a picture is likely to need next. Returns a function that cancels this. */
export function runAhead(scenario: Scenario): () => void {
  orderRuns({ picture: scenario, requests: [{ scenario }], report: () => undefined })
  return () => cancelRuns(scenario)
}

const keyOf = ({ scenario, trial, isFollowed }: RunRequest): string =>
  trial?.source ?? JSON.stringify([scenario, isFollowed])

function keep(key: string, runFor: (scenario: Scenario) => StoredRun): void {
  kept.delete(key)
  kept.set(key, runFor)
  for (const old of [...kept.keys()].slice(0, -MAX_KEPT)) kept.delete(old)
}

function knownRunOf(request: RunRequest): StoredRun | undefined {
  const key = keyOf(request)
  const runFor = kept.get(key)
  if (runFor) keep(key, runFor)
  return runFor?.(request.scenario)
}

function startNext(): void {
  const [order] = waiting.values()
  current = order
  sent = undefined
  slowPictureRun.end()
  useRunsStopped.setState(false)
  if (!order) {
    for (const listener of idleListeners.splice(0)) listener()
    return
  }
  waiting.delete(order.picture)
  const end = (result: RunsResult): void => {
    if (current !== order) return
    order.report(result)
    startNext()
  }
  runsOf(order).then(
    (runs) => end({ runs }),
    (error: unknown) => end({ error: errorMessage(error) }),
  )
}

async function runsOf(order: Order): Promise<StoredRun[]> {
  const runs: StoredRun[] = []
  for (const request of order.requests) {
    const { model } = await loadPage(request.scenario.lab)
    if (current !== order) break
    runs.push(knownRunOf(request) ?? (await runInWorker(request, model)))
  }
  return runs
}

async function runInWorker(request: RunRequest, model: LabModel): Promise<StoredRun> {
  const { scenario, trial, isFollowed = false } = request
  const plan = trial?.plan ?? compilePlan(model, scenario, { extend: isFollowed })
  const response = await new Promise<WorkerResponse>((receive) => {
    sent = { request: { kind: 'run', id: ++lastId, plan, trial }, receive }
    send()
  })
  if (response.kind === 'crashed')
    throw new Error(response.isLoadError ? 'a script could not be loaded' : response.message)
  const { outcome, variants } = response
  const runFor = memoize(
    (own: Scenario): StoredRun => ({ ...outcome, variants, model, scenario: own, edits: 0, openings: 0 }),
  )
  keep(keyOf(request), runFor)
  return runFor(scenario)
}

function send(): void {
  useRunsStopped.setState(false)
  if (sent) prepareRuns().send(sent.request, slowPictureRun.begin())
}
