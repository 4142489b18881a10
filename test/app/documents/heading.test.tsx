// An open claim is the page's heading until the user edits its run, and its variables are the first inputs.

import { act, fireEvent, render, screen, within } from '@testing-library/react'
import { expect, onTestFinished, test, vi } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../../src/analysis/answer/lead.ts'
import { addressOfClaim } from '../../../src/analysis/documents/address.ts'
import { claimResults, documents, exampleAt } from '../../../src/analysis/documents/documents.ts'
import { openClaims, useOpenClaim } from '../../../src/app/documents/useOpenClaim.ts'
import { Answer } from '../../../src/app/results/Answer.tsx'
import { Sliders } from '../../../src/app/scenario/inputs/Sliders.tsx'
import { edit } from '../../../src/app/state/edits.ts'
import { visit } from '../../../src/app/state/shownRoute.ts'
import { replaceScenario, undo } from '../../../src/app/state/undo.ts'
import { includeInCompared } from '../../../src/app/state/view/compared.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { currentScenario, openLab, pages, shown } from '../../support/page.ts'
import { headline, openPage } from '../../support/wholePage.tsx'

const claims = documents.flatMap(({ number, claims: own }) =>
  own.map((claim, n) => ({ claim, address: addressOfClaim(number, n) })),
)

const textOf = (element: Element): string => element.textContent.replace(/\s/g, ' ')

const inputTexts = (): string[] => [...document.querySelectorAll('.input')].map(textOf)

/** The whole page would take several times as long for each claim. */
function TopOfPage() {
  const claim = useOpenClaim()
  return (
    <>
      <Answer claim={claim?.heading} />
      <Sliders first={claim?.inputs} isBrief />
    </>
  )
}

async function openClaim(address): Promise<void> {
  await openClaims.load()
  const { scenario } = exampleAt(address)
  vi.stubGlobal('matchMedia', (query) => Object.assign(new EventTarget(), { matches: query.includes('min-width') }))
  onTestFinished(() => void vi.unstubAllGlobals())
  openLab(scenario)
  replaceScenario(scenario, pages[scenario.lab])
  visit({ screen: 'lab', claim: address })
  await act(async () => render(<TopOfPage />))
}

test.each(claims)('$address is the heading until an edit, and again after Undo', async ({ claim, address }) => {
  const { conclusion, reason } = claimResults[address]
  const expectClaim = (): void => {
    expect(textOf(headline())).toBe(claim.text)
    expect(textOf(document.querySelector('.answer-sentence'))).toContain(`${conclusion} ${reason}`.replace(/\s/g, ' '))
  }
  const labels = (): string[] => claim.inputs.map((id) => inputOf(currentScenario(), id).label).sort()
  // An input can have a field for each variant.
  const firstInputs = (): string[] =>
    [...new Set(inputTexts().map((text) => labels().find((label) => text.includes(label))))].sort()

  await openClaim(address)
  expectClaim()
  expect(labels()).not.toEqual([])
  expect(firstInputs()).toEqual(labels())

  await act(async () => edit((before) => ({ ...before, seed: before.seed + 1 })))
  expect(textOf(headline())).toBe(headlineText(headlineOf(shown(), claim.picture.compared)).replace(/\s/g, ' '))
  expect(firstInputs()).toEqual(labels())

  await act(async () => undo())
  expectClaim()
})

test('a verdict is not the heading of other variants than its own', async () => {
  await openPage('kip-19/3')
  await screen.findByRole('heading', { level: 1, name: /The producer sends it again/ })
  await act(async () => includeInCompared(1))
  expect(textOf(headline())).toContain('Kafka 0.9')
})

test('the list has titles and verdicts, and the page states the open claim and its reason once', async () => {
  const [claim, other] = [documents[2].claims[1], documents[2].claims[0]]
  const timesShown = (text: string): number => textOf(document.body).split(text.replace(/\s/g, ' ')).length - 1
  await openPage('kip-1236/2')
  const rows = within(await screen.findByRole('list', { name: 'Claims' })).getAllByRole('listitem')
  expect(textOf(rows[0])).toBe(`${other.title}Holds`)
  expect([claim.text, claimResults['kip-1236/2'].reason].map(timesShown)).toEqual([1, 1])

  await act(async () => edit((before) => inputOf(before, 'latency').set(before, [0, 1], 90)))
  expect(timesShown(claim.text)).toBe(1)
  expect(textOf(rows[1])).toMatch(
    /With your edits: This holds only if the log is idle, and you add the round trip to the 500 ms\. .* 90 ms/,
  )
})

test('the address of a whole document keeps the headline of its example', async () => {
  await openPage('kip-1236')
  await screen.findByRole('list', { name: 'Claims' })
  expect(textOf(headline())).toContain('3 unnecessary elections')
})

test('the claim about the choice of a node opens with each node and each choice', async () => {
  await openPage('kip-601/3')
  const choices = within(await screen.findByRole('region', { name: 'Choices of a node' }))
  expect(choices.getAllByRole('listitem', { name: /chosen/ }).map(textOf)).toEqual([
    expect.stringContaining('broker 1'),
    expect.stringContaining('broker 1'),
    expect.stringContaining('broker 3'),
  ])
  expect(choices.getAllByRole('listitem', { name: /KIP/ })).toHaveLength(3)
  fireEvent.click(await screen.findByRole('button', { name: 'View' }))
  expect((await screen.findByRole('checkbox', { name: 'Each node' })).checked).toBe(true)
})
