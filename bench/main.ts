// npm run bench: prints rates and ratios, all measured in one run. Ratios vary less between machines than rates. No
// test depends on them.

import { deflateRawSync } from 'node:zlib'
import TinyQueue from 'tinyqueue'
import { readInput } from '../src/analysis/configFiles/read.ts'
import { EventQueue } from '../src/base/core/engine/eventQueue.ts'
import { buildLanes } from '../src/base/core/lanes/laneBuilder.ts'
import { uniform } from '../src/base/core/random.ts'
import { definitionsOf } from '../src/base/kafka/verdicts/definitions.ts'
import { finish } from '../src/base/runs/outcome.ts'
import { compilePlan, inputOfTrace } from '../src/base/runs/plan.ts'
import { runPlan } from '../src/base/runs/runPlan.ts'
import { allPresets } from '../src/base/scenario/findPreset.ts'
import { partOf } from '../src/base/scenario/labs.ts'
import { decode, encode } from '../src/base/scenario/link/link.ts'
import { MAX_PASTED_LENGTH } from '../src/base/scenario/link/pasted.ts'
import type { Scenario } from '../src/base/scenario/scenario.ts'
import { replayRecording } from '../src/entry/cli/replay/layers.ts'
import { readRecordings } from '../src/entry/cli/replay/read.ts'
import { provideAllLabs } from '../src/labs/headless.ts'
import { quickReport } from '../src/tools/doctor/buildReport.ts'
import { provideAllTools } from '../src/tools/headless.ts'

provideAllLabs()
provideAllTools()

const ROUNDS = 9

/** The median duration of `work` in ms, after one warm-up round. */
function median(work: () => void, rounds = ROUNDS): number {
  work()
  const times = Array.from({ length: rounds }, () => {
    const from = performance.now()
    work()
    return performance.now() - from
  })
  return times.sort((a, b) => a - b)[rounds >> 1] ?? 0
}

const print = (text: string): void => void process.stdout.write(`${text}\n`)
const fixed = (value: number, digits = 2): string => value.toFixed(digits)

/**
 * The hold model: pops one event and pushes one, with `pending` events queued. Returns millions of such pairs per
 * second.
 */
function holdModelRate(pending: number, count: number, push: (at: number) => void, pop: () => number): number {
  for (let i = 0; i < pending; i++) push(Math.floor(uniform(1, 'hold', 'fill', i) * 1_000))
  const from = performance.now()
  for (let i = 0; i < count; i++) push(pop() + 1 + (i % 97))
  return count / (performance.now() - from) / 1_000
}

function benchQueues(): void {
  print('queue, hold model (take one, put one), M/s          ours   tinyqueue 3.0.0, keeping order    ratio')
  for (const pending of [10, 100, 10_000]) {
    const rates = Array.from({ length: 5 }, () => {
      const queue = new EventQueue()
      const ours = holdModelRate(
        pending,
        300_000,
        (at) => queue.push(at, 1, 0, 0, 0, 0, -1),
        () => {
          queue.take()
          return queue.at
        },
      )
      const tiny = new TinyQueue<{ at: number; nth: number }>([], (a, b) => a.at - b.at || a.nth - b.nth)
      let nth = 0
      const theirs = holdModelRate(
        pending,
        300_000,
        (at) => tiny.push({ at, nth: nth++ }),
        () => tiny.pop()?.at ?? 0,
      )
      return { ours, theirs }
    }).sort((a, b) => a.ours / a.theirs - b.ours / b.theirs)
    const { ours, theirs } = rates[2] ?? { ours: 0, theirs: 1 }
    print(
      `  ${String(pending).padEnd(48)}${fixed(ours, 1).padStart(6)}${fixed(theirs, 1).padStart(18)}${fixed(ours / theirs, 1).padStart(22)}`,
    )
  }
}

const presets = allPresets()
const [firstRevision] = presets

function runAndBuildLanes(scenario: Scenario): number {
  const [model, engine] = [partOf(scenario.lab, 'model'), partOf(scenario.lab, 'engine')]
  const plan = compilePlan(model, scenario, { extend: false })
  return finish(runPlan(engine, plan)).traces.reduce((eventCount, trace, variant) => {
    buildLanes(engine.lanes(trace, inputOfTrace(plan, variant, trace)).builder)
    return eventCount + trace.eventCount
  }, 0)
}

function benchRuns(): void {
  print('\na complete scenario (compile, run, record, lanes)   rows     ms     rows/ms')
  // Warm up first. The page reuses its worker, so it is also warm after the first few scenarios.
  for (const { scenario } of presets) for (let i = 0; i < 3; i++) runAndBuildLanes(scenario)
  // The default scenario, shortened to about 2,000 events.
  const short: Scenario = { ...firstRevision.scenario, until: 65_000 }
  for (const [name, scenario] of [
    ['about 2,000 events', short] as const,
    ...presets.map((p) => [p.id, p.scenario] as const),
  ]) {
    let eventCount = 0
    const ms = median(() => {
      eventCount = runAndBuildLanes(scenario)
    })
    print(
      `  ${name.padEnd(48)}${String(eventCount).padStart(6)}${fixed(ms).padStart(8)}${fixed(eventCount / ms, 0).padStart(10)}`,
    )
  }
}

function benchReplays(): void {
  const recordings = readRecordings('test/golden/client-network.current.random.jsonl.gz')
  if (typeof recordings === 'string') return print(`\n${recordings}`)
  const ms = median(() => recordings.forEach(replayRecording), 3)
  print(
    `\nreplay of ${recordings.length} recordings of 3.9: ${fixed(ms, 0)} ms, ${fixed(recordings.length / ms, 1)} per ms`,
  )
}

function benchLinks(): void {
  const crowded: Scenario = {
    ...firstRevision.scenario,
    world: {
      ...firstRevision.scenario.world,
      faults: Array.from({ length: 100 }, (_, i) => ({
        at: i * 137,
        kind: 'pause',
        node: i % 3,
        on: true,
        until: i * 137 + 61,
      })),
    },
  }
  print('\nlink                                                characters   write, ms   read, ms')
  for (const [name, scenario] of [
    ['default preset', firstRevision.scenario] as const,
    ['with 100 faults', crowded] as const,
  ]) {
    const link = encode(scenario)
    const write = median(() => void encode(scenario))
    const read = median(() => void decode(link))
    print(
      `  ${name.padEnd(50)}${String(link.length).padStart(10)}${fixed(write).padStart(12)}${fixed(read).padStart(11)}`,
    )
  }
}

/** Malicious links must not block the page. */
function benchBadLinks(): void {
  const bomb = deflateRawSync(Buffer.alloc(20_000_000)).toString('base64url').slice(0, 15_000)
  const bad = [
    ['far too long', `c1.z.${'A'.repeat(50_000)}`],
    ['an inflate bomb', `c1.z.${bomb}.00000000`],
    ['many quote marks', 'c1.z.'.padEnd(MAX_PASTED_LENGTH, '> ')],
    ['garbage', '%%%%~~~~not-a-link'],
    ['a broken checksum', 'c1.e.two-dead.1&latency=7.00000000'],
  ] as const
  print('\nbad link                                              read, ms')
  for (const [name, link] of bad) print(`  ${name.padEnd(50)}${fixed(median(() => void decode(link))).padStart(10)}`)
}

function benchConfigurationCheck(): void {
  const lines = [...definitionsOf('broker', '4.4')]
    .flatMap(([key, definition]) => (definition.default ? `${key}=${definition.default}` : []))
    .slice(0, 40)
  const ms = median(() => void quickReport(readInput(lines.join('\n')), { kafka: '4.4' }))
  print(`\nconfiguration check of ${lines.length} lines, without the runs: ${fixed(ms)} ms`)
}

benchQueues()
benchRuns()
benchReplays()
benchLinks()
benchBadLinks()
benchConfigurationCheck()
const reports = import.meta.glob<(print: (line: string) => void, time: typeof median) => void>(
  '../src/labs/*/bench/report.ts',
  {
    eager: true,
    import: 'report',
  },
)
for (const report of Object.values(reports)) report(print, median)
