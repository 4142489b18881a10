// Makes seeded random chains that begin with New: other sizes, a fault, a proposal, and sometimes a further edit. It checks
// the laws of the table of results on the last screen, and also after edits of the gallery's examples.
//
// To read what the page says after each chain, name a file: CHAINS_FILE=chains.txt npx vitest run test/app/edits/ownChains

import { appendFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { drawChoice } from '../../../src/analysis/answer/drawChoice.ts'
import { chooseDrawnRun } from '../../../src/analysis/answer/drawnRun.ts'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../../src/analysis/answer/lead.ts'
import { formatAnswerCell, listTerminalLines } from '../../../src/analysis/answer/tableText.ts'
import { chooseMainMeasure, comparedOf } from '../../../src/analysis/results/mainMeasure.ts'
import { COMPARISON, isMethod } from '../../../src/analysis/results/notes/note.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import { histogramOf } from '../../../src/analysis/results/outcomes/histogram.ts'
import { changesDifferences } from '../../../src/analysis/results/picture/comparisonQuestion.ts'
import { perform, runScenario } from '../../../src/analysis/results/runScenario.ts'
import { chooseRow, drawTableRun } from '../../../src/app/state/chooseRow.ts'
import { followTable } from '../../../src/app/state/followTable.ts'
import { appState, setAppState } from '../../../src/app/state/state.ts'
import { linkOf } from '../../../src/app/state/view/storedView.ts'
import { uniform } from '../../../src/base/core/random.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { cardIds } from '../../support/examples.ts'
import { allLinesOf, ownAnswerOf, shownLinesOf } from '../../support/ownSituation.ts'
import { SEED } from '../../support/propertySeed.ts'
import { sampledRuns } from '../../support/sample.ts'
import { brokenOutcomeLawsOf, cellsUnlikeTheirCases, chooseFromTable, settleTable } from './outcomeLaws.ts'
import { addAnyFault, describeSystem, makeEdit, makeProposal, NEW_LABS } from './randomEdits.ts'
import { readScreen } from './screen.ts'
import { clickAndWait, openExample, openLinked, openNew } from './session.ts'

const numbersUpTo = (all: number): number[] => Array.from({ length: sampledRuns(all) }, (_, n) => n + 1)

function rollOf(name: string, number: number): () => number {
  let rolls = 0
  return () => uniform(SEED, name, String(number), rolls++)
}

function formatTable(run, compared): string {
  const notes = notesOf(run, compared).filter((note) => !isMethod(note) && note.id !== COMPARISON)
  const table = listTerminalLines(ownAnswerOf(run, compared), 200)
  const lines = [
    headlineText(headlineOf(run, compared)),
    ...table,
    ...notes.map(({ id, text }) => `(${id}) ${toPlainText(text)}`),
  ]
  return `${lines.join('\n')}\n#${linkOf(appState())}\n\n`
}

const figuresOf = (run, compared): string[][] =>
  allLinesOf(ownAnswerOf(run, compared)).map(({ measure, cells }) => [
    measure,
    ...cells.map((cell) => formatAnswerCell(cell, true)),
  ])

/** A link names no run that the table has chosen, and its recipient gets the same one. */
async function expectLinkShowsTheSame(run, compared): Promise<void> {
  const state = appState()
  const link = linkOf(state)
  await openLinked(link)
  followTable({ ...run.analysis.tableRuns }, chooseFromTable(run.analysis))
  const received = { ...appState().run, was: appState().baselineRun, analysis: run.analysis }
  expect(headlineText(headlineOf(received, compared)), link).toBe(headlineText(headlineOf(run, compared)))
  expect(
    received.traces.map(({ digest }) => digest),
    link,
  ).toEqual(run.traces.map(({ digest }) => digest))
  setAppState(state, true)
}

/** Chooses a row and one of its bars, and then opens the link of that screen. */
async function expectChoicesKeepTheTable(roll: () => number, run, compared): Promise<void> {
  const { scenario } = appState().draft
  const figures = figuresOf(run, compared)
  const answer = ownAnswerOf(run, compared)
  const variants = answer.columns.map(({ variant }) => variant)
  const rows = shownLinesOf(answer)
  const { measure } = rows[Math.floor(roll() * rows.length)]
  await clickAndWait(() => chooseRow(measure))
  expect(chooseMainMeasure(appState().run)).toBe(measure)

  const line = histogramOf(run, measure, variants)?.lines.at(-1)
  const bar = line?.bars[Math.floor(roll() * line.bars.length)]
  if (bar) drawTableRun(bar.caseIndex)
  const drawn = appState().run
  expect(appState().draft.scenario).toBe(scenario)
  if (
    bar &&
    !drawn.readings[line.variant][measure]?.atLeast &&
    !run.analysis.tableRuns.variants[line.variant].some(({ end }) => end?.isSettled === false)
  ) {
    const { lines } = histogramOf({ ...drawn, analysis: run.analysis }, measure, variants)
    expect(lines.at(-1).drawnPosition).toBe(bar.position)
  }

  await openLinked(linkOf(appState()))
  const received = { run: settleTable() }
  expect(appState().draft.scenario).toEqual(scenario)
  expect(received.run.traces.map(({ digest }) => digest)).toEqual(drawn.traces.map(({ digest }) => digest))
  expect(chooseMainMeasure(received.run)).toBe(measure)
  expect(figuresOf(received.run, compared)).toEqual(figures)
}

test.each(numbersUpTo(120))('chain %i from New keeps the laws of the table', async (number) => {
  const roll = rollOf('own chain', number)
  const lab = NEW_LABS[number % NEW_LABS.length]
  await openNew(lab)
  const edits = [describeSystem(roll), addAnyFault(roll)]
  if (roll() < 0.3) edits.push(makeEdit(roll))
  edits.push(makeProposal(roll))
  if (roll() < 0.25) edits.push(makeProposal(roll))

  const { compared } = readScreen()
  const run = settleTable()
  const report = `## ${number}. ${lab}: ${edits.join('; ')}\n${formatTable(run, compared)}`
  if (process.env.CHAINS_FILE) appendFileSync(process.env.CHAINS_FILE, report)

  expect([...brokenOutcomeLawsOf(run, compared), ...cellsUnlikeTheirCases(run, compared)], report).toEqual([])
  // The last edit has added a difference, unless it has only changed the value of one.
  const { scenario } = appState().draft
  if (changesDifferences(appState().past.at(-1).draft.scenario, scenario)) {
    const tabled = { ...runScenario(scenario), analysis: run.analysis }
    const ofCommand = drawChoice(tabled, perform(chooseDrawnRun(tabled, comparedOf(tabled))))
    expect([chooseMainMeasure(ofCommand), ofCommand.chosenCase?.index], report).toEqual([
      chooseMainMeasure(run),
      run.chosenCase?.index,
    ])
  }
  await expectLinkShowsTheSame(run, compared)
  await expectChoicesKeepTheTable(roll, run, compared)
})

test.each(numbersUpTo(46))('chain %i of an example keeps the laws of the table', async (number) => {
  const roll = rollOf('example chain', number)
  // The stride reaches each lab even in a small sample.
  const id = cardIds[(5 * number) % cardIds.length]
  await openExample(id)
  const edits = [makeEdit(roll), makeEdit(roll)]

  const { compared } = readScreen()
  const run = settleTable()
  const report = `## ${number}. ${id}: ${edits.join('; ')}\n${formatTable(run, compared)}`
  if (process.env.CHAINS_FILE) appendFileSync(process.env.CHAINS_FILE, report)

  expect(brokenOutcomeLawsOf(run, compared), report).toEqual([])
  await expectLinkShowsTheSame(run, compared)
  await expectChoicesKeepTheTable(roll, run, compared)
})
