// Decides from a run whether a claim of a document is right.

import { differsFromPreset } from '../../base/scenario/findPreset.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { firstSupported } from '../results/explanations/presetAnswer.ts'
import type { Run } from '../results/run.ts'
import { presetOfClaim } from './claimScenario.ts'
import type { Claim, ClaimFinding, ClaimOutcome, KafkaDocument } from './document.ts'

export type ClaimJudgment = {
  readonly verdict: ClaimOutcome
  /** The verdict as a whole sentence. */
  readonly conclusion: string
  readonly reason: string
}

/** Returns what a run of the claim's preset says about the claim. Undefined if the run supports none of its findings. */
export function judge({ findings }: Claim, run: Run): ClaimJudgment | undefined {
  const finding = firstSupported(findings, run)
  if (!finding) return undefined
  return { verdict: finding.verdict, conclusion: conclusionOf(finding), reason: finding.text }
}

function conclusionOf(finding: ClaimFinding): string {
  switch (finding.verdict) {
    case 'holds':
      return 'This holds.'
    case 'does not hold':
      return 'This does not hold.'
    case 'shipped differently':
      return 'This holds for the proposal, but the released Kafka works differently.'
    case 'holds only if':
      return finding.conclusion
  }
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
