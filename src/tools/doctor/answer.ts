// Writes the page's answer about one section of a configuration file, such as its producer. The answer is a headline, and
// a line that says what was checked:
//
//   Kafka 4.4 accepts this producer, but it has problems in 2 situations
//   5 settings were checked, and a few failures were simulated. Of the others, linger.sm is unknown.
//
// The headline is a shorter form of the one that the command prints, with its main words in color. A verdict that has a
// condition, such as "If these settings reach Kafka", keeps the command's headline.

import { isForLibrdkafka, releaseOfSection } from '../../analysis/configFiles/types.ts'
import type { Headline } from '../../analysis/results/result.ts'
import { formatCount, formatList } from '../../base/core/text/grammar.ts'
import { type FindingSeverity, isAtLeast } from './check.ts'
import { describeSimulatedVersion } from './contextLines.ts'
import { countFindings, givenConfigOf, isUnqualified, subjectOf } from './headline.ts'
import { findHarmInReview, type Report, type SectionReport, type SettingLine } from './report.ts'

const CHECKED_STATUSES = ['accepted', 'adjusted', 'rejected'] as const
const OTHER_STATUSES = ['unknown', 'ignored', 'not checked'] as const

/** Returns the headline about all sections, if others than the shown one have findings. */
export function writeFileAnswer(shown: SectionReport, { sections, complete }: Report): Headline | undefined {
  const withFindings = sections.filter(({ findings }) => countFindings(findings))
  if (!complete || withFindings.every((section) => section === shown)) return undefined
  const findings = withFindings.flatMap((section) => section.findings)
  const hasRisk = findings.some(({ severity }) => isAtLeast(severity, 'risky'))
  const counts = { text: countFindings(findings) ?? '', tone: hasRisk ? 'bad' : 'setting' } as const
  const place =
    withFindings.length > 1 ? formatCount(withFindings.length, 'component') : `“${withFindings[0].section.title}”`
  return { sentence: ['This text has ', counts, ` in ${place}`] }
}

/** Returns the headline of a section in the page. */
export function writeSectionAnswer(sectionReport: SectionReport, report: Report): Headline {
  const { section, verdict, findings, upgrade } = sectionReport
  const commandHeadline = { sentence: [sectionReport.headline] }
  // The short form cannot state a condition. So it is not used if values are unknown or other rules than Kafka's own
  // apply, or if Kafka accepts the settings now and only reports an error `later`, when a timer starts.
  if (!isUnqualified(section, report) || verdict.later) return commandHeadline

  const kafka = releaseOfSection(section, report).value
  const subject = subjectOf(givenConfigOf(section, kafka))
  if (verdict.verdict === 'rejected') {
    // A rejection that rests on a guess is only a risky finding.
    const isCertain = findings.some(isBroken)
    if (!isCertain) return commandHeadline
    return { sentence: [`Kafka ${kafka} `, { text: 'rejects', tone: 'bad' }, ` this ${subject}`] }
  }

  if (section.lacksControllerListener) return commandHeadline
  const isIncomplete = !report.complete || report.failures.length > 0
  if (isIncomplete || findings.some(isBroken) || upgrade.some(isBroken)) return commandHeadline
  return describeProblems(`Kafka ${kafka} accepts this ${subject}`, sectionReport, report) ?? commandHeadline
}

const isBroken = ({ severity }: { readonly severity: FindingSeverity }): boolean => severity === 'broken'

/** Continues "Kafka 4.4 accepts this producer" with the problems of the section. Returns undefined if it has none. */
function describeProblems(accepts: string, { section, findings }: SectionReport, report: Report): Headline | undefined {
  const riskyFindings = findings.filter(({ severity }) => severity === 'risky')
  const hasRisk = riskyFindings.length > 0
  // If a run shows each risk, the headline counts the simulated situations in place of the findings.
  if (hasRisk && riskyFindings.every(({ scenario }) => scenario)) {
    const simulatedProblems = findings.filter(({ severity, scenario }) => severity !== 'fine' && scenario)
    const situations = formatCount(simulatedProblems.length, 'situation')
    return { sentence: [`${accepts}, but it has problems in `, { text: situations, tone: 'bad' }] }
  }
  // The review simulates a system with the file's settings under the usual faults.
  const worst = findHarmInReview(section, report)
  if (!hasRisk && worst) return { sentence: [`${accepts}, but `, { text: worst.harm, tone: 'bad' }, worst.when] }
  const counts = countFindings(findings)
  if (!counts) return undefined
  return { sentence: [`${accepts}, with `, { text: counts, tone: hasRisk ? 'bad' : 'setting' }] }
}

/** Returns the line below the headline. */
export function describeChecked({ section, settings, verdict, findings }: SectionReport, report: Report): string {
  const hasRuns = findings.some(({ scenario }) => scenario)
  const sentences = [describeCheckedCount(listKeysInFile(settings, CHECKED_STATUSES).length, hasRuns)]

  const otherCounts: string[] = []
  for (const status of OTHER_STATUSES) {
    const keys = listKeysInFile(settings, [status])
    if (keys.length === 1) otherCounts.push(`${keys[0]} is ${status}`)
    else if (keys.length > 1) otherCounts.push(`${keys.length} are ${status}`)
  }
  if (otherCounts.length > 0) sentences.push(`Of the others, ${formatList(otherCounts)}.`)

  if (section.copies.length > 0) {
    sentences.push(`The text has ${section.copies.length + 1} configurations with the same result.`)
  }
  const versionCaveat = isForLibrdkafka(report.context, section) ? describeSimulatedVersion(report) : undefined
  if (hasRuns && versionCaveat) sentences.push(versionCaveat)
  if (hasRuns && verdict.verdict === 'rejected')
    sentences.push('The simulations assume that you have fixed the rejected settings.')
  return sentences.join(' ')
}

/** Returns the keys of the settings that have a line in the file, and one of these statuses. */
function listKeysInFile(settings: readonly SettingLine[], statuses: readonly SettingLine['status'][]): string[] {
  return settings.filter(({ status, line }) => line && statuses.includes(status)).map(({ key }) => key)
}

function describeCheckedCount(count: number, hasRuns: boolean): string {
  if (count === 0 && hasRuns)
    return 'The text does not give a value for any setting that we check, so the simulations use the defaults.'
  if (count === 0) return 'The text does not give a value for any setting that we check.'
  const settingsWere = formatCount(count, 'setting was', 'settings were')
  return hasRuns ? `${settingsWere} checked, and a few failures were simulated.` : `${settingsWere} checked.`
}
