// Adds the written texts of the changed settings to a complete answer. They fill in where the runs have found nothing, so
// that "no difference" never reads as approval.

import type { VariantPair } from '../../base/scenario/inputs/variantDifferences.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import { changesBetween } from '../results/comparison/changes.ts'
import { nameKey } from '../results/comparison/proposal.ts'
import { type StatedEffects, type StatedSide, statedEffectsOf } from '../results/stated/effects.ts'
import type { Answer, AnswerSide, AnswerVerdict } from './types.ts'

type SettingEffects = StatedEffects & { readonly key: string }

/** `scenario` has the variants of the answer's columns. */
export function withStatedTexts(scenario: Scenario, answer: Answer): Answer {
  const [today, ...options] = answer.columns.map(({ variant }) => variant)
  const effectsByOption = options.map((option) => listStatedEffects(scenario, [today, option]))
  function fillVerdict(verdict: AnswerVerdict): AnswerVerdict {
    const { column, gain, cost } = verdict
    if (!gain || !cost) return verdict
    const effects = effectsByOption[column - 1]
    return {
      ...verdict,
      gain: fillSide(
        gain,
        effects.map((each) => each.gain),
      ),
      cost: fillSide(
        cost,
        effects.map((each) => each.cost),
      ),
    }
  }
  return { ...answer, verdicts: answer.verdicts.map(fillVerdict), settings: joinTexts(effectsByOption.flat()) }
}

/** Returns the written cost of each setting that the second variant of a pair changes. */
export const listStatedCosts = (scenario: Scenario, pair: VariantPair): string[] => [
  ...new Set(listStatedEffects(scenario, pair).map(({ cost }) => cost.text)),
]

function fillSide(side: AnswerSide, candidates: readonly StatedSide[]): AnswerSide {
  // The runs have already looked for a side that is simulated, and have not found it.
  const stated = candidates.find(({ isSimulated }) => !isSimulated) ?? candidates.at(0)
  if (side.kind !== 'none' || !stated) return side
  return { kind: 'stated', text: stated.text, isSimulated: stated.isSimulated }
}

/** Each setting has one text, with the gain and the cost of each way in which an option changes it. */
function joinTexts(effects: readonly SettingEffects[]): Answer['settings'] {
  const sentencesByKey = new Map<string, Set<string>>()
  for (const { key, help, moveName, gain, cost, conditions } of effects) {
    const sides = `What ${moveName} gains: ${gain.text} What it costs: ${cost.text}`
    sentencesByKey.set(key, new Set([...(sentencesByKey.get(key) ?? []), help, sides, ...conditions]))
  }
  return [...sentencesByKey].map(([key, sentences]) => ({ key, text: [...sentences].join(' ') }))
}

/** Returns the written effects of each setting that the second variant of a pair changes. */
function listStatedEffects(scenario: Scenario, pair: VariantPair): SettingEffects[] {
  const changed = withOnlyVariant(scenario, pair[1])
  const stated: SettingEffects[] = []
  for (const change of changesBetween(scenario, pair)) {
    if (change.kind !== 'input') continue
    const { id, input } = change
    const [from, to] = pair.map((variant) => input.get(scenario, variant))
    const effects =
      from === undefined || to === undefined ? undefined : statedEffectsOf(changed, { id, input, from, to })
    if (effects) stated.push({ ...effects, key: input.keyIn ? nameKey(scenario, pair[1], input) : input.label })
  }
  return stated
}
