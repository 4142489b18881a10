import { act, render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import { variantName } from '../../../src/analysis/results/headline/variantNames.ts'
import { ChangeList } from '../../../src/app/scenario/inputs/Changes.tsx'
import { layOutInputs, panelInputsOf } from '../../../src/app/scenario/inputs/layout.ts'
import { ReleaseMenu } from '../../../src/app/scenario/ReleaseMenu.tsx'
import { edit } from '../../../src/app/state/edits.ts'
import { setSetting } from '../../../src/base/scenario/edit/edit.ts'
import { removeVariant } from '../../../src/base/scenario/edit/removeVariant.ts'
import { allPresets, presetOfLink } from '../../../src/base/scenario/findPreset.ts'
import { changedValuesOf } from '../../../src/base/scenario/inputs/changedValues.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { worldOf } from '../../../src/base/scenario/variantWorld.ts'
import { Heads } from '../../support/Heads.tsx'
import { MainInputs } from '../../support/MainInputs.tsx'
import { currentScenario, openLab } from '../../support/page.ts'
import { sampledInputs } from '../../support/sample.ts'

const field = (name: string) => screen.getByRole('textbox', { name })
const preset = (link: string): Scenario => presetOfLink(link, 1)!.scenario

async function retype(name: string, text: string): Promise<void> {
  await userEvent.clear(field(name))
  await userEvent.keyboard(`${text}{Enter}`)
}

function open(scenario: Scenario): void {
  openLab(scenario)
  render(<MainInputs />)
}

const labels = () => screen.getAllByRole('textbox').map((each) => each.getAttribute('aria-label'))

test.each(sampledInputs(allPresets()))(
  'the panel of $link shows its inputs, and each field edits only its variants',
  ({ scenario, inputs = [], sliders = [] }) => {
    const { rows } = layOutInputs(scenario)
    const wanted = scenario.lab === 'replication' ? inputs : [...new Set([...inputs, ...sliders, 'latency'])]
    expect(rows.map(({ id }) => id).filter((id) => id !== 'until')).toEqual(wanted.filter((id) => id !== 'until'))
    for (const { id, groups } of rows)
      for (const variants of groups) {
        const valuesIn = (of: Scenario) =>
          of.variants.map((_, variant) => panelInputsOf(of, inputs).get(id)!.get(of, variant))
        const input = panelInputsOf(scenario, inputs).get(id)!
        const value = input.get(scenario, variants[0])
        const choices = input.choices?.(scenario, variants[0])
        const next = choices ? (choices.find(([choice]) => choice !== value)?.[0] ?? value) : Number(value ?? 0) + 1
        expect(valuesIn(input.set(scenario, variants, next)).map(String), id).toEqual(
          valuesIn(scenario).map((each, variant) => String(variants.includes(variant) ? next : each)),
        )
      }
  },
)

test.each([
  ['30,000', 30_000],
  ['30 000', 30_000],
  ['30s', 30_000],
  ['1.1 s', 1100],
  ['2 min', 120_000],
  ['1,000,000 ms', 1_000_000],
])('reads "%s", and shows it in the unit of the field', async (text, ms) => {
  open(preset('two-dead'))
  expect(field('Setup timeout')).toHaveValue('10000')
  await retype('Setup timeout', text)
  expect(field('Setup timeout')).toHaveValue(String(ms))
  expect(currentScenario().variants.map(({ config }) => config.producer)).toEqual([
    undefined,
    { 'socket.connection.setup.timeout.ms': ms },
  ])
})

test.each([
  ['Latency', '1,5'],
  ['Latency', '1.500'],
  ['Latency', '0.5 ms'],
  ['Latency', '5 constructor'],
  ['Brokers', '5 ms'],
])('%s rejects "%s"', async (name, text) => {
  open(preset('two-dead'))
  await retype(name, text)
  expect(field(name)).toBeInvalid()
  expect(field(name)).toHaveAccessibleDescription(/number|ambiguous/)
  expect(screen.getByRole('alert')).not.toHaveTextContent('NaN')
})

test('compared values keep separate fields and true names, even while they are equal', async () => {
  open(preset('edge'))
  const latencyOf = (...variants: number[]) =>
    `Latency, ${variants.map((n) => variantName(currentScenario(), n)).join(' and ')}`
  await retype(latencyOf(1, 3), '249')
  await retype(latencyOf(0, 2), '100')
  expect(currentScenario().variants.map((_, index) => worldOf(currentScenario(), index).latency)).toEqual([
    100, 249, 100, 249,
  ])
  expect(variantName(currentScenario(), 0)).toBe('Kafka 3.9.1, latency 100 ms')
})

test('acks also edits request.required.acks', () => {
  const scenario = preset('zombie')
  const [old, recent] = panelInputsOf(scenario, []).get('acks')!.set(scenario, [0, 1], 'all').variants
  expect([old.config.topic, recent.config.topic]).toEqual([{ 'request.required.acks': -1 }, { acks: 'all' }])
})

test('the quorum lab has its own input for voters', async () => {
  open(preset('enough'))
  await retype('Controllers', '5')
  expect(currentScenario().world.nodes.at(-1)?.name).toBe('n5')
})

test('shows the rejection that an input causes in another setting', async () => {
  open(preset('retries'))
  await retype('Request timeout', '50 s')
  expect(field('Request timeout')).toHaveAccessibleDescription(/delivery.timeout.ms.*Kafka rejects/)
})

test('a custom scenario also lists its changed values, each with a reset', async () => {
  open({ ...labOf({ lab: 'client' }).blank, title: 'From a file' })
  act(() => edit((scenario) => setSetting(scenario, 0, 'reconnect.backoff.ms', 7000)))
  render(<ChangeList />)
  expect(labels()).toEqual(['Brokers', 'Latency', 'Setup timeout', 'Max block time'])
  expect(screen.getByRole('list', { name: 'Changed' })).toHaveTextContent('Reconnect backoff 50 ms → 7 s')
  await userEvent.click(screen.getByRole('button', { name: 'Reset Reconnect backoff to 50 ms' }))
  expect(screen.queryByRole('list', { name: 'Changed' })).toBeNull()
})

test('the menu of a variant changes its release, renames, duplicates and removes it', async () => {
  open(preset('two-dead'))
  render(<Heads isEditable />)
  const click = (name: string) => userEvent.click(screen.getByRole('button', { name }))
  await click('Kafka 2.7')
  await userEvent.selectOptions(await screen.findByRole('combobox', { name: 'Kafka release of variant 2' }), '3.9')
  await retype('Name of variant 2', 'Ours')
  await click('Duplicate')
  await click('Kafka 2.6')
  await click('Remove')
  expect(currentScenario().variants.map(({ name, kafka }) => `${name} ${kafka}`)).toEqual(['Ours 3.9', 'Ours 3.9'])
})

test('another release gets the settings that the variants share', async () => {
  open(removeVariant(preset('retries'), 3))
  const onAdd = vi.fn()
  render(<ReleaseMenu onAdd={onAdd} />)
  await userEvent.click(screen.getByRole('button', { name: 'Compare another release' }))
  await screen.findByRole('button', { name: 'Kafka 2.1' })
  expect(screen.queryByRole('button', { name: 'Kafka 4.2' })).toBeNull()
  await userEvent.type(screen.getByLabelText('Kafka version to compare'), '3.9{Enter}')
  expect(currentScenario().variants[3].config.producer).toEqual({
    'request.timeout.ms': 1000,
    'delivery.timeout.ms': 10_000,
  })
  expect(onAdd).toHaveBeenCalledOnce()
})

test.each([1, 2])(
  'revision %i of the preset about retries has their fields, and names unlimited retries',
  (revision) => {
    open(presetOfLink('retries', revision)!.scenario)
    expect(field('Retries, Kafka 2.7, retries=1')).toHaveValue('1')
    expect(render(<Heads />).container).toHaveTextContent('Kafka 2.7, unlimited retries')
    expect(currentScenario().variants[3].name).toBe('Kafka 2.7')
  },
)

test.each(sampledInputs(allPresets()))('$id opens without a change', ({ scenario }) =>
  expect(changedValuesOf(scenario, scenario)).toEqual([]),
)
