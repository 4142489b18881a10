import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import { describe, expect, test } from 'vitest'
import { variantNamesOf } from '../../../src/analysis/results/headline/variantNames.ts'
import { SidePanel } from '../../../src/app/frame/SidePanel.tsx'
import { CompareLinks, ComparePanel } from '../../../src/app/scenario/compare/ComparePanel.tsx'
import { drawerInputsOf, isSettingInput } from '../../../src/app/scenario/drawer/groups.ts'
import { SearchField } from '../../../src/app/scenario/drawer/SearchField.tsx'
import { Sliders } from '../../../src/app/scenario/inputs/Sliders.tsx'
import { edit } from '../../../src/app/state/edits.ts'
import { startWorker } from '../../../src/app/state/run.ts'
import { appState } from '../../../src/app/state/state.ts'
import { undo } from '../../../src/app/state/undo.ts'
import { baselineScenarioIn } from '../../../src/app/state/view/baseline.ts'
import { uniform } from '../../../src/base/core/random.ts'
import { configRejectionsOf } from '../../../src/base/scenario/configRejections.ts'
import { addFault, copyVariant } from '../../../src/base/scenario/edit/edit.ts'
import { updateFaults } from '../../../src/base/scenario/edit/faultGroups.ts'
import { FROM_NEW, presetOf } from '../../../src/base/scenario/findPreset.ts'
import { parseInput } from '../../../src/base/scenario/inputs/input.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { shownTitle } from '../../../src/base/scenario/shownTitle.ts'
import { systemOfComparison } from '../../../src/tools/review/screen/state/chooseSystem.ts'
import { compareField, propose } from '../../support/compare.tsx'
import { enter } from '../../support/form.tsx'
import { labs } from '../../support/labs.ts'
import { currentScenario, openLab, shown } from '../../support/page.ts'
import { SEED } from '../../support/propertySeed.ts'
import { sampledInputs } from '../../support/sample.ts'

const ownSystem = (lab: string) => ({ ...labOf({ lab }).blank, preset: FROM_NEW })
const withValue = (scenario, id: string, value) => inputOf(scenario, id).set(scenario, [0], value)
const offlineLeader = addFault(
  { ...ownSystem('failover'), until: 'auto' },
  { kind: 'black hole', node: 0, at: 10_000, on: true },
)
const configs = () => currentScenario().variants.map(({ config }) => Object.values(config)[0] ?? {})
const removeButtons = () => [...document.querySelectorAll('.remove-row')]

function openCompare(scenario, { runs = false } = {}): void {
  openLab(scenario)
  if (!runs) startWorker(() => ({ send: () => undefined, close: () => undefined }))
  render(
    <>
      <ComparePanel />
      <CompareLinks />
    </>,
  )
}

/** Returns another value that Kafka accepts, or undefined if the scenario allows none. */
function otherValue(scenario, input) {
  const present = input.get(scenario, 0)
  const factor = 1 + uniform(SEED, scenario.lab, input.id, 0)
  const numbers = [present * factor + 1, present / factor, present + 1, present - 1].map(Math.round)
  const candidates = input.choices?.(scenario, 0).map(([value]) => value) ?? numbers
  const isAccepted = (value) =>
    'value' in parseInput(input, scenario, 0, String(value), '') &&
    configRejectionsOf(input.set(scenario, [0], value)).length === 0
  return candidates.find((value) => value !== present && isAccepted(value))
}

const systems = [
  ...labs.map(({ name, blank }) => [name, blank] as const),
  ['failover with consumers', withValue(labOf({ lab: 'failover' }).blank, 'consumers', 2)] as const,
]

describe.each(sampledInputs(systems))('each setting of %s', (_, scenario) => {
  const settings = drawerInputsOf(scenario).filter(
    (input) => isSettingInput(input) && otherValue(scenario, input) !== undefined,
  )

  test.each([
    ['as a line', (input, value) => propose(`${input.id}=${value}`)],
    [
      'by its name',
      (input, value) => {
        propose(input.id)
        enter(document.querySelectorAll('.compare-table :is(input, select)')[1], String(value))
      },
    ],
  ])('changes only the proposal if it is entered %s, and removing its row restores the scenario', (_, enterValue) => {
    expect(settings.length).toBeGreaterThan(2)
    openCompare(scenario)
    for (const input of settings) {
      const value = otherValue(scenario, input)
      enterValue(input, value)
      const { variants, world } = currentScenario()
      expect(
        variants.map(({ name }) => name),
        input.id,
      ).toEqual(['Today', 'Proposal'])
      expect([world, { ...variants[0], name: '' }], input.id).toEqual([
        scenario.world,
        { ...scenario.variants[0], name: '' },
      ])
      expect(input.get(currentScenario(), 1), input.id).toBe(value)
      expect(removeButtons(), input.id).toHaveLength(1)
      fireEvent.click(removeButtons()[0])
      expect(currentScenario(), input.id).toEqual(scenario)
    }
  })
})

test.each([
  ['delivery timeout 60 s', { config: { cluster: { 'delivery.timeout.ms': 60_000 } } }],
  ['linger: 100', { config: { cluster: { 'linger.ms': 100 } } }],
  ['Kafka 3.9.1', { kafka: '3.9.1' }],
  ['3.6', { kafka: '3.6' }],
  ['latency=40', { world: { latency: 40 } }],
])('"%s" is one step of Undo, and one row', (text, proposal) => {
  openCompare(offlineLeader)
  propose(text)
  expect(currentScenario().variants[1]).toMatchObject(proposal)
  expect([removeButtons().length, compareField().value]).toEqual([1, ''])
  act(undo)
  expect(currentScenario()).toEqual(offlineLeader)
})

test('a client is proposed for the producer and for the consumers, with a row for each', () => {
  openCompare(offlineLeader)
  propose('librdkafka')
  expect(currentScenario().variants[1].clients).toEqual({ producer: 'librdkafka', consumers: 'librdkafka' })
  expect(removeButtons()).toHaveLength(2)
})

test.each([
  ['4 brokers', { nodes: 4 }],
  ['replicas=2', { replicas: 2 }],
])('"%s" gives the proposal its own size', (text, world) => {
  openCompare(offlineLeader)
  propose(text)
  expect(currentScenario().variants.map((variant) => variant.world)).toEqual([undefined, world])
})

test.each([
  ['timeout', /^Several settings have that in their names/],
  ['colour', /^No setting of this scenario has the name “colour”/],
  ['compression.type=lz4', /^compression\.type: Not simulated/],
  ['Kafka 0.5', /^Kafka 0\.5 is not known/],
])('"%s" adds no variant, stays in the field, and gets a sentence', (text, sentence) => {
  openCompare(offlineLeader)
  propose(text)
  expect([currentScenario(), compareField().value]).toEqual([offlineLeader, text])
  expect(screen.getByRole('status')).toHaveTextContent(sentence)
})

test('a value that Kafka rejects gets its row, whose remedy changes only the proposal', () => {
  openCompare(offlineLeader)
  propose('delivery.timeout.ms=30000')
  fireEvent.click(screen.getByRole('button', { name: /^Also lower request\.timeout\.ms/ }))
  expect(configs()).toEqual([{}, { 'delivery.timeout.ms': 30_000, 'request.timeout.ms': 10_000 }])
  expect(removeButtons()).toHaveLength(2)
})

test('in an example, an entry changes a copy, unless the user chooses a variant itself', () => {
  const { scenario } = presetOf('killed-or-frozen')
  const ofExample = scenario.variants[0].config.cluster
  openCompare(scenario, { runs: true })
  propose('request.timeout.ms=8000')
  propose('linger.ms=50')
  expect(variantNamesOf(currentScenario())).toEqual(['a crash', 'a freeze', 'Proposal'])
  expect(configs()).toEqual([ofExample, ofExample, { ...ofExample, 'request.timeout.ms': 8000, 'linger.ms': 50 }])
  expect(appState().view.chosen.compared).toEqual([1, 2])
  cleanup()

  openCompare(scenario, { runs: true })
  fireEvent.focus(compareField())
  fireEvent.change(screen.getByLabelText('It goes to'), { target: { value: '2' } })
  propose('request.timeout.ms=8000')
  expect(configs()).toEqual([{ ...ofExample, 'request.timeout.ms': 8000 }, ofExample])
})

test('Settings asks which variants get a pasted line', async () => {
  openLab(copyVariant(offlineLeader, 0))
  render(<SearchField />)
  fireEvent.paste(screen.getByRole('searchbox'), { clipboardData: { getData: () => 'linger.ms=50' } })
  expect(configs()).toEqual([{}, {}])
  fireEvent.click(screen.getByRole('button', { name: 'Kafka 4.4 (2)' }))
  await screen.findByText('Applied 1 value')
  expect(configs()).toEqual([{}, { 'linger.ms': 50 }])
})

test('the review gets the values of a proposal, or both variants if their releases differ', () => {
  openCompare(offlineLeader)
  propose('delivery.timeout.ms=60000')
  expect(systemOfComparison(currentScenario(), [0, 1])).toMatchObject({
    variants: offlineLeader.variants,
    proposals: [{ variant: 0, set: ['delivery.timeout.ms=60000'] }],
    view: { tab: 'review' },
  })
  propose('Kafka 3.9')
  const { variants, proposals } = systemOfComparison(currentScenario(), [0, 1])
  expect([variants, proposals]).toEqual([currentScenario().variants, undefined])
})

describe('the list of sliders', () => {
  const sliders = () => screen.getAllByRole('slider').map((slider) => slider.getAttribute('aria-label'))

  test('gets the compared setting, and keeps the one that decides the result', () => {
    openCompare(offlineLeader, { runs: true })
    render(<Sliders />)
    propose('delivery.timeout.ms=60000')
    expect(sliders()[0]).toBe('Delivery timeout, Proposal')
    expect(sliders()).toContain('Request timeout')
  })

  test('keeps a compared slider while it is used, even at the value of today', () => {
    openCompare(offlineLeader, { runs: true })
    render(<Sliders />)
    propose('delivery.timeout.ms=110000')
    const before = sliders()
    const slider = screen.getByRole('slider', { name: 'Delivery timeout, Proposal' })
    act(() => slider.focus())
    for (const expected of [115_000, 120_000, 125_000]) {
      fireEvent.keyDown(slider, { key: 'ArrowRight' })
      fireEvent.pointerUp(slider)
      expect(sliders()).toEqual(before)
      expect(
        [0, 1].map((variant) => inputOf(currentScenario(), 'delivery.timeout.ms').get(currentScenario(), variant)),
      ).toEqual([120_000, expected])
    }
  })

  test('gives the request timeout a slider once it decides the result of the first example', () => {
    openLab(presetOf('offline-servers').scenario)
    render(<Sliders />)
    expect(sliders().join()).not.toContain('Request timeout')
    act(() => edit((before) => updateFaults(before, [0, 1], { kind: 'pause' })))
    expect(sliders()).toContain('Request timeout')
  })

  test.each(labs.filter((lab) => lab.ownSystem))(
    'of a new $name scenario has a sentence, and an edit of that has no "was"',
    ({ name }) => {
      openLab(ownSystem(name))
      render(<SidePanel tab="inputs" claimInputs={undefined} />)
      const [size] = screen.getAllByRole('textbox', { name: /^Number of (brokers|controllers|consumers)$/ })
      enter(size, '5')
      expect([currentScenario().world.nodes.length, baselineScenarioIn(appState())]).toEqual([5, undefined])
    },
  )
})

test('the title of a new scenario names its fault', () =>
  expect(shownTitle(offlineLeader)).toBe('My cluster: broker 1 is offline'))

test.each([
  ['killed-or-frozen', 4999, 0],
  ['killed-or-frozen', 30_000, 1],
  ['leader-cut-off', 0, 0],
])('in %s at %i ms, the leader has the index %i', (id, at, node) => {
  openLab(presetOf(id).scenario)
  const { model, traces, scenario } = shown()
  expect(model.leaderAt(traces[0], scenario, at)).toEqual({ node, role: 'the leader' })
})

test.each([
  ['100 brokers', '6 brokers'],
  ['request.timeout.ms=abc', 'request.timeout.ms=5000'],
])('after %s, the entry %s replaces the invalid text', (invalid, valid) => {
  openCompare(offlineLeader)
  propose(invalid)
  expect(Object.keys(appState().draft.invalidInputs)).toHaveLength(1)
  propose(valid)
  expect(appState().draft.invalidInputs).toEqual({})
})

test('Spring turns auto-commit off', () => {
  openCompare(ownSystem('groups'))
  propose('Spring')
  expect(String(configs()[1]['enable.auto.commit'])).toBe('false')
})

test('3 regions are said to be as close as zones', () => {
  openCompare(offlineLeader)
  propose('3 regions')
  expect(screen.getByText(/The zones are only 1\sms apart/)).toBeInTheDocument()
})
