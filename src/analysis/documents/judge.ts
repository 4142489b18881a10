// Decides from a run whether a claim of a document is right.

import { differsFromPreset } from '../../base/scenario/findPreset.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { firstSupported } from '../results/explanations/presetAnswer.ts'
import type { Run } from '../results/run.ts'
import { presetOfClaim } from './claimScenario.ts'
import type { Claim, ClaimOutcome, KafkaDocument } from './document.ts'

export type ClaimJudgment = { readonly verdict: ClaimOutcome; readonly reason: string }

/** `run` is a run of the claim's preset. Undefined if it supports none of the claim's findings. */
export function judge({ findings }: Claim, run: Run): ClaimJudgment | undefined {
  const finding = firstSupported(findings, run)
  return finding && { verdict: finding.verdict, reason: finding.text }
}

/**
 * Whether a claim can be judged in an edited scenario. Findings name releases and faults in words, and their conditions
 * allow only for the latency and the preset's own inputs. So nothing else may differ from the preset.
 */
export function canJudge(entry: KafkaDocument, claim: Claim, edited: Scenario): boolean {
  const { scenario: original, inputs } = presetOfClaim(entry, claim)
  if (edited.variants.length !== original.variants.length) return false
  const free = [...inputs, 'latency'].filter(
    (id) => ![entry, claim].some(({ fixedInputs }) => fixedInputs?.includes(id)),
  )
  const reset = (scenario: Scenario, id: string): Scenario => {
    const values = original.variants.map((_, variant) => inputOf(original, id)?.get(original, variant))
    const variants = values.flatMap((value, variant) => (value === undefined ? [] : variant))
    return inputOf(scenario, id)?.set(scenario, variants, values[variants[0]]) ?? scenario
  }
  return !differsFromPreset(free.reduce(reset, original), free.reduce(reset, edited))
}
