// The simulation worker. It runs in time slices and abandons a long request when a newer one arrives. Any exception in
// a simulation is a bug, which is caught and reported only here.

import type { Simulation } from '../core/engine/simulation.ts'
import { errorMessage } from '../core/errorMessage.ts'
import { FNV_START, fnvBytes } from '../core/fnv.ts'
import { laneBuffers } from '../core/lanes/lane.ts'
import { buffersOf, type Trace } from '../core/trace/trace.ts'
import { loadEngine } from '../labs/loadEngine.ts'
import { createSeedSweep } from '../runs/seeds.ts'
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

// If this fails, the first request reports it.
if (self.name) void Promise.allSettled([loadEngine(self.name)])

self.onmessage = async ({ data }: MessageEvent<WorkerRequest>): Promise<void> => {
  latestRequestId = data.id
  // A slow download must not hold up a later request for another lab.
  await Promise.allSettled([loadEngine(data.lab)])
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

async function handleRequest(question: WorkerRequest): Promise<void> {
  try {
    if (question.kind === 'run') await handleRun(question)
    else if (question.kind === 'seeds') await handleSeeds(question)
    else await warmUp(question)
  } catch (error) {
    if (!(error instanceof SupersededError)) reportCrash(question, error)
  }
}

const post = (reply: WorkerResponse, buffers: ArrayBuffer[] = []): void =>
  self.postMessage(reply, { transfer: buffers })

async function runVariants({ lab, orders }: WorkerRequest): Promise<VariantOutput[]> {
  const engine = await loadEngine(lab)
  const answers: VariantOutput[] = []
  for (const input of orders) {
    const trace = await traceOf(engine.begin(input))
    const { builder, opens } = engine.lanes(trace, input, 'main')
    await runInSlices((rows) => builder.advance(rows))
    answers.push({ trace, group: builder.finish(), panelData: engine.panelData?.(input), ...(opens && { opens }) })
  }
  return answers
}

async function warmUp(request: WorkerRequest): Promise<void> {
  const end = performance.now() + WARM_UP_MS
  while (!waiting && performance.now() < end) {
    await runVariants(request)
    await yieldToMessages()
  }
}

async function handleRun(request: WorkerRequest): Promise<void> {
  const begun = performance.now()
  const answers = await runVariants(request)
  const digest = digestOf(answers.map(({ trace }) => trace))
  const buffers = answers
    .filter(({ trace }) => trace.rows >= MIN_TRANSFERRED_ROWS)
    .flatMap(({ trace, group }) => [...buffersOf(trace), ...laneBuffers(group)])
  post({ kind: 'ran', id: request.id, answers, digest, tookMs: performance.now() - begun }, buffers)
}

async function traceOf(simulation: Simulation): Promise<Trace> {
  running = simulation
  await runInSlices((entries) => simulation.advance(entries))
  running = undefined
  return simulation.finish().trace
}

async function handleSeeds({ id, lab, orders, seeds }: Extract<WorkerRequest, { kind: 'seeds' }>): Promise<void> {
  const fan = createSeedSweep(orders, seeds, await loadEngine(lab))
  await runInSlices((entries) => fan.advance(entries))
  post({ kind: 'seeded', id, headlines: fan.headlines() })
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

/** FNV-1a over the digests of the variants. */
function digestOf(traces: readonly Trace[]): number {
  const digests = Uint32Array.from(traces, ({ digest }) => digest)
  return fnvBytes(FNV_START, new Uint8Array(digests.buffer))
}

function reportCrash({ id }: WorkerRequest, error: unknown): void {
  const message = errorMessage(error)
  post({ kind: 'crashed', id, message, at: running?.now() ?? 0 })
  running = undefined
}
