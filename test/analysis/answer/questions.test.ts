// Design questions, and the gain and the cost that an engineer expects.

import { describe, expect, test } from 'vitest'
import { answerEdit } from '../../../src/analysis/answer/compare.ts'
import { chooseDrawnRun } from '../../../src/analysis/answer/drawnRun.ts'
import { withEachAlone } from '../../../src/analysis/answer/eachAlone.ts'
import { findEditComparison } from '../../../src/analysis/answer/editComparison.ts'
import { listSituations } from '../../../src/analysis/answer/situations.ts'
import { describeFoldedSituations, formatVerdicts } from '../../../src/analysis/answer/words.ts'
import { toMarkdownCard } from '../../../src/analysis/export/markdown.ts'
import { normalizeSpaces } from '../../../src/analysis/export/transcript.ts'
import { askAbout } from '../../../src/analysis/results/mainMeasure.ts'
import { perform, runScenario } from '../../../src/analysis/results/runScenario.ts'
import { scenarioOfCase } from '../../../src/analysis/trials/sharedCases.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { decode } from '../../../src/base/scenario/link/link.ts'
import { takeSnapshot } from '../../../src/entry/cli/snapshot.ts'
import { analyze, parse, run } from '../../../src/entry/library/index.ts'
import { testedReportOf } from '../../support/results.ts'
import { modelOf } from '../../support/run.ts'
import { sampled } from '../../support/sample.ts'
import closeAfterOutage from './close-after-outage.json'
import {
  answerTo,
  blankOf,
  lineOf,
  linked,
  ownAnswerTo,
  propose,
  withPlainSpaces,
  withTableRuns,
} from './comparisons.ts'
import fourOrFiveVoters from './four-or-five-voters.json'
import twoBrokersShutDown from './two-brokers-shut-down.json'

const FETCH = 'controller.quorum.fetch.timeout.ms'
const fault = (kind, at, node = 0) => ({ kind, node, at, on: true })

// biome-ignore format: a question is one line.
test.each(sampled([
  ['short request timeout', /^Gain: Writes stop for 3\d s → 1\d s, if the leader goes offline\. Cost: Writes stop for 5\d\d ms → 2\d s, if the leader responds/],
  ['stalled follower', /^Gain: Writes stop for 4\d s → 1\d s, .*\. Cost: ISR shrinks: 0 → 1, if a follower stalls for 20 s$/],
  ['two options', /Cost of “Proposal”: .*\(not simulated\)\. Gain of “Proposal 2”: .* Cost of “Proposal 2”: Reading stops for 50\d s → 1000 s/],
  ['session and heartbeat', /^Gain: Processed twice: \d+ → 0, .*\. Cost: Reading stops for 6\.\d s → \d\d s, if a consumer is killed$/],
  ['longer backoff', /^Gain: Failed connection attempts: 55 → 33, .*\. Cost: Metadata wait/],
  ['frozen leader', /^Gain: Elections: 1 → 0, .*\. Cost: No working leader for 1\.\d s → .*10 s, if the leader is killed$/],
  ['initial delay', /^Gain: Rebalances: 3 → 1, .*\. Cost: Reading stops for 3 s → 30 s/],
  ['consumer protocol', /^Gain: Other consumers stop: .* → none, .*\. Cost: Reading stops for [\d.]+ s → 5 s/],
]))('“%s” has its gain and its cost', (name, expected) => {
  expect(formatVerdicts(answerTo(linked(name)))).toMatch(expected)
})

test('a higher minimum of in-sync replicas gains copies, and costs writes', () => {
  const answer = ownAnswerTo(
    propose(blankOf('failover', [fault('kill', 4000), fault('kill', 4000, 1)]), 'min.insync.replicas', 2),
  )
  expect(formatVerdicts(answer)).toMatch(
    /^Gain: Records with one copy: .* → 0, .*Cost: Failed sends: 0 → keeps growing/,
  )
})

test('static membership has the rebalances that a restart saves', () => {
  const answer = answerTo(propose(blankOf('groups', [fault('crash', 10_000)]), 'group.instance.id', 'per-consumer'))
  expect(lineOf(answer, 'consumers-restart', 'rebalances').cells[1]).toMatchObject({ median: 0, mark: 'better' })
  expect(answer.verdicts[0].whyNoDifference).toContain('session timeout of 45 s')
})

test('a double fault has all its lines, and slow round trips are slow for all voters', () => {
  const withAcks = (scenario, acks) => inputOf(scenario, 'acks').set(scenario, [0], acks)
  const system = blankOf('failover')
  const strict = withAcks(inputOf(system, 'min.insync.replicas').set(system, [0], 2), '1')
  const { lines } = answerTo(propose(strict, 'acks', 'all')).situations.find(({ id }) => id === 'two-down')
  expect(lines.find(({ measure }) => measure === 'outage').cells[1].mark).toBe('worse')

  const larger = propose(blankOf('quorum'), 'nodes', 5)
  const slow = listSituations(larger, modelOf(larger)).find(({ id }) => id === 'slow-election')
  expect(slow.scenario.world.faults.filter(({ kind }) => kind === 'slow link')).toHaveLength(4)
})

test('a wait counts by the part that no fault forces', () => {
  const down = [0, 1, 2].map((node) => ({ ...fault('stop', 0, node), until: 40_000 }))
  const { cost } = ownAnswerTo(propose(blankOf('client', down), 'reconnect.backoff.max.ms', 10_000)).verdicts[0]
  expect(cost.text).toMatch(/^Metadata wait: 4\d s → 4\d s/)
  expect(ownAnswerTo(propose(blankOf('requests'), 'linger.ms', 100)).verdicts[0].cost.text).toMatch(
    /\d\d ms → 1\d\d ms$/,
  )
})

test('fewer records with one copy are no gain if those records fail instead', () => {
  const down = [0, 1, 2].map((node) => ({ ...fault('kill', 10_000, node), until: 55_000 }))
  const shortRequest = propose(blankOf('failover', down), 'request.timeout.ms', 5000)
  const proposal = inputOf(shortRequest, 'delivery.timeout.ms').set(shortRequest, [1], 12_000)
  const [{ lines }] = ownAnswerTo(proposal).situations
  const markOf = (id) => lines.find(({ measure }) => measure === id)?.cells[1].mark
  expect([markOf('failed'), markOf('singleCopy')]).toEqual(['worse', undefined])
})

test('a rare disaster gives neither a gain in its means, nor the cost if today has it too', () => {
  expect(answerTo(propose(blankOf('failover'), 'replicas', 2)).verdicts[0].gain.measure).not.toBe('isrShrinks')
  const down = [1, 2].map((node) => ({ ...fault('kill', 10_000, node), until: 60_000 }))
  const { cost } = answerTo(propose(blankOf('failover', down), 'min.insync.replicas', 2)).verdicts[0]
  expect(cost.situation).not.toBe('followers-then-leader')
})

test('the cost of more retries is a later error', () => {
  const system = blankOf('requests')
  const answer = answerTo(propose(inputOf(system, 'retries').set(system, [0], 10), 'retries', 2_147_483_647))
  expect(answer.verdicts[0].cost).toMatchObject({ situation: 'lasting-error' })
  expect(describeFoldedSituations(answer).join(' ')).toMatch(/All variants fail alike if .*stays? offline/)
})

test('a setting that an option does not use is no fact of all variants', () => {
  expect(ownAnswerTo(linked('consumer protocol')).facts.join()).not.toContain('partition.assignment.strategy')
})

test('a typical figure is within its range, and elections that never end are no better for being fewer', () => {
  const killed = blankOf('quorum', [fault('stop', 2000)])
  const answer = answerTo(propose(killed, FETCH, 500))
  expect(lineOf(answer, 'own', 'elections').cells[1]).toMatchObject({ text: 'keeps growing', mark: 'worse' })
  const { text, range } = lineOf(answer, 'own', 'leaderless').cells[1]
  expect([text, range]).toEqual([expect.stringMatching(/^at least 1\d s$/), undefined])
  expect(JSON.stringify(answer)).not.toContain('never ends')

  const unstable = answerTo(propose(inputOf(killed, FETCH).set(killed, [0], 400), FETCH, 499))
  const growing = unstable.situations
    .flatMap(({ lines }) => lines)
    .filter(({ cells }) => cells.every(({ text }) => text === 'keeps growing'))
  expect(growing.length).toBeGreaterThan(0)
  expect(growing.map(({ cells }) => cells[1].mark).filter(Boolean)).toEqual([])
})

test('where nothing can succeed, a call that blocks for longer is not the better one', () => {
  const marks = answerTo(parse(closeAfterOutage))
    .situations.find(({ id }) => id === 'all-stay-offline')
    .lines.map(({ cells }) => cells[1].mark)
  expect(marks).toContain('worse')
  expect(marks).not.toContain('better')
})

test.each([
  [fourOrFiveVoters, /^Gain: No working leader: never ends → none/],
  [twoBrokersShutDown, /^Gain: Failed sends: keeps growing → 0, .*Cost: Records lost/],
])('a system that never recovers is at the top', (file, expected) => {
  expect(formatVerdicts(ownAnswerTo(parse(file)))).toMatch(expected)
})

test('a failure of the starts that meet an offline broker is the cost of a short max.block.ms', () => {
  const { cost } = answerTo(propose(blankOf('client'), 'max.block.ms', 500)).verdicts[0]
  expect(cost.text).toMatch(/^send\(\) blocks: .* → fails after 500 ms$/)
})

test('a backlog of slow records is tried only if the size of a batch or its limit changes', () => {
  const idsOf = (scenario) => listSituations(scenario, modelOf(scenario)).map(({ id }) => id)
  const smallerBatches = propose(blankOf('groups'), 'max.poll.records', 50)
  expect(idsOf(smallerBatches)[1]).toBe('slow-backlog')
  expect(answerTo(smallerBatches).verdicts[0].gain).toMatchObject({ kind: 'measured', situation: 'slow-backlog' })
  expect(idsOf(propose(blankOf('groups'), 'session.timeout.ms', 9000))).not.toContain('slow-backlog')
})

test('variants that differ in their faults have only their own situation', () => {
  const scenario = linked('longer broker session')
  const [today] = scenario.variants
  const variants = [today, { ...today, name: 'Proposal', world: { faults: [[0, false]] } }]
  expect(listSituations({ ...scenario, variants }, modelOf(scenario)).map(({ id }) => id)).toEqual(['own'])
})

test('a longer broker session spares a broker that comes back', () => {
  expect(run(linked('longer broker session')).variants.map(({ measures }) => measures.fenced.value)).toEqual([1, 0])
})

test('a value that follows from a change is named, and its harm is a cost', () => {
  const answer = ownAnswerTo(propose(blankOf('failover', [fault('black hole', 4000)]), 'retries', 0))
  expect(answer.remarks).toEqual(['In “Proposal”, the change also gives enable.idempotence=false.'])
  expect(answer.verdicts[0].cost.measure).toBe('failed')
})

test('two identical variants are not tested', () => {
  expect(formatVerdicts(answerTo(propose(blankOf('quorum'), FETCH, 2000)))).toMatch(
    /^Not tested: The variants are identical/,
  )
})

test('an edited example is compared with its earlier values', () => {
  const { scenario } = presetOf('my-crash')
  const edited = runScenario(inputOf(scenario, 'session.timeout.ms').set(scenario, [...scenario.variants.keys()], 8000))
  const answer = withPlainSpaces(perform(answerEdit(edited, findEditComparison(edited, [0], scenario))))
  expect(answer.columns.map(({ name }) => name)).toEqual(['Before', 'After'])
  expect(answer.verdicts[0].cost.condition).toBe('if a consumer freezes for 30 s')
  expect(findEditComparison(runScenario(scenario), [0], scenario)).toBeUndefined()
})

test('each change gets a column of its own, except one that Kafka rejects alone', () => {
  const { scenario, rejected } = withEachAlone(linked('session and heartbeat'))
  expect(rejected).toEqual(['Heartbeat interval'])
  expect(scenario.variants.map(({ name }) => name)).toEqual(['Today', 'Proposal', 'Session timeout only'])
  const marks = lineOf(answerTo(scenario), 'consumer-closes', 'unread').cells.map(({ mark }) => mark)
  expect(marks).toEqual([undefined, 'worse', undefined])
  expect(withEachAlone(scenario)).toBeUndefined()
})

test('the picture gets another seed to show a line, and keeps the faults', () => {
  const killed = propose(blankOf('groups', [fault('crash', 10_000)]), 'session.timeout.ms', 9000)
  const indexes = [1, 2, 3, 4].map((seed) => {
    const scenario = { ...killed, seed }
    const { index } = perform(chooseDrawnRun(askAbout(withTableRuns(scenario), 'duplicates'), [0, 1]))
    if (index > 0)
      expect(scenarioOfCase(modelOf(scenario), scenario, index)).toEqual({ ...scenario, seed: seed + index - 100 })
    return index
  })
  expect(Math.max(...indexes)).toBeGreaterThan(100)
})

describe('the outputs', () => {
  test('have the measures of the drawn run in the JSON if it is not the first run', () => {
    const config = { 'request.timeout.ms': 5000, 'delivery.timeout.ms': 10_000 }
    const world = { workload: { rate: 2 }, faults: [{ kind: 'kill', node: 0, at: '5s' }] }
    const scenario = parse({ lab: 'failover', until: '30s', world, variants: [{ config }] })
    const { headline, variants } = testedReportOf(scenario)
    const [{ measures, drawnMeasures }] = variants
    expect(measures.failed.value, headline).toBe(0)
    expect(drawnMeasures?.failed.value, headline).toBeGreaterThan(0)
    expect(normalizeSpaces(headline)).toContain(`reports ${drawnMeasures.failed.value} records as failed`)
    expect(run(scenario).variants[0]).not.toHaveProperty('drawnMeasures')
  })

  test('keep the keys of the JSON, and its links draw their situations', () => {
    const { headline, situations, table, outcomes } = analyze(linked('frozen leader'))
    expect(headline).toBe(formatVerdicts(table))
    expect(outcomes.rows.map(({ measure }) => measure)).toEqual(['elections', 'leaderless'])
    const killed = situations.find(({ name }) => name === 'If the leader is killed')
    expect(killed).toMatchObject({ effect: 'worse', serious: false, runs: 8 })
    const { scenario } = decode(killed.link.slice(1))
    expect(scenario.world.faults).toMatchObject([{ kind: 'pause' }])
    expect(takeSnapshot(runScenario(scenario)).scenario.world.faults).toMatchObject([{ kind: 'stop' }])
  })

  test('have a note with Gain, Cost, their why, the table, the setting and the system, in this order', () => {
    const tabled = withTableRuns(linked('cooperative-sticky'))
    const note = normalizeSpaces(toMarkdownCard(takeSnapshot({ ...tabled, comparison: answerTo(tabled.scenario) })))
    const parts = [
      '\n**Gain:** ',
      '\n**Cost:** ',
      '\nWhy “',
      '\n| Situation |',
      'Stop all consumers of the group',
      'All variants have',
    ]
    const places = parts.map((part) => note.indexOf(part))
    expect(places).not.toContain(-1)
    expect(places).toEqual(places.toSorted((a, b) => a - b))
    expect(note).not.toMatch(/What to set|picture/)
  })
})
