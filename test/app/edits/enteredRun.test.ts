// The page shows the run that the user has entered, and its headline is about that run. These laws hold after any chain of
// edits and drags, once the table is complete and has had its say.

import { expect, onTestFailed, test } from 'vitest'
import { toMarkdownCard } from '../../../src/analysis/export/markdown.ts'
import { reportOf } from '../../../src/analysis/export/report.ts'
import { headContentOf } from '../../../src/analysis/results/headline/heads.ts'
import { chooseMainMeasure } from '../../../src/analysis/results/mainMeasure.ts'
import { findUrgentNote, isAlarming, textsOf } from '../../../src/analysis/results/notes/note.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import { findMoreSeriousHarm } from '../../../src/analysis/results/outcomes/leadOutcome.ts'
import { tableRunsIn } from '../../../src/analysis/results/outcomes/tableRuns.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { currentSnapshot } from '../../../src/app/share/snapshot.ts'
import { isComparison } from '../../../src/app/state/answer.ts'
import { endGesture } from '../../../src/app/state/edits.ts'
import { appState } from '../../../src/app/state/state.ts'
import { linkOf } from '../../../src/app/state/view/storedView.ts'
import { labFaults } from '../../../src/app/timeline/tools/faultsOnTimeline.ts'
import { uniform } from '../../../src/base/core/random.ts'
import { describeFault } from '../../../src/base/scenario/faultTexts.ts'
import { allPresets, presetOf, sourcePresetOf } from '../../../src/base/scenario/findPreset.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { decode } from '../../../src/base/scenario/link/link.ts'
import { cardIds } from '../../support/examples.ts'
import { SEED } from '../../support/propertySeed.ts'
import { sampledRuns } from '../../support/sample.ts'
import { listBars } from './gestures.ts'
import { settleTable } from './outcomeLaws.ts'
import { addAnyFault, describeSystem, makeEdit, NEW_LABS } from './randomEdits.ts'
import { headlineWordsOf, readScreen } from './screen.ts'
import { openExample, openLinked, openNew } from './session.ts'

const plain = (text: string): string => text.replace(/\s/g, ' ')

/** Drags the first bar as the pointer does, and checks that it lands where it is dropped. */
function dragFault(roll: () => number): string {
  const [bar] = listBars()
  if (!bar || labOf(appState().draft.scenario).steps) return ''
  const [index] = bar.faults
  const { at, until } = labFaults.scenario().world.faults[index]
  const movedMs = 100 * Math.ceil(50 * roll())
  labFaults.setTimes(bar.faults, { at: at + movedMs, until: until && until + movedMs }, { kind: 'drag', id: 'law' })
  endGesture()
  expect(settleTable().scenario.world.faults[index].at).toBe(at + movedMs)
  return `Drag fault ${index + 1} by ${movedMs} ms`
}

function expectFaultsAsEntered(run): void {
  const { scenario } = appState().draft
  const { faults, nodes } = scenario.world
  const snapshot = currentSnapshot()
  const copies = [
    run.scenario,
    labFaults.scenario(),
    decode(linkOf(appState())).scenario,
    snapshot.scenario,
    reportOf(run).scenario,
  ]
  for (const { world } of copies) expect([world.faults, world.nodes]).toEqual([faults, nodes])
  expect(run.scenario.world.workload).toEqual(scenario.world.workload)

  const sentences = [...toMarkdownCard(snapshot).matchAll(/Faults?: (.*?)(\. |\.?$| \|)/gm)]
  const entered = faults.map((fault) => plain(describeFault(fault, nodes, scenario.lab)))
  for (const text of sentences.flatMap(([, list]) => plain(list).split('; '))) expect(entered).toContain(text)
}

function expectFiguresInPicture(run, compared): void {
  const { groups } = readScreen()
  const captions = groups.flatMap(({ lanes }) => lanes.flatMap((lane) => lane.captions ?? []))
  const hasResultLane = (variant: number): boolean => groups[variant].lanes.some(({ id }) => id === 'result')
  const heads = compared.flatMap(
    (variant) => headContentOf(run, variant, { hasResultLane: hasResultLane(variant) }).figures,
  )
  const picture = plain([...captions, ...heads.map(({ words }) => words.join(''))].join(' '))
  for (const { text } of headlineWordsOf(run, compared).filter((piece) => typeof piece !== 'string')) {
    const [figure] = plain(text).match(/\d[\d,.]*( m?s\b)?/) ?? []
    if (figure && run.traces.every(({ ended }) => ended === 'until')) expect(picture).toContain(figure)
  }
}

/** Returns whether a run of the table loses records. */
function expectLossAtTheTop(run, compared): boolean {
  const lostIds = labOf(run.scenario)
    .lines.measures.filter((line) => line.class === 'lost')
    .map(({ id }) => id)
  const loses = ({ readings }): boolean => lostIds.some((id) => readings[id]?.value > 0)
  if (!compared.some((variant) => tableRunsIn(run, variant).some(loses))) return false
  const line = findUrgentNote(notesOf(run, compared).filter(isAlarming))
  const top = [...headlineWordsOf(run, compared).map((piece) => piece.text ?? piece), ...textsOf(line ? [line] : [])]
  expect(plain(top.join(''))).toMatch(
    /\b(loses|skips?) (up to |roughly |at least )?\d|records? (is|are) (lost|skipped|never written)/,
  )
  return true
}

const LOSING_EXAMPLES = ['isolated-leader', 'paused-leader-truncates']
// Every sixth chain starts with a losing example, and a sample needs two of those.
const numbers = Array.from({ length: Math.max(sampledRuns(120), 7) }, (_, n) => n + 1)
const losses: boolean[] = []

test.each(numbers)('after chain %i, the page shows and states the run that was entered', async (number) => {
  let rolls = 0
  const roll = () => uniform(SEED, 'entered run', String(number), rolls++)
  const pick = (list) => list[Math.floor(roll() * list.length)]
  const edits: string[] = []
  if (number % 3 === 0) {
    await openNew(pick(NEW_LABS))
    edits.push(describeSystem(roll), addAnyFault(roll))
  } else {
    await openExample(pick(number % 6 === 1 ? LOSING_EXAMPLES : cardIds))
    edits.push(makeEdit(roll))
  }
  const digests = appState().run.traces.map(({ digest }) => digest)
  const { traces, scenario } = settleTable()
  if (sourcePresetOf(scenario) && !isComparison(appState().run))
    expect(traces.map(({ digest }) => digest)).toEqual(digests)

  edits.push(dragFault(roll), makeEdit(roll))
  const run = settleTable()
  const { compared } = readScreen()
  const history = `${edits.join('; ')} #${linkOf(appState())}`
  onTestFailed(({ task }) => {
    task.result.errors[0].message += ` (${history})`
  })
  expectFaultsAsEntered(run)
  if (isComparison(run)) return
  expectFiguresInPicture(run, compared)
  losses.push(expectLossAtTheTop(run, compared))
})

test('some of those chains lose records', () => expect(losses).toContain(true))

test.each(allPresets().map(({ id }) => id))(
  '%s has no harm that would take the place of its measure after any edit',
  (id) => {
    const run = runScenario(presetOf(id).scenario)
    expect(findMoreSeriousHarm(run, [...run.readings.keys()], chooseMainMeasure(run))).toBeUndefined()
  },
)

test('a harm behind a green headline has the line below it', async () => {
  const { notes, headline } = await openLinked(
    'c1.e.late.2&v1.retries=3&v2.retries=3&v3.retries=3&compared=2,3&range=0,50000&question=failed,request,delivery&was=late.2.2b50e7c1',
  )
  expect(headline).toMatch(/no\srecords fail$/)
  expect(textsOf([findUrgentNote(notes.filter(isAlarming))])[0]).toMatch(/3\s.*with Kafka.2\.7/)
})
