// A story pins its advice in lines such as `set       request.timeout.ms=10000: helps outage`. The search for advice takes
// most of an analysis, so a story only verifies those lines. To add advice to a story, write such a line into its file.

import { existsSync, readFileSync } from 'node:fs'
import { expect } from 'vitest'
import { COMPARED_CASES } from '../../src/analysis/advice/problems/confirm.ts'
import { keyInForce } from '../../src/analysis/causes/changes.ts'
import { perform } from '../../src/analysis/results/runScenario.ts'
import { Baseline } from '../../src/analysis/trials/compare.ts'
import { inputsOf, releaseInput } from '../../src/base/scenario/inputs/inputs.ts'
import { withOnlyVariant } from '../../src/base/scenario/variantWorld.ts'

const ADVICE_LINE = /^set +(.+): helps (\w+)$/gm
const CASES_FOR_RARE_PROBLEM = 36

/** Checks that each pinned change improves its measure, and returns the lines by variant. */
export function verifyPinnedAdvice(run, file: URL): string[][] {
  const [, ...sections] = (existsSync(file) ? readFileSync(file, 'utf8') : '').split(/^== variant /m)
  return run.traces.map((_, variant) => {
    const lines = [...(sections[variant] ?? '').matchAll(ADVICE_LINE)]
    if (lines.length === 0) return []
    const scenario = withOnlyVariant(run.scenario, variant)
    const { sometimes } = run.analysis.answers[variant]
    const example = sometimes?.isShown ? undefined : sometimes?.example
    const baseline = perform(
      Baseline.of(run.model, scenario, example ? CASES_FOR_RARE_PROBLEM : COMPARED_CASES, example),
    )
    return lines.map(([line, settings, measure]) => {
      const moves = perform(baseline.compare(withSettings(scenario, settings)))
      expect(
        moves.filter(({ isWorse }) => !isWorse).map(({ id }) => id),
        line,
      ).toContain(measure)
      return line
    })
  })
}

/** `settings` is a text such as `kafka=2.7 request.timeout.ms=10000`. */
function withSettings(scenario, settings: string) {
  return settings.split(/ (?=[\w.]+=)/).reduce((before, setting) => {
    const [id, text] = setting.split('=')
    const input = [releaseInput, ...inputsOf(before)].find((each) => each.id === id || keyInForce(before, each) === id)
    const isNumber = typeof input.get(before, 0) !== 'string' && /^-?\d+$/.test(text)
    const value = { true: true, false: false }[text] ?? (isNumber ? Number(text) : text)
    return input.set(before, [0], value)
  }, scenario)
}
