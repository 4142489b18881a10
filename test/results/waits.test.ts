import { expect, test } from 'vitest'
import { detailsOf } from '../../src/analysis/results/details.ts'
import { waitsIn } from '../../src/analysis/results/run.ts'
import { partsOf } from '../../src/analysis/results/wait.ts'
import { toPlainText } from '../../src/base/core/text/richText.ts'
import { allPresets } from '../../src/base/scenario/findPreset.ts'
import { latestScenario, runOf } from '../support/run.ts'

test.each(allPresets().filter(({ scenario }) => scenario.lab !== 'replication'))(
  'the parts of each wait of $id cover its measure',
  ({ scenario }) => {
    const run = runOf(scenario)
    for (const [variant, readings] of run.readings.entries())
      for (const id of ['metadata', 'slowest', 'blocked', 'outage', 'leaderless', 'unread']) {
        const parts = partsOf(waitsIn(run, variant), id)
        let [covered, end] = [0, 0]
        for (const { from, to } of parts) {
          covered += Math.max(0, to - Math.max(from, end))
          end = Math.max(end, to)
        }
        if (parts.length > 0) expect(covered, `${variant} ${id}`).toBe(readings[id].value)
      }
  },
)

test('the details have the parts of a wait, the longest first', () =>
  expect(toPlainText(detailsOf(runOf(latestScenario('two-dead-of-three')), 0)[0])).toMatch(
    /The wait is 262 s for a connection \(tcp_syn_retries, 2 times\), \d+ ms for a backoff/,
  ))

test('the details of a run that reaches a limit say so', () =>
  expect(toPlainText(detailsOf(runOf(latestScenario('leader-cut-off'), 50), 0)[0])).toMatch(/^The run stops early/))
