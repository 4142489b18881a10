// Checks the sections of a configuration file, and puts the report together.

import { componentNames } from '../../analysis/configFiles/componentNames.ts'
import { shown } from '../../analysis/configFiles/context.ts'
import { withoutOtherClusters } from '../../analysis/configFiles/quorum.ts'
import {
  type ConfigInput,
  isForLibrdkafka,
  isGuessed,
  keepsPolling,
  releaseOfSection,
  type Section,
} from '../../analysis/configFiles/types.ts'
import type { Run } from '../../analysis/results/run.ts'
import { hasComponent, releasesOf } from '../../base/kafka/verdicts/definitions.ts'
import type { GivenConfig } from '../../base/kafka/verdicts/types.ts'
import { substitutionNotesOf } from '../../base/kafka/versions.ts'
import { allOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { barsOf } from './bars.ts'
import { atMostRisky, unreadNotes, withCertainty, withCondition } from './certainty.ts'
import { type CheckRunner, type Configuration, defaultAssumptions, type SectionRemark } from './check.ts'
import { type Recheck, withCombinedFix } from './combinedFix.ts'
import { conflictFindings } from './conflicts.ts'
import { controllerFindings } from './controllerSettings.ts'
import { type Examined, examine, examineLibrdkafka, withDiff } from './examine.ts'
import { bySeverity, rankFindings } from './findings.ts'
import { writeSectionHeadline } from './headline.ts'
import { ignoredFindings } from './ignoredSettings.ts'
import { librdkafkaConfigOf } from './librdkafka/configuration.ts'
import { librdkafkaReport, librdkafkaVersionOf, unrecordedVersionOf } from './librdkafka/report.ts'
import { namesCheck } from './names.ts'
import { reauthenticationFindings, withSaslFindings } from './reauthentication.ts'
import { repair } from './repair.ts'
import { joinFindingsByFix, withoutRepeats } from './repeats.ts'
import { findHarmInReview, type Options, type Report, type SectionDraft, type SectionReport } from './report.ts'
import { findReviewFinding } from './reviewFinding.ts'
import { assertComplete } from './runs.ts'
import { buildSettingLines, withOrigins } from './settingLines.ts'
import { smallQuorumFindings } from './smallQuorum.ts'
import { streamsFindings } from './streamsRules.ts'
import { transactionFindings } from './transactions.ts'
import { withoutHarm } from './trial.ts'
import { unknownKeyFindings } from './unknownKeys.ts'
import { unpinnedImageFindings } from './unpinnedImage.ts'
import { isNewer } from './upgrade/releases.ts'
import { settingChanges } from './upgrade/settings.ts'
import { judgeAsWritten } from './writtenRejections.ts'

type Subject = { readonly section: Section; readonly config: Configuration }
type Frame = Omit<Report, 'sections'>

function describeMissing({ component, kafka }: GivenConfig): string {
  const releases = releasesOf(component)
  return `Kafka ${kafka} has no ${componentNames[component]}. Use a release from ${releases[0]} to ${releases.at(-1)}.`
}

/** The sections that the release can have, and the rest of the report. */
function prepare(
  input: ConfigInput,
  options: Options,
): { readonly subjects: readonly Subject[]; readonly frame: Frame } {
  const { kafka = input.context.kafka.value, to } = options
  const assumed = { ...defaultAssumptions, ...options.assumed }
  const configs = input.sections.map(({ component, entries, defaults, context }, index) => ({
    component,
    kafka: releaseOfSection(input.sections[index], { context: input.context, kafka }).value,
    defaults,
    hasUnknownImage: component === 'broker' && context.framework.basis === 'guess',
    isGuessed: isGuessed(input.sections[index]),
    unresolved: input.sections[index].unresolved,
    hasOneBootstrapServer: entries.some(({ addresses }) => addresses === 'one server'),
    brokers: context.brokers,
    quorum: input.sections[index].quorum,
    controllers: input.sections[index].layout?.controllers,
    framework: context.framework.value,
    keepsPolling: keepsPolling(context),
    given: Object.fromEntries([...defaults, ...entries].map(({ key, value }) => [key, value])),
  }))
  const librdkafka = input.context.library.value === 'librdkafka' ? librdkafkaVersionOf(options) : undefined
  const isLibrdkafka = (config: GivenConfig): boolean => isForLibrdkafka(input.context, config)
  const existing = configs.filter((config) => isLibrdkafka(config) || hasComponent(config))
  const subjects = existing.map((config) => ({
    section: input.sections[configs.indexOf(config)],
    config: {
      ...config,
      assumed,
      others: withoutOtherClusters(
        config,
        existing.filter((other) => other !== config && isLibrdkafka(other) === isLibrdkafka(config)),
      ),
    },
  }))
  const failures = [
    ...new Set(
      configs
        .filter((config) => !existing.includes(config) && (!config.isGuessed || existing.length === 0))
        .map(describeMissing),
    ),
  ]
  const isUpgrade = to !== undefined && !librdkafka && isNewer(to, kafka)
  if (to !== undefined && librdkafka) failures.push('The upgrade is not checked, because the file is for librdkafka.')
  else if (to !== undefined && !isUpgrade)
    failures.push(`The upgrade is not checked, because Kafka ${to} is not newer than Kafka ${kafka}.`)
  const caveats = librdkafka
    ? []
    : substitutionNotesOf([...new Set([kafka, ...existing.map((config) => config.kafka)]), to])
  const [unread] = unreadNotes(input)
  if (unread && subjects.length > 0)
    failures.push(`Only a part of the file was read. See the note on line ${unread.line}.`)
  return {
    subjects,
    frame: {
      context: input.context,
      kafka,
      ...(librdkafka && { librdkafka, approximated: unrecordedVersionOf(options) }),
      ...(isUpgrade && { to }),
      ...(caveats.length > 0 && { caveats }),
      complete: false,
      notes: input.notes,
      failures,
    },
  }
}

function draftOf({ section, config }: Subject, found: Examined, frame: Frame): SectionDraft {
  const lines = new Map(section.entries.map(({ key, line }) => [key, line]))
  const lineOf = (keys: readonly string[] = []): { line?: number } => {
    const line = keys.map((key) => lines.get(key)).find(Boolean)
    return line === undefined ? {} : { line }
  }
  const { verdict, findings: asWritten } = judgeAsWritten(section, config)
  const findings = rankFindings([...asWritten, ...found.findings]).map((finding) =>
    withDiff({ ...finding, ...lineOf(finding.keys) }, section),
  )
  const changes = [...(frame.to ? settingChanges(config, frame.to) : []), ...found.upgrade]
  const upgrade = bySeverity(changes).map((change) => ({ ...change, ...lineOf(change.keys) }))
  return {
    section,
    verdict,
    settings: buildSettingLines(section, config, verdict),
    bars: barsOf(config),
    findings,
    upgrade,
  }
}

/** A section with the release of its own image is judged as a file of that release. */
function withReleaseOfSection(section: Section, ofFile: Frame): Frame {
  const release = releaseOfSection(section, ofFile)
  if (release.value === ofFile.kafka) return ofFile
  const { to, ...rest } = ofFile
  const frame = { ...rest, kafka: release.value, context: { ...rest.context, kafka: release } }
  return to && isNewer(to, release.value) ? { ...frame, to } : frame
}

/** A broker or a topic next to a client of librdkafka is judged as in a file of its own. */
function frameOf(section: Section, ofFile: Frame): Frame {
  const { librdkafka, approximated, ...rest } = ofFile
  if (!librdkafka || isForLibrdkafka(ofFile.context, section)) return ofFile
  return { ...rest, context: { ...rest.context, library: shown('java', 'Kafka itself reads these settings.') } }
}

/** Adds what holds for every library: ignored settings, doubts, the checks that the user leaves out, and the headline. */
function sectionReport(
  draft: SectionDraft,
  config: Configuration,
  ofFile: Frame,
  { ignore = [], otherServers = [] }: Options,
): SectionReport {
  const { section } = draft
  const frame = frameOf(section, withReleaseOfSection(section, ofFile))
  const isWanted = (id: string): boolean => !ignore.some((word) => namesCheck(word, id))
  const dropped = ignoredFindings(section, config).map((finding) => withDiff(withoutHarm(finding, config), section))
  const all = [
    ...streamsFindings(section, config.kafka, frame.context.kafka.basis === 'default'),
    ...dropped,
    ...controllerFindings(section, {
      ...config,
      others: withoutOtherClusters(config, [...config.others, ...otherServers]),
    }),
    ...unpinnedImageFindings(config, frame.context),
    ...transactionFindings(section, config, !frame.librdkafka),
    ...(frame.librdkafka ? [] : reauthenticationFindings(section, config.kafka)),
    ...draft.findings,
  ]
  const isLibrdkafka = isForLibrdkafka(frame.context, section)
  const ofReview = findReviewFinding({ section, isLibrdkafka, findings: all }, frame.review)
  if (ofReview) all.push(withDiff(ofReview, section))
  // A check that has not run yet may still report the conflict.
  if (frame.complete) all.push(...conflictFindings(draft.bars, all, section))
  const weighed = [...withCertainty(all, frame, section, config), ...smallQuorumFindings(section, config)].filter(
    ({ id, severity }) => severity !== 'fine' || !frame.review?.overrules.includes(id),
  )
  const judged = {
    ...draft,
    findings: joinFindingsByFix(bySeverity(weighed.filter(({ id }) => isWanted(id)))),
    upgrade: isWanted('upgrade') ? draft.upgrade.map((change) => atMostRisky(change, section)) : [],
  }
  const severity = bySeverity([...judged.findings, ...judged.upgrade]).at(0)?.severity ?? 'fine'
  return {
    ...judged,
    headline: withCondition(section, writeSectionHeadline(config, judged, weighed, frame)),
    severity: severity === 'fine' && findHarmInReview(section, frame) ? 'notable' : severity,
    settings: withOrigins(section, withSaslFindings(draft.settings, weighed)),
    // The bars would show defaults for the settings that were not read.
    bars: unreadNotes(frame).length > 0 ? [] : draft.bars,
  }
}

/** All that needs no run. The releases of `options` must exist. */
export function quickReport(input: ConfigInput, options: Options): Report {
  const { subjects, frame } = prepare(input, options)
  const sections = subjects.map((subject) => {
    if (isForLibrdkafka(frame.context, subject.section))
      return sectionReport(librdkafkaReport(subject.section, options), subject.config, frame, options)
    const { config, findings } = repair(subject.config)
    const found = { findings: [...findings, ...unknownKeyFindings(config)], upgrade: [] }
    return sectionReport(
      draftOf(subject, found, withReleaseOfSection(subject.section, frame)),
      subject.config,
      frame,
      options,
    )
  })
  return { ...frame, sections }
}

/** A run that stops early could look harmless, so it counts as failed. */
function completeRuns(run: CheckRunner): CheckRunner {
  const complete = async (scenario: Scenario): Promise<Run> => {
    const result = await run(scenario)
    assertComplete(result.traces)
    return result
  }
  return Object.assign(complete, { trials: run.trials })
}

/**
 * The report with all runs, one after another. All labs must be loaded. A check that throws is listed in `failures`.
 * With `rewrite`, the fixes are applied to the file and checked. Rejects if a script cannot be fetched.
 */
export async function fullReport(
  input: ConfigInput,
  options: Options,
  run: CheckRunner,
  rewrite?: Recheck['rewrite'],
): Promise<Report> {
  const check = (each: ConfigInput): Promise<Report> =>
    reportWithRuns(each, { ...options, kafka: options.kafka ?? input.context.kafka.value, to: undefined }, run)
  const report = await reportWithRuns(input, options, run)
  // What a fix does to the part that was not read is unknown.
  return withoutRepeats(
    rewrite && unreadNotes(input).length === 0 ? await withCombinedFix(report, { rewrite, check }) : report,
  )
}

/** A remark rests on defaults, so there is none if the file may not show all that Kafka gets. */
function listRemarks({ section, config }: Subject, frame: Frame): SectionRemark[] {
  if (isGuessed(section) || unreadNotes(frame).length > 0) return []
  const configAsRead = isForLibrdkafka(frame.context, section) ? librdkafkaConfigOf(section, config, []) : config
  const writers = allOf('doctor').flatMap((doctor) => doctor.remarks ?? [])
  const remarks = writers.map((writeRemark) => writeRemark(section, configAsRead))
  return remarks.filter((remark) => remark !== undefined)
}

async function reportWithRuns(input: ConfigInput, options: Options, run: CheckRunner): Promise<Report> {
  const { subjects, frame: prepared } = prepare(input, options)
  const failures = [...prepared.failures]
  const review = await allOf('doctor')
    .find((doctor) => doctor.review)
    ?.review?.(input, { kafka: prepared.kafka, latency: options.assumed?.latency }, run)
    .catch(
      (error) => void failures.push(`The first simulations of the review could not be completed (${String(error)}).`),
    )
  const isReviewed = failures.length === prepared.failures.length
  const frame = { ...prepared, ...(review && { review }) }
  const sections: SectionReport[] = []
  for (const subject of subjects) {
    const failedBefore = failures.length
    const fail = (title: string, error: unknown): undefined =>
      void failures.push(`${subject.section.title}: The check "${title}" failed (${String(error)}).`)
    const context = { doctors: allOf('doctor'), run: completeRuns(run), fail }
    const ofSection = withReleaseOfSection(subject.section, frame)
    const draft = isForLibrdkafka(frame.context, subject.section)
      ? await examineLibrdkafka(librdkafkaReport(subject.section, options), subject.config, context)
      : draftOf(subject, await examine(subject.config, ofSection.to, context), ofSection)
    const complete = isReviewed && failures.length === failedBefore
    const judged = sectionReport(draft, subject.config, { ...frame, complete }, options)
    const remarks = listRemarks(subject, frame)
    sections.push(remarks.length > 0 ? { ...judged, remarks } : judged)
  }
  return { ...frame, complete: true, sections, failures: [...new Set(failures)] }
}
