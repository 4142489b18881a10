// Writes the findings about settings that are in the user's file, but that an image or a framework does not pass on to Kafka.
//
// For example, Spring Boot does not know `spring.kafka.producer.linger.ms`, so Kafka keeps its default. The setting would
// reach Kafka as `spring.kafka.producer.properties.linger.ms`.
//
// The reader of the file has already found these settings. Each has Kafka's `key`, its name as it is `written`, and a reason
// (`says`). It can also have the name that would work. That is `rename` if a fix may write it, and `instead` if only the
// author may, because the application's own code could read the present name.

import { isChecked } from '../../analysis/configFiles/keys.ts'
import type { Ignored, Section } from '../../analysis/configFiles/types.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { code, type RichText } from '../../base/core/text/richText.ts'
import type { GivenConfig } from '../../base/kafka/verdicts/types.ts'
import { valueIn } from '../../base/kafka/verdicts/verdict.ts'
import type { CheckTexts } from './check.ts'
import type { ReportedFinding } from './report.ts'

export const ignoredSettingTexts: CheckTexts = {
  id: 'not-passed-on',
  title: 'Settings that do not reach Kafka',
  problem: 'A setting in the file does not reach Kafka',
  rule: 'A container image or a framework passes a setting to Kafka only if it knows the name. It also sets some settings itself.',
  source: 'The start script of the image, or the source of the framework',
}

/** A sentence names at most this many settings, and counts the others. */
const MAX_NAMED_SETTINGS = 3

/** Matches the settings that give up a guarantee, such as `acks=1`. */
const UNSAFE_SETTING = /^(acks=[01]|enable\.idempotence=false|unclean\.leader\.election\.enable=true)$/i

/** Returns one finding for each reason why settings of one client or broker are ignored. `config` has what does reach Kafka. */
export function ignoredFindings(section: Section, config: GivenConfig): ReportedFinding[] {
  const settingsByReason = groupBy(section.ignored, ({ says }) => says)
  return [...settingsByReason].map(([reason, settings]) => toFinding(reason, settings, section, config))
}

function toFinding(
  reason: string,
  settings: readonly Ignored[],
  section: Section,
  config: GivenConfig,
): ReportedFinding {
  const missedSettings = settings.filter((setting) => wouldMakeDifference(setting, section, config))
  const finding: ReportedFinding = {
    ...ignoredSettingTexts,
    severity: missedSettings.length > 0 ? 'risky' : 'notable',
    keys: settings.map(({ key }) => key),
    line: settings[0].line,
    sentence: describeIgnored(reason, settings, config),
    noRun: 'The simulations use the values that reach Kafka.',
  }

  // A hidden value is only a stand-in for the real one, so a fix cannot write it.
  const canFixAll = missedSettings.every(({ rename, hidden }) => rename && !hidden)
  if (missedSettings.length === 0 || !canFixAll) return finding
  const changes = missedSettings.map(({ key, value }) => ({ key, value }))
  return { ...finding, fix: { changes, verifiedBy: 'verdict' } }
}

/** Returns whether the checks use a setting, and Kafka has another value for it than the file's author wanted. */
function wouldMakeDifference({ key, value }: Ignored, section: Section, config: GivenConfig): boolean {
  const isAlsoSetCorrectly = section.entries.some((entry) => entry.key === key)
  return isChecked(key) && !isAlsoSetCorrectly && value !== valueIn(config, key)
}

/** Returns the names of the settings, the reason, and advice on the names that would work. */
function describeIgnored(reason: string, settings: readonly Ignored[], config: GivenConfig): RichText {
  const workingNames = new Set<string>()
  const warnings: string[] = []
  for (const setting of settings) {
    const { key, value, instead } = setting
    if (instead === undefined) continue
    if (wouldWeakenGuarantee(setting, config)) {
      warnings.push(`Do not pass ${key}=${value} to Kafka, because it weakens a delivery guarantee.`)
    } else {
      workingNames.add(instead)
    }
  }

  const isPlural = settings.length > 1
  const sentences: string[] = []
  if (workingNames.size === 0) {
    sentences.push(isPlural ? 'have no effect.' : 'has no effect.', reason)
  } else {
    sentences.push(isPlural ? 'are not passed to Kafka.' : 'is not passed to Kafka.', reason)
    sentences.push(
      `Unless your own code passes ${isPlural ? 'them' : 'it'} on, write ${formatList([...workingNames])}.`,
    )
  }
  return startWithNames(settings, [...sentences, ...warnings].join(' '))
}

function wouldWeakenGuarantee({ key, value }: Ignored, config: GivenConfig): boolean {
  return UNSAFE_SETTING.test(`${key}=${value}`) && value !== valueIn(config, key)
}

/** Puts a subject such as "`a`, `b`, `c` and 2 more" before the rest of a text. */
function startWithNames(settings: readonly Ignored[], rest: string): RichText {
  const namedSettings = settings.slice(0, MAX_NAMED_SETTINGS)
  const names = namedSettings.flatMap(({ written }, index) => [index > 0 ? ', ' : '', code(written)])
  const unnamedCount = settings.length - namedSettings.length
  return [...names, unnamedCount > 0 ? ` and ${unnamedCount} more ${rest}` : ` ${rest}`]
}
