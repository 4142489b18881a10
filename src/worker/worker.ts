// The simulation worker. It runs in time slices and abandons a long request when a newer one arrives. Any exception in
// a simulation is a bug, which is caught and reported only here.

import type { Simulation } from '../core/engine/simulation.ts'
import { errorMessage } from '../core/errorMessage.ts'
import { laneBuffers } from '../core/lanes/lane.ts'
import { buffersOf } from '../core/trace/trace.ts'
import type { LabEngine } from '../labs/engine.ts'
import { loadEngine } from '../labs/loadEngine.ts'
import type { Outcome, Steps } from '../runs/outcome.ts'
import { runPlan } from '../runs/outcome.ts'
import { runSeeds } from '../runs/seeds.ts'
import type { VariantOutput, WorkerRequest, WorkerResponse } from './messages.ts'

/** How long the worker runs before it checks for a newer request. */
const SLICE_MS = 8
/** The number of queue entries or trace rows processed between checks of the clock. */
const ENTRIES_PER_CHECK = 1024
/** A run is not canceled before this time. Otherwise, a drag would cancel every run that takes longer than a frame. */
const MIN_RUN_MS = 100
const WARM_UP_MS = 500
/** Shorter runs are copied to the page. After the first transfer, V8 recompiles all access to typed arrays with more checks. */
const MIN_TRANSFERRED_ROWS = 50_000

let latestRequestId = 0
/** The latest request, until its work starts. */
let waiting: WorkerRequest | undefined
let isBusy = false
let cancelableAt = 0
/** The current simulation, kept to report the simulated time of a crash. */
let running: Simulation | undefined

/** In a worker, import() takes a task of its own even if the module is loaded. */
const engines = new Map<string, LabEngine>()

async function engineOf(lab: string): Promise<LabEngine> {
  const engine = engines.get(lab) ?? (await loadEngine(lab))
  engines.set(lab, engine)
  return engine
}

// If this fails, the first request reports it.
if (self.name) void Promise.allSettled([engineOf(self.name)])

self.onmessage = async ({ data }: MessageEvent<WorkerRequest>): Promise<void> => {
  latestRequestId = data.id
  // A slow download must not hold up a later request for another lab.
  await Promise.allSettled([engineOf(data.plan.lab)])
  if (data.id !== latestRequestId) return
  waiting = data
  if (!isBusy) void handleWaitingRequests()
}

async function handleWaitingRequests(): Promise<void> {
  isBusy = true
  while (waiting) {
    const request = waiting
    waiting = undefined
    cancelableAt = request.kind === 'run' ? performance.now() + MIN_RUN_MS : 0
    await handleRequest(request)
    await yieldToMessages()
  }
  isBusy = false
}

/** Thrown to cancel work when a newer request has arrived. */
class SupersededError extends Error {}

async function handleRequest(request: WorkerRequest): Promise<void> {
  try {
    if (request.kind === 'run') await handleRun(request)
    else if (request.kind === 'seeds') await handleSeeds(request)
    else await warmUp(request)
  } catch (error) {
    if (!(error instanceof SupersededError)) reportCrash(request, error)
  }
}

const post = (reply: WorkerResponse, buffers: ArrayBuffer[] = []): void =>
  self.postMessage(reply, { transfer: buffers })

async function runVariants({ plan }: WorkerRequest): Promise<{ outcome: Outcome; variants: VariantOutput[] }> {
  const engine = await engineOf(plan.lab)
  const outcome = await runSteps(runPlan(engine, plan))
  const variants: VariantOutput[] = []
  for (const [variant, trace] of outcome.traces.entries()) {
    const { builder, ...rest } = engine.lanes(trace, plan.inputs[variant], 'main')
    await runInSlices((rows) => builder.advance(rows))
    variants.push({ ...rest, group: builder.finish() })
  }
  return { outcome, variants }
}

async function warmUp(request: WorkerRequest): Promise<void> {
  const end = performance.now() + WARM_UP_MS
  while (!waiting && performance.now() < end) {
    await runVariants(request)
    await yieldToMessages()
  }
}

async function handleRun(request: WorkerRequest): Promise<void> {
  const { outcome, variants } = await runVariants(request)
  const buffers = outcome.traces.flatMap((trace, variant) =>
    trace.rows < MIN_TRANSFERRED_ROWS ? [] : [...buffersOf(trace), ...laneBuffers(variants[variant].group)],
  )
  post({ kind: 'ran', id: request.id, outcome, variants }, buffers)
}

async function runSteps<Result>(steps: Steps<Result>): Promise<Result> {
  let step = steps.next()
  await runInSlices(() => {
    if (step.done) return true
    running = step.value.simulation
    step = steps.next()
    return false
  })
  running = undefined
  return step.value as Result
}

async function handleSeeds({ id, plan, seeds }: Extract<WorkerRequest, { kind: 'seeds' }>): Promise<void> {
  post({ kind: 'seeded', id, readings: await runSteps(runSeeds(await engineOf(plan.lab), plan, seeds)) })
}

/** Calls `advance` until it returns true, yielding between time slices. Throws if a newer request cancels the work. */
async function runInSlices(advance: (entries: number) => boolean): Promise<void> {
  while (!runSlice(advance)) {
    await yieldToMessages()
    if (waiting && performance.now() >= cancelableAt) throw new SupersededError()
  }
}

/** Runs one time slice. Returns true when the work is done. */
function runSlice(advance: (entries: number) => boolean): boolean {
  const end = performance.now() + SLICE_MS
  do {
    if (advance(ENTRIES_PER_CHECK)) return true
  } while (performance.now() < end)
  return false
}

const { port1: here, port2: there } = new MessageChannel()

/** Yields so that pending messages are delivered. */
const yieldToMessages = (): Promise<void> =>
  new Promise((resolve) => {
    here.addEventListener('message', () => resolve(), { once: true })
    there.postMessage(0)
  })

here.start()

function reportCrash({ id }: WorkerRequest, error: unknown): void {
  const message = errorMessage(error)
  post({ kind: 'crashed', id, message, at: running?.now() ?? 0 })
  running = undefined
}
