// The worker's side. It runs in slices and looks between them whether a newer question has come; then it drops the older one. Whatever is
// thrown in a simulation is our own mistake: it is caught here, once, and reported.

import type { Simulation } from '../core/engine/simulation.ts'
import { FNV_START, fnvBytes } from '../core/fnv.ts'
import { laneBuffers } from '../core/lanes/lane.ts'
import { buffersOf, type Trace } from '../core/trace/trace.ts'
import { loadEngine } from '../labs/loadEngine.ts'
import { headlinesOverSeeds } from '../runs/seeds.ts'
import type { Answer, Question, Reply } from './messages.ts'

/** How long the worker runs before it looks for a newer question. */
const SLICE_MS = 8
/** Entries, or rows of a trace, between two looks at the clock. */
const ENTRIES = 1024

let newest = 0
/** The simulation under way, for the clock of a crash. */
let running: Simulation | undefined

self.onmessage = ({ data }: MessageEvent<Question>): void => {
  newest = data.id
  void answer(data)
}

/** Work that stopped because nobody waits for it any more. */
class Overtaken extends Error {}

async function answer(question: Question): Promise<void> {
  try {
    if (question.kind === 'run') await answerRun(question)
    else await answerSeeds(question)
  } catch (slip) {
    if (!(slip instanceof Overtaken)) crashed(question, slip)
  }
}

const post = (reply: Reply, buffers: ArrayBuffer[] = []): void => self.postMessage(reply, { transfer: buffers })

async function answerRun({ id, lab, orders }: Question): Promise<void> {
  const begun = performance.now()
  const engine = await loadEngine(lab)
  const answers: Answer[] = []
  for (const order of orders) {
    const trace = await traceOf(id, engine.begin(order))
    const { builder, opens } = engine.lanes(trace, order)
    await inSlices(id, (rows) => builder.advance(rows))
    answers.push({ trace, group: builder.finish(), panelData: engine.panelData?.(order), ...(opens && { opens }) })
  }
  const digest = digestOf(answers.map(({ trace }) => trace))
  const buffers = answers.flatMap(({ trace, group }) => [...buffersOf(trace), ...laneBuffers(group)])
  post({ kind: 'ran', id, answers, digest, tookMs: performance.now() - begun }, buffers)
}

async function traceOf(id: number, simulation: Simulation): Promise<Trace> {
  running = simulation
  await inSlices(id, (entries) => simulation.advance(entries))
  running = undefined
  return simulation.finish().trace
}

async function answerSeeds({ id, lab, orders, seeds }: Extract<Question, { kind: 'seeds' }>): Promise<void> {
  const fan = headlinesOverSeeds(orders, seeds, await loadEngine(lab))
  await inSlices(id, (entries) => fan.advance(entries))
  post({ kind: 'seeded', id, headlines: fan.headlines() })
}

/** Does some work slice by slice, with a breath between, until it says that it is done. */
async function inSlices(id: number, advance: (entries: number) => boolean): Promise<void> {
  while (!slice(advance)) await breath(id)
}

/** Works for a slice; true when the work is done. */
function slice(advance: (entries: number) => boolean): boolean {
  const end = performance.now() + SLICE_MS
  do {
    if (advance(ENTRIES)) return true
  } while (performance.now() < end)
  return false
}

const { port1: here, port2: there } = new MessageChannel()

/** Lets messages in. Ends the work if a newer question was among them. */
async function breath(id: number): Promise<void> {
  await new Promise<void>((resolve) => {
    here.addEventListener('message', () => resolve(), { once: true })
    there.postMessage(0)
  })
  if (id !== newest) throw new Overtaken()
}

here.start()

/** FNV-1a over the digests of the variants. */
function digestOf(traces: readonly Trace[]): number {
  const digests = Uint32Array.from(traces, ({ digest }) => digest)
  return fnvBytes(FNV_START, new Uint8Array(digests.buffer))
}

function crashed({ id }: Question, slip: unknown): void {
  const message = slip instanceof Error ? slip.message : String(slip)
  post({ kind: 'crashed', id, message, at: running?.now() ?? 0 })
  running = undefined
}
