// Builds the part of the report on a client of librdkafka that needs no simulation. The checks of the labs add the rest.
//
// The input is a section, which is the part of a user's file for one client. Our model of the library gives a verdict on
// it: what the library rejects, what it warns about, and which values it uses. For example, message.timeout.ms=90s is
// read as 90, so the table of settings shows it as `adjusted`, and a finding explains it.

import type { Entry, Section } from '../../../analysis/configFiles/types.ts'
import { definitionOf, mainNameOf } from '../../../base/kafka/librdkafka/definitions.ts'
import type {
  Given,
  LibrdkafkaConfig,
  LibrdkafkaRejection,
  LibrdkafkaVerdict,
} from '../../../base/kafka/librdkafka/types.ts'
import { verdictOf } from '../../../base/kafka/librdkafka/verdict.ts'
import {
  type LibrdkafkaVersion,
  librdkafkaVersions,
  newestLibrdkafka,
  recordedLibrdkafka,
} from '../../../base/kafka/librdkafka/versions.ts'
import { wrappers } from '../../../base/kafka/librdkafka/wrappers.ts'
import type { Rejection, Verdict } from '../../../base/kafka/verdicts/types.ts'
import { bySeverity } from '../findings.ts'
import type { Options, SectionDraft, SettingLine } from '../report.ts'
import { barsOf } from './bars.ts'
import { entryFor, findingsOf } from './findings.ts'
import { texts } from './texts.ts'

/** Matches the start of `90` or `-1`. */
const STARTS_WITH_NUMBER = /^-?\d/

/**
 * Returns the report on a section, and never throws. Unless the user has chosen a version (`options.librdkafka`), the
 * newest one decides, and the findings name the versions that differ.
 */
export function librdkafkaReport(section: Section, options: Options): SectionDraft {
  const config = toLibrdkafkaConfig(section, options)
  // `unseen` means that a file of variables was not read. It can replace any default.
  const areDefaultsKnown = !section.unseen
  const fullVerdict = verdictOf(config)
  const verdict = areDefaultsKnown ? fullVerdict : keepOnlySettingsOfFile(fullVerdict, section)

  // The findings say where these versions behave differently.
  const olderVersions = options.librdkafka ? [] : listOlderVersions(section)
  const allFindings = findingsOf(section, config, olderVersions)
  // An admin client is judged as a producer, but it sends no records.
  const isAdmin = section.component === 'admin'
  const findings = isAdmin ? allFindings.filter(({ id }) => id !== texts.acks.id) : allFindings

  const linesOfFile = section.entries.map((entry) => describeEntry(entry, section, config, verdict))
  const adjustedDefaults = findAdjustedDefaults(section, verdict)
  const adjustedLines = adjustedDefaults.map(([key, used]): SettingLine => ({ key, status: 'adjusted', used }))
  return {
    section,
    verdict: toJavaVerdict(section, verdict),
    settings: [...linesOfFile, ...adjustedLines],
    // The bars show the lengths of the timeouts, each inside the one that limits it.
    bars: isAdmin ? [] : barsOf(config, verdict, areDefaultsKnown),
    findings: bySeverity(findings),
    upgrade: [],
  }
}

/** Returns the recorded versions before the newest that the client can have. */
function listOlderVersions({ wrapper }: Section): LibrdkafkaVersion[] {
  const firstIndex = wrapper ? librdkafkaVersions.indexOf(wrappers[wrapper].oldestLibrdkafka) : 0
  return librdkafkaVersions.slice(firstIndex, -1)
}

/** Returns the version whose rules apply. We have recorded only a few, so 2.3 gets the rules of 2.6.1. */
export function librdkafkaVersionOf(options: Options): LibrdkafkaVersion {
  return recordedLibrdkafka(options.librdkafka ?? '') ?? newestLibrdkafka
}

/** Returns the version that the user has chosen, such as 2.3. It is undefined for 2.6 or 2.6.1, which name a recorded one. */
export function unrecordedVersionOf(options: Options): string | undefined {
  const chosenVersion = options.librdkafka?.trim().replace(/^v/, '')
  if (!chosenVersion) return undefined
  const recordedVersion = librdkafkaVersionOf(options)
  const isRecorded = recordedVersion === chosenVersion || recordedVersion.startsWith(`${chosenVersion}.`)
  return isRecorded ? undefined : chosenVersion
}

function toLibrdkafkaConfig(section: Section, options: Options): LibrdkafkaConfig {
  const given = [...section.defaults, ...section.entries].map(({ key, value, hidden }): Given => {
    // A hidden value, such as a password, was replaced by a stand-in. An empty stand-in tells nothing.
    const isUnknown = hidden && value === ''
    return [key, isUnknown ? undefined : value]
  })
  return {
    client: section.component === 'consumer' ? 'consumer' : 'producer',
    version: librdkafkaVersionOf(options),
    actual: unrecordedVersionOf(options),
    wrapper: section.wrapper,
    given,
  }
}

/** Returns the part of a verdict that holds whatever the settings outside of the section are. */
function keepOnlySettingsOfFile(verdict: LibrdkafkaVerdict, section: Section): LibrdkafkaVerdict {
  const isInFile = (key: string): boolean => entryFor(section, key) !== undefined
  return {
    rejections: verdict.rejections.filter(({ keys }) => keys.every(isInFile)),
    warnings: verdict.warnings.filter(({ keys }) => keys.every(isInFile)),
    effective: new Map([...verdict.effective].filter(([key]) => isInFile(key))),
  }
}

/**
 * Returns the line of the table for one setting of the file. `given` is the value as written, `used` is the one that
 * the library uses, and `says` is a remark. A `hidden` value, such as a password, is never shown.
 */
function describeEntry(
  entry: Entry,
  section: Section,
  config: LibrdkafkaConfig,
  verdict: LibrdkafkaVerdict,
): SettingLine {
  const { key, line, value, hidden } = entry
  // The file can use an alias, such as linger.ms, but a verdict has only the main name, queue.buffering.max.ms.
  const mainName = mainNameOf(key)
  const setting = hidden ? { key, line } : { key, line, given: value }

  // A rejection can name several settings. It is shown at the first one that the file has.
  const findFirstInFile = (keys: readonly string[]): string | undefined => keys.find((name) => entryFor(section, name))
  const rejection = verdict.rejections.find(({ keys }) => findFirstInFile(keys) === mainName)
  if (rejection) return { ...setting, status: 'rejected', says: rejection.says }

  const warnings = verdict.warnings.filter(({ keys }) => keys[0] === mainName)
  const warningText = warnings.map(({ says }) => says).join(' ')
  const isForOtherClient = warnings.some(({ kind }) => kind === 'other-client')
  if (isForOtherClient) return { ...setting, status: 'ignored', says: warningText }
  if (hidden) {
    const says = warnings.length > 0 ? warningText : explainHiddenValue(key, section)
    return { ...setting, status: 'not checked', says }
  }

  const used = findUsedValue(entry, config, verdict)
  const isMisread = STARTS_WITH_NUMBER.test(used) && Number(used) !== Number(value)
  const settingLine: SettingLine = { ...setting, status: isMisread ? 'adjusted' : 'accepted', used }
  return warnings.length > 0 ? { ...settingLine, says: warningText } : settingLine
}

function explainHiddenValue(key: string, section: Section): string {
  if (section.unresolved?.includes(key)) return 'Its value is not in this file.'
  return 'Its value is left out of this report.'
}

function findUsedValue({ key, value }: Entry, config: LibrdkafkaConfig, verdict: LibrdkafkaVerdict): string {
  // The library has several words for one value, such as `earliest` and `smallest`. We show the one that the file has.
  const isWord = definitionOf(key, config.version)?.type === 'enum' || value.toLowerCase() === 'all'
  if (isWord) return value.toLowerCase()
  return verdict.effective.get(mainNameOf(key)) ?? value
}

/** Returns the settings that the library changes although the file does not set them. */
function findAdjustedDefaults(section: Section, verdict: LibrdkafkaVerdict): [key: string, usedValue: string][] {
  const adjustedDefaults: [string, string][] = []
  for (const [key, usedValue] of verdict.effective) {
    if (usedValue !== undefined && !entryFor(section, key)) adjustedDefaults.push([key, usedValue])
  }
  return adjustedDefaults
}

/**
 * Returns a verdict in the form that those of the Java clients have, so that a report has only one form. In that form,
 * `effective` has only the adjusted values, while librdkafka's verdict also lists the given ones.
 */
function toJavaVerdict(section: Section, verdict: LibrdkafkaVerdict): Verdict {
  const { rejections, warnings } = verdict
  const adjustedDefaults = findAdjustedDefaults(section, verdict)
  const unknownKeys = rejections.filter(({ reason }) => reason === 'unknown').flatMap(({ keys }) => keys)
  const verdictIfAccepted = adjustedDefaults.length > 0 ? 'accepted-adjusted' : 'accepted'
  return {
    verdict: rejections.length > 0 ? 'rejected' : verdictIfAccepted,
    rejections: rejections.map((rejection) => toJavaRejection(section, rejection)),
    effective: Object.fromEntries(adjustedDefaults),
    constant: {},
    unknown: unknownKeys,
    warns: warnings.map(({ kind, says }) => ({ id: kind, says })),
    notes: [],
  }
}

function toJavaRejection(section: Section, { reason, keys, says }: LibrdkafkaRejection): Rejection {
  return {
    shape: reason,
    stage: reason === 'conflict' ? 'constructor' : 'config',
    // The library has no exceptions.
    exception: ['Configuration error'],
    keys,
    involved: keys.map((key) => entryFor(section, key)?.key ?? key),
    says,
  }
}
