// The most common requirements as inputs: how long writes and reads may stop. All others are one phrase.

import { parseRequirement } from '../../analysis/trials/parseRequirement.ts'
import { formatAmount } from '../../analysis/trials/requirement.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { setQuestion } from '../../base/scenario/edit/edit.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { limits } from '../../base/scenario/limits.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { labReviewOf } from './failures.ts'
import { describeRequirement } from './words.ts'

/** `lead` is the words before its value in a sentence. */
type WaitLimit = Input & { readonly lead: string }

function limitIn(text: string, id: string, scenario: Scenario): number | undefined {
  const parsed = parseRequirement(text, scenario, '')
  const isLimit = 'value' in parsed && parsed.value.id === id && parsed.value.operator === '<=' && !parsed.value.faults
  return isLimit ? parsed.value.limit : undefined
}

/** The requirements that no input of `waitLimitsOf` shows. One with a mistake is as it was typed. */
export function describeOtherRequirements(system: Scenario): string {
  const { waits, usualRequirements, describeUsualRequirements } = labReviewOf(system)
  const all = system.requirements ?? usualRequirements
  const shown = waits.map((id) => all.findIndex((text) => limitIn(text, id, system) !== undefined))
  const describe = (text: string): string => {
    const parsed = parseRequirement(text, system, '')
    return 'value' in parsed ? describeRequirement(parsed.value) : `“${text}”`
  }
  const others = all.filter((_, n) => !shown.includes(n)).map(describe)
  const usual = usualRequirements.map(describe)
  const phrases = usual.every((each) => others.includes(each))
    ? [describeUsualRequirements(system), ...others.filter((each) => !usual.includes(each))]
    : others
  return formatList(phrases) || 'only the following limits'
}

/** Each sets or removes the requirement `ID <= LIMIT` for all failures. The other requirements stay as they are. */
export function waitLimitsOf(system: Scenario): WaitLimit[] {
  const { waits, waitLeads, usualRequirements } = labReviewOf(system)
  return waits.map((id): WaitLimit => {
    const measure = labOf(system).measures[id]
    const label = `${measure.column} for at most`
    return {
      id: `limit.${id}`,
      label,
      lead: waitLeads[id],
      help: `${measure.label}. The system misses this requirement if the time is longer in any run.`,
      isShared: true,
      whenEmpty: 'any time',
      bounds: { name: `The limit for “${measure.column}”`, unit: 'ms', min: 1, max: limits.untilMs },
      isInSeconds: true,
      range: [1000, 120_000],
      path: () => `limit.${id}`,
      get: (scenario) =>
        scenario.requirements?.map((text) => limitIn(text, id, scenario)).find((limit) => limit !== undefined),
      set(scenario, _, value) {
        const others = (scenario.requirements ?? usualRequirements).filter(
          (text) => limitIn(text, id, scenario) === undefined,
        )
        const own = value === undefined ? [] : [`${id} <= ${formatAmount(measure, Number(value))}`]
        return setQuestion(scenario, { requirements: [...others, ...own].slice(0, limits.requirements) })
      },
    }
  })
}
