// The first sentence of a section's report.

import { formatCount, formatList, withArticle } from '../../base/core/text/grammar.ts'
import { wrappers } from '../../base/kafka/librdkafka/wrappers.ts'
import type { ConfigComponent, GivenConfig } from '../../base/kafka/verdicts/types.ts'
import type { FindingSeverity } from './check.ts'
import { type FrameworkId, frameworkNames } from './input/context.ts'
import { canBeOverridden, isForLibrdkafka, isGuessed, type Section } from './input/types.ts'
import { hasSkipped } from './noteGroups.ts'
import { usesReauthentication } from './reauthentication.ts'
import { failsInReview, type Report, type SectionReport } from './report.ts'
import { isOfStreams } from './streamsRules.ts'
import { usesTransactions } from './transactions.ts'

/** For use in a sentence. */
export const componentNames: { readonly [component in ConfigComponent]: string } = {
  producer: 'producer',
  consumer: 'consumer',
  admin: 'admin client',
  broker: 'broker',
  topic: 'topic',
  'old-producer': 'Scala producer',
  'old-consumer': 'Scala consumer',
}

/** `a producer`, `an admin client`. */
export const componentWithArticle = (component: ConfigComponent): string => withArticle(componentNames[component])

/** The section's values, and the defaults of its framework. */
export const givenConfigOf = ({ component, defaults, entries }: Section, kafka: string): GivenConfig => ({
  component,
  kafka,
  given: Object.fromEntries([...defaults, ...entries].map(({ key, value }) => [key, value])),
})

/** The name of the component, or `controller` for a node with only that role. */
export const subjectOf = ({ given, component }: GivenConfig): string =>
  given['process.roles']?.trim() === 'controller' ? 'controller' : componentNames[component]

/** `1 risky and 2 notable findings`. Undefined if all are fine. */
export function countFindings(findings: readonly { readonly severity: FindingSeverity }[]): string | undefined {
  const counts = ['broken', 'risky', 'notable']
    .map((word) => ({ word, count: findings.filter(({ severity }) => severity === word).length }))
    .filter(({ count }) => count > 0)
  if (counts.length === 0) return undefined
  const list = formatList(counts.map(({ word, count }) => `${count} ${word}`))
  return `${list} ${counts.at(-1)?.count === 1 ? 'finding' : 'findings'}`
}

/** These have their own validation, poll loop or releases. */
const APPROXIMATED: readonly FrameworkId[] = ['streams', 'quarkus', 'strimzi', 'connect', 'mirror-maker']

const isBroken = ({ severity }: { readonly severity: FindingSeverity }): boolean => severity === 'broken'

const isFine = ({ severity }: { readonly severity: FindingSeverity }): boolean => severity === 'fine'

/** For a guessed section, which has no finding about a key that the file lacks. */
const describeRejection = ({ rejections: [first] }: Judged['verdict']): string =>
  first ? `, because of ${formatList(first.involved)}` : ''

type Judged = Pick<SectionReport, 'section' | 'verdict' | 'findings' | 'upgrade'>

/**
 * Without a period. It counts the findings only if the report is complete. `allFindings` includes those that the user
 * leaves out, because they still show whether a rejection is certain.
 */
export function headlineOf(
  config: GivenConfig,
  judged: Judged,
  allFindings: Judged['findings'],
  frame: Omit<Report, 'sections'>,
): string {
  const framework = judged.section.context.framework.value
  const verdict = describeVerdict(config, judged, allFindings, frame) + describeUnsimulated(judged.section)
  if (frame.approximated) return `${verdict}. That version is approximated with the rules of ${frame.librdkafka}`
  const isOpen = APPROXIMATED.includes(framework) && !allFindings.some(isBroken)
  return isOpen ? `${verdict}. ${frameworkNames[framework]} is only approximated` : verdict
}

/** Whether Kafka's own rules apply to known values, so that a verdict needs no condition or limit. */
export const isUnqualified = (section: Section, { context, notes }: Omit<Report, 'sections'>): boolean =>
  !isGuessed(section) &&
  !section.hasComputed &&
  !section.entries.some(canBeOverridden) &&
  !isForLibrdkafka(context, section) &&
  !APPROXIMATED.includes(section.context.framework.value) &&
  describeUnsimulated(section) === '' &&
  !notes.some(({ unread }) => unread)

function describeUnsimulated(section: Section): string {
  const subjects = [usesTransactions(section) && 'transactions', usesReauthentication(section) && 're-authentication']
  return subjects.some(Boolean) ? `. There is no simulation of ${subjects.filter(Boolean).join(' or ')}` : ''
}

/** Empty if one of the findings holds for any number of brokers. */
function describeBrokers(findings: Judged['findings']): string {
  const [{ brokers }] = findings
  return brokers && findings.every((each) => each.brokers) ? ` with ${formatCount(brokers, 'broker')}` : ''
}

/** Empty if the file shows all final values. */
function describeJudgedValues({ entries, hasComputed }: Section): string {
  if (hasComputed) return 'the known values of '
  return entries.some(canBeOverridden) ? 'the written values of ' : ''
}

function describeVerdict(
  config: GivenConfig,
  judged: Judged,
  allFindings: Judged['findings'],
  frame: Omit<Report, 'sections'>,
): string {
  const reader = frame.librdkafka ? `librdkafka ${frame.approximated ?? frame.librdkafka}` : `Kafka ${config.kafka}`
  const name = subjectOf(config)
  const { verdict, findings, upgrade } = judged
  const counts = countFindings(findings)
  if (frame.notes.some(({ unread }) => unread))
    return `Only a part of the file was read${counts && frame.complete ? `. Its ${name} settings have ${counts}` : `, so this ${name} configuration cannot be judged`}`
  const rejects = allFindings.some(isBroken) ? 'rejects' : 'may reject'
  const { wrapper } = judged.section
  if (wrapper && verdict.rejections.some(({ shape }) => shape === 'wrapper'))
    return `${wrappers[wrapper].name} ${rejects} this ${name} configuration`
  if (verdict.verdict === 'rejected' || allFindings.some(({ id }) => id === 'login-refresh'))
    return `${reader} ${rejects} this ${name} configuration${allFindings.every(isFine) ? describeRejection(verdict) : ''}`
  if (allFindings.some(isOfStreams)) return `Kafka Streams ${config.kafka} ${rejects} this configuration`
  const accepts = `${reader} accepts ${describeJudgedValues(judged.section)}this ${name} configuration`
  if (verdict.later) return `${accepts}, but fails later`
  if (findings.some(isBroken)) return `${accepts}, but it does not work${describeBrokers(findings.filter(isBroken))}`
  if (upgrade.some(isBroken)) return `${accepts}, but it does not work in Kafka ${frame.to}`
  if (!frame.complete) return `${accepts}, but it is not yet checked in failures`
  const counted = counts ? `${accepts}, with ${counts}` : accepts
  if (findings.some(({ severity }) => severity === 'risky')) return counted
  if (failsInReview(judged.section, frame)) return `${counted}, but records fail or are lost in its review`
  if (counts) return counted
  if (judged.section.hasComputed && judged.section.entries.every(({ hidden }) => hidden))
    return `This ${name} configuration cannot be judged, because the file does not show its final values`
  if (hasSkipped(frame)) return `${accepts}, but the file has settings that are not checked`
  // Without runs, most checks do not apply.
  if (config.component.startsWith('old-')) return `${accepts}, but what it does in a failure is not checked`
  // The findings about unknown values were left out (certainty.ts).
  if (isGuessed(judged.section) || judged.section.unresolved?.length)
    return `${accepts}. Only the values in the file were checked, and the other settings are not known`
  if (frame.librdkafka && findings.every(({ scenario }) => !scenario)) return `${accepts}. Only its values were checked`
  // Only a whole review shows that its rows hold, so a check gives no all-clear.
  return `${accepts}. Only its values and a few faults were checked`
}
