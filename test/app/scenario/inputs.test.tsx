import { render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test } from 'vitest'
import { formatFieldDuration, formatFieldValue } from '../../../src/app/controls/values.ts'
import { inputOf, layOutInputs } from '../../../src/app/scenario/inputs/layout.ts'
import ScenarioPanel from '../../../src/app/scenario/ScenarioPanel.tsx'
import { labOf } from '../../../src/labs/lab.ts'
import { panelsOf } from '../../../src/labs/loadPage.ts'
import { removeVariant, setSetting } from '../../../src/scenario/edit/edit.ts'
import { allPresets, presetOfLink } from '../../../src/scenario/findPreset.ts'
import type { Scenario } from '../../../src/scenario/scenario.ts'
import { worldOf } from '../../../src/scenario/variantWorld.ts'
import { asked, openLab } from '../../support/page.ts'

const field = (name: string) => screen.getByRole('textbox', { name })
const preset = (link: string): Scenario => presetOfLink(link, 1)!.scenario

async function retype(name: string, text: string): Promise<void> {
  await userEvent.clear(field(name))
  await userEvent.keyboard(text)
}

function open(scenario: Scenario): void {
  openLab(scenario)
  render(<ScenarioPanel />)
}

const labels = () => screen.getAllByRole('textbox').map((each) => each.getAttribute('aria-label'))

test.each(allPresets)('each input of $link resolves and edits only its variants', ({ scenario, inputs = [] }) => {
  const { rows } = layOutInputs(scenario)
  expect(rows.map(({ name }) => name)).toEqual(inputs)
  for (const { name, groups } of rows.filter((row) => !panelsOf(scenario)?.inputs?.[row.name]))
    for (const variants of groups) {
      const input = inputOf(scenario, name, inputs)!
      const { value, options, parse, path } = input.values[variants[0]]!
      const shown = input.isDuration ? formatFieldDuration(Number(value)) : formatFieldValue(value)
      if (parse) expect(parse(shown, path), name).toMatchObject({ value })
      const next = options?.find(([option]) => option !== value)?.[0] ?? Number(value) + 1
      const after = inputOf(input.change(variants, next)(scenario), name, inputs)
      expect(
        after?.values.map((each) => each?.value),
        name,
      ).toEqual(input.values.map((each, index) => (variants.includes(index) ? next : each?.value)))
    }
})

test.each([
  ['30,000', 30_000],
  ['30 000', 30_000],
  ['30s', 30_000],
  ['1.1 s', 1100],
  ['2 min', 120_000],
  ['1,000,000 ms', 1_000_000],
])('reads "%s" and leaves it as typed', async (text, ms) => {
  open(preset('two-dead'))
  expect(field('Setup timeout')).toHaveValue('10 s')
  await retype('Setup timeout', text)
  expect(field('Setup timeout')).toHaveValue(text)
  expect(asked().variants.map(({ config }) => config.producer)).toEqual([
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
  await retype('Latency, B, D', '249')
  await retype('Latency, A, C', '100')
  expect(asked().variants.map((_, index) => worldOf(asked(), index).latency)).toEqual([100, 249, 100, 249])
  expect(asked().variants[0].name).toBe('Kafka 3.9.1, 100 ms latency')
})

test('acks also edits request.required.acks', () => {
  const scenario = preset('zombie')
  const [old, recent] = inputOf(scenario, 'acks')!.change([0, 1], 'all')(scenario).variants
  expect([old.config.topic, recent.config.topic]).toEqual([{ 'request.required.acks': -1 }, { acks: 'all' }])
})

test('the quorum lab has its own input for voters', async () => {
  open(preset('enough'))
  await retype('Voters', '5')
  expect(asked().world.nodes.at(-1)?.name).toBe('n5')
})

test('shows the rejection that an input causes in another setting', async () => {
  open(preset('retries'))
  await retype('Request timeout', '50 s')
  expect(field('Request timeout')).toHaveAccessibleDescription(/delivery.timeout.ms.*Kafka rejects/)
})

test('a custom scenario lists its changed values first, and keeps the row after a reset', async () => {
  open(setSetting(labOf({ lab: 'client' }).blank, 0, 'max.block.ms', 7000))
  const before = labels()
  expect(before).toEqual(['Max block time', 'Brokers', 'Latency', 'Setup timeout', 'SYN retries'])
  await retype('Max block time', '60 s')
  await retype('SYN retries', '3')
  await userEvent.tab()
  expect(labels()).toEqual(before)
})

test('the menu of a variant changes its release, renames, duplicates and removes it', async () => {
  open(preset('two-dead'))
  const click = (name: string) => userEvent.click(screen.getByRole('button', { name }))
  await click('Edit variant B')
  await userEvent.selectOptions(screen.getByRole('combobox'), '3.9')
  await retype('Name of variant B', 'Ours')
  await click('Duplicate')
  await click('Edit variant A')
  await click('Remove')
  expect(asked().variants.map(({ name, kafka }) => `${name} ${kafka}`)).toEqual(['Ours 3.9', 'Ours 3.9'])
  expect(screen.getByRole('button', { name: 'Edit variant A' })).toHaveFocus()
})

test('another release gets the settings that the variants share', async () => {
  open(removeVariant(preset('retries'), 3))
  await userEvent.click(screen.getByRole('button', { name: 'Compare another release' }))
  await userEvent.click(screen.getByRole('button', { name: 'Kafka 3.9' }))
  expect(asked().variants[3].config.producer).toEqual({ 'request.timeout.ms': 1000, 'delivery.timeout.ms': 10_000 })
  expect(screen.getByRole('button', { name: 'Edit variant D' })).toHaveFocus()
})
