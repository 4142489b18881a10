// The search of the drawer finds each input of each lab, and the field that it shows edits that input.

import { act, fireEvent, render, screen } from '@testing-library/react'
import { beforeAll, expect, test } from 'vitest'
import { drawerInputsOf, inputGroupsOf } from '../../../src/app/scenario/drawer/groups.ts'
import SettingsForm from '../../../src/app/scenario/drawer/SettingsForm.tsx'
import { findInputs } from '../../../src/app/scenario/drawer/search.ts'
import { startWorker } from '../../../src/app/state/run.ts'
import { useSettingsSearch } from '../../../src/app/state/settingsSearch.ts'
import { appState, setAppState } from '../../../src/app/state/state.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { type Input, parseInput } from '../../../src/base/scenario/inputs/input.ts'
import { inputOf, inputsOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { readableValue } from '../../../src/base/scenario/inputs/readableValue.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { enter, loadForms } from '../../support/form.tsx'
import { labs } from '../../support/labs.ts'
import { ordinaryCases } from '../../support/ordinaryScenarios.ts'
import { currentScenario, openLab, pages } from '../../support/page.ts'
import { sampledInputs, sampledSlowInputs } from '../../support/sample.ts'

beforeAll(loadForms)

const cases = [...allPresets().map(({ id, scenario }) => [id, scenario] as const), ...ordinaryCases(30)]

const variantsWith = (input: Input, scenario: Scenario): number[] =>
  [...scenario.variants.keys()].filter((variant) => input.isShared || input.get(scenario, variant) !== undefined)

/** Most scenarios of a lab have the same inputs. */
const asked = new Set<string>()

test.each(sampledSlowInputs(cases))('%s: each input is found by its id, its keys and its name', (_, scenario) => {
  const inputs = drawerInputsOf(scenario)
  for (const input of inputsOf(scenario))
    for (const variant of variantsWith(input, scenario))
      for (const query of new Set([input.id, input.label, input.keyIn?.(scenario, variant) ?? input.id])) {
        const search = [
          scenario.lab,
          scenario.variants[variant].kafka,
          query,
          input.path(scenario, variant).replace(/^variants\.\d/, ''),
        ].join()
        if (asked.has(search)) continue
        asked.add(search)
        const paths = findInputs(query, inputs, scenario, []).map((each) => each.path(scenario, variant))
        expect(paths, query).toContain(input.path(scenario, variant))
      }
})

test.each(sampledInputs(cases))('%s: each input is in 1 group, or in the form of its list', (_, scenario) => {
  const inputs = drawerInputsOf(scenario)
  const grouped = inputGroupsOf(scenario, pages[scenario.lab], inputs).flatMap((group) => group.inputs)
  const others = inputs.filter((input) => !grouped.includes(input) && !input.isSize).map(({ id }) => id)
  expect(new Set(grouped).size).toBe(grouped.length)
  expect(others.filter((id) => !/^(fault\.\d|call\.\d|latency\.n)/.test(id))).toEqual([])
})

/** Another valid value, if there is one. */
function otherValueOf(input: Input, scenario: Scenario, variant: number) {
  const value = input.get(scenario, variant)
  const candidates = input.choices?.(scenario, variant).map(([choice]) => choice) ?? [
    Number(value ?? 0) + 1,
    Number(value) - 1,
    60_000,
  ]
  return candidates.find(
    (each) =>
      each !== value &&
      variantsWith(input, scenario).every((n) => 'value' in parseInput(input, scenario, n, String(each), '')),
  )
}

const edited = labs.map(({ name, presets }) => [name, presets[0].scenario] as const)

test.each(sampledInputs(edited))('%s: the field that the search shows edits the input', (_, scenario) => {
  openLab(scenario)
  // The edits need no runs.
  startWorker(() => ({ send: () => undefined, close: () => undefined }))
  const start = appState()
  useSettingsSearch.setState('seed')
  render(<SettingsForm />)
  const inputs = inputsOf(scenario)
  let count = 0
  for (const input of inputs) {
    const variant = variantsWith(input, scenario).at(-1)
    const value = otherValueOf(input, scenario, variant)
    if (value === undefined) continue
    fireEvent.change(screen.getByPlaceholderText(/^Search/), { target: { value: input.id } })
    const field = document.querySelector(`[data-paths~="${input.path(scenario, variant)}"] :is(input, select)`)
    if (field.matches('[type=checkbox]')) fireEvent.click(field)
    else enter(field, input.bounds ? readableValue(input, value) : String(value))
    const expected = input.set(scenario, [variant], value)
    const valueIn = (of: Scenario) => inputOf(of, input.id)?.get(of, variant)
    expect(valueIn(currentScenario()), input.id).toBe(valueIn(expected))
    count += Number(valueIn(currentScenario()) !== valueIn(scenario))
    act(() => setAppState(start))
  }
  expect(count).toBeGreaterThan(inputs.length * 0.7)
})
