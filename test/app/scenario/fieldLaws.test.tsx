// What holds for each field and each slider of the gallery's examples. They are rendered without a run, which they don't need.

import { act, fireEvent, render } from '@testing-library/react'
import { describe, expect, test } from 'vitest'
import { rejectedClientOf } from '../../../src/analysis/results/notes/rejectedClient.ts'
import { InputSlider, sliderRangeOf } from '../../../src/app/scenario/inputs/InputSlider.tsx'
import { groupVariants, panelInputsOf } from '../../../src/app/scenario/inputs/layout.ts'
import { startWorker } from '../../../src/app/state/run.ts'
import { appState, initialAppState, setAppState, useAppState } from '../../../src/app/state/state.ts'
import { uniform } from '../../../src/base/core/random.ts'
import { effectiveSettings } from '../../../src/base/kafka/settings/effective.ts'
import { settingKeysIn } from '../../../src/base/kafka/settings/form.ts'
import { draftProblemsOf } from '../../../src/base/scenario/draftProblems.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { componentOf } from '../../../src/base/scenario/labs.ts'
import { parse } from '../../../src/base/scenario/parse/parse.ts'
import { galleryIds } from '../../support/examples.ts'
import { enter } from '../../support/form.tsx'
import { currentScenario, pages } from '../../support/page.ts'
import { SEED } from '../../support/propertySeed.ts'
import { sampledInputs } from '../../support/sample.ts'

function open(scenario): void {
  startWorker(() => ({ send: () => undefined, close: () => undefined }))
  act(() =>
    setAppState({ ...initialAppState, draft: { scenario, page: pages[scenario.lab], invalidInputs: {} } }, true),
  )
}

function Control({ id, variants }) {
  const scenario = useAppState((state) => state.draft.scenario)
  const input = panelInputsOf(scenario, []).get(id)
  return input && <InputSlider {...{ input, variants, scenario }} isSplit={false} errorId="error" />
}

/** Opens the scenario and renders the control of one input. */
function renderControl(scenario, id: string, variants = [...scenario.variants.keys()]) {
  open(scenario)
  const { container, unmount } = render(<Control {...{ id, variants }} />)
  const textsOf = (selector: string) =>
    [...container.querySelectorAll(selector)].map(({ textContent }) => textContent).join(' ')
  return {
    field: container.querySelector<HTMLInputElement>('input.number'),
    slider: container.querySelector<HTMLInputElement>('[type=range]'),
    unit: () => textsOf('.unit'),
    notes: () => textsOf('.field-note').replaceAll('\u00a0', ' '),
    unmount,
  }
}

/** Calls `check` with each field for a number, in the unedited scenario. */
function forEachField(scenario, check): void {
  for (const input of panelInputsOf(scenario, []).values()) {
    for (const variants of input.bounds ? groupVariants(input, scenario) : []) {
      const control = renderControl(scenario, input.id, variants)
      check({ ...control, input, variants, value: () => input.get(currentScenario(), variants[0]) })
      control.unmount()
    }
  }
}

const isApplied = (): boolean => Object.keys(appState().draft.invalidInputs).length === 0

describe.each(sampledInputs(galleryIds.map(presetOf)))('$id', ({ id, scenario }) => {
  test('typing the number that a field shows changes nothing', () =>
    forEachField(scenario, ({ input, field }) => {
      const shown = field.value
      fireEvent.change(field, { target: { value: `${shown} ` } })
      enter(field, shown)
      expect([currentScenario(), isApplied(), field.value], input.id).toEqual([scenario, true, shown])
    }))

  test('a typed number has the unit beside the field, whatever the field held before', () =>
    forEachField(scenario, ({ input, field, unit, value }) => {
      const unitAtFirst = unit()
      if (input.id.endsWith('.ms')) expect(unitAtFirst, input.id).toBe('ms')
      if (input.bounds.unit !== 'ms') return
      const drawn = Math.ceil(10 ** (5 * uniform(SEED, id, input.id, 0)))
      for (const typed of [drawn, 500, 60_000, 500, 1000, 7, 999]) {
        enter(field, String(typed))
        expect([field.value, unit()], input.id).toEqual([String(typed), unitAtFirst])
        if (isApplied()) expect(value(), input.id).toBe(unitAtFirst === 's' ? 1000 * typed : typed)
      }
      enter(field, '2 min')
      if (isApplied())
        expect([value(), field.value], input.id).toEqual([120_000, unitAtFirst === 's' ? '120' : '120000'])
    }))

  test.each(['Home', 'End'])(
    '%s on a slider gives a valid run with the value on the screen, or with that of a note',
    (key) =>
      forEachField(scenario, ({ input, variants, slider, notes, value }) => {
        if (!sliderRangeOf(input)) return
        fireEvent.keyDown(slider, { key })
        const edited = currentScenario()
        expect([isApplied(), draftProblemsOf(edited), parse(edited).problems], input.id).toEqual([true, [], undefined])
        for (const variant of variants) {
          if (!rejectedClientOf(scenario, variant)) expect(rejectedClientOf(edited, variant), input.id).toBeUndefined()
          if (!settingKeysIn(edited).includes(input.id)) continue
          const read = effectiveSettings(edited.variants[variant], componentOf(edited.world.workload))
          const used = read(input.keyIn(edited, variant) === input.id ? input.id : '') ?? value()
          if (used !== value()) expect(notes(), input.id).toContain(String(used))
        }
      }),
  )
})

const SETUP = 'socket.connection.setup.timeout.ms'
const edited = (id: string, inputId: string, text: string) => {
  const control = renderControl(presetOf(id).scenario, inputId)
  enter(control.field, text)
  control.unmount()
  return currentScenario()
}

// biome-ignore format: a case is one line.
test.each([
  ['retries-add-up', 'request.timeout.ms', '300 s', 'delivery.timeout.ms', 'The producer raises this to 300005 ms.'],
  ['refused-or-silent', SETUP, '120 s', SETUP, 'The producer caps this at 30000 ms. Raise the cap'],
  ['refused-or-silent', 'retry.backoff.ms', '10 s', 'retry.backoff.ms', 'The producer caps this at 1000 ms. Raise the cap'],
  ['refused-or-silent', 'reconnect.backoff.ms', '200', 'reconnect.backoff.max.ms', 'The producer uses 200 ms instead.'],
  ['refused-or-silent', 'reconnect.backoff.ms', '5000', 'reconnect.backoff.ms', ''],
  ['consumers-frozen-leader', `consumer.${SETUP}`, '60 s', `consumer.${SETUP}`, 'The consumer caps this at 30000 ms. Raise the cap'],
  ['consumers-frozen-leader', 'consumer.reconnect.backoff.ms', '5000', 'consumer.reconnect.backoff.max.ms', 'The consumer raises this to 5000 ms.'],
  ['tick', SETUP, '200 s', SETUP, ''],
  ['tick', SETUP, '200 s', 'socket.connection.setup.timeout.max.ms', 'The producer raises this to 200000 ms.'],
  ['killed-or-frozen', 'min.insync.replicas', '4', 'min.insync.replicas', 'The leader caps min.insync.replicas at 3, which is the number of replicas.'],
  ['leader-crash', 'min.insync.replicas', '4', 'min.insync.replicas', 'The leader caps min.insync.replicas at 3, which is the number of replicas.'],
  ['offline-servers', 'offlineServers', '7', 'offlineServers', 'The cluster has grown from 3 to 8 brokers, including a healthy one.'],
  ['offline-servers', 'offlineServers', '3', 'offlineServers', ''],
])('in %s with %s=%s, the note at %s is "%s"', (id, inputId, text, notedId, note) =>
  expect(renderControl(edited(id, inputId, text), notedId).notes().trim()).toBe(note),
)

test('a slider stops at the last value that Kafka accepts, and a typed value goes further', () => {
  const { slider, field, notes } = renderControl(presetOf('retries-add-up').scenario, 'delivery.timeout.ms')
  fireEvent.keyDown(slider, { key: 'Home' })
  expect([field.value, isApplied()]).toEqual(['30005', true])
  expect(notes()).toMatch(/^30,004 ms is not possible\. .*request\.timeout\.ms/)
  enter(field, '100')
  expect([field.value, isApplied()]).toEqual(['100', false])
})

test.each(['30 s', '30_000L', `${SETUP}=30000`, `${SETUP}: 30s`, '３００００', '30,000'])(
  'a field takes %s',
  (text) => {
    const { field } = renderControl(presetOf('refused-or-silent').scenario, SETUP)
    enter(field, text)
    expect([field.value, isApplied()]).toEqual(['30000', true])
  },
)

test('a field does not take the line of another setting', () => {
  enter(renderControl(presetOf('refused-or-silent').scenario, SETUP).field, 'request.timeout.ms=5000')
  expect(isApplied()).toBe(false)
})

test.each([
  ['0', 'of 3', 3],
  ['3', 'of 3', 3],
  ['4', 'of 5', 5],
])('%s offline brokers reads "%s"', (text, suffix, brokers) => {
  const { field, unit } = renderControl(presetOf('offline-servers').scenario, 'offlineServers')
  enter(field, text)
  const { nodes, faults } = currentScenario().world
  expect([field.value, unit(), nodes.length, faults.length]).toEqual([text, suffix, brokers, Number(text)])
})
