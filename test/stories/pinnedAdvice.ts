// A story pins its advice in lines such as `set       request.timeout.ms=10000: helps outage`. The search for advice takes
// most of an analysis, so a story only verifies those lines. To add advice to a story, write such a line into its file.

import { existsSync, readFileSync } from 'node:fs'
import { expect } from 'vitest'
import { judgeOption, runToday } from '../../src/analysis/advice/problems/today.ts'
import { keyInForce } from '../../src/analysis/causes/changes.ts'
import { perform } from '../../src/analysis/results/runScenario.ts'
import { inputsOf, releaseInput } from '../../src/base/scenario/inputs/inputs.ts'
import { withOnlyVariant } from '../../src/base/scenario/variantWorld.ts'

const ADVICE_LINE = /^set +(.+): helps (\w+)$/gm

/** Checks that each pinned change improves its measure, and returns the lines by variant. */
export function verifyPinnedAdvice(run, file: URL): string[][] {
  const [, ...sections] = (existsSync(file) ? readFileSync(file, 'utf8') : '').split(/^== variant /m)
  return run.traces.map((_, variant) => {
    const lines = [...(sections[variant] ?? '').matchAll(ADVICE_LINE)]
    if (lines.length === 0) return []
    const scenario = withOnlyVariant(run.scenario, variant)
    const { sometimes } = run.analysis.answers[variant]
    const example = sometimes?.isShown ? undefined : sometimes?.example
    const today = perform(runToday(run.model, scenario, example))
    return lines.map(([line, settings, measure]) => {
      const judged = perform(judgeOption(today, { scenario: withSettings(scenario, settings) }, [measure]))
      const [was, is] = judged.find(({ id }) => id === measure).cells
      // A rare problem gets no mark, so it counts too if the change removes it.
      const isGone = was.distribution.harmed.length > 0 && is.distribution.harmed.length === 0
      expect(is.mark === 'better' || isGone, `${line}: ${was.text.figure} → ${is.text.figure}`).toBe(true)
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
