// The law that a sentence about a result names only settings that the variant's release and clients have.

import { expect, test } from 'vitest'
import { uniform } from '../../../src/base/core/random.ts'
import { releaseById } from '../../../src/base/kafka/releases.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { listMissingSettings } from '../../support/namedSettings.ts'
import { ordinaryCases } from '../../support/ordinaryScenarios.ts'
import { SEED } from '../../support/propertySeed.ts'
import { resultSentencesOf, withEachReleaseAndClient } from '../../support/resultSentences.ts'
import { analyzed } from '../../support/results.ts'
import { runOf } from '../../support/run.ts'
import { isSampled, sampledRuns, sampledSlowInputs } from '../../support/sample.ts'

/** The share of the releases and clients that a scenario runs with, beside the oldest release and the drafts. */
const TESTED_SHARE = 0.1

/** These tell nobody to change a setting. They say that it is absent or what an upgrade brings, or they name a fault. */
const EXEMPT =
  /does not have|^From Kafka|^The upgrade also changes|^The new release ignores|does not match the security\.protocol/

function chooseVariants(name: string, scenario: Scenario): Scenario[] {
  return withEachReleaseAndClient(scenario).filter(
    ({ variants: [{ kafka }] }, n) =>
      n === 0 || releaseById(kafka)?.draft || uniform(SEED, 'named settings', name, n) < TESTED_SHARE,
  )
}

function expectOnlyExistingSettings(scenario: Scenario, texts: readonly string[]): void {
  const sentences = texts.flatMap((text) => text.split(/(?<=\.) (?=[A-Z])/))
  const wrong = sentences.filter((text) => !EXEMPT.test(text) && listMissingSettings(scenario, text).length > 0)
  expect(wrong, JSON.stringify(scenario.variants[0])).toEqual([])
}

const presets = allPresets()
const toCase = ({ id, scenario }): [string, Scenario] => [id, scenario]

test.each([...sampledSlowInputs(presets).map(toCase), ...ordinaryCases(sampledRuns(30))])(
  'the explanations of %s',
  (name, scenario) => {
    for (const each of chooseVariants(name, scenario)) expectOnlyExistingSettings(each, resultSentencesOf(runOf(each)))
  },
)

// An analysis takes hundreds of runs. So each scenario gets only one release and client, and a sample has only short runs.
const analyzedCases = isSampled
  ? presets.filter(({ id }) => ['three-addresses', 'duplicates', 'leader-crash'].includes(id)).map(toCase)
  : [...presets.map(toCase), ...ordinaryCases(20)]

test.each(analyzedCases)('the causes and the advice of %s', (name, scenario) => {
  const variants = chooseVariants(name, scenario)
  const chosen = variants[Math.floor(uniform(SEED, 'analyzed variant', name, 0) * variants.length)]
  expect(chosen, 'a release or client that can run this scenario').toBeDefined()
  const run = analyzed(runOf(chosen))
  expectOnlyExistingSettings(chosen, resultSentencesOf(run))
  // Advice can include an upgrade, and then sets what the new release has.
  for (const { apply, applied, note = '' } of run.advice[0]) {
    const texts = [...applied.flatMap(({ lines }) => lines), note]
    expectOnlyExistingSettings(apply(chosen, 0), texts)
  }
})
