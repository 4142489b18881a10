// Runs a plan on a new cluster, and returns its events. Times are in ms.

import { randomInt } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { cpus } from 'node:os'
import { join } from 'node:path'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { InputError } from '../command.ts'
import { numbersIn, type RealEvent } from './events.ts'
import { storedRecords, writeConfiguration } from './files.ts'
import type { Java } from './installation.ts'
import { brokerProcess, CLIENTS, clientProcessesOf, type PlanStep, type RealPlan } from './plan.ts'
import { Processes } from './processes.ts'

const SETUP_LIMIT = 240_000
const MAX_ELECTIONS = 20
const QUIET_TIME = 1000
const LONGEST_PHASE = 10_000
/** With acks=0, the last records are complete before they are in the log. */
const LAST_RECORDS = 200

type Report = (activity: string) => void

/** Yields each condition that it waits for. */
type Task = Generator<() => boolean, void>

/** Whether all consumers have joined, share all partitions evenly, and have done so for a while. */
function hasFormed(events: readonly RealEvent[], consumers: number, partitions: number): boolean {
  const reports = events.filter(({ kind }) => kind === 'reads')
  const counts = [...new Map(reports.map(numbersIn).map(([member, ...own]) => [member, own.length])).values()]
  return (
    counts.length === consumers &&
    counts.reduce((sum, count) => sum + count, 0) === partitions &&
    Math.max(...counts) - Math.min(...counts) <= 1 &&
    reports.every(({ at }) => Date.now() - at > QUIET_TIME)
  )
}

async function prepare(
  processes: Processes,
  plan: RealPlan,
  servers: readonly string[],
  report: Report,
): Promise<void> {
  const waitFor = (activity: string, conditions: readonly (() => boolean)[]): Promise<void> => {
    const deadline = Date.now() + SETUP_LIMIT
    return processes.until(() => {
      report(activity)
      if (Date.now() > deadline)
        throw new InputError(`${capitalize(activity)} took over ${formatDuration(SETUP_LIMIT)}.`)
      return conditions.every((holds) => holds())
    })
  }
  const clients = clientProcessesOf(plan)
  for (const name of servers) processes.start(name, 'server')
  for (const name of clients) processes.start(name, 'clients')
  await waitFor(
    'starting the servers',
    servers.map((name) => processes.prints(name, 'started')),
  )
  // Kafka cannot be told which controller to elect, so each other one is paused until it has been replaced.
  const active = (): string => processes.events.findLast(({ kind }) => kind === 'active')?.process ?? ''
  for (let attempt = 0; plan.controllers.count > 1 && active() !== servers[0]; attempt++) {
    if (attempt === MAX_ELECTIONS) throw new InputError('The controller of the scenario did not become active.')
    const other = active()
    processes.signal(other, 'SIGSTOP')
    await waitFor('electing the controller', [() => active() !== other])
    processes.signal(other, 'SIGCONT')
    const caughtUpAt = Date.now() + 2 * QUIET_TIME
    await processes.until(() => Date.now() > caughtUpAt)
  }
  processes.command(CLIENTS, 'prepare')
  await waitFor('creating the topic', [processes.prints(CLIENTS, 'prepared')])
  if (!plan.consumer) return
  for (const name of clients) processes.command(name, 'warm-up')
  await waitFor(
    'starting the consumers',
    clients.map((name) => processes.prints(name, 'warm')),
  )
  const joins = plan.steps.filter(({ at }) => at < 0)
  for (const step of joins) perform(step, processes, plan).next()
  if (joins.length > 0)
    await waitFor('forming the group', [() => hasFormed(processes.events, joins.length, plan.workload.partitions)])
}

function* startAgain(name: string, processes: Processes): Task {
  yield () => !processes.isRunning(name)
  processes.start(name, 'server')
}

function* perform(step: PlanStep, processes: Processes, plan: RealPlan): Task {
  if (step.does === 'command') return processes.command(step.process, step.line)
  if (step.does === 'start') return yield* startAgain(step.process, processes)
  if (step.does !== 'roll') return processes.signal(step.process, step.does)
  for (let broker = 0; broker < Math.min(step.brokers ?? Infinity, plan.workload.brokers); broker++) {
    const name = brokerProcess(broker)
    processes.signal(name, 'SIGTERM')
    yield* startAgain(name, processes)
    yield processes.prints(name, 'started')
    if (plan.rollsByPort) continue
    processes.command(CLIENTS, `await-isr ${broker}`)
    yield processes.prints(CLIENTS, 'in-sync')
  }
}

/** Returns the time of the system clock at which the scenario started. */
async function play(processes: Processes, plan: RealPlan, report: Report): Promise<number> {
  const quietUntil = Date.now() + QUIET_TIME + randomInt(Math.min(plan.period, LONGEST_PHASE) + 1)
  await processes.until(() => Date.now() >= quietUntil)
  const [start, before] = [Date.now(), idleTime()]
  for (const name of clientProcessesOf(plan)) processes.command(name, 'begin')
  processes.command(CLIENTS, `write ${start} ${start + plan.until}`)
  const steps = plan.steps.filter(({ at }) => at >= 0)
  const waiting = new Map(
    steps.map((step) => [perform(step, processes, plan), (): boolean => Date.now() >= start + step.at]),
  )
  await processes.until(() => {
    for (const [task, isDue] of waiting) {
      const next = isDue() ? task.next().value : isDue
      if (next) waiting.set(task, next)
      else waiting.delete(task)
    }
    const elapsed = Date.now() - start
    report(`${10 * Math.floor(elapsed / 10_000)} of ${Math.ceil(plan.until / 1000)} s`)
    return elapsed >= plan.until + LAST_RECORDS
  })
  const idle = (idleTime() - before) / (Date.now() - start)
  // Some sandboxes report no times at all.
  if (before > 0) processes.events.push({ at: start, process: 'machine', kind: 'idle-cores', text: idle.toFixed(2) })
  return start
}

const idleTime = (): number => cpus().reduce((sum, { times }) => sum + times.idle, 0)

/** The events up to the end of the scenario, in order. Throws an InputError if the cluster or a client fails. */
export async function recordRun(java: Java, plan: RealPlan, report: Report): Promise<RealEvent[]> {
  const { workspace } = java
  const folder = mkdtempSync(join(workspace.folder, 'run-'))
  const processes = new Processes(java, folder)
  try {
    const { servers, formats } = await writeConfiguration(folder, plan)
    for (const format of formats)
      await java.run('Kafka rejects the settings of its servers', ['kafka.tools.StorageTool', ...format], folder)
    await prepare(processes, plan, servers, report)
    const start = await play(processes, plan, report)
    await workspace.killAll()
    const { brokers, partitions, reportsRecords } = plan.workload
    const logs = Array.from({ length: reportsRecords ? partitions : 0 }, (_, n) => storedRecords(folder, brokers, n))
    return [
      ...processes.events.map((event) => ({ ...event, at: event.at - start })).filter(({ at }) => at <= plan.until),
      ...logs.map((ids) => ({ at: plan.until, process: 'log', kind: 'stored', text: ids.join(' ') })),
    ].sort((a, b) => a.at - b.at)
  } finally {
    await workspace.killAll()
    rmSync(folder, { recursive: true, force: true })
  }
}
