// A review as plain data, for JSON and the library.

import { changeReportOf, tableReportOf } from '../../../analysis/export/changeReport.ts'
import { measureReportsOf } from '../../../analysis/export/report.ts'
import { normalizeSpaces } from '../../../analysis/export/transcript.ts'
import { version } from '../../../analysis/export/version.ts'
import { asksForEnd, formatRequirement } from '../../../analysis/trials/requirement.ts'
import { toPlainText } from '../../../base/core/text/richText.ts'
import { encode } from '../../../base/scenario/link/link.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { assumedSizesOf } from '../assumedSizes.ts'
import { describeDetail, failureScenarioOf } from '../failureCases.ts'
import { describeRemedy } from '../findings.ts'
import { headlineOf } from '../headline/headline.ts'
import { sharedSystemOf } from '../sharedDraft.ts'
import type { Changes, FailureResult, Review, ShownFinding, VariantReview } from '../types.ts'
import { describeUncounted } from '../uncounted.ts'
import { describeTests, statusOfFailures, statusOfReview } from '../words.ts'
import type { FailureReport, ReviewedVariant, ReviewFinding, ReviewReport } from './reportTypes.ts'

/** The review must be complete. */
export function reviewReportOf(review: Review, notes: readonly string[] = []): ReviewReport {
  const variants = review.variants.map(variantReportOf)
  const { name: _, kafka: __, status: ___, ...first } = variants[0]
  const assumedSizes = assumedSizesOf(review.system).map(({ text }) => normalizeSpaces(text))
  const limits = review.requirements.filter((requirement) => !asksForEnd(requirement))
  return {
    version,
    link: `#${encode(sharedSystemOf(review))}`,
    headline: normalizeSpaces(toPlainText(headlineOf(review))),
    status: statusOfReview(review),
    ...(assumedSizes.length > 0 && { assumedSizes }),
    requirements: limits.map(formatRequirement).map(normalizeSpaces),
    mustEnd: review.requirements.filter(asksForEnd).map(({ id }) => id),
    ...first,
    tested: normalizeSpaces(describeTests(review).join(' ')),
    notes,
    variants,
  }
}

function variantReportOf(variant: VariantReview): ReviewedVariant {
  const { name, system, rejection, failures, changes, assumed, method, leftOut } = variant
  const [status, changedResults] = [statusOfFailures(failures), changes?.failures ?? failures]
  return {
    name,
    kafka: system.variants[0].kafka,
    status,
    holds: status === 'holds',
    ...(rejection !== undefined && { rejection }),
    failures: failures.map((failure) => failureReportOf(system, failure)),
    findings: variant.findings.map((finding) => findingReportOf(finding, changes)),
    changes: changes ? changeReportsOf(changes) : [],
    ...(changes?.isOwn && { isOwnProposal: true }),
    ...(changes?.rejection !== undefined && { proposalProblem: normalizeSpaces(changes.rejection) }),
    holdsWithChanges: statusOfFailures(changedResults) === 'holds',
    failuresWithChanges: changedResults.map((failure) => failureReportOf(changes?.system ?? system, failure)),
    unmet: (changes?.unmet ?? []).map(({ failure, requirement, sentences }) => ({
      failure,
      requirement: normalizeSpaces(requirement),
      text: normalizeSpaces(sentences.join(' ')),
    })),
    recommended: changes?.recommended ?? [],
    assumed: [...assumed, ...method].map(normalizeSpaces),
    notSimulated: leftOut.map(normalizeSpaces),
  }
}

/** The table is about all changes, so only the first has it. */
function changeReportsOf(changes: Changes): ReviewedVariant['changes'] {
  const [first, ...others] = changes.advice.map((advice) => {
    const note = [advice.warning, advice.note].filter(Boolean).join(' ')
    return changeReportOf({ ...advice, note }, advice.reason)
  })
  return first ? [{ ...first, ...tableReportOf(changes) }, ...others] : []
}

function findingReportOf(finding: ShownFinding, changes: Changes | undefined): ReviewFinding {
  const { id, severity, problem, text, fate, scenario } = finding
  const remedy = describeRemedy(finding, changes)
  return {
    id,
    severity,
    problem: normalizeSpaces(problem),
    text: normalizeSpaces(text),
    isFixedByChanges: fate === 'fixed',
    isCausedByChanges: fate === 'new',
    ...(remedy && { fix: normalizeSpaces(remedy) }),
    ...(scenario && { link: `#${encode(scenario)}` }),
  }
}

function failureReportOf(system: Scenario, result: FailureResult): FailureReport {
  const { failure, status = 'not tested', scenario, nearMiss, decidedBy, uncounted } = result
  const readings = Object.entries(result.outcomes).map(([id, outcome]) => [id, outcome?.reading])
  return {
    id: failure.id,
    title: normalizeSpaces(failure.title),
    detail: normalizeSpaces(describeDetail(result)),
    holds: status === 'holds',
    status,
    measures: measureReportsOf(scenario, Object.fromEntries(readings)),
    link: `#${encode({ ...failureScenarioOf(system, failure), requirements: scenario.requirements ?? [] })}`,
    worst: `#${encode(scenario)}`,
    runs: result.runs,
    problems: result.problems.map(normalizeSpaces),
    caveats: result.caveats.map(normalizeSpaces),
    ...(uncounted && { notCounted: normalizeSpaces(describeUncounted(uncounted)) }),
    ...(nearMiss && { nearMisses: [{ key: nearMiss.key, margin: nearMiss.margin, measure: nearMiss.measure }] }),
    ...(decidedBy && { decidedBy: normalizeSpaces(toPlainText(decidedBy)) }),
  }
}
