// A report as JSON (docs/doctor.md). Sentences are plain text, and runs are links.

import { toPlainText } from '../../core/text/richText.ts'
import { version } from '../../export/version.ts'
import type { Outcome } from '../check.ts'
import type { Report } from '../report.ts'
import { runLink } from './runLink.ts'

export function toJson({ kafka, to, sections, notes, failures }: Report, pageUrl: string): string {
  const plain = ({ sentence, withFix, scenario, ...rest }: Pick<Outcome, 'sentence' | 'withFix' | 'scenario'>) => ({
    ...rest,
    sentence: toPlainText(sentence),
    withFix: withFix && toPlainText(withFix),
    link: scenario && runLink(scenario, pageUrl),
  })
  const plainSections = sections.map(({ section: { title, component, format }, findings, upgrade, ...rest }) => ({
    title,
    component,
    format,
    ...rest,
    findings: findings.map(plain),
    upgrade: upgrade.map(plain),
  }))
  return `${JSON.stringify({ version, kafka, to, sections: plainSections, notes, failures }, undefined, 2)}\n`
}
