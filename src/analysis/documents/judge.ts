// Decides from a run whether a claim of a document is right.

import { firstSupported } from '../results/answer.ts'
import type { Run } from '../results/run.ts'
import type { Claim, Verdict } from './document.ts'

export type Judgment = { readonly verdict: Verdict; readonly reason: string }

/** `run` is a run of the claim's preset. Undefined if it supports none of the claim's findings. */
export function judge({ findings }: Claim, run: Run): Judgment | undefined {
  const finding = firstSupported(findings, run)
  return finding && { verdict: finding.verdict, reason: finding.text }
}
