// The tested reason, the spread and the changes on the page.

import { act, fireEvent, render, screen, waitFor, within } from '@testing-library/react'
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
  expect(reason()).toHaveTextContent(/delivery.timeout.ms=120000 ends the wait.*100 random seeds give the same result/)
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
  const timeAfterFault = () => currentScenario().until - currentScenario().world.faults[0].at
  const before = timeAfterFault()
  fireEvent.click(screen.getByRole('button', { name: 'Show the worst run' }))
  expect(timeAfterFault() - before).toBe(0)
  expect(shown().readings.map(({ leaderless }) => leaderless.value)).toContain(worst)
})

async function click(action: string): Promise<void> {
  await tested()
  fireEvent.click(
    within(screen.getByRole('listitem', { name: /Fetch timeout 5/ })).getByRole('button', { name: action }),
  )
}

test('an entry becomes a variant, in place of one that is not compared', async () => {
  open('thousand-at-200')
  const names = variantNamesOf(currentScenario())
  await click('Compare')
  expect(variantNamesOf(currentScenario())).toEqual([
    names[0],
    `${names[1]}, fetch timeout 1 s`,
    `${names[1]}, fetch timeout 5 s`,
    names[3],
  ])
  expect(shown().readings[2].elections.value).toBe(0)
})

test('a cost opens as a run', async () => {
  open('thousand-at-200')
  await click('Cost:')
  await waitFor(() => expect(shown().scenario.world.faults).toMatchObject([{ kind: 'stop' }]))
  const [before, after] = shown().readings.map(({ leaderless }) => leaderless.value)
  expect(after - before).toBe(4000)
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
