// The gain and the cost of a piece of advice. A click on either opens the table that it is a line of.

import { useEffect, useState } from 'react'
import type { ProposalTable } from '../../analysis/answer/proposal.ts'
import type { AnswerVerdict } from '../../analysis/answer/types.ts'
import { listProposalLines } from '../../analysis/answer/words.ts'
import { errorMessage } from '../../base/core/errorMessage.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { completeTable, withKnownVerdict } from '../state/proposalTables.ts'
import { VerdictLineView } from './VerdictLineView.tsx'

type Props = {
  readonly proposal: ProposalTable
  /** While it is folded away, its table does not run. */
  readonly isShown?: boolean
  /** For a caller that shows the gain in a run of its own. */
  readonly hasOnlyCost?: boolean
  onOpen(comparison: Scenario): void
}

export function ProposalVerdict({ proposal, isShown = true, hasOnlyCost = false, onOpen }: Props) {
  const verdict = useVerdict(proposal, isShown)
  const { comparison } = proposal
  const lines = listProposalLines(verdict).filter(({ label }) => !hasOnlyCost || label !== 'Gain')
  const action = comparison && { title: 'Open the table of this change', run: () => onOpen(comparison) }
  return (
    <p className="verdicts of-advice">
      {lines.map((line) => (
        <VerdictLineView key={line.label} line={line} action={action} />
      ))}
    </p>
  )
}

/** Returns the verdict of a proposal as far as it is known. Its table runs only while `isWanted`. */
function useVerdict(proposal: ProposalTable, isWanted: boolean): AnswerVerdict | undefined {
  const { comparison, verdict } = withKnownVerdict(proposal)
  const [latest, setLatest] = useState<ProposalTable>()
  const mustRun = isWanted && verdict === undefined
  useEffect(() => {
    if (!comparison || !mustRun) return undefined
    const controller = new AbortController()
    const { signal } = controller
    function show(known: AnswerVerdict): void {
      if (!signal.aborted) setLatest({ comparison, verdict: known })
    }
    completeTable(comparison, signal, show).catch((error: unknown) =>
      show({ column: 1, doubt: `The runs have failed: ${errorMessage(error)}` }),
    )
    return () => controller.abort()
  }, [comparison, mustRun])
  return verdict ?? (latest?.comparison === comparison ? latest?.verdict : undefined)
}
