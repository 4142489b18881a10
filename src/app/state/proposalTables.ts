// Runs the table of a piece of advice while that advice is shown: in What to set, in a review, and in a finding of the check.
// The tables take turns, so that the first one is soon complete, and the later ones reuse its runs of today's system.

import type { ProposalTable } from '../../analysis/answer/proposal.ts'
import type { AnswerVerdict } from '../../analysis/answer/types.ts'
import { memoize } from '../../base/core/memoize.ts'
import { performWith } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { runWhilePaused } from './pausedTrials.ts'
import { cancelRuns, orderRuns } from './pictureRuns.ts'
import type { StoredRun } from './state.ts'

type OnVerdict = (verdict: AnswerVerdict) => void

/** The complete ones, by the key of their comparison. */
const verdicts = new Map<string, AnswerVerdict>()
let lastTurn: Promise<unknown> = Promise.resolve()

const keyOf = memoize((comparison: Scenario): string => JSON.stringify(comparison))

/** Returns a proposal with its verdict, if its table is complete. */
export function withKnownVerdict<Proposal extends ProposalTable>(proposal: Proposal): Proposal {
  const verdict = proposal.comparison && verdicts.get(keyOf(proposal.comparison))
  return verdict ? { ...proposal, verdict } : proposal
}

/** Completes the table of a comparison. Rejects if a run fails or the signal is aborted. */
export function completeTable(comparison: Scenario, signal: AbortSignal, onVerdict?: OnVerdict): Promise<void> {
  async function takeTurn(): Promise<void> {
    signal.throwIfAborted()
    const key = keyOf(comparison)
    const verdict = verdicts.get(key) ?? (await runTable(comparison, signal, onVerdict))
    verdicts.set(key, verdict)
    onVerdict?.(verdict)
  }
  const turn = lastTurn.then(takeTurn, takeTurn)
  lastTurn = turn
  return turn
}

async function runTable(comparison: Scenario, signal: AbortSignal, onVerdict?: OnVerdict): Promise<AnswerVerdict> {
  const [run, { judgeProposal }] = await Promise.all([
    runAsInLab(comparison, signal),
    import('../../analysis/answer/compare.ts'),
  ])
  const experiment = judgeProposal(run, { onAnswer: (answer) => onVerdict?.(answer.verdicts[0]) })
  return performWith(experiment, (trials) => runWhilePaused(trials, signal))
}

function runAsInLab(scenario: Scenario, signal: AbortSignal): Promise<StoredRun> {
  return new Promise((resolve, reject) => {
    signal.addEventListener('abort', () => {
      cancelRuns(signal)
      reject(signal.reason)
    })
    orderRuns({
      picture: signal,
      requests: [{ scenario, isFollowed: true }],
      report: (result) => ('runs' in result ? resolve(result.runs[0]) : reject(new Error(result.error))),
    })
  })
}
