import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import fc from 'fast-check'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import Doctor from '../../../../src/tools/doctor/screen/Doctor.tsx'
import { markLines } from '../../../../src/tools/doctor/screen/markedLines.ts'
import { checkText, useDoctor } from '../../../../src/tools/doctor/screen/state.ts'
import { TextBox } from '../../../../src/tools/doctor/screen/TextBox.tsx'
import { stubCanvas } from '../../../support/canvas.ts'
import { sampledRuns } from '../../../support/sample.ts'
import { stubWorker, waitForWorker } from '../../../support/workerStub.ts'

beforeEach(() => {
  stubCanvas()
  stubWorker()
  vi.stubGlobal('matchMedia', (query) => Object.assign(new EventTarget(), { matches: query.includes('min-width') }))
})
afterEach(() => {
  cleanup()
  checkText('')
  vi.unstubAllGlobals()
})

const markedTexts = (): string[] => [...document.querySelectorAll('[data-marked=true]')].map((each) => each.textContent)

async function show(text: string): Promise<void> {
  cleanup()
  render(<Doctor />)
  act(() => checkText(text))
  await waitForWorker(() => expect(useDoctor.getState().report).toBeDefined())
}

test.each([
  ['a text', 40],
  ['a text that is too long to edit', 30_000],
])('%s shows the marked lines, whatever its line ends are', (_, count) => {
  const lines = Array.from({ length: count }, (_, index) => `line ${index + 1}`)
  const numbers = fc.uniqueArray(fc.integer({ min: 1, max: count }), { maxLength: 4 })
  render(<TextBox />)
  fc.assert(
    fc.property(numbers, fc.constantFrom('\n', '\r\n'), (marked, end) => {
      act(() => useDoctor.setState({ text: lines.join(end) }))
      act(() => markLines(marked, { reveal: true }))
      expect(markedTexts()).toEqual(marked.toSorted((a, b) => a - b).map((line) => `line ${line}`))
    }),
    { numRuns: sampledRuns(15) },
  )
})

test('the sentence says how a file was read, and changes it', async () => {
  await show('acks=all\nlinger.ms=-1')
  expect(screen.getByRole('heading', { level: 1 })).toHaveTextContent(/^Kafka.[\d.]+ rejects this producer$/)
  expect(screen.getByText('All timers of this producer').closest('details')).toHaveTextContent('max.block.ms')
  fireEvent.change(screen.getByLabelText('Kafka release'), { target: { value: '2.8' } })
  await waitForWorker(() => expect(screen.getByRole('heading', { level: 1 })).toHaveTextContent('Kafka 2.8 rejects'))
  expect(screen.queryByLabelText('Syntax')).toBeNull()
  fireEvent.click(screen.getByRole('button', { name: 'More' }))
  for (const name of ['Upgrade to', 'Syntax', 'Library', 'Framework', 'Brokers', 'Latency, one way'])
    expect(screen.getByLabelText(name)).toBeInTheDocument()
})
