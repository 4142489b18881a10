// A report as SARIF 2.1.0, which code review tools show next to the lines of the file.

import type { Log, ReportingDescriptor, Result } from 'sarif'
import { version } from '../../../analysis/export/version.ts'
import { toPlainText } from '../../../base/core/text/richText.ts'
import { withCondition } from '../certainty.ts'
import type { CheckTexts, FindingSeverity } from '../check.ts'
import { nameOf } from '../names.ts'
import type { Report, ReportedFinding } from '../report.ts'
import { unknownKeyTexts } from '../unknownKeys.ts'
import { type CheckedFile, type FormatOptions, runLink } from './format.ts'

type Problem = Omit<ReportedFinding, 'keys' | 'problem'>

const levels: { readonly [severity in FindingSeverity]: Result.level } = {
  broken: 'error',
  risky: 'warning',
  notable: 'note',
  fine: 'none',
}

type RuleTexts = Omit<CheckTexts, 'problem'>

export const upgradeTexts: RuleTexts = {
  id: 'upgrade',
  title: 'Upgrade',
  rule: 'Defaults, ranges, validation and behavior differ between releases.',
  source: 'Recordings of Kafka’s releases',
}

const inputTexts: RuleTexts = {
  id: 'input',
  title: 'Notes on the file',
  rule: 'A line that is not understood, or that a later line overrides, is not checked.',
  source: 'The format of the file',
}

function problemsOf({ sections, notes }: Report): readonly Problem[] {
  const found = sections.flatMap(({ section, findings, upgrade }) =>
    [...findings, ...upgrade.map((change) => ({ ...upgradeTexts, ...change }))]
      .filter(({ severity }) => severity !== 'fine')
      // A finding about a default has no line of its own.
      .map((problem) => ({
        line: section.entries.at(0)?.line ?? 1,
        ...problem,
        sentence: [withCondition(section, toPlainText(problem.sentence))],
      })),
  )
  const unread = notes.map(
    ({ line, says }): Problem => ({ ...inputTexts, severity: 'notable', line, sentence: [says] }),
  )
  return [...found, ...unread]
}

const ruleOf = ({ id, title, rule, source }: RuleTexts): ReportingDescriptor => ({
  id,
  name: nameOf(id),
  // The findings of this rule have their key in the title.
  shortDescription: { text: id === unknownKeyTexts.id ? unknownKeyTexts.title : title },
  fullDescription: { text: rule },
  help: { text: `${rule} Source: ${source}` },
})

/** A single brace starts a placeholder (SARIF 2.1.0, section 3.11.5). */
const messageOf = (text: string): { text: string } => ({ text: text.replace(/[{}]/g, '$&$&') })

/** The paths of the files must be relative to the root of their repository. */
export function toSarif(files: readonly CheckedFile[], { pageUrl }: FormatOptions): string {
  const problems = files.flatMap(({ path, report }) => problemsOf(report).map((problem) => ({ ...problem, path })))
  const failures = files.flatMap(({ path, report }) =>
    report.failures.map((text) => (files.length > 1 ? `${path}: ${text}` : text)),
  )
  const results = problems.map(({ id, severity, sentence, diff, scenario, line = 1, path }): Result => {
    const uri = path.split('/').map(encodeURIComponent).join('/')
    const parts = [toPlainText(sentence), diff && `Fix:\n${diff}`, scenario && `Run: ${runLink(scenario, pageUrl)}`]
    return {
      ruleId: id,
      level: levels[severity],
      message: messageOf(parts.filter(Boolean).join('\n')),
      locations: [{ physicalLocation: { artifactLocation: { uri }, region: { startLine: line } } }],
    }
  })
  const rules = [...new Map(problems.map((problem) => [problem.id, ruleOf(problem)])).values()]
  const invocation = {
    executionSuccessful: failures.length === 0,
    toolExecutionNotifications: [...failures, ...new Set(files.flatMap(({ report }) => report.caveats ?? []))].map(
      (text) => ({ message: messageOf(text) }),
    ),
  }
  const log: Log = {
    version: '2.1.0',
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    runs: [{ tool: { driver: { name: 'Timeout Lab', version, rules } }, invocations: [invocation], results }],
  }
  return `${JSON.stringify(log, undefined, 2)}\n`
}
