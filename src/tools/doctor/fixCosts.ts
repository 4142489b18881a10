// Adds the cost of each simulated fix to a report. It is the Cost of the table that compares the file with its fix. Those
// tables take longer than the checks, so they come last, and the page runs one only while its finding is open.

import { withVerdict } from '../../analysis/advice/tables.ts'
import type { ProposalTable } from '../../analysis/answer/proposal.ts'
import { formatProposalLine, listCostLines } from '../../analysis/answer/words.ts'
import type { CaseBudget } from '../../analysis/trials/budget.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import type { Report, ReportedFinding, SectionReport } from './report.ts'

export function* withFixCosts(report: Report, budget: CaseBudget): Experiment<Report> {
  const sections: SectionReport[] = []
  for (const section of report.sections) {
    const findings: ReportedFinding[] = []
    for (const finding of section.findings) findings.push(finding.fix ? yield* withCost(finding, budget) : finding)
    sections.push({ ...section, findings })
  }
  return { ...report, sections }
}

function* withCost(finding: ReportedFinding, budget: CaseBudget): Experiment<ReportedFinding> {
  const { verdict } = yield* withVerdict<ProposalTable>({ comparison: finding.comparison }, budget)
  const lines = verdict ? listCostLines(verdict) : []
  if (lines.length === 0) return finding
  const tableCost = lines.map((line) => `${formatProposalLine(line)}.`).join(' ')
  return { ...finding, tableCost, withFix: [...(finding.withFix ?? []), ` ${tableCost}`] }
}
