import { expect, test } from 'vitest'
import { variantNamesOf } from '../../../src/analysis/results/headline/variantNames.ts'
import { phraseOf } from '../../../src/analysis/results/headline/variantPhrase.ts'
import { applyChange } from '../../../src/app/state/edits.ts'
import { uniform } from '../../../src/base/core/random.ts'
import { removeFault, setSetting, setVariantName } from '../../../src/base/scenario/edit/edit.ts'
import { removeVariant } from '../../../src/base/scenario/edit/removeVariant.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import type { Input } from '../../../src/base/scenario/inputs/input.ts'
import { inputsOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { allOf } from '../../../src/base/scenario/labs.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { listFalseClaims } from '../../support/nameClaims.ts'
import { SEED } from '../../support/propertySeed.ts'
import { sampledInputs } from '../../support/sample.ts'

type Edit = (scenario: Scenario) => Scenario
const named =
  (variant: number, name: string): Edit =>
  (scenario) =>
    setVariantName(scenario, variant, name)
const acks =
  (variant: number, value: string): Edit =>
  (scenario) =>
    setSetting(scenario, variant, 'acks', value)
const phrasesOf = (scenario: Scenario, pair = [0, 1]) => pair.map((variant) => phraseOf(scenario, variant, pair))

// biome-ignore format: a case is one line.
test.each<readonly [id: string, phrases: string, edits: Edit[]]>([
  ['offline-servers', 'with Kafka 2.6 / with Kafka 4.4', []],
  ['unanswered-request', 'with Kafka 0.8.2 / with Kafka 0.9', []],
  ['fetch-timeout-and-records', 'with a 400 ms timeout / with a 1000 ms timeout', []],
  ['before-and-after-min-isr', 'with Kafka 0.8.1 / with Kafka 0.8.2 (min ISR 2)', []],
  ['draft-against-shipped', 'with the KIP-601 draft / with Kafka 2.7', []],
  ['java-or-librdkafka', 'with Java 4.4 / with librdkafka', []],
  ['killed-or-frozen', 'with a crash / with a freeze', []],
  ['killed-or-frozen', 'without a fault / with a frozen broker', [(scenario) => removeFault(scenario, 0)]],
  ['leader-crash', 'with acks=0 / with acks=all', [acks(0, '0')]],
  ['leader-crash', 'in “Prod, EU” / with acks=all', [named(0, 'Prod, EU')]],
  ['leader-crash', 'in “acks=1, really” / with acks=all', [named(0, 'acks=1, really'), acks(0, '0')]],
  ['leader-crash', 'in “Kafka 4.4, acks=all” / in “Mine”', [named(1, 'Mine'), named(0, 'Kafka 4.4, acks=all')]],
  ['leader-crash', 'today / with the proposal', [named(0, 'Today'), named(1, 'Proposal')]],
  ['offline-servers', 'in “Kafka 3.9” / with Kafka 4.4', [named(0, 'Kafka 3.9')]],
])('%s has the phrases "%s"', (id, phrases, edits) => {
  const edited = edits.reduce((scenario, edit) => applyChange(scenario, edit), presetOf(id).scenario)
  expect(phrasesOf(edited).join(' / ')).toBe(phrases)
})

test('a phrase does not credit one difference if a file has added another', () => {
  const { scenario, link } = presetOf('killed-or-frozen')
  const fromFile = setSetting({ ...scenario, preset: link }, 1, 'request.timeout.ms', 1234)
  expect(phrasesOf(fromFile)).toEqual(['in “a crash”', 'in “a freeze”'])
})

/** All revisions with several variants. */
const presets = allOf('lab')
  .flatMap((lab) => lab.presets)
  .filter(({ scenario }) => scenario.variants.length > 1)

function listPairs({ variants }: Scenario): number[][] {
  const indexes = [...variants.keys()]
  return indexes.flatMap((first) => indexes.slice(first + 1).map((second) => [first, second]))
}

/** Returns what is false in a name or a phrase, and those that do not tell two variants apart. */
function listFlaws(scenario: Scenario, options = {}): string[] {
  const names = variantNamesOf(scenario)
  const flaws = names.flatMap((name, variant) => listFalseClaims(scenario, variant, name, options))
  if (new Set(names).size < names.length) flaws.push('equal names')
  for (const pair of listPairs(scenario)) {
    const phrases = phrasesOf(scenario, pair)
    if (phrases[0] === phrases[1] || /variants? \d/i.test(phrases.join())) flaws.push(phrases.join(' / '))
    flaws.push(...pair.flatMap((variant, n) => listFalseClaims(scenario, variant, phrases[n], options)))
  }
  return flaws.map((flaw) => `${flaw}, among ${names.join(' / ')}`)
}

test('each variant of a preset has a true phrase that reads well, and each value in it is one that we can check', () => {
  for (const { id, revision, scenario, phrases = scenario.variants } of presets) {
    const about = `${id}.${revision}`
    expect.soft(phrases, about).toHaveLength(scenario.variants.length)
    expect.soft(listFlaws(scenario, { strict: true }), about).toEqual([])
    for (const phrase of listPairs(scenario).flatMap((pair) => phrasesOf(scenario, pair)))
      expect.soft(phrase, about).not.toMatch(/“|^with [^(]*(,| with)|^with \d+ m?s .*timeout/)
  }
})

/** Returns other values for an input: twice its number, or each other choice. */
function listOtherValues(input: Input, scenario: Scenario, variant: number) {
  const value = input.get(scenario, variant)
  if (value === undefined) return []
  if (input.choices)
    return input
      .choices(scenario, variant)
      .map(([choice]) => choice)
      .filter((other) => other !== String(value))
  return typeof value === 'number' && value < 1e9 ? [Math.min(2 * value || 1, input.bounds?.max ?? Infinity)] : []
}

const settingsOf = (scenario: Scenario) => inputsOf(scenario).filter(({ id, keyIn }) => keyIn || id === 'latency')

test.each(sampledInputs(presets))(
  'revision $revision of $link stays true if a setting changes in all variants',
  ({ scenario }) => {
    const last = scenario.variants.length - 1
    for (const input of settingsOf(scenario)) {
      const owners = [...scenario.variants.keys()].filter((variant) => input.get(scenario, variant) !== undefined)
      for (const value of listOtherValues(input, scenario, owners.at(-1) ?? last)) {
        const edited = applyChange(scenario, () => input.set(scenario, owners, value))
        expect.soft(listFlaws(edited), `${input.id}=${value}`).toEqual([])
      }
    }
  },
)

/** Changes a random setting in a random variant. */
function editAtRandom(scenario: Scenario, step: number): Scenario {
  const pick = <T>(list: readonly T[], n: number): T =>
    list[Math.floor(list.length * uniform(SEED + step, scenario.title, 'edit', n))]
  const variant = pick([...scenario.variants.keys()], 0)
  const input = pick(settingsOf(scenario), 1)
  const value = input && pick(listOtherValues(input, scenario, variant), 2)
  return value === undefined ? scenario : applyChange(scenario, () => input.set(scenario, [variant], value))
}

test('names and phrases are true and tell the variants apart, also after a chain of edits', () => {
  for (const { id, scenario } of presets) {
    const unnamed = { ...scenario, variants: scenario.variants.map((variant) => ({ ...variant, name: ' ' })) }
    const chain = [applyChange(scenario, () => removeVariant(scenario, 0)), scenario]
    for (const step of [1, 2, 3]) chain.push(editAtRandom(chain.at(-1), step))
    expect
      .soft(
        [unnamed, editAtRandom(chain[0], 4), ...chain].flatMap((each) => listFlaws(each)),
        id,
      )
      .toEqual([])
  }
})

test('a name is dropped when it becomes false, even if the variant that it was compared with is gone', () => {
  const edits: Edit[] = [(scenario) => removeVariant(scenario, 1), acks(0, '0')]
  const edited = edits.reduce((scenario, edit) => applyChange(scenario, edit), presetOf('leader-crash').scenario)
  expect(variantNamesOf(edited)).toEqual(['Kafka 4.4'])
})
