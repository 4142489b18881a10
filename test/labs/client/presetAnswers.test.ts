// Each preset's explanation is computed from its run, so it changes with the settings.

import { describe, expect, test } from 'vitest'
import { toPlainText } from '../../../src/core/text/richText.ts'
import { setSetting, updateFault } from '../../../src/scenario/edit/edit.ts'
import { allPresets } from '../../../src/scenario/findPreset.ts'
import type { Scenario } from '../../../src/scenario/scenario.ts'
import { answerOf } from '../../support/results.ts'
import { presetScenario, tracesOf } from '../../support/run.ts'

const presets = allPresets

const answer = (id: string, scenario: Scenario, headlines?: (number | undefined)[][]): string[] =>
  answerOf(id, scenario, tracesOf(scenario), headlines).map((richText) => toPlainText(richText))

/** A preset with one more setting in each variant. */
function changed(id: string, key: string, value: number): Scenario {
  const scenario = presetScenario(id)
  const variants = scenario.variants.map((variant) => ({
    ...variant,
    config: { producer: { ...variant.config.producer, [key]: value } },
  }))
  return { ...scenario, variants }
}

/** A scenario with one more controller setting in each variant. */
const setting = (scenario: Scenario, key: string, value: number): Scenario =>
  scenario.variants.reduce((all, _, variant) => setSetting(all, variant, key, value), scenario)

test.each(presets.map(({ id, scenario }) => [id, scenario] as const))('%s has an explanation', (id, scenario) => {
  const lines = answer(id, scenario)
  expect(lines.length).toBeGreaterThan(1)
  for (const line of lines) expect(line).toMatch(/^[^a-z].*\.$/u)
})

describe('explanations', () => {
  test.each<[string, (scenario: Scenario) => Scenario, string | undefined]>([
    [
      'a lost response exceeds the margin',
      (scenario) => scenario,
      'A fetch timeout of 1000 ms leaves a margin of 100 ms without faults. It is not enough with a lost Fetch response.',
    ],
    [
      'a lost response leaves a margin',
      (scenario) =>
        setting(
          setting(scenario, 'controller.quorum.fetch.timeout.ms', 2400),
          'controller.quorum.request.timeout.ms',
          1000,
        ),
      'A fetch timeout of 2400 ms leaves a margin of 1500 ms without faults. It leaves a margin of 500 ms with a lost Fetch response.',
    ],
    [
      'a leader that pauses',
      (scenario) => updateFault(scenario, 0, { kind: 'pause' }),
      'A fetch timeout of 1000 ms leaves a margin of 100 ms without faults. It is not enough with a paused node.',
    ],
    [
      'not enough where nothing is lost',
      (scenario) => setting(scenario, 'controller.quorum.fetch.timeout.ms', 900),
      undefined,
    ],
  ])('whether a quorum’s fetch timeout is enough: %s', (_, bend, says) => {
    const [first] = answer('thousand-at-200', bend(presetScenario('thousand-at-200')))
    if (says === undefined) expect(first).not.toMatch(/leaves a margin/)
    else expect(first).toBe(says)
  })

  test('the first preset has both results and their range over random seeds', () => {
    const lines = answer('two-dead-of-three', presetScenario('two-dead-of-three'), [
      [6, undefined, 131_107],
      [6, 6, 20_302],
    ])
    expect(lines[0]).toBe('Kafka 2.6: 131.1 s. Kafka 2.7: 20.3 s.')
    expect(lines[2]).toBe(
      'These are the results over 3 random seeds. Kafka 2.6: 6 ms to more than 150 s (1 of 3 runs has no result). Kafka 2.7: 6 ms to 20.3 s.',
    )
  })

  test('127 s per server holds only for 2.7 without a setup timeout', () => {
    const lines = answer('claim-127-times-m', presetScenario('claim-127-times-m'))
    expect(lines[0]).toMatch(/^The rule of thumb predicts 4 × 127 s = 508 s\./)
    expect(lines.filter((line) => line.includes('as long as predicted'))).toHaveLength(1)
    expect(lines.find((line) => line.includes('as long as predicted'))).toMatch(/^Kafka 2\.7, no setup timeout/)
  })

  test('the order and length of attempts if all servers are unreachable', () => {
    const [, shipped] = answer('all-dead', presetScenario('all-dead'))
    expect(shipped).toMatch(
      /^Kafka 2\.7: The client tries (broker \d for 10 s, ){3}(broker \d for 20 s, ){3}broker \d for 40 s\. It makes 4 more attempts\.$/,
    )
  })

  test('when an unreachable leader is detected', () => {
    expect(answer('dead-leader', presetScenario('dead-leader'))).toEqual([
      'Kafka 2.6: The kernel times out the attempt after 131 s.',
      'KIP-601 draft: The kernel times out the attempt after 131 s. The setup timeout of 10 s is never checked.',
      'Kafka 2.7: The client detects the setup timeout of 10 s after 30 s. Until then, its poll waits for request.timeout.ms.',
      'Kafka 3.9: The client detects the setup timeout of 10 s after 10 s.',
    ])
    expect(answer('dead-leader', changed('dead-leader', 'request.timeout.ms', 5_000))[2]).toBe(
      'Kafka 2.7: The client detects the setup timeout of 10 s after 10 s.',
    )
  })

  test('a healthy leader has no failure to detect', () => {
    const scenario = presetScenario('dead-leader')
    const healthy = { ...scenario, world: { ...scenario.world, faults: [] } }
    expect(answer('dead-leader', healthy)[3]).toBe('Kafka 3.9: The connection is ready after 4 ms.')
  })

  test('how late a setup timeout is detected', () => {
    expect(answer('tick', presetScenario('tick'))[1]).toContain('after 11 s, which is 1 s late')
    expect(answer('tick', changed('tick', 'reconnect.backoff.ms', 7_000))[0]).toContain('after 14 s, which is 4 s late')
  })

  test('an unknown preset has none', () => {
    expect(answer('nothing', presetScenario('tick'))).toEqual([])
  })
})
