import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react'
import fc from 'fast-check'
import { afterEach, expect, test, vi } from 'vitest'
import { runTrialsHere } from '../../../../src/analysis/results/runScenario.ts'
import { pool } from '../../../../src/analysis/workers/pagePool.ts'
import { navigateToScenario } from '../../../../src/app/state/addressBar.ts'
import { appState } from '../../../../src/app/state/state.ts'
import { undo } from '../../../../src/app/state/undo.ts'
import { parseTypedNumber } from '../../../../src/base/core/text/typedNumber.ts'
import { settingOf } from '../../../../src/base/kafka/settings/settings.ts'
import { fromFile } from '../../../../src/base/scenario/file.ts'
import { inputsOf } from '../../../../src/base/scenario/inputs/inputs.ts'
import { asReview, reviewedVariantOf } from '../../../../src/tools/review/failures.ts'
import { ownProposalOf } from '../../../../src/tools/review/proposal.ts'
import { Assumptions } from '../../../../src/tools/review/screen/proposal/Assumptions.tsx'
import { ProposalPanel } from '../../../../src/tools/review/screen/proposal/ProposalPanel.tsx'
import { followSystem, useReview } from '../../../../src/tools/review/screen/state/review.ts'
import { currentScenario, openLab } from '../../../support/page.ts'
import { sampledRuns } from '../../../support/sample.ts'
import { SMALL_BUDGET } from '../../../support/smallBudget.ts'
import { smallReview } from '../../../support/smallReview.ts'
import { SHORT_TIMEOUTS, smallSystem } from '../../../support/smallSystem.ts'

const systemWith = (rest) => asReview(fromFile(JSON.stringify(smallSystem(['broker-crashes'], rest))).scenario)
const failing = systemWith({ variants: [{ kafka: '3.9', config: SHORT_TIMEOUTS }] })

function Panels({ variant = 0 }) {
  const { review } = useReview()
  const props = { review, variant: review.variants[variant] }
  return (
    <>
      <ProposalPanel {...props} />
      <Assumptions {...props} />
    </>
  )
}

let stop = () => undefined
function close() {
  cleanup()
  stop()
  vi.restoreAllMocks()
}
afterEach(close)

const holdTrials = () => vi.spyOn(pool, 'runTrials').mockReturnValue(new Promise(() => undefined))
const runTrials = () => vi.spyOn(pool, 'runTrials').mockImplementation(async (trials) => runTrialsHere(trials))
const finished = () =>
  act(() => vi.waitFor(() => expect(useReview.getState().review.activity).toBeUndefined(), { timeout: 60_000 }))

async function open(system, variant = 0) {
  openLab()
  await navigateToScenario(system)
  stop = followSystem(SMALL_BUDGET)
  render(<Panels variant={variant} />)
}

// Queries by role are too slow for a law.
const panel = () => document.querySelector('.proposal')
const button = (text) => within(panel()).queryAllByText(text, { selector: 'button' })[0]
const click = (text) => button(text) && fireEvent.click(button(text))
const changes = () => [...panel().querySelectorAll('.proposal-change')]
const fieldOf = (change) => change.querySelector('input[type=text], select')

function pick(query) {
  click('Try another setting')
  const search = screen.getByLabelText('Key or name of a setting')
  fireEvent.change(search, { target: { value: query } })
  fireEvent.keyDown(search, { key: 'Enter' })
  return changes().at(-1)
}

function type(change, text) {
  fireEvent.change(fieldOf(change), { target: { value: text } })
  fireEvent.blur(fieldOf(change))
}

function drag(change, positions) {
  const slider = change.querySelector('[type=range]')
  fireEvent.pointerDown(slider)
  for (const value of positions) fireEvent.change(slider, { target: { value } })
  fireEvent.pointerUp(slider)
}

/** A change to Kafka's default is written as the deletion of the setting. */
const DELETION = /^# Delete the setting (\S+), so that Kafka's default applies\.$/

/** Returns a line as `key=value`, with the value that applies after it. */
function toAssignment(line, kafka) {
  const key = line.match(DELETION)?.[1]
  return key ? `${key}=${settingOf(kafka, key, 'producer').default}` : line
}

async function copied() {
  let text = ''
  const writeText = async (written) => {
    text = written
  }
  Object.defineProperty(navigator, 'clipboard', { configurable: true, value: { writeText } })
  await act(async () => click(/^(Copy the changes|Copied)$/))
  return text.split('\n').filter((line) => DELETION.test(line) || (line !== '' && !line.startsWith('#')))
}

const KEYS = ['delivery.timeout.ms', 'request.timeout.ms', 'linger.ms', 'acks', 'broker.session.timeout.ms', 'retries']
const nth = fc.nat(5)
const action = fc.oneof(
  fc.record({ pick: fc.constantFrom(...KEYS) }),
  fc.record({ nth, text: fc.constantFrom('20 s', '1', '8000', '2 min', '-5', 'soon', '', 'all', '0') }),
  fc.record({ nth, positions: fc.array(fc.nat(1000), { minLength: 1, maxLength: 3 }) }),
  fc.record({
    click: fc.constantFrom(/^Keep/, 'Remove', 'Use our proposal', /^Also lower/, /^Restore/, /^(Un)?lock/i),
  }),
  fc.constant('undo'),
)

function perform(step, earliest) {
  const change = changes()[step.nth % changes().length]
  if (step === 'undo') return appState().past.length > earliest && act(undo)
  if (step.pick) return pick(step.pick)
  if (step.click) return click(step.click)
  if (!change) return undefined
  const isChoice = fieldOf(change).matches('select')
  if (step.positions) return change.querySelector('[type=range]') && drag(change, step.positions)
  return (!isChoice || ['0', '1', 'all'].includes(step.text)) && type(change, step.text)
}

/** The value of each input in each variant. */
const valuesOf = (system) =>
  system.variants.map((_, n) => {
    const alone = reviewedVariantOf(system, n)
    return inputsOf(alone).map((input) => [input.id, input.get(alone, 0)])
  })

/** `key=value` for a change whose field has a value that is in use. */
function lineOnScreen(change) {
  const { name, value } = fieldOf(change)
  const key = name.replace(/^proposal\.\d\./, '')
  if (key === 'acks') return `${key}=${value}`
  return `${key}=${value === 'unlimited' ? 2 ** 31 - 1 : parseTypedNumber(value, { unit: 'ms', name: '' }).value}`
}

test('no sequence of actions changes today’s system, and the copied lines have the values on screen', async () => {
  const twoReleases = systemWith({ variants: [{ kafka: '3.9' }, { kafka: '4.1' }] })
  const start = fc.constantFrom([failing, 0], [twoReleases, 1])
  const steps = fc.array(action, { minLength: 4, maxLength: 10 })
  const law = fc.asyncProperty(start, fc.constantFrom(...KEYS), steps, async ([system, variant], first, all) => {
    holdTrials()
    await open(system, variant)
    const [before, earliest] = [currentScenario(), appState().past.length]
    for (const step of [{ pick: first }, ...all]) {
      perform(step, earliest)
      const now = currentScenario()
      expect([now.world, now.variants.map(({ config }) => config)]).toEqual([
        before.world,
        before.variants.map(({ config }) => config),
      ])
      if (variant === 1) expect(ownProposalOf(now, 0)).toBeUndefined()
    }
    expect(valuesOf(currentScenario())).toEqual(valuesOf(before))
    while (button(/^Restore/)) click(/^Restore/)
    const proposed = changes().filter((change) => within(change).queryByText(/^Keep/))
    const lines = await copied()
    const assignments = lines.map((line) => toAssignment(line, before.variants[variant].kafka))
    expect(assignments.sort()).toEqual(proposed.map(lineOnScreen).sort())
    expect(lines.toSorted()).toEqual(proposed.map((change) => change.querySelector('code').textContent).sort())
  })
  await fc.assert(law.afterEach(close), { numRuns: sampledRuns(20) })
})

test('a drag is one undo step, and its slider stays when it passes today’s value', async () => {
  holdTrials()
  await open(failing)
  const change = pick('delivery')
  const { length } = appState().past
  drag(change, [700, 800, 900])
  expect(appState().past).toHaveLength(length + 1)
  type(change, '8 s')
  expect(change.isConnected).toBe(true)
  act(undo)
  act(undo)
  expect(ownProposalOf(currentScenario(), 0)).toBeUndefined()
})

test('a value that Kafka rejects stays with its reason, and its remedy changes only the proposal', async () => {
  holdTrials()
  await open(failing)
  const change = pick('delivery.timeout.ms')
  type(change, '3 s')
  expect(fieldOf(change).value).toBe('3 s')
  expect(within(change).getByRole('alert').textContent).toMatch(/request\.timeout\.ms/)
  expect(await copied()).toEqual([])
  click(/^Also lower/)
  expect((await copied()).sort()).toEqual(['delivery.timeout.ms=3000', 'request.timeout.ms=1000'])
  expect(currentScenario().variants[0].config).toEqual(failing.variants[0].config)
})

test('the lines are those of the user’s framework', async () => {
  holdTrials()
  await open({ ...failing, targets: { producerFile: 'spring' } })
  const change = pick('Delivery timeout')
  type(change, '20 s')
  const line = 'spring.kafka.producer.properties.delivery.timeout.ms: 20000'
  expect([change.querySelector('code').textContent, ...(await copied())]).toEqual([line, line])
})

test('an edit removes what was said about our values, and one click returns to them', async () => {
  runTrials()
  await open(failing)
  await finished()
  const [ours, lines] = [panel().textContent, await copied()]
  expect(ours).toMatch(/ran in each failure.*needed for .*no records fail.* if a broker crashes/)
  holdTrials()
  type(changes()[0], '100 s')
  expect(panel().textContent).toMatch(/your values, \d+ tests? remaining/)
  expect(panel().textContent).not.toMatch(/ran in each failure|if a broker crashes/)
  click('Use our proposal')
  expect(await copied()).toEqual(lines)
  expect(panel().textContent).toMatch(/ran in each failure.*needed for .*no records fail.* if a broker crashes/)

  const { name } = fieldOf(changes()[0])
  click(/^Keep/)
  expect(currentScenario().keep).toEqual([name.replace('proposal.0.', '')])
  click(/^Unlock/)
  expect(currentScenario().keep).toBeUndefined()
})

test('a change with which a failure misses a requirement is called worse than today', async () => {
  runTrials()
  await open(smallReview)
  await finished()
  expect(panel().textContent).toContain('The system meets these requirements without any change.')
  holdTrials()
  type(pick('request.timeout.ms'), '2 s')
  const delivery = pick('delivery.timeout.ms')
  runTrials()
  type(delivery, '3 s')
  await finished()
  expect(panel().textContent).toMatch(/Your values ran in each failure/)
  expect(panel().textContent).toMatch(/Worse than today\. .*It breaks a requirement if a broker crashes/)
})

test('the link counts the assumptions that it opens, and a print has them', async () => {
  holdTrials()
  await open(systemWith({ seed: 7 }))
  const link = screen.getByRole('button', { name: /assumptions/ })
  const sentences = () => document.querySelectorAll('.assumptions p').length
  expect(sentences()).toBe(0)
  fireEvent.click(link)
  expect(sentences()).toBe(Number.parseInt(link.textContent, 10))
  fireEvent.click(link)
  fireEvent(window, new Event('beforeprint'))
  expect(sentences()).toBeGreaterThan(0)
})
