// The tested reason, the spread and the changes on the page.

import { act, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { Answer } from '../../src/app/results/Answer.tsx'
import { Why } from '../../src/app/results/Why.tsx'
import { currentSnapshot } from '../../src/app/share/snapshot.ts'
import { analyzeRuns, useAnalysis } from '../../src/app/state/analysis.ts'
import { edit } from '../../src/app/state/edits.ts'
import { toCsv } from '../../src/export/csv.ts'
import { toJson } from '../../src/export/json.ts'
import { toMarkdownCard } from '../../src/export/markdown.ts'
import { toMermaid } from '../../src/export/mermaid.ts'
import { toSvg } from '../../src/image/svg.ts'
import { transcript } from '../../src/results/transcript.ts'
import { variantNamesOf } from '../../src/results/variantNames.ts'
import { setSetting } from '../../src/scenario/edit/edit.ts'
import { pool } from '../../src/worker/pagePool.ts'
import { currentScenario, openLab, shown } from '../support/page.ts'
import { latestScenario } from '../support/run.ts'
import { stubWorker, waitForWorker } from '../support/workerStub.ts'

let stop: () => void

function open(id: string): void {
  stubWorker()
  stop = analyzeRuns()
  openLab(latestScenario(id))
  render(
    <>
      <Answer />
      <Why />
    </>,
  )
}

afterEach(() => {
  stop()
  act(() => useAnalysis.setState(useAnalysis.getInitialState()))
  pool.close()
  vi.unstubAllGlobals()
})

const reason = () => document.querySelector('.reason')
const tested = () => waitForWorker(() => expect(reason()).toHaveAttribute('aria-busy', 'false'))

test('no cause is shown until it is tested, and an edit removes it', async () => {
  open('mute-broker')
  expect(reason()).toHaveTextContent(/^Testing the cause…$/)
  await tested()
  expect(reason()).toHaveTextContent(/delivery.timeout.ms=120000 ends the wait.*50 seeds agree/)
  act(() => edit((scenario) => setSetting(scenario, 2, 'delivery.timeout.ms', 60_000)))
  expect(reason()).toHaveTextContent(/^Testing the cause…$/)
  await tested()
  expect(reason()).toHaveTextContent('delivery.timeout.ms=60000')
})

test('the worst run opens with a click', async () => {
  open('leader-cut-off')
  await tested()
  const worst = Math.max(
    ...useAnalysis
      .getState()
      .analysis.details.variants.slice(0, 2)
      .map(({ spread }) => spread.max),
  )
  fireEvent.click(screen.getByRole('button', { name: 'Show the worst run' }))
  expect(shown().readings.map(({ leaderless }) => leaderless.value)).toContain(worst)
  await tested()
  expect(screen.queryByRole('button', { name: 'Show the worst run' })).toBeNull()
})

test('a change becomes a variant with the listed result', async () => {
  open('mute-broker')
  await tested()
  fireEvent.click(screen.getByRole('button', { name: /Delivery timeout 60\ss failed after 60\ss/ }))
  expect(variantNamesOf(currentScenario()).slice(2)).toEqual([
    'Kafka 3.9, delivery timeout 120 s',
    'Kafka 3.9, delivery timeout 60 s',
  ])
  expect(screen.getByRole('heading', { level: 1 })).toHaveTextContent(/fails after 120 s.*after 60 s/)
})

test('with 4 variants, it replaces one that is not compared', async () => {
  open('thousand-at-200')
  await tested()
  const names = variantNamesOf(currentScenario())
  const button = screen.getByRole('button', { name: /Fetch timeout.*no elections/ })
  expect(button).toHaveAttribute('title', `Adds a variant in place of ${names[2]}`)
  fireEvent.click(button)
  expect(variantNamesOf(currentScenario())).toEqual([
    names[0],
    `${names[1]}, fetch timeout 1 s`,
    `${names[1]}, fetch timeout 4 s`,
    names[3],
  ])
  expect(shown().readings[2].elections.value).toBe(0)
})

test('a shorter fault applies to the new variant only', async () => {
  open('slow-batch')
  await tested()
  const before = shown().readings.map(({ unread }) => unread.value)
  fireEvent.click(screen.getByRole('button', { name: /The fault lasts 170/ }))
  const [first, added, second] = shown().readings.map(({ unread }) => unread.value)
  expect([first, second]).toEqual(before)
  expect(Math.round(added / 1000)).toBe(170)
})

test('exports have the range over seeds', async () => {
  open('leader-cut-off')
  await tested()
  const snapshot = currentSnapshot()
  const { range } = snapshot.analysis.details.variants[0]
  const plain = (text: string) => text.replace(/<br\/?>|<[^>]+>|\s+/g, ' ').replace(/ +/g, ' ')
  for (const text of [
    toMarkdownCard(snapshot),
    toSvg(snapshot).text,
    toMermaid(snapshot),
    transcript(snapshot),
    [...toJson(snapshot, {})].join(''),
  ])
    expect(plain(text)).toContain(plain(range))
  expect([...toCsv(snapshot, {})][0]).toContain('cause,cause_inputs,runs,min,median,max,chance_decides')
})
