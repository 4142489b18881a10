// Runs the tables of advice for the command and the library. The page runs each when it is shown (app/state/proposalTables.ts).

import type { Experiment } from '../../base/runs/trial.ts'
import { limits } from '../../base/scenario/limits.ts'
import { judgeProposal } from '../answer/compare.ts'
import type { ProposalTable } from '../answer/proposal.ts'
import { runScenario } from '../results/runScenario.ts'
import type { CaseBudget } from '../trials/budget.ts'

/** Returns a proposal with the gain and the cost of its comparison. */
export function* withVerdict<Proposal extends ProposalTable>(
  proposal: Proposal,
  budget?: CaseBudget,
): Experiment<Proposal> {
  if (!proposal.comparison || budget?.skipsTables) return proposal
  const run = runScenario(proposal.comparison, { eventLimit: limits.eventsHeadless })
  return { ...proposal, verdict: yield* judgeProposal(run, { budget }) }
}
