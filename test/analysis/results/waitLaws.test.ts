// The parts of a wait in a report, compared with further runs.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { namedPartsOf } from '../../../src/analysis/results/waits/measuredParts.ts'
import { describeWait, waitSummaryOf } from '../../../src/analysis/results/waits/waitSummary.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { configRejectionsOf } from '../../../src/base/scenario/configRejections.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { fromLink, parse, run } from '../../../src/entry/library/index.ts'
import { conditionalLaws } from '../../support/conditionalLaws.ts'
import { brokenPartLaws } from '../../support/partLaws.ts'
import { runOf } from '../../support/run.ts'
import { sampled } from '../../support/sample.ts'
import { expectTimerLaws } from '../../support/timerLaws.ts'
import foundByLaws from './waitCases/found-by-laws.json'

const waitCase = (name) => parse(JSON.parse(readFileSync(new URL(`waitCases/${name}.json`, import.meta.url), 'utf8')))

const minimums = { sum: 30, 'whole timeout': 5, setting: 15 }

conditionalLaws('the parts add up, and their settings move the wait', { cases: 100, minimums }, (scenario, applies) => {
  for (const [variant, { measures }] of run(scenario).variants.entries())
    checkParts(scenario, variant, measures, applies)
})

/**
 * A librdkafka consumer stops reading one session timeout after it loses its coordinator, and the next coordinator waits
 * one more for it. The setting then moves both ends of the wait alike, so only the part can follow it.
 */
const startsWithSameTimeout = ({ world, variants }, variant, part) =>
  part.input === 'session.timeout.ms' &&
  variants[variant].clients?.consumers === 'librdkafka' &&
  world.faults.some(({ kind }) => kind === 'move coordinator')

function checkParts(scenario, variant, measures, applies) {
  for (const [id, { value, parts, atLeast }] of Object.entries(measures)) {
    if (!parts) continue
    applies('sum')
    expect(
      parts.reduce((sum, { ms }) => sum + ms, 0),
      id,
    ).toBe(value)
    for (const part of parts.filter(({ ms, input }) => ms >= 1000 && input && !atLeast)) {
      const input = inputOf(scenario, part.input)
      if (/^(?!until|in ).*(?<!setup) timeout$/.test(part.label)) {
        applies('whole timeout')
        expect(part.ms, `a whole ${part.label}`).toBeGreaterThanOrEqual(0.95 * input.get(scenario, variant))
      }
      if (startsWithSameTimeout(scenario, variant, part)) {
        const longer = input.set(scenario, [variant], input.get(scenario, variant) + 1000)
        const sameParts = run(longer).variants[variant].measures[id].parts.filter((each) => each.input === part.input)
        if (sameParts.some(({ ms }) => ms === part.ms + 1000)) continue
      }
      // The factors are odd, so that a periodic timer does not end at the same instant by accident.
      const moves = [2.3, 0.43, 0.71, 1.37]
        .map((factor) => input.set(scenario, [variant], Math.round(factor * input.get(scenario, variant))))
        .filter((changed) => configRejectionsOf(changed).length === 0)
        .some((changed) => Math.abs((runOf(changed).readings[variant][id]?.value ?? 0) - value) >= 0.05 * part.ms)
      applies('setting')
      expect(moves, `${id}: ${part.input}`).toBe(true)
    }
  }
}

test.each(sampled(Object.entries(foundByLaws)))('the laws hold if %s', (_, link) => {
  const scenario = fromLink(link)
  for (const [variant, { measures }] of run(scenario).variants.entries())
    checkParts(scenario, variant, measures, () => {})
  expect(brokenPartLaws(scenario)).toEqual([])
  expectTimerLaws(scenario)
})

test.each([
  ['stalled-handshake', 'metadata', '45 s until the fault ends + 5.3 s until the setup timeout'],
  ['stalled-handshake', 'blocked', '45 s until the fault ends + 5.3 s until the setup timeout'],
  ['pod-moves', 'leader', '25 s until the fault ends + 96 s between attempts'],
  ['late-brokers', 'metadata', '45 s until the fault ends + 15 s reconnect backoff'],
  ['health-check', 'blocked', '5 s for a connection to get metadata; the limit is 5 s'],
  ['crash-then-close', 'unread', '1 s for the next read + 20 s rebalance timeout'],
  ['long-batch', 'unread', '70 s for a batch'],
  ['power-loss', 'readGap', '30 s consumer request timeout'],
  ['position-broker-down', 'blocked', '60 s for an available broker; the limit is 60 s'],
])('%s: %s waits %s', (name, id, text) => {
  const scenario = waitCase(name)
  expect(toPlainText(describeWait(waitSummaryOf(runOf(scenario), 0, id)))).toBe(text)
})

test.each([
  [0, 'in 2 kernel timeouts'],
  [1, 'in 2 setup timeouts'],
])('on the first screen, the largest part of variant %i is "%s"', (variant, label) => {
  const { scenario } = allPresets().find((each) => each.link === 'offline')
  const parts = namedPartsOf(runOf(scenario), variant, 'metadata')
  expect(parts.sort((a, b) => b.ms - a.ms)[0].label).toBe(label)
})

test('a backoff that has stopped growing names its maximum', () =>
  expect(namedPartsOf(runOf(waitCase('late-brokers')), 0, 'metadata')[1].input).toBe('reconnect.backoff.max.ms'))

test('a repeated SYN is no kernel timeout', () => {
  const scenario = fromLink('#c1.silent.1')
  const faults = scenario.world.faults.map((fault, n) => (n === 1 ? { ...fault, until: 3600 } : fault))
  const summary = waitSummaryOf(runOf({ ...scenario, world: { ...scenario.world, faults } }), 1, 'metadata')
  expect(toPlainText(describeWait(summary))).toBe('4 s until the kernel tries again')
})
