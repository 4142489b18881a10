// The tested table, the spread and the changes on the page.

import { act, fireEvent, render, screen, waitFor, within } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { toCsv } from '../../src/analysis/export/csv.ts'
import { toJson } from '../../src/analysis/export/json.ts'
import { toMarkdownCard } from '../../src/analysis/export/markdown.ts'
import { toMermaid } from '../../src/analysis/export/mermaid.ts'
import { variantNamesOf } from '../../src/analysis/results/headline/variantNames.ts'
import { tableOf } from '../../src/analysis/results/table.ts'
import { pool } from '../../src/analysis/workers/pagePool.ts'
import { SideColumn } from '../../src/app/frame/SideColumn.tsx'
import { WayBackLink } from '../../src/app/frame/WayBackLink.tsx'
import { Answer } from '../../src/app/results/Answer.tsx'
import { currentSnapshot } from '../../src/app/share/snapshot.ts'
import { analyzeRuns, useAnalysis } from '../../src/app/state/analysis.ts'
import { edit } from '../../src/app/state/edits.ts'
import { changeView } from '../../src/app/state/view/changeView.ts'
import { toPlainText } from '../../src/base/core/text/richText.ts'
import { setSetting } from '../../src/base/scenario/edit/edit.ts'
import { toSvg } from '../../src/drawing/image/svg.ts'
import { Heads } from '../support/Heads.tsx'
import { currentScenario, openLab, shown } from '../support/page.ts'
import { latestScenario, presetScenario } from '../support/run.ts'
import { transcript } from '../support/transcript.ts'
import { stubWorker, waitForWorker } from '../support/workerStub.ts'

let stop: () => void

function open(id: string, scenario = latestScenario(id)): void {
  stubWorker()
  stop = analyzeRuns()
  openLab(scenario)
  render(
    <>
      <WayBackLink />
      <Answer />
      <Heads />
      <SideColumn />
    </>,
  )
}

afterEach(() => {
  stop()
  act(() => useAnalysis.setState(useAnalysis.getInitialState()))
  pool.close()
  vi.unstubAllGlobals()
})

const tested = () => waitForWorker(() => expect(document.querySelector('.answer')).toHaveAttribute('data-tested'))
const causes = () =>
  tableOf(currentSnapshot())
    .rows.flatMap(({ causeSentences }) => causeSentences.map(toPlainText))
    .join(' ')

async function openResults() {
  fireEvent.click(screen.getByRole('tab', { name: 'Results' }))
  return within(await screen.findByRole('table', { name: 'Outcomes' }))
}

test('the cause of a wait is known after the test, also after an edit', async () => {
  open('mute-broker', presetScenario('mute-broker', 2))
  expect(causes()).not.toContain('delivery.timeout.ms')
  await tested()
  expect(causes()).toMatch(/this release has no timeout for the wait.*delivery.timeout.ms \(120 s\)/)
  act(() => edit((scenario) => setSetting(scenario, 2, 'delivery.timeout.ms', 60_000)))
  expect(causes()).not.toContain('delivery.timeout.ms')
  await tested()
  expect(causes()).toContain('delivery.timeout.ms (60 s)')
})

test('the last bar of the histogram draws one of the worst runs, and the scenario stays', async () => {
  open('killed-or-frozen')
  await tested()
  const before = currentScenario()
  const { median, max } = useAnalysis.getState().analysis.answers[0].spreads.outage
  const results = await openResults()
  fireEvent.click(await screen.findByRole('button', { name: 'Show ranges and other measures' }))
  const [runs] = await results.findAllByRole('group', { name: /^Runs of/ })
  fireEvent.click(within(runs).getAllByRole('button').at(-1))
  await waitFor(() => expect(shown().chosenCase).toBeDefined())
  expect(shown().readings[0].outage.value).toBeGreaterThan(median)
  expect(shown().readings[0].outage.value).toBeLessThanOrEqual(max)
  expect(currentScenario()).toBe(before)
})

const whatToSet = () => screen.getByRole('tab', { name: 'What to set' })

test('What to set is closed in an example, and its trials start when it is opened', async () => {
  open('thousand-at-200')
  await tested()
  expect(whatToSet()).toHaveAttribute('aria-selected', 'false')
  expect(useAnalysis.getState().advice).toBeUndefined()
  fireEvent.click(whatToSet())
  await tested()
  expect(screen.getByRole('listitem', { name: /Fetch timeout 8/ })).toBeVisible()
})

test('the advice of a scenario that is no example is also tested only when it is opened', async () => {
  const { preset, world, ...rest } = latestScenario('thousand-at-200')
  open('', { ...rest, title: 'Our quorum', world: { ...world, latency: 7 } })
  await tested()
  expect(useAnalysis.getState().advice).toBeUndefined()
  fireEvent.click(whatToSet())
  await waitFor(() => expect(useAnalysis.getState().advice).toBeDefined(), { timeout: 60_000 })
})

async function click(action: string | RegExp): Promise<void> {
  fireEvent.click(whatToSet())
  await tested()
  fireEvent.click(
    within(screen.getByRole('listitem', { name: /Fetch timeout 8/ })).getByRole('button', { name: action }),
  )
}

test('an entry opens as a comparison with today, with a way back', async () => {
  open('thousand-at-200', presetScenario('thousand-at-200'))
  await click('Compare')
  await waitFor(() => expect(variantNamesOf(currentScenario())).toEqual(['Today', 'Proposal']))
  await waitFor(() => expect(shown().readings.map(({ elections }) => elections.value > 0)).toEqual([true, false]))
  expect(screen.getByRole('button', { name: /Your scenario/ })).toBeVisible()
})

test('exports have the range over seeds', async () => {
  open('leader-cut-off')
  await tested()
  const snapshot = currentSnapshot()
  const { range } = tableOf(snapshot).rows[snapshot.compared[0]].cells[0]
  expect(range).toMatch(/^\d\.\d to \d\.\d s$/)
  const plain = (text: string) => text.replace(/<br\/?>|<[^>]+>|\s+/g, ' ').replace(/ +/g, ' ')
  for (const text of [transcript(snapshot), toMarkdownCard(snapshot), toSvg(snapshot).text, toMermaid(snapshot)])
    expect(plain(text)).toContain(plain(range))
  // Only the tables round a result that depends on chance.
  const { min, max } = snapshot.analysis.answers[snapshot.compared[0]].spreads.leaderless
  expect(plain([...toJson(snapshot, {})].join(''))).toContain(`${min} to ${max} ms`)
  expect([...toCsv(snapshot, {})][0]).toContain('cause,cause_inputs,runs,min,median,max,chance_decides')
})

test('Why opens on the headline’s problem, and a cell opens its own cause', async () => {
  open('two-dead-of-three')
  await tested()
  const why = () => document.querySelector('.why')
  expect(why()).toHaveTextContent('The kernel gives up on broker 1')
  fireEvent.click(screen.getByRole('button', { name: /failed after 60\ss/ }))
  expect(why()).toHaveTextContent('max.block.ms=60000')
  expect(document.querySelector('.why-when')).toHaveTextContent('Kafka 2.6 · 60 s')
})

test('the arrow keys move along the figures of a variant', () => {
  open('two-dead-of-three')
  const [first, second] = within(screen.getAllByRole('toolbar')[0]).getAllByRole('button')
  fireEvent.keyDown(first, { key: 'ArrowRight' })
  expect(second).toHaveFocus()
})

test('any other measure gets a row when it is chosen, and the scenario stays', async () => {
  open('killed-or-frozen')
  const table = await openResults()
  fireEvent.click(screen.getByRole('button', { name: 'Show ranges and other measures' }))
  fireEvent.click(table.getByRole('button', { name: 'Expired sessions' }))
  fireEvent.click(screen.getByRole('button', { name: 'Hide ranges and other measures' }))
  expect(table.getByRole('button', { name: 'Expired sessions' })).toHaveAttribute('aria-pressed', 'true')
  expect(shown().question).toMatchObject({ measure: 'expired', isPinned: true })
  expect(currentScenario().measure).toBeUndefined()
})

test('playback stops the trials, and they go on after it', async () => {
  const runTrials = vi.spyOn(pool, 'runTrials')
  open('mute-broker', presetScenario('mute-broker', 2))
  const signal = await new Promise<AbortSignal>((resolve) =>
    runTrials.mockImplementationOnce((_, given) => {
      resolve(given)
      return new Promise((_, reject) => given.addEventListener('abort', reject))
    }),
  )
  act(() => changeView({ playing: true }))
  await screen.findAllByRole('list', { name: 'Story' })
  expect([signal.aborted, runTrials.mock.calls.length]).toEqual([true, 1])
  act(() => changeView({ playing: false }))
  await tested()
  expect(causes()).toContain('delivery.timeout.ms (120 s)')
  runTrials.mockRestore()
})
