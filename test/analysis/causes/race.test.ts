import { expect, test } from 'vitest'
import { testTable } from '../../../src/analysis/causes/testTable.ts'
import { transcriptLines } from '../../../src/analysis/export/transcript.ts'
import { comparedOf } from '../../../src/analysis/results/mainMeasure.ts'
import { perform, runScenario } from '../../../src/analysis/results/runScenario.ts'
import { PLAIN_SCREEN } from '../../../src/base/core/text/terminal.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { analyzeWithoutTables } from '../../support/advice.ts'

const adminWith = (selectOvershootMs: number) => ({
  lab: 'requests',
  until: '70 s',
  world: {
    nodes: 2,
    firstBroker: 0,
    selectOvershootMs,
    workload: { kind: 'admin' },
    faults: [{ kind: 'mute', node: 0 }],
  },
  variants: [{ kafka: '4.4' }],
})

test.each([1, 0])('with a select() that is %i ms late, an admin client fails in some runs, without a count', (late) => {
  const { headline, caveats, chance, variants } = analyzeWithoutTables(adminWith(late))
  // If the drawn run does not fail, a note says that others do.
  expect(late ? headline : caveats[0]).toMatch(late ? /fails after 60 s/ : /^In some runs.*fails after 60 s/)
  expect(chance).toMatch(/30 to 60 s.*select\(\)/)
  expect([headline, ...caveats, chance].join(' ')).not.toMatch(/\d+ of \d+ runs/)
  expect(variants[0].sometimes.measure).toBe('blocked')
})

test('a timeout that is only noticed one poll later is no race', () => {
  const run = runScenario(presetOf('retries-add-up').scenario)
  expect(perform(testTable(run, comparedOf(run))).table.tested.race).toBeUndefined()
})

test.each([
  ['offline-servers', /forces the order of the brokers/],
  ['refused-or-silent', /forces the client to try broker 1 first/],
  ['dead-leader', /^(?!.*forces)/s],
])('the text of %s says what the scenario forces', (id, expected) => {
  const lines = transcriptLines(runScenario(presetOf(id).scenario), { screen: PLAIN_SCREEN })
  expect([...lines].join('')).toMatch(expected)
})
