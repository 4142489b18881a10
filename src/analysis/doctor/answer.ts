// The headline of a section in the page, and the line below it. A verdict with a condition, such as
// "If these reach Kafka", keeps the headline of the command.

import { formatCount, formatList } from '../../base/core/text/grammar.ts'
import type { Headline } from '../results/result.ts'
import { otherVersionCaveatOf } from './contextLines.ts'
import { countFindings, givenConfigOf, isUnqualified, subjectOf } from './headline.ts'
import { isForLibrdkafka, releaseOfSection } from './input/types.ts'
import { failsInReview, type Report, type SectionReport } from './report.ts'

/** `Kafka 4.4 accepts this producer, but it has problems in 2 situations` */
export function answerOf({ section, verdict, findings, upgrade, headline }: SectionReport, report: Report): Headline {
  const asInCommand = { sentence: [headline] }
  if (!isUnqualified(section, report) || verdict.later) return asInCommand
  const kafka = releaseOfSection(section, report).value
  const [release, subject] = [`Kafka ${kafka} `, ` this ${subjectOf(givenConfigOf(section, kafka))}`]
  const isBroken = findings.some(({ severity }) => severity === 'broken')
  if (verdict.verdict === 'rejected')
    return isBroken ? { sentence: [release, { text: 'rejects', tone: 'bad' }, subject] } : asInCommand
  const isIncomplete = !report.complete || report.failures.length > 0
  if (isIncomplete || isBroken || upgrade.some(({ severity }) => severity === 'broken')) return asInCommand
  const accepts = `${release}accepts${subject}`
  const risky = findings.filter(({ severity }) => severity === 'risky')
  const shownByRuns = findings.filter(({ severity, scenario }) => severity !== 'fine' && scenario)
  if (risky.length > 0 && risky.every(({ scenario }) => scenario))
    return {
      sentence: [
        `${accepts}, but it has problems in `,
        { text: formatCount(shownByRuns.length, 'situation'), tone: 'bad' },
      ],
    }
  if (risky.length === 0 && failsInReview(section, report))
    return { sentence: [`${accepts}, but `, { text: 'records fail or are lost', tone: 'bad' }, ' in its review'] }
  const counts = countFindings(findings)
  return counts
    ? { sentence: [`${accepts}, with `, { text: counts, tone: risky.length > 0 ? 'bad' : 'setting' }] }
    : asInCommand
}

/** `5 settings were checked, also in a few simulated failures. Of the others, 1 is unknown.` */
export function describeChecked({ section, settings, verdict, findings }: SectionReport, report: Report): string {
  const countOf = (...statuses: readonly string[]): number =>
    settings.filter(({ status, line }) => line && statuses.includes(status)).length
  const checked = countOf('accepted', 'adjusted', 'rejected')
  const runs = findings.some(({ scenario }) => scenario) ? ', also in a few simulated failures' : ''
  const others = ['unknown', 'ignored', 'not checked'].flatMap((status) =>
    countOf(status) > 0 ? `${formatCount(countOf(status), 'is', 'are')} ${status}` : [],
  )
  const isLibrdkafka = isForLibrdkafka(report.context, section)
  return [
    checked > 0
      ? `${formatCount(checked, 'setting was', 'settings were')} checked${runs}.`
      : `The text gives no value for a checked setting${runs && ', so the runs have the defaults'}.`,
    others.length > 0 && `Of the others, ${formatList(others)}.`,
    section.copies.length > 0 && `The text has ${section.copies.length + 1} configurations with the same result.`,
    runs && isLibrdkafka && otherVersionCaveatOf(report),
    runs && verdict.verdict === 'rejected' && 'The runs assume that the errors are fixed.',
  ]
    .filter(Boolean)
    .join(' ')
}
