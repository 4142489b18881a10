import { readFileSync } from 'node:fs'
import { assert, expect, test } from 'vitest'
import { type Run, waitsIn } from '../../../src/analysis/results/run.ts'
import { detailsOf } from '../../../src/analysis/results/text/details.ts'
import { partsOf } from '../../../src/analysis/results/waits/wait.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { fromFile } from '../../../src/base/scenario/file.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { latestScenario, runOf } from '../../support/run.ts'
import { sampledInputs } from '../../support/sample.ts'

function expectPartsToAddUp(run: Run): void {
  for (const [variant, readings] of run.readings.entries())
    for (const id of new Set(waitsIn(run, variant).map(({ measure }) => measure))) {
      const parts = partsOf(waitsIn(run, variant), id)
      const sum = parts.reduce((total, { from, to }) => total + to - from, 0)
      // These measures are instants. Their wait starts when the connection is lost.
      const start = id === 'leader' || id === 'connected' ? parts[0]?.from : 0
      if (parts.length > 0 && readings[id]) expect.soft(start + sum, `${variant} ${id}`).toBe(readings[id].value)
    }
}

test.each(sampledInputs(allPresets()).filter(({ scenario }) => scenario.lab !== 'replication'))(
  'the parts of each wait of $id add up to its measure',
  ({ scenario }) => expectPartsToAddUp(runOf(scenario)),
)

test('connections that open at the same time count once, and a request in flight is no backoff', () => {
  const read = fromFile(readFileSync(new URL('../causes/cases/parts-exceed-the-wait.json', import.meta.url), 'utf8'))
  assert('scenario' in read)
  const run = runOf(read.scenario)
  expectPartsToAddUp(run)
  expect(toPlainText(detailsOf(run, 0)[0])).toContain('Metadata wait: 280 ms for the network + 140 ms for a response.')
})

test('the details have the parts of a wait', () =>
  expect(toPlainText(detailsOf(runOf(latestScenario('two-dead-of-three')), 0)[0])).toMatch(
    /^Metadata wait: 262 s in 2 kernel timeouts/,
  ))

test('the details of a run that reaches a limit say so', () =>
  expect(toPlainText(detailsOf(runOf(latestScenario('leader-cut-off'), 50), 0)[0])).toMatch(/^The run stops early/))
