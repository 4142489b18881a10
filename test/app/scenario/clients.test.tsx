// librdkafka in the page: where it is chosen, and that each control then has its names, defaults and ranges.

import { act, fireEvent, render, screen, within } from '@testing-library/react'
import { beforeAll, describe, expect, test } from 'vitest'
import { ComparePanel } from '../../../src/app/scenario/compare/ComparePanel.tsx'
import { drawerInputsOf } from '../../../src/app/scenario/drawer/groups.ts'
import { withPastedSettings } from '../../../src/app/scenario/drawer/pastedSettings.ts'
import { findInputs } from '../../../src/app/scenario/drawer/search.ts'
import Behavior from '../../../src/app/scenario/form/Behavior.tsx'
import { subtitleOf } from '../../../src/app/scenario/inputs/InputSlider.tsx'
import VariantMenuFields from '../../../src/app/scenario/VariantFields.tsx'
import { OwnSettings } from '../../../src/app/sentence/OwnSettings.tsx'
import { applyChange } from '../../../src/app/state/edits.ts'
import { undo } from '../../../src/app/state/undo.ts'
import { usesLibrdkafka } from '../../../src/base/kafka/clients.ts'
import { definitionOf } from '../../../src/base/kafka/librdkafka/definitions.ts'
import { effectiveSettings } from '../../../src/base/kafka/settings/effective.ts'
import { settingKeys } from '../../../src/base/kafka/settings/form.ts'
import { settingOf } from '../../../src/base/kafka/settings/settings.ts'
import { setClient } from '../../../src/base/scenario/edit/clients.ts'
import { presetOfLink } from '../../../src/base/scenario/findPreset.ts'
import { labelFor } from '../../../src/base/scenario/inputs/input.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { readableValue } from '../../../src/base/scenario/inputs/readableValue.ts'
import { componentOf, labOf } from '../../../src/base/scenario/labs.ts'
import { parse } from '../../../src/base/scenario/parse/parse.ts'
import { rangeHint } from '../../../src/base/scenario/parse/settingValues.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { exampleOf } from '../../../src/tools/review/example.ts'
import { labReviewOf } from '../../../src/tools/review/failures.ts'
import { SystemSentences } from '../../../src/tools/review/screen/system/SystemSentences.tsx'
import { propose } from '../../support/compare.tsx'
import { CompleteForm, loadFormsOf, openDetails, settingRow } from '../../support/form.tsx'
import { ordinaryCases, withAcceptedSettings } from '../../support/ordinaryScenarios.ts'
import { currentScenario, openLab } from '../../support/page.ts'
import { sampledInputs } from '../../support/sample.ts'

beforeAll(() => loadFormsOf('client', 'requests', 'failover'))

const rolesIn = (scenario: Scenario) => labOf(scenario).clientRoles?.(scenario.world.workload) ?? []

const withClient = (scenario: Scenario, client: 'java' | 'librdkafka', variants = [...scenario.variants.keys()]) =>
  applyChange(scenario, (before) =>
    variants.reduce((all, n) => rolesIn(before).reduce((each, role) => setClient(each, n, role, client), all), before),
  )

const frozen = presetOfLink('frozen', 1).scenario
const withChoice = ['client', 'requests', 'failover', 'groups']
  .flatMap((lab) => ordinaryCases(4, lab).map(([name, scenario]) => [`${lab}, ${name}`, scenario] as const))
  .filter(([, scenario]) => rolesIn(scenario).length > 0)

describe('the drawer', () => {
  test.each(sampledInputs(withChoice))(
    'has only the settings of librdkafka, with their defaults and ranges: %s',
    async (_, any) => {
      const scenario = withClient({ ...any, variants: any.variants.slice(0, 1) }, 'librdkafka')
      const [variant] = scenario.variants
      const component = componentOf(scenario.world.workload)
      openLab(scenario)
      await act(async () => render(<CompleteForm />))
      // A lab can load a part of its form later.
      await screen.findByText('Simulation')
      const ofClients = [...document.querySelectorAll('.setting-group')]
        .filter((group) => /^(Producer|Consumer)/.test(group.textContent))
        .flatMap((group) => [...group.querySelectorAll<HTMLElement>('.setting')].map(({ dataset }) => dataset.input))
        .filter((id) => settingKeys.includes(id))
      // Consumer groups has no settings of connections.
      if (scenario.lab === 'groups') expect(ofClients).toContain('enable.auto.offset.store')
      else expect(ofClients.length).toBeGreaterThan(8)
      for (const id of ofClients) {
        const input = drawerInputsOf(scenario).find((each) => each.id === id)
        const shown = input.label === id ? id : settingRow(id).querySelector('.key').textContent
        expect.soft(definitionOf(shown), `${id} is shown as ${shown}`).toBeDefined()
        expect.soft(findInputs(shown, drawerInputsOf(scenario), scenario, []).map((each) => each.id)).toContain(id)
        openDetails(id)
        const row = settingOf(variant, input.keyIn(scenario, 0), component)
        const text = settingRow(id).textContent
        expect.soft(text).toContain(`Default of librdkafka 2.16: ${readableValue(input, row.default)}.`)
        expect.soft(text).toContain(rangeHint(row))
        const foreign = (text.match(/\b[a-z]+(\.[a-z]+)+\b/g) ?? []).filter(
          (key) => settingKeys.includes(key) && !definitionOf(key) && settingOf(variant.kafka, key, 'producer'),
        )
        expect.soft(foreign, id).toEqual([])
      }
    },
  )

  const mixed = withClient(frozen, 'librdkafka', [1])

  test('names the key of each client beside a shared value', () => {
    const input = inputOf(mixed, 'request.timeout.ms')
    expect([[0], [1], [0, 1]].map((variants) => subtitleOf(input, mixed, variants))).toEqual([
      'request.timeout.ms',
      'socket.timeout.ms',
      'request.timeout.ms and socket.timeout.ms',
    ])
    expect([0, 1].map((variant) => labelFor(input, mixed, [variant]))).toEqual(['Request timeout', 'Socket timeout'])
  })

  test('gives a pasted key the meaning that it has in each client', () => {
    const { scenario, applied } = withPastedSettings(mixed, 'request.timeout.ms=8000\nlinger.ms=20')
    expect(scenario.variants.map(({ config }) => config.cluster)).toMatchObject([
      { 'request.timeout.ms': 8000, 'linger.ms': 20 },
      { 'topic.request.timeout.ms': 8000, 'linger.ms': 20 },
    ])
    expect(applied.map(({ label }) => label).sort()).toEqual([
      'Acknowledgment timeout',
      'Linger time',
      'Request timeout',
    ])
  })

  test('offers no switch of the Java client for librdkafka', async () => {
    openLab(mixed)
    await act(async () => render(<Behavior first={0} onClose={() => undefined} />))
    const counts = [1, 2].map((n) => screen.getAllByLabelText(new RegExp(`, variant ${n}$`)).length)
    expect(screen.getAllByText('not in librdkafka')).toHaveLength(counts[0] - counts[1])
  })

  test('says which client lacks a setting', () => {
    openLab(mixed)
    render(<CompleteForm />)
    openDetails('max.block.ms')
    expect(settingRow('max.block.ms')).toHaveTextContent('Not in librdkafka 2.16.')
  })

  test.each([
    ['socket.timeout.ms=8000', { 'socket.timeout.ms': 8000 }, []],
    ['message.timeout.ms=5000\nqueue.buffering.max.ms=20', { 'message.timeout.ms': 5000, 'linger.ms': 20 }, []],
    ['request.timeout.ms=8000', { 'topic.request.timeout.ms': 8000 }, []],
    ['queue.buffering.max.kbytes=2048', { 'queue.buffering.max.kbytes': 2048 }, []],
    ['spring.kafka.producer.properties.request.timeout.ms=8000', { 'socket.timeout.ms': 8000 }, []],
    ['message.timeout.ms=0', { 'message.timeout.ms': 0 }, []],
    ['max.block.ms=5000', {}, ['max.block.ms: librdkafka has no such setting.']],
  ])('reads %j as librdkafka does', (text, values, unused) => {
    const pasted = withPastedSettings(withClient(frozen, 'librdkafka'), text)
    expect(pasted.scenario.variants[0].config.cluster).toEqual({ 'min.insync.replicas': 2, ...values })
    expect(pasted.unused).toEqual(unused)
  })
})

describe('the choice of a client', () => {
  test.each(sampledInputs(withChoice))('Compare gives it to one variant, and changes nothing else: %s', (_, any) => {
    const scenario = withAcceptedSettings(withClient(any, 'java'))
    openLab(scenario)
    render(<ComparePanel />)
    propose('librdkafka')
    const changed = currentScenario().variants.filter((each) => usesLibrdkafka(each, rolesIn(scenario)[0]))
    expect(changed).toHaveLength(1)
    const [added] = changed
    expect(scenario.variants.map(({ kafka, world }) => [kafka, world])).toContainEqual([added.kafka, added.world])
    // Unlike the Java consumer, librdkafka rejects a poll interval below the session timeout. The page then says so.
    const setting = effectiveSettings(added, 'group')
    const isRejected =
      setting('group.protocol') !== 'consumer' && setting('max.poll.interval.ms') < setting('session.timeout.ms')
    expect(parse(currentScenario()).problems?.map(({ what }) => what)).toEqual(
      isRejected ? [expect.stringContaining('librdkafka does not start')] : undefined,
    )
    act(undo)
    expect(currentScenario()).toEqual(scenario)
  })

  test.each(['quorum', 'replication'])('is not offered in %s', (lab) => {
    const { blank } = labOf({ lab })
    openLab(blank)
    render(<ComparePanel />)
    render(<VariantMenuFields variant={blank.variants[0]} index={0} />)
    expect(document.body).not.toHaveTextContent('librdkafka')
  })

  test('is in the menu of a variant', () => {
    openLab(frozen)
    render(<VariantMenuFields variant={frozen.variants[1]} index={1} />)
    fireEvent.change(screen.getByLabelText('Producer of variant 2'), { target: { value: 'librdkafka' } })
    expect(currentScenario().variants.map((each) => usesLibrdkafka(each, 'producer'))).toEqual([false, true])
  })

  test('in the sentence of a review leaves no value of the example', () => {
    const example = exampleOf(labReviewOf(frozen))
    openLab(example)
    render(<SystemSentences />)
    fireEvent.click(screen.getByRole('button', { name: 'Java clients' }))
    fireEvent.change(screen.getByLabelText('Producer'), { target: { value: 'librdkafka' } })
    const { variants, example: isExample } = currentScenario()
    expect([usesLibrdkafka(variants[0], 'producer'), usesLibrdkafka(variants[0], 'consumers')]).toEqual([true, false])
    expect([variants[0].config.cluster ?? {}, variants[0].parked, isExample]).toEqual([{}, undefined, undefined])
  })

  test('states acks and the protocol of the group, although they are defaults', () => {
    openLab(exampleOf(labReviewOf(frozen)))
    const { container } = render(<SystemSentences />)
    expect(container.textContent).toMatch(/with acks=all to .* with group\.protocol=classic\./)
  })

  test('gives the own settings of a review their native names', () => {
    const { scenario } = withPastedSettings(withClient(frozen, 'librdkafka'), 'request.timeout.ms=8000')
    const { container } = render(<OwnSettings system={scenario} described={[0]} statedKeys={[]} />)
    fireEvent.click(within(container).getByRole('button'))
    expect([...container.querySelectorAll('code')].map((each) => each.textContent)).toContain('request.timeout.ms=8000')
  })
})
