// Writes the headline about one section of a configuration file. A section has the settings of one client or broker.
//
//   Kafka 4.4 accepts this producer configuration, with 1 risky and 2 notable findings
//
// The headline names the worst result, and says what limits it. It never gives an all-clear, because the check simulates
// only a few faults. A finding is broken, risky, notable or fine. The verdict is that of Kafka's own validation.

import { componentNames } from '../../analysis/configFiles/componentNames.ts'
import { type FrameworkId, frameworkNames } from '../../analysis/configFiles/context.ts'
import { hasSkipped } from '../../analysis/configFiles/noteGroups.ts'
import type { ConfigWithQuorum } from '../../analysis/configFiles/quorum.ts'
import { canBeOverridden, isForLibrdkafka, isGuessed, type Section } from '../../analysis/configFiles/types.ts'
import { formatCount, formatList } from '../../base/core/text/grammar.ts'
import { wrappers } from '../../base/kafka/librdkafka/wrappers.ts'
import type { GivenConfig } from '../../base/kafka/verdicts/types.ts'
import type { FindingSeverity } from './check.ts'
import { usesReauthentication } from './reauthentication.ts'
import { findHarmInReview, type Report, type ReportedFinding, type SectionReport } from './report.ts'
import { isOfStreams } from './streamsRules.ts'
import { usesTransactions } from './transactions.ts'

/**
 * The results for one section. `verdict` says whether Kafka accepts its values, and `findings` come from all checks.
 * `upgrade` has the findings about the release that the user wants to upgrade to.
 */
type SectionResults = Pick<SectionReport, 'section' | 'verdict' | 'findings' | 'upgrade'>
/**
 * What the report says about the file as a whole. It is `complete` once the simulations have ended. `librdkafka` is the
 * version of that library whose rules were applied, if it reads the file. `approximated` is the user's own version, if
 * those rules only stand in for it. `to` is the release of a planned upgrade.
 */
type FileResults = Omit<Report, 'sections'>
type WithSeverity = { readonly severity: FindingSeverity }

/** These frameworks have their own validation, poll loop or releases. */
const APPROXIMATED_FRAMEWORKS: readonly FrameworkId[] = ['streams', 'quarkus', 'strimzi', 'connect', 'mirror-maker']

const isBroken = ({ severity }: WithSeverity): boolean => severity === 'broken'

/**
 * Returns the headline, without a final period. `allFindings` also has those that the user leaves out of the report,
 * because they still show whether a rejection is certain.
 */
export function writeSectionHeadline(
  config: GivenConfig,
  results: SectionResults,
  allFindings: readonly ReportedFinding[],
  file: FileResults,
): string {
  const sentences = [describeOutcome(config, results, allFindings, file)]
  const unsimulated = listUnsimulatedFeatures(results.section)
  if (unsimulated.length > 0) sentences.push(`We do not simulate ${unsimulated.join(' or ')}`)

  const framework = results.section.context.framework.value
  if (file.approximated) {
    sentences.push(`We checked it with the rules of version ${file.librdkafka}`)
  } else if (APPROXIMATED_FRAMEWORKS.includes(framework) && !allFindings.some(isBroken)) {
    sentences.push(`${frameworkNames[framework]} has its own behavior, which we only approximate`)
  }
  return sentences.join('. ')
}

/**
 * Returns the first sentence. It names the worst of these: an unread part, a rejection, a problem, or the limits of the
 * check.
 */
function describeOutcome(
  config: GivenConfig,
  results: SectionResults,
  allFindings: readonly ReportedFinding[],
  file: FileResults,
): string {
  const subject = subjectOf(config)
  if (hasUnreadPart(file)) return describePartlyReadFile(subject, results, file)

  // The headline names the user's own version, even if the rules of another one stand in for it.
  const software = file.librdkafka ? `librdkafka ${file.approximated ?? file.librdkafka}` : `Kafka ${config.kafka}`
  const rejection = describeRejection(software, config, results, allFindings)
  if (rejection) return rejection
  if (results.section.lacksControllerListener) return describeFailedStart(software, results, file)

  const accepts = describeAcceptance(software, subject, results.section)
  return describeProblems(accepts, results, file) ?? describeLimitsOfCheck(accepts, config, results, file)
}

const hasUnreadPart = ({ notes }: FileResults): boolean => notes.some(({ unread }) => unread)

function describePartlyReadFile(subject: string, { findings }: SectionResults, file: FileResults): string {
  const counts = countFindings(findings)
  if (counts && file.complete) return `Only a part of the file was read. Its ${subject} settings have ${counts}`
  return `Only a part of the file was read, so we cannot judge this ${subject} configuration`
}

function describeFailedStart(software: string, { findings }: SectionResults, file: FileResults): string {
  const sentence = `${software} does not start, because this container lacks KAFKA_CONTROLLER_LISTENER_NAMES`
  const counts = countFindings(findings)
  return counts && file.complete ? `${sentence}. Its other settings have ${counts}` : sentence
}

/** Says who rejects the settings. Returns undefined if nobody does. */
function describeRejection(
  software: string,
  config: GivenConfig,
  { section, verdict }: SectionResults,
  allFindings: readonly ReportedFinding[],
): string | undefined {
  const subject = subjectOf(config)
  // A rejection that rests on a guess gives only a risky finding. So without a broken one, the headline says "may".
  const rejects = allFindings.some(isBroken) ? 'rejects' : 'may reject'
  // A wrapper is a library around librdkafka that changes its settings.
  if (section.wrapper && verdict.rejections.some(({ shape }) => shape === 'wrapper')) {
    return `${wrappers[section.wrapper].name} ${rejects} this ${subject} configuration`
  }
  // Kafka also rejects a `sasl.login.refresh.*` value outside its range. The verdict lacks some of these settings, so
  // the finding `login-refresh` reports that.
  if (verdict.verdict === 'rejected' || allFindings.some(({ id }) => id === 'login-refresh')) {
    const sentence = `${software} ${rejects} this ${subject} configuration`
    // If the keys only look like Kafka's, there is no finding about a key that the file lacks. So the headline names it.
    const isExplainedByFinding = allFindings.some(({ severity }) => severity !== 'fine')
    const [firstRejection] = verdict.rejections
    if (isExplainedByFinding || !firstRejection) return sentence
    return `${sentence}, because of ${formatList(firstRejection.involved)}`
  }
  // Kafka Streams has a validation of its own, and each finding from that is a rejection.
  if (allFindings.some(isOfStreams)) return `Kafka Streams ${config.kafka} ${rejects} this configuration`
  return undefined
}

/**
 * Returns words such as "Kafka 4.4 accepts this producer configuration". They are weaker if a value is only computed
 * when the application runs (`hasComputed`), or if later code can override one.
 */
function describeAcceptance(software: string, subject: string, { entries, hasComputed }: Section): string {
  if (hasComputed) return `${software} accepts the known values of this ${subject} configuration`
  if (entries.some(canBeOverridden)) return `${software} accepts the written values of this ${subject} configuration`
  return `${software} accepts this ${subject} configuration`
}

/** Continues `accepts` with the worst problem. Returns undefined if the complete check has found none. */
function describeProblems(accepts: string, results: SectionResults, file: FileResults): string | undefined {
  const { section, verdict, findings, upgrade } = results
  // `later` is a value that Kafka accepts at the start, but that fails when its timer is first used.
  if (verdict.later) return `${accepts}, but fails later`
  const brokenFindings = findings.filter(isBroken)
  if (brokenFindings.length > 0) return describeBroken(accepts, brokenFindings)
  if (upgrade.some(isBroken)) return `${accepts}, but it does not work in Kafka ${file.to}`
  if (!file.complete) return `${accepts}, but the failures are not simulated yet`

  const counts = countFindings(findings)
  const withCounts = counts ? `${accepts}, with ${counts}` : undefined
  // A review simulates the file in many more failures. The headline mentions a failed review only if no risky finding
  // already warns the reader.
  const hasRisk = findings.some(({ severity }) => severity === 'risky')
  const worst = findHarmInReview(section, file)
  if (hasRisk || !worst) return withCounts
  return `${withCounts ?? accepts}, but ${worst.harm}${worst.when}`
}

/** Says that the settings do not work. It names the number of brokers, unless one of the findings holds for any number. */
function describeBroken(accepts: string, brokenFindings: readonly ReportedFinding[]): string {
  const { brokers } = brokenFindings[0]
  if (!brokers || brokenFindings.some((finding) => !finding.brokers)) return `${accepts}, but it does not work`
  return `${accepts}, but it does not work with ${formatCount(brokers, 'broker')}`
}

/** Returns the headline of a section without problems, which says how little that proves. */
function describeLimitsOfCheck(
  accepts: string,
  config: GivenConfig,
  { section, findings }: SectionResults,
  file: FileResults,
): string {
  // A hidden entry, such as an address, has only a stand-in for its value.
  const showsNoValue = section.hasComputed && section.entries.every(({ hidden }) => hidden)
  if (showsNoValue) {
    return `We cannot judge this ${subjectOf(config)} configuration, because the file does not show its final values`
  }
  if (hasSkipped(file)) return `${accepts}, but the file has settings that are not checked`
  // The Scala clients have no runs, and without runs, most checks do not apply.
  if (config.component.startsWith('old-')) return `${accepts}, but what it does in a failure is not checked`
  // In a guessed section, the keys only look like Kafka's. An unresolved key has a value that is not in the file. In
  // both cases, the findings that rest on unknown values were left out (certainty.ts).
  if (isGuessed(section) || section.unresolved?.length) {
    return `${accepts}. Only the values in the file were checked, and the other settings are not known`
  }
  // A finding has a scenario if it comes from a simulation.
  const hasRuns = findings.some(({ scenario }) => scenario)
  if (file.librdkafka && !hasRuns) return `${accepts}. Only its values were checked`
  // Only a whole review can show that the settings hold in all of its failures.
  return `${accepts}. Only its values and a few failures were checked`
}

function listUnsimulatedFeatures(section: Section): string[] {
  const features: string[] = []
  if (usesTransactions(section)) features.push('transactions')
  if (usesReauthentication(section)) features.push('re-authentication')
  return features
}

/** Returns whether Kafka's own rules apply to known values, so that a verdict needs no condition or limit. */
export function isUnqualified(section: Section, file: FileResults): boolean {
  const hasUnknownValues = section.hasComputed || section.entries.some(canBeOverridden) || hasUnreadPart(file)
  if (isGuessed(section) || hasUnknownValues) return false
  const hasOtherRules =
    isForLibrdkafka(file.context, section) || APPROXIMATED_FRAMEWORKS.includes(section.context.framework.value)
  return !hasOtherRules && listUnsimulatedFeatures(section).length === 0
}

/** Returns words such as "1 risky and 2 notable findings". Returns undefined if all findings are fine. */
export function countFindings(findings: readonly WithSeverity[]): string | undefined {
  const parts: string[] = []
  let lastCount = 0
  for (const severity of ['broken', 'risky', 'notable']) {
    const count = findings.filter((finding) => finding.severity === severity).length
    if (count === 0) continue
    parts.push(`${count} ${severity}`)
    lastCount = count
  }
  if (parts.length === 0) return undefined
  return `${formatList(parts)} ${lastCount === 1 ? 'finding' : 'findings'}`
}

/** Returns the name of the component, or `controller` for a server with only that role. */
export function subjectOf({ given, component }: GivenConfig): string {
  const isOnlyController = given['process.roles']?.trim() === 'controller'
  return isOnlyController ? 'controller' : componentNames[component]
}

/** Returns what Kafka gets from a section: the defaults of its framework, overridden by the values in the file. */
export function givenConfigOf({ component, defaults, entries, quorum }: Section, kafka: string): ConfigWithQuorum {
  const given = Object.fromEntries([...defaults, ...entries].map(({ key, value }) => [key, value]))
  return { component, kafka, given, quorum }
}
