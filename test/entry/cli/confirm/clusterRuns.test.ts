// clusterRuns.json.gz has scenarios, and their events on Kafka 4.0.2 and 4.4.0 from `timeout-lab confirm --format json --events`.

import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { testTable } from '../../../../src/analysis/causes/testTable.ts'
import { comparedOf } from '../../../../src/analysis/results/mainMeasure.ts'
import { perform, runScenario } from '../../../../src/analysis/results/runScenario.ts'
import { realFailover } from '../../../../src/entry/cli/confirm/failover.ts'
import { judgeRun } from '../../../../src/entry/cli/confirm/judge.ts'
import { expiredSessions } from '../../../../src/entry/cli/confirm/sessions.ts'
import { scenarioIn } from './scenarioIn.ts'

const saved = JSON.parse(String(gunzipSync(readFileSync('test/entry/cli/confirm/clusterRuns.json.gz'))))

test.each([
  ['frozen-controller', { outage: 11_341, expired: 1 }],
  ['full-buffer', { outage: 9052, failed: 2693, expired: 1 }],
  ['single-node-4.0', { outage: 16_169, expired: 0 }],
  ['single-node-4.4', { outage: 6182, expired: 0 }],
])('the real run of %s agrees', async (name, expected) => {
  const scenario = await scenarioIn(saved[name].scenario)
  const simulated = runScenario(scenario)
  const run = { ...simulated, analysis: perform(testTable(simulated, comparedOf(simulated))).table }
  const plan = realFailover.planOf(scenario, 0, run.until)
  const { verdict, measures } = judgeRun(run, 0, realFailover, plan, saved[name].events)
  expect(verdict).toBe('agrees')
  for (const [id, value] of Object.entries(expected)) expect(measures[id].value, id).toBe(value)
})

// A and B are controllers, and A is active at first. The other steps are those of broker 0.
test.each([
  ['SIGKILL A:expired', 1],
  ['SIGSTOP B:active B:expired SIGCONT A:expired', 1],
  ['SIGKILL A:expired B:active B:expired', 1],
  ['SIGKILL A:expired start registered SIGKILL A:expired', 2],
  ['SIGSTOP A:expired SIGCONT SIGSTOP A:expired', 2],
  ['SIGSTOP A:expired SIGKILL B:active B:expired', 1],
  ['A:expired A:expired', 2],
  ['SIGTERM A:expired', 0],
  ['SIGTERM start SIGSTOP A:expired', 0],
  ['SIGSTOP SIGTERM A:expired', 1],
  ['SIGSTOP SIGTERM SIGCONT A:expired', 0],
])('the steps %s end %i sessions', (steps, count) => {
  const events = `A:active registered ${steps}`.split(' ').map((step, at) => {
    const [kind, process = 'broker-0'] = step.split(':').reverse()
    return { at, process, kind, text: 'Fencing broker 0' }
  })
  expect(expiredSessions(events)).toHaveLength(count)
})
