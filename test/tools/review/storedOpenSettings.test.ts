// Links store an open setting as a phrase. storedOpenSettings.json has a link of version 1.3.0 with each phrase, and the
// verdicts that it changes there.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { fromLink, parse, run } from '../../../src/entry/library/index.ts'
import { model } from '../../../src/labs/failover/model.ts'
import { command } from '../../support/smallBudgetEntries.ts'

const FAULTS = ['kill', 'restart', 'stop zone', 'close', 'slow batch']
const wait = { value: 20_000, severity: 'problem' }
const readings = { outage: wait, readGap: wait, blocked: wait, failed: { value: 0 } }

/** For each measure, the effect of the doubts with each of the faults, and the keys whose assumption removes them. */
function verdictsOf(scenario) {
  return ['failed', 'readGap'].map((id) => {
    const requirement = { id, measure: labOf(scenario).measures[id], operator: '<=', limit: 20_100 }
    const doubts = FAULTS.map((kind) =>
      model.doubtsAbout(
        { ...scenario, world: { ...scenario.world, faults: [{ kind, on: true }] } },
        requirement,
        readings,
      ),
    )
    const effects = doubts.map((list) => list.map(({ effect }) => effect).join(' and ') || '-')
    return `${id}: ${effects.join(', ')} (${[...new Set(doubts.flat().map(({ key }) => key))]})`
  })
}

const pinned = JSON.parse(readFileSync(new URL('storedOpenSettings.json', import.meta.url), 'utf8'))

test.each(pinned)('a link with $phrase keeps its verdicts', ({ phrase, link, verdicts }) => {
  expect([fromLink(link).unsimulated, verdictsOf(fromLink(link))]).toEqual([[phrase], verdicts])
})

const fileWith = (phrase) =>
  JSON.stringify({
    lab: 'failover',
    unsimulated: [phrase],
    world: { workload: { rate: 1 }, faults: [{ kind: 'kill', node: 0, at: 2000 }] },
  })

test.each([
  ['storage of the deployment', 0],
  ['storage of a later version', 2],
  ['client.id of a later version', 2],
])('verify on a saved file with a killed broker and "%s" exits with %i', async (phrase, code) => {
  expect((await command(['verify', '-', '--require', 'failed = 0'], fileWith(phrase))).code).toBe(code)
})

test('a run describes an open setting by its row, and not by its stored phrase', () => {
  expect(run(parse(fileWith('unread lines of a file'))).caveats).toContain(
    'A part of a configuration file could not be used. Correct the file, and load it again.',
  )
})
