// Between the question and the worker: asks at each accepted edit, takes the newest answer, and tells the page's root how far it is.

import { ordersOf } from '../../scenario/compile.ts'
import { refusalsOf } from '../../scenario/configRejections.ts'
import { encode } from '../../scenario/link/link.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { openHatch, type Reply } from '../../worker/client.ts'
import { lab, type Run, setLab } from './state.ts'
import { landing } from './view/keepSelection.ts'
import { openingRange } from './view/view.ts'

/** How many seeds the range beside a headline covers. */
const SEEDS = 50
/** A longer run is not run fifty times over unasked. */
const QUICK_ROWS = 30_000
/** The question must have stood still so long before its seeds are run. */
const IDLE_MS = 350

let hatch: ReturnType<typeof openHatch> | undefined
let idle: ReturnType<typeof setTimeout> | undefined
let lastId = 0
/** The question whose answer is under way. */
let pending: { readonly id: number; readonly scenario: Scenario; readonly edits: number } | undefined

const mark = (name: 'ready' | 'asked' | 'drawn', value: number): void => {
  document.documentElement.dataset[name] = String(value)
}

/** Whether the question came from elsewhere, with a selected row of its own, and has not run yet. */
let arriving = false

/** Another question comes, by a link or a preset: its selection is a row of its own run, and none of the one before. */
export function arrive(): void {
  arriving = true
}

/** Opens the worker. Everything else waits for `ask`. */
export function start(open: typeof openHatch = openHatch): void {
  hatch = open(receive)
}

/** Counts the edit and sends the question off. One that cannot be asked is said, and the last good run stays. */
export function ask(): void {
  const { draft, asked, trouble } = lab()
  const problems = refusalsOf(draft.scenario)
  if (problems.length > 0) return setLab({ trouble: { kind: 'refused', problems } })
  setLab({ asked: asked + 1, ...(trouble?.kind === 'refused' && { trouble: undefined }) })
  mark('asked', asked + 1)
  send(draft.scenario, asked + 1)
}

/** Sends the first question, which is nobody's edit. */
export const askFirst = (): void => send(lab().draft.scenario, 0)

/** Asks the present question again, after a crash. */
export const askAgain = (): void => send(lab().draft.scenario, lab().asked)

function send(scenario: Scenario, edits: number): void {
  clearTimeout(idle)
  const id = ++lastId
  pending = { id, scenario, edits }
  hatch?.ask({ kind: 'run', id, lab: scenario.lab, orders: ordersOf(scenario) })
}

function receive(reply: Reply): void {
  arrived()
  if (reply.kind === 'seeded') return receiveSeeds(reply.id, reply.headlines)
  if (reply.id !== pending?.id) return
  const { scenario, edits } = pending
  if (reply.kind === 'crashed') return crashed(reply.message, reply.at, scenario)
  const { answers, digest, tookMs } = reply
  const run: Run = { scenario, answers, digest, tookMs, edits }
  const { selected, trouble, run: last, opens } = lab()
  const here = landing(arriving ? undefined : last, run, selected)
  const before = arriving ? undefined : runBefore(last, scenario)
  arriving = false
  // Who had chosen what to see by then has it.
  const range = opens === 'to come' && lab().range === undefined ? openingRange(run) : undefined
  const opening = opens === 'to come' && { opens: range, ...(range && { range }) }
  setLab({ run, before, selected: here, ...opening, ...(trouble?.kind === 'crash' && { trouble: undefined }) })
  const rows = answers.reduce((sum, { trace }) => sum + trace.rows, 0)
  if (rows < QUICK_ROWS) idle = setTimeout(askSeeds, IDLE_MS)
}

/** What a run is compared with: the one before it, or before the gesture that it is a part of; all edits undone, none is left to compare. */
function runBefore(last: Run | undefined, scenario: Scenario): Run | undefined {
  const { before, past } = lab()
  if (past.length === 0) return undefined
  const goesOn = before !== undefined && before.scenario === past.at(-1)?.scenario
  return goesOn || last?.scenario === scenario ? before : last
}

function crashed(message: string, at: number, scenario: Scenario): void {
  setLab({ trouble: { kind: 'crash', message, at, link: encode(scenario) } })
}

let seedsFor: { readonly id: number; readonly scenario: Scenario } | undefined

function askSeeds(): void {
  const { run, spread } = lab()
  if (run === undefined || spread?.scenario === run.scenario) return
  seedsFor = { id: ++lastId, scenario: run.scenario }
  const { lab: of } = run.scenario
  hatch?.ask({ kind: 'seeds', id: lastId, lab: of, orders: ordersOf(run.scenario), seeds: SEEDS })
}

function receiveSeeds(id: number, headlines: readonly (readonly (number | undefined)[])[]): void {
  if (seedsFor?.id === id) setLab({ spread: { scenario: seedsFor.scenario, headlines } })
}

let arrived: () => void = () => undefined
/** Kept once the first run is here, or cannot come. */
export const firstResult = new Promise<void>((resolve) => {
  arrived = resolve
})

/** The picture of a run stands on the screen. */
export function drawn(run: Run): void {
  if (document.documentElement.dataset.ready === undefined) mark('ready', 1)
  if (run.edits > 0) mark('drawn', run.edits)
}
