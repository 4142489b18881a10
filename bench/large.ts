// The part of `npm run bench` about a large system. It has a process of its own, so that the first run is a cold one
// and the peak memory is its own.

import { readFileSync } from 'node:fs'
import { testTable } from '../src/analysis/causes/testTable.ts'
import { comparedOf } from '../src/analysis/results/mainMeasure.ts'
import { perform, runScenario } from '../src/analysis/results/runScenario.ts'
import { assert } from '../src/base/core/assert.ts'
import { fromValue } from '../src/base/scenario/file.ts'
import type { Scenario } from '../src/base/scenario/scenario.ts'
import { provideAllLabs } from '../src/labs/headless.ts'

provideAllLabs()

function ordersAt(rate: number): Scenario {
  const file = JSON.parse(readFileSync('test/labs/failover/sizes/orders.json', 'utf8'))
  file.world.workload.rate = rate
  const parsed = fromValue(file)
  assert('scenario' in parsed, 'the file is valid')
  return parsed.scenario
}

function timed<Result>(name: string, work: () => Result): { result: Result; ms: number } {
  const from = performance.now()
  const result = work()
  const ms = performance.now() - from
  process.stdout.write(`  ${name.padEnd(54)}${ms.toFixed(0).padStart(10)}\n`)
  return { result, ms }
}

process.stdout.write('\n30 brokers, 300 partitions and 60 consumers, 1 thread            ms\n')
const { result: run } = timed('the first run, 50,000 records per second', () => runScenario(ordersAt(50_000)))
timed('its causes and ranges', () => perform(testTable(run, comparedOf(run))))
const [slow, fast] = [2000, 200_000].map(
  (rate) => timed(`a run at ${rate} per second`, () => runScenario(ordersAt(rate))).ms,
)
process.stdout.write(`  100 times the rate takes ${(fast / slow).toFixed(1)} times as long.\n`)
process.stdout.write(`  The peak memory is ${Math.round(process.resourceUsage().maxRSS / 1024)} MB.\n`)
