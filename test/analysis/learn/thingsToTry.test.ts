// Runs every thing to try as the page does, and checks its claims.

import { expect, test } from 'vitest'
import { runsAlike, scenarioToTry } from '../../../src/analysis/learn/thingToTry.ts'
import { endsTooEarly } from '../../../src/analysis/results/notes/runLength.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { eventOf, isTrue, withValues } from '../../../src/analysis/results/values.ts'
import { configRejectionsOf } from '../../../src/base/scenario/configRejections.ts'
import { allPresets, basePresetOf } from '../../../src/base/scenario/findPreset.ts'
import { parse } from '../../../src/base/scenario/parse/parse.ts'
import { thingsToTry } from '../../support/labParts.ts'

const cases = allPresets().flatMap((preset) =>
  (thingsToTry[preset.id] ?? []).map((thing) => [preset.id, thing.action, preset, thing] as const),
)

test('each preset has 1 or 2 things to try', () => {
  expect(Object.keys(thingsToTry).sort()).toEqual(
    allPresets()
      .map(({ id }) => id)
      .sort(),
  )
  expect(new Set(Object.values(thingsToTry).map(({ length }) => length))).toEqual(new Set([1, 2]))
})

test.each(cases)('%s: %s', (id, action, preset, thing) => {
  const { outcome, moments, at, expected } = thing
  const scenario = scenarioToTry(preset, thing)
  expect(runsAlike(scenario, preset.scenario)).toBe(false)
  expect(basePresetOf(scenario)?.id).toBe(id)
  expect(parse(scenario)).toEqual({ scenario })
  expect(configRejectionsOf(scenario)).toEqual([])

  const source = { run: runScenario(scenario, { extend: true }), moments }
  expect(endsTooEarly(source.run), 'The run ends before its outcome is known. Add untilKnown.').toBe(false)
  expect(expected).not.toEqual([])
  expect(expected.filter((comparison) => !isTrue(comparison, source))).toEqual([])
  if (at !== undefined) expect(() => eventOf(at, source)).not.toThrow()

  expect(action).toMatch(/^[A-Z].*[^.]$/)
  expect(withValues(outcome, source)).toMatch(/^[^{}]+\.$/)
})
