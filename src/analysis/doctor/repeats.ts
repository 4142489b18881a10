// States a finding once, if several topics, profiles or clients of a file have it.

import { groupBy } from '../../base/core/groupBy.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import { formatCount, formatList } from '../../base/core/text/grammar.ts'
import { joinRichText, type RichText } from '../../base/core/text/richText.ts'
import type { Report, ReportedFinding, SectionReport } from './report.ts'

/** What Kafka rejects is stated for each of its lines. */
const identityOf = ({ id, severity, sentence, fix, line, mayBeBroken }: ReportedFinding): string =>
  JSON.stringify([id, severity, sentence, fix, (severity === 'broken' || mayBeBroken) && line])

const problemsOf = ({ findings }: SectionReport): string[] =>
  findings.filter(({ severity }) => severity !== 'fine').map(identityOf)

/** A topic has no timeouts to show, so those with equal findings need only 1 section. */
function withTopicsJoined(sections: readonly SectionReport[]): SectionReport[] {
  const equal = groupBy(sections, (each) =>
    each.section.component === 'topic' && each.severity !== 'fine'
      ? JSON.stringify([problemsOf(each), each.upgrade.map(({ sentence }) => sentence)])
      : each,
  )
  return [...equal.values()].map(([first, ...others]) => {
    const copies = [...first.section.copies, ...others.flatMap(({ section }) => [section.entries, ...section.copies])]
    return { ...first, section: { ...first.section, copies } }
  })
}

/** A section keeps its severity, and its headline says where its other findings are. */
export function withoutRepeats(report: Report): Report {
  const statedIn = new Map<string, string>()
  const sections = withTopicsJoined(report.sections).map((each) => {
    const keyOf = (finding: ReportedFinding): string =>
      identityOf(finding) + (finding.fix ? each.section.component : '')
    const earlier = new Set(each.findings.flatMap((finding) => statedIn.get(keyOf(finding)) ?? []))
    const findings = each.findings.filter((finding) => !statedIn.has(keyOf(finding)))
    for (const finding of findings) if (finding.severity !== 'fine') statedIn.set(keyOf(finding), each.section.title)
    if (earlier.size === 0) return each
    const repeated = formatCount(each.findings.length - findings.length, 'finding is', 'findings are')
    return { ...each, findings, headline: `${each.headline}. ${repeated} listed under ${formatList([...earlier])}` }
  })
  return { ...report, sections }
}

/** Findings that 1 change resolves are 1 finding, under the ID of the first. */
export function joinedByFix(findings: readonly ReportedFinding[]): ReportedFinding[] {
  const joinable = findings.filter(
    ({ fix, scenario, severity, mayBeBroken }) =>
      fix && !fix.action && scenario && severity !== 'broken' && !mayBeBroken,
  )
  const same = groupBy(findings, (finding) => {
    if (!joinable.includes(finding)) return finding
    // A fix can consist of the fixes of other findings.
    const { changes = [] } = finding.fix ?? {}
    const isSum = changes.every((change) => joinable.some(({ fix }) => isEqual(fix?.changes, [change])))
    return JSON.stringify(isSum ? changes.slice(0, 1) : changes)
  })
  return [...same.values()].map((group) => ({
    ...group[0],
    keys: [...new Set(group.flatMap(({ keys }) => keys))],
    sentence: joinRichText(
      group.map(({ sentence }, n) => withoutEndOf(sentence, group[n + 1]?.sentence)),
      ' ',
    ),
    ...(group.length > 1 && {
      parts: group,
      withFix: joinRichText(
        group
          .flatMap(({ withFix, fix }) => (withFix && isEqual(fix, group[0].fix) ? [withFix] : []))
          .filter((text, n, all) => !all.slice(0, n).some((earlier) => isEqual(earlier, text)))
          .map((text, n, all) => withoutEndOf(text, all[n + 1])),
        ' ',
      ),
    }),
  }))
}

/** Removes the last sentences if the next finding has them too, such as a remark on a framework's default. */
function withoutEndOf(sentence: RichText, next: RichText = []): RichText {
  // With the same run, the next finding starts with this one's last sentence.
  if (typeof next[0] === 'string' && sentence.at(-1) === ` ${next[0]}`) return sentence.slice(0, -1)
  const from = sentence.findIndex(
    (part, n) =>
      typeof part === 'string' && /^ [A-Z]/.test(part) && isEqual(sentence.slice(n), next.slice(n - sentence.length)),
  )
  return from < 0 ? sentence : sentence.slice(0, from)
}
