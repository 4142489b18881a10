// The part of the report on a client of librdkafka that needs no run. The checks of the labs add the rest.

import { definitionOf, mainNameOf } from '../../../base/kafka/librdkafka/definitions.ts'
import type { LibrdkafkaConfig, LibrdkafkaVerdict } from '../../../base/kafka/librdkafka/types.ts'
import { verdictOf } from '../../../base/kafka/librdkafka/verdict.ts'
import {
  type LibrdkafkaVersion,
  librdkafkaVersions,
  newestLibrdkafka,
  recordedLibrdkafka,
} from '../../../base/kafka/librdkafka/versions.ts'
import { bySeverity } from '../findings.ts'
import type { Entry, Section } from '../input/types.ts'
import type { Options, SectionDraft, SettingLine } from '../report.ts'
import { barsOf } from './bars.ts'
import { entryFor, findingsOf } from './findings.ts'

/** The recorded version whose rules apply. */
export const librdkafkaVersionOf = ({ librdkafka = '' }: Options): LibrdkafkaVersion =>
  recordedLibrdkafka(librdkafka) ?? newestLibrdkafka

/** The chosen version, unless it stands for the recorded one. */
export function unrecordedVersionOf(options: Options): string | undefined {
  const chosen = options.librdkafka?.trim().replace(/^v/, '')
  return chosen && !`${librdkafkaVersionOf(options)}.`.startsWith(`${chosen}.`) ? chosen : undefined
}

function lineOf(entry: Entry, section: Section, config: LibrdkafkaConfig, verdict: LibrdkafkaVerdict): SettingLine {
  const { key, line, value, hidden } = entry
  const name = mainNameOf(key)
  const row = { key, line, ...(!hidden && { given: value }) }
  const rejection = verdict.rejections.find(({ keys }) => keys.find((each) => entryFor(section, each)) === name)
  if (rejection) return { ...row, status: 'rejected', says: rejection.says }
  const warnings = verdict.warnings.filter(({ keys }) => keys[0] === name)
  const says = warnings.length > 0 && { says: warnings.map((warning) => warning.says).join(' ') }
  if (warnings.some(({ kind }) => kind === 'other-client')) return { ...row, status: 'ignored', ...says }
  const why = section.unresolved?.includes(key)
    ? 'Its value is not in this file.'
    : 'Its value is left out of this report.'
  if (hidden) return { ...row, status: 'not checked', says: why, ...says }
  // The library has several words for one value, such as `earliest` and `smallest`.
  const isWord = definitionOf(key, config.version)?.type === 'enum' || /^all$/i.test(value)
  const used = (isWord ? value.toLowerCase() : verdict.effective.get(name)) ?? value
  const isMisread = /^-?\d/.test(used) && Number(used) !== Number(value)
  return { ...row, status: isMisread ? 'adjusted' : 'accepted', used, ...says }
}

/** The settings that the library changes although the file does not set them. */
const adjustedIn = (section: Section, { effective }: LibrdkafkaVerdict): (readonly [string, string])[] =>
  [...effective].flatMap(([key, used]) => (used === undefined || entryFor(section, key) ? [] : [[key, used] as const]))

/** In the form that the verdicts of the Java clients have. The library has no exceptions. */
function reportedVerdict(section: Section, verdict: LibrdkafkaVerdict): SectionDraft['verdict'] {
  const { rejections, warnings } = verdict
  const adjusted = adjustedIn(section, verdict)
  return {
    verdict: rejections.length > 0 ? 'rejected' : adjusted.length > 0 ? 'accepted-adjusted' : 'accepted',
    rejections: rejections.map(({ reason, keys, says }) => ({
      shape: reason,
      stage: reason === 'conflict' ? 'constructor' : 'config',
      exception: ['Configuration error'],
      keys,
      involved: keys.map((key) => entryFor(section, key)?.key ?? key),
      says,
    })),
    effective: Object.fromEntries(adjusted),
    constant: {},
    unknown: rejections.flatMap(({ reason, keys }) => (reason === 'unknown' ? keys : [])),
    warns: warnings.map(({ kind, says }) => ({ id: kind, says })),
    notes: [],
  }
}

/** The part of a verdict that holds whatever the settings outside of the section are. */
function withoutDefaults({ rejections, warnings, effective }: LibrdkafkaVerdict, section: Section): LibrdkafkaVerdict {
  const isKnown = ({ keys }: { readonly keys: readonly string[] }): boolean =>
    keys.every((key) => entryFor(section, key))
  return {
    rejections: rejections.filter(isKnown),
    warnings: warnings.filter(isKnown),
    effective: new Map([...effective].filter(([key]) => entryFor(section, key))),
  }
}

/** Never throws. Without `options.librdkafka`, the newest version decides, and findings name the versions that differ. */
export function librdkafkaReport(section: Section, options: Options): SectionDraft {
  const version = librdkafkaVersionOf(options)
  const config: LibrdkafkaConfig = {
    client: section.component === 'consumer' ? 'consumer' : 'producer',
    version,
    actual: unrecordedVersionOf(options),
    wrapper: section.wrapper,
    given: [...section.defaults, ...section.entries].map(({ key, value, hidden }) => [
      key,
      hidden && value === '' ? undefined : value,
    ]),
  }
  const verdict = section.unseen ? withoutDefaults(verdictOf(config), section) : verdictOf(config)
  const older = options.librdkafka ? [] : librdkafkaVersions.filter((each) => each !== version)
  const isAdmin = section.component === 'admin'
  const findings = bySeverity(findingsOf(section, config, older).filter(({ id }) => !isAdmin || id !== 'M14'))
  return {
    section,
    verdict: reportedVerdict(section, verdict),
    settings: [
      ...section.entries.map((entry) => lineOf(entry, section, config, verdict)),
      ...adjustedIn(section, verdict).map(([key, used]): SettingLine => ({ key, status: 'adjusted', used })),
    ],
    bars: isAdmin ? [] : barsOf(config, verdict, !section.unseen),
    findings,
    upgrade: [],
  }
}
