// A report as JSON (docs/cli.md). Sentences are plain text, and runs are links.

import { version } from '../../../analysis/export/version.ts'
import { toPlainText } from '../../../base/core/text/richText.ts'
import type { CheckResult } from '../check.ts'
import { nameOf } from '../names.ts'
import { writtenChangeOf } from '../rewrite/diff.ts'
import { type CheckedFile, type FormatOptions, runLink } from './format.ts'

function plainReport({ path, report }: CheckedFile, pageUrl: string): object {
  const { kafka, librdkafka, to, context, sections, fix, notes, failures, caveats } = report
  const plain = ({ sentence, withFix, scenario, ...rest }: Pick<CheckResult, 'sentence' | 'withFix' | 'scenario'>) => ({
    ...rest,
    sentence: toPlainText(sentence),
    withFix: withFix && toPlainText(withFix),
    link: scenario && runLink(scenario, pageUrl),
  })
  const plainSections = sections.map(({ section, headline, severity, findings, upgrade, remarks, ...rest }) => ({
    title: section.title,
    component: section.component,
    format: section.format,
    context: section.context,
    count: section.copies.length + 1,
    headline,
    severity,
    ...rest,
    findings: findings.map(
      ({
        problem,
        caveat,
        comparison,
        tableCost,
        doubt,
        parts,
        brokers,
        needsMoreBrokers,
        relatedKeys,
        ...finding
      }) => ({
        name: nameOf(finding.id),
        ...plain(finding),
        ...(finding.fix && {
          fix: { ...finding.fix, changes: finding.fix.changes.map((each) => writtenChangeOf(section, each)) },
        }),
        ...(finding.severity !== 'fine' && { problem }),
      }),
    ),
    upgrade: upgrade.map(plain),
    remarks: remarks?.map(({ says, scenario }) => ({ says, link: scenario && runLink(scenario, pageUrl) })),
  }))
  const review = report.review && {
    link: runLink(report.review.system, pageUrl),
    says: report.review.says,
    failing: report.review.failing,
  }
  return {
    version,
    file: path,
    kafka,
    librdkafka,
    to,
    context,
    sections: plainSections,
    fix,
    review,
    notes,
    failures,
    caveats,
  }
}

/** Several files give a list. */
export function toJson(files: readonly CheckedFile[], { pageUrl }: FormatOptions): string {
  const reports = files.map((file) => plainReport(file, pageUrl))
  return `${JSON.stringify(reports.length === 1 ? reports[0] : reports, undefined, 2)}\n`
}
