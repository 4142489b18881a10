// Advice, with as much of its table as a test reads. The whole table takes longer than all the rest of an analysis.

import { analyzeRun, withAdvice } from '../../src/analysis/advice/analyze.ts'
import { withVerdict } from '../../src/analysis/advice/tables.ts'
import { drawChoice } from '../../src/analysis/answer/drawChoice.ts'
import { formatVerdictText, listProposalLines } from '../../src/analysis/answer/words.ts'
import { reportOf } from '../../src/analysis/export/report.ts'
import { normalizeSpaces } from '../../src/analysis/export/transcript.ts'
import { perform, runScenario } from '../../src/analysis/results/runScenario.ts'
import { FULL_BUDGET } from '../../src/analysis/trials/budget.ts'
import { limits } from '../../src/base/scenario/limits.ts'
import { parse } from '../../src/entry/library/index.ts'

export const WITHOUT_TABLES = { ...FULL_BUDGET, skipsTables: true } as const

const analysisOf = (input) =>
  perform(analyzeRun(runScenario(parse(input), { eventLimit: limits.eventsHeadless }), drawChoice))

/** The report of the library's `analyze`, in which the advice has no gain and no cost. */
export const analyzeWithoutTables = (input) => reportOf(perform(withAdvice(analysisOf(input), WITHOUT_TABLES)))

/** What to set in the first variant. */
export const adviceFor = (input) => perform(withAdvice(analysisOf(input), WITHOUT_TABLES)).advice[0]

export const valuesOf = ({ settings }) => Object.fromEntries(settings.map(({ id, to }) => [id, to]))

const textsOf = (proposal, budget) =>
  listProposalLines(perform(withVerdict(proposal, budget)).verdict).map((line) =>
    normalizeSpaces(formatVerdictText(line)),
  )

/** The gain and the cost of a proposal in its whole table, and in the user's own situation alone. */
export const gainAndCostOf = (proposal) => textsOf(proposal, FULL_BUDGET)
export const ownGainOf = (proposal) => textsOf(proposal, { shareOfEvents: 0 })[0]
export const ownCostOf = (proposal) => textsOf(proposal, { shareOfEvents: 0 })[1]

/** The situations of the table that a piece of advice opens. */
export const tableOf = ({ comparison }) =>
  perform(analyzeRun(runScenario(comparison), drawChoice, { onComparison: () => false })).run.comparison.situations
