// Comparisons whose headline once knew less than their table or their notes. The right answers are model-labelled.

import { expect, test } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../../src/analysis/answer/lead.ts'
import { testTable } from '../../../src/analysis/causes/testTable.ts'
import { toCsv } from '../../../src/analysis/export/csv.ts'
import { reportOf } from '../../../src/analysis/export/report.ts'
import { normalizeSpaces } from '../../../src/analysis/export/transcript.ts'
import { writtenTextsOf } from '../../../src/analysis/results/explanations/lines.ts'
import { otherOutcomesOf } from '../../../src/analysis/results/headline/otherOutcomes.ts'
import { textsOf } from '../../../src/analysis/results/notes/note.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import { perform, runScenario } from '../../../src/analysis/results/runScenario.ts'
import { indexOfSeed } from '../../../src/analysis/trials/sharedCases.ts'
import { chooseRow, drawTableRun, drawUsualRun } from '../../../src/app/state/chooseRow.ts'
import { edit, endGesture } from '../../../src/app/state/edits.ts'
import { followTable } from '../../../src/app/state/followTable.ts'
import { appState } from '../../../src/app/state/state.ts'
import { changeView } from '../../../src/app/state/view/changeView.ts'
import { linkOf } from '../../../src/app/state/view/storedView.ts'
import { labFaults } from '../../../src/app/timeline/tools/faultsOnTimeline.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { parse, verify } from '../../../src/entry/library/index.ts'
import { allLinesOf, marksOf, ownAnswerOf } from '../../support/ownSituation.ts'
import { withIdleLog } from '../../support/quorum/idleLog.ts'
import links from './answerCases.json'
import { chooseFromTable, settleTable, withTableRuns } from './outcomeLaws.ts'
import { readScreen } from './screen.ts'
import { clickAndWait, openLinked } from './session.ts'

function read(run, compared = readScreen().compared) {
  const answer = ownAnswerOf(run, compared)
  return {
    run,
    headline: normalizeSpaces(headlineText(headlineOf(run, compared))),
    explanation: normalizeSpaces(writtenTextsOf(run, compared).join(' ')),
    notes: normalizeSpaces(textsOf(notesOf(run, compared)).join(' ')),
    heads: compared.map((variant) =>
      normalizeSpaces(
        otherOutcomesOf(run, variant)
          .map(({ words }) => words.join(''))
          .join(', '),
      ),
    ),
    marks: marksOf(answer),
    verdict: answer.verdicts[0],
    lines: allLinesOf(answer),
  }
}

async function open(name, change = (same) => same) {
  await openLinked(encode(change(decode(links[name]).scenario)))
  return read(settleTable())
}

/** Without its table, which these cases do not need. */
const openFirstRun = async (name) => read((await openLinked(links[name])).run)
const withCauses = (run) => ({ ...run, analysis: perform(testTable(run, readScreen().compared)).table })

/** Draws the case that the cell of a measure names for the proposal. */
function drawCell({ run, lines }, measure: string) {
  drawTableRun(lines.find((line) => line.measure === measure).cells[1].run)
  return { ...appState().run, analysis: run.analysis }
}

test('a loss in some runs is the cost, and a click draws a run that is explained and exported', async () => {
  const opened = await open('rare loss')
  expect(opened.verdict.cost).toMatchObject({ measure: 'lost', text: expect.stringMatching(/1\sin\s9\sof\s50\sruns/) })
  expect(opened.marks).toEqual({ lost: 'worse' })
  expect(opened.run.scenario.world.faults[0].at).toBe(10_000)
  expect(linkOf(appState())).not.toMatch(/drawnRun|pinned/)

  const run = drawCell(opened, 'lost')
  expect(run.readings[1].lost.value).toBe(1)
  const tested = withCauses(run)
  expect(tested.analysis.answers[1].explanations.lost.cause.inputs).toContain('acks')
  const report = reportOf(tested)
  expect(report).toMatchObject({ measure: 'lost', drawnRun: run.chosenCase.index, scenario: appState().draft.scenario })
  expect(report.variants[1].measures.lost.value).toBe(0)
})

test('a click chooses the run, also the first one, until the user goes back', async () => {
  const { run, headline } = await open('rare loss')
  const current = () => read({ ...appState().run, analysis: run.analysis })
  drawTableRun(0)
  expect(current().run.isClicked).toBe(true)
  expect(linkOf(appState())).toContain('drawnRun=0')
  await clickAndWait(drawUsualRun)
  expect(current().headline).toBe(headline)
  expect(linkOf(appState())).not.toContain('drawnRun')

  await clickAndWait(() => chooseRow('outage'))
  expect(current().headline).toMatch(/^In both variants, writes stop /)
  expect(current().notes).toMatch(/^(In 9 of 50 runs, t|T)he cluster loses 1 acknowledged record/)
})

test('the run stays once the user has chosen an event in it', async () => {
  await openLinked(links['rare loss'])
  changeView({ selected: { variant: 0, event: 20 } })
  followTable(withTableRuns(appState().run).analysis.tableRuns, { index: indexOfSeed(0), measure: 'lost' })
  expect(appState().run.chosenCase).toBeUndefined()
})

test('a drag holds the case and the outcome, and edits the scenario’s own time', async () => {
  const run = drawCell(await open('rare loss'), 'lost')
  const drawnAt = run.scenario.world.faults[0].at
  expect(drawnAt).toBeGreaterThan(10_000)
  const gesture = { kind: 'drag', id: '1' }
  for (const movedMs of [300, 500]) {
    labFaults.setTimes([0], { at: drawnAt + movedMs }, gesture)
    expect(appState().draft.scenario.world.faults[0].at).toBe(10_000 + movedMs)
    expect(labFaults.scenario().world.faults[0].at).toBe(drawnAt + movedMs)
  }
  endGesture()
  expect(appState().run).toMatchObject({ chosenCase: { index: run.chosenCase.index }, question: { measure: 'lost' } })
})

test('another value changes the outcome only if a more serious one is now marked', async () => {
  await open('rare race', ({ view, ...scenario }) => scenario)
  function measureWith(id, value) {
    edit((scenario) => inputOf(scenario, id).set(scenario, [1], value))
    return settleTable().question.measure
  }
  expect(measureWith('request.timeout.ms', 29_000)).toBe('outage')
  expect(measureWith('delivery.timeout.ms', 100_000)).toBe('outage')
  expect(measureWith('delivery.timeout.ms', 29_500)).toBe('failed')
  expect(measureWith('delivery.timeout.ms', 100_000)).toBe('outage')
})

test('the cost and the picture have the same figure', async () => {
  const { run, verdict } = await open('acks=1 with an isolated leader')
  expect([verdict.gain.measure, verdict.cost.measure]).toEqual(['outage', 'lost'])
  expect(normalizeSpaces(verdict.cost.text)).toMatch(/0 → 100$/)
  expect(run.readings[1].lost.value).toBe(100)
})

const compare = async (lab, world, proposal) => {
  const variants = [{ name: 'Today' }, { name: 'Proposal', ...proposal }]
  await openLinked(encode(parse({ lab, preset: 'new', until: 'auto', world, variants })))
  return read(settleTable())
}

test('a trade with a harm in some runs has both halves, and its cell names a run with that harm', async () => {
  const world = {
    workload: { partitions: 6, rate: '60/s', consumers: 2 },
    faults: [{ kind: 'black hole', at: '10 s', length: '90 s', node: 0 }],
  }
  const config = { 'request.timeout.ms': 5000, 'delivery.timeout.ms': 10_000 }
  const opened = await compare('failover', world, { config })
  const { gain, cost } = opened.verdict
  expect(normalizeSpaces(gain.text)).toMatch(/^Writes stop for 30 s → [\d.]+ s/)
  expect(normalizeSpaces(cost.text)).toMatch(/ in \d+ of \d+ runs$/)
  expect(drawCell(opened, 'failed').readings[1].failed.value).toBeGreaterThan(0)
})

test('the unlucky starts of one variant are compared with those of the other', async () => {
  const faults = [0, 1].map((node) => ({ kind: 'black hole', at: 0, node }))
  const limited = await compare('client', { nodes: 4, faults }, { config: { 'max.block.ms': 15_000 } })
  expect(limited.headline).toMatch(/ after 15 s with the proposal, and succeeds after 2\d s today$/)
  expect(normalizeSpaces(limited.verdict.cost.text)).toMatch(/: up to 2\d s → fails after 15 s in \d+ of 100 runs$/)
})

test('one more election in seven has no mark', async () => {
  const { marks } = await open('edited example', withIdleLog)
  expect(marks.elections).toBeUndefined()
})

test('a rare race of both variants is undecided, and gets no blame', async () => {
  const { run, marks, notes } = await open('rare race')
  expect(marks).toEqual({ outage: 'better', failed: 'undecided' })
  expect(notes).toMatch(/In 1 of 50 runs, .* Both variants have that race\./)
  expect(Object.keys(withCauses(run).analysis.answers[1].explanations)).toEqual(['outage'])
})

test('static membership does not change what a crash repeats', async () => {
  expect((await open('static members with uneven shares')).marks).toEqual({})
})

test('a pinned row without a difference has what differs in the heads', async () => {
  const { headline, heads } = await open('pinned row without a difference')
  expect(headline).toBe('In both variants, writes never resume')
  expect(heads).toEqual([expect.stringContaining('17,000 records'), expect.stringContaining('430,000 records')])
})

test('a lower bound that is already clearly worse is marked', async () => {
  expect((await open('lower bound', withIdleLog)).marks).toMatchObject({ leaderless: 'better' })
})

test('a difference of 2% has no mark, and the risk of a single copy has one', async () => {
  expect((await open('two replicas')).marks).toEqual({ singleCopy: 'worse' })
})

test('no sentence calls a marked difference chance', async () => {
  await openLinked(encode(presetOf('observer').scenario))
  const { analysis, ...run } = withCauses(appState().run)
  const { notes, lines } = read({ ...run, analysis })
  const marked = lines.filter(({ cells }) => cells[1].mark)
  expect(marked).not.toEqual([])
  expect(notes).not.toContain('The difference is due to chance')
  for (const { name } of marked) expect(notes).not.toContain(`“${name}” is due to chance`)
})

test('rebalances come after what they do to the partitions', async () => {
  const { verdict, marks } = await open('cooperative-sticky')
  expect([verdict.gain.measure, marks.rebalances]).toEqual(['stopped', undefined])
})

test('a rolling restart offers a run in which both variants show the same step', async () => {
  const { run } = await open('static members in a rolling restart')
  drawTableRun(chooseFromTable(run.analysis).typicalIndex)
  const [today, proposal] = appState().run.readings.map(({ unread }) => unread.startsAt)
  expect(Math.abs(today - proposal)).toBeLessThan(1000)
})

test('a wait that never ends is no figure in the note about a forced order', async () => {
  const { scenario, link } = presetOf('offline-servers')
  const faults = [0, 1, 2].map((node) => ({ ...scenario.world.faults[0], node }))
  await openLinked(encode({ ...scenario, preset: link, world: { ...scenario.world, faults } }))
  const { notes } = read(settleTable())
  expect(notes).toContain('With Kafka’s random order, in both variants, the client ')
  expect(notes).not.toContain('is never ends')
})

test.each([
  ['retry backoffs', /the client pauses before it tries again/],
  ['all replicas down', /^All replicas of the partition are down/],
  ['frozen leader and follower', /^Today: The frozen broker 1 is itself the leader of another partition/],
  ['close without leaving', /Consumer 2 exits without leaving the group(?!.*also waits)/],
  ['load balancer that drops nothing', /its fault ends before a connection can reach the idle limit/],
])('the explanation of “%s” has the cause', async (name, expected) => {
  expect((await openFirstRun(name)).explanation).toMatch(expected)
})

test.each([
  ['distant cluster', 'Not tested: a real connection cannot carry this many records over this distance'],
  ['missing zone', 'Not tested: the fault spares “2 zones”, because zone C does not exist'],
])('the %s has no ordinary headline, no marks, no gain and no cost', async (name, expected) => {
  const { run, headline, marks, verdict } = await open(name)
  expect([headline, marks, verdict?.gain, verdict?.cost]).toEqual([expected, {}, undefined, undefined])
  expect(reportOf(runScenario(run.scenario)).headline).toBe(expected)
})

test.each([
  {
    lab: 'quorum',
    world: { workload: { zones: 3 }, faults: ['B', 'C'].map((zone) => ({ kind: 'stop zone', zone, at: '2 s' })) },
    variants: [{ name: 'Today' }, { name: 'Proposal', world: { zones: 1 } }],
  },
  {
    lab: 'groups',
    world: { faults: [{ kind: 'crash', node: 2, at: '5 s' }] },
    variants: [{ name: 'Today' }, { name: 'Proposal', world: { nodes: 2 } }],
  },
])('a proposal that lacks what fails is not tested in the lab $lab', (file) => {
  expect(reportOf(runScenario(parse(file))).headline).toMatch(/^Not tested: .* spares “Proposal”/)
})

test('verify tries enough seeds to find what half of them miss, and its link holds such a run', async () => {
  const { scenario } = decode(links['limit that half of the seeds miss'])
  const report = verify(scenario, { requirements: ['outage <= 15 s'] })
  expect(report.status).toBe('fails')
  const [, link] = JSON.stringify(report).match(/#(c1[^"]+)/)
  await openLinked(link)
  expect(settleTable().readings[0].outage.value).toBeGreaterThan(15_000)
})

test('a report has one median for a measure, and the CSV names that measure', async () => {
  const file = {
    lab: 'groups',
    seed: 50,
    world: {
      consumers: 2,
      workload: { partitions: 3 },
      faults: [{ kind: 'crash', node: 0, at: '5 s', length: '60 s' }],
    },
    variants: [{ name: 'A' }, { name: 'B', config: { 'group.instance.id': 'per-consumer' } }],
  }
  await openLinked(encode(parse(file)))
  const run = withCauses(settleTable())
  const { measure, outcomes, variants } = reportOf(run)
  for (const { measure: id, cells } of outcomes.rows)
    expect(variants.map(({ measures }) => measures[id].range.median)).toEqual(cells.map(({ median }) => median))
  expect(variants[0].spread.median).toBe(variants[0].measures[measure].range.median)
  const [header, , lastRow] = toCsv(run, {})
  expect([header, lastRow].map((line) => line.split(',').at(-3))).toEqual(['measure', measure])
})

test('a measure that the table has chosen stays while the next value is tested', async () => {
  const { run } = await open('rare loss', ({ view, ...scenario }) => scenario)
  expect([run.question.guess.measure, run.question.measure]).toEqual(['outage', 'lost'])
  edit((scenario) => inputOf(scenario, 'latency').set(scenario, [0, 1], scenario.world.latency + 1))
  expect(appState().run.question.measure).toBe('lost')
})
