// What to set is safe to follow: Apply changes nothing that its card leaves out, and an upgrade is offered if it helps.

import { expect, test } from 'vitest'
import { describeChange } from '../../../src/analysis/advice/changeWords.ts'
import { remediesFor } from '../../../src/analysis/advice/remedies/causeRemedies.ts'
import { newSettingRemedies } from '../../../src/analysis/advice/remedies/resultRemedies.ts'
import { toTriedChange } from '../../../src/analysis/advice/remedies/triedChange.ts'
import { describeSideEffects } from '../../../src/analysis/advice/sideEffects.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { setKafkaRelease, updateFault } from '../../../src/base/scenario/edit/edit.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { variableInputsOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { decode } from '../../../src/base/scenario/link/link.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { withOnlyVariant } from '../../../src/base/scenario/variantWorld.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { adviceFor, analyzeWithoutTables, valuesOf as newValuesOf, ownGainOf } from '../../support/advice.ts'
import { randomEditsOf } from '../../support/editedExamples.ts'
import { galleryIds } from '../../support/examples.ts'
import { analyzed } from '../../support/results.ts'
import { modelOf } from '../../support/run.ts'
import { sampledInputs } from '../../support/sample.ts'

const examples = galleryIds.map(presetOf)

/** Returns an example and its generated edits. The faults of an edit move by up to 2 s. */
function withEdits(preset): Scenario[] {
  if (labOf(preset.scenario).steps) return [preset.scenario]
  return [preset.scenario, ...randomEditsOf(preset, 16_000).map(([, edited]) => edited)]
}

/** Returns the value of each input of a variant. A setting that was renamed has its present name. */
function valuesOf(scenario: Scenario, variant: number): Map<string, { value: string; names: string[] }> {
  const alone = withOnlyVariant(scenario, variant)
  const values = new Map()
  for (const input of variableInputsOf(alone)) {
    const value = input.get(alone, 0)
    const names = [input.keyIn?.(alone, 0)?.replace(/^consumer\./, '') ?? input.label.toLowerCase()]
    if (value !== undefined) values.set(input.id.replace('request.required.', ''), { value: String(value), names })
  }
  return values
}

const isSetByUser = ({ variants }: Scenario, variant: number, key: string): boolean =>
  Object.values(variants[variant].config).some((values) => key in values)

function expectCompleteCard(before: Scenario, variant: number, { settings, apply, note = '' }): void {
  const after = apply(before, variant)
  const listed = new Map(settings.map(({ input, to }) => [input.id.replace('request.required.', ''), String(to)]))
  const isShared = settings.some(({ input }) => input.isShared)
  for (const each of before.variants.keys()) {
    const [old, now] = [valuesOf(before, each), valuesOf(after, each)]
    if (each !== variant && !isShared) expect(now, 'the other variants stay').toEqual(old)
    if (each !== variant) continue
    for (const [id, to] of listed) expect(now.get(id)?.value, `the card sets ${id}`).toBe(to)
    for (const [id, { value, names }] of old) {
      // Under the consumer protocol, two inputs stand for the same key of the brokers.
      const isListed = listed.has(id) || settings.some((step) => step.id === names[0])
      if (isListed || now.get(id)?.value === value) continue
      const isOwn = isSetByUser(before, each, names[0])
      // The other group protocol has settings of its own.
      if (isOwn && now.has(id) && !listed.has('group.protocol'))
        expect(now.get(id).value, `the user’s ${id} stays`).toBe(value)
      if (isOwn || now.has(id)) expect(note.toLowerCase(), `the card names ${id}`).toContain(names[0])
    }
  }
  expect([after.seed, after.until]).toEqual([before.seed, before.until])
}

test.each(examples.map((preset) => [preset.id, preset]))(
  'each change that can be tried for %s is listed',
  (_, preset) => {
    for (const scenario of sampledInputs(withEdits(preset)))
      for (const variant of scenario.variants.keys()) {
        const alone = withOnlyVariant(scenario, variant)
        const [model, inputs] = [modelOf(alone), variableInputsOf(alone)]
        const remedies = [...remediesFor(model, alone, {}), ...newSettingRemedies(model, alone, [])]
        for (const values of remedies.flatMap(({ options }) => options.slice(0, 2))) {
          const option = toTriedChange(alone, model, inputs, values)
          if (option)
            expectCompleteCard(
              scenario,
              variant,
              describeChange(option.scenario, option.settings, [describeSideEffects(alone, option.settings)]),
            )
        }
      }
  },
)

// A whole analysis takes seconds, so every other example runs as it is, and the rest with an edit.
const tested = examples.map((preset, index) => [preset.id, { scenario: withEdits(preset).at(-(index % 2)) }])

test.each(sampledInputs(tested))('Apply changes nothing that its card leaves out: %s', (_, { scenario }) => {
  const { advice } = analyzed(runScenario(scenario))
  for (const [variant, cards] of advice.entries()) for (const card of cards) expectCompleteCard(scenario, variant, card)
})

const linked = (link: string): Scenario => decode(link).scenario
const changesFor = (scenario: Scenario) => analyzeWithoutTables(scenario).variants[0].changes

test('the first card for KAFKA-1555 is the fix of that ticket, and keeps acks=all', () => {
  const scenario = linked('#c1.k1555-fix.1')
  const [first] = analyzed(runScenario(scenario)).advice[0]
  expect(first.apply(scenario, 0).variants[0]).toMatchObject({
    kafka: '0.8.2',
    config: { topic: { acks: 'all', 'min.insync.replicas': 2 } },
  })
  expect(first.settings.map(({ id }) => id)).toEqual(['kafka', 'min.insync.replicas'])
})

test('Kafka 0.8.2 is offered the request timeout of 0.9, and the kernel’s setting', () => {
  const advice = adviceFor(linked('#c1.unanswered.1'))
  expect(advice.map(newValuesOf)).toEqual([{ kafka: '0.9' }, { tcp_retries2: 8 }])
  expect(ownGainOf(advice[0])).toMatch(/fails after 927 s → fails after 30 s/)
})

test('the upgrade is also offered if the broker is frozen, and Kafka 0.8.2 waits forever', () => {
  const advice = adviceFor(updateFault(linked('#c1.unanswered.1'), 0, { kind: 'pause' }))
  expect(advice.map(newValuesOf)).toEqual([{ kafka: '0.9' }])
  expect(ownGainOf(advice[0])).toMatch(/never ends → fails after 30 s/)
})

test('an upgrade is offered together with the setting that it adds', () => {
  const scenario = parse({
    lab: 'groups',
    until: 'auto',
    world: { workload: { timePerRecord: '1 s', backlog: 2000 } },
    variants: [{ kafka: '0.9' }],
  })
  expect(changesFor(scenario)).toMatchObject([{ set: { kafka: '0.10.0', 'max.poll.records': expect.any(Number) } }])
})

test('a new release keeps acks=all in both directions', () => {
  const scenario = linked('#c1.k1555-fix.1')
  const upgraded = setKafkaRelease(scenario, 0, '0.11')
  expect(upgraded.variants[0].config).toEqual({ topic: { acks: 'all' } })
  expect(setKafkaRelease(upgraded, 0, '0.8.1')).toEqual(scenario)
})
