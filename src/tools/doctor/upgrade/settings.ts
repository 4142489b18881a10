// The verdicts, defaults and ranges that an upgrade changes for a configuration.

import { componentNames } from '../../../analysis/configFiles/componentNames.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { code, type RichText } from '../../../base/core/text/richText.ts'
import { hasComponent, keysOf } from '../../../base/kafka/verdicts/definitions.ts'
import type { Definition, GivenConfig, Rejection } from '../../../base/kafka/verdicts/types.ts'
import { rejectionsOf, valueIn, verdictOf } from '../../../base/kafka/verdicts/verdict.ts'
import type { FindingSeverity } from '../check.ts'
import { definitionIn } from '../definition.ts'
import type { UpgradeChange } from '../report.ts'
import { changePoint } from './releases.ts'

const copies = new WeakMap<GivenConfig, Map<string, GivenConfig>>()

/** Always the same object for a release, because verdicts are cached by object. */
function inRelease(config: GivenConfig, kafka: string): GivenConfig {
  const byRelease = copies.get(config) ?? new Map([[config.kafka, config]])
  const copy = byRelease.get(kafka) ?? { ...config, kafka }
  copies.set(config, byRelease.set(kafka, copy))
  return copy
}

const errorsIn = (config: GivenConfig, kafka: string): readonly Rejection[] => rejectionsOf(inRelease(config, kafka))

function verdictChanges(config: GivenConfig, to: string): UpgradeChange[] {
  // Kafka can report the same mistake in another way after the upgrade.
  const has = (kafka: string, { involved }: Rejection): boolean =>
    errorsIn(config, kafka).some((error) => error.involved[0] === involved[0])
  const changeFor = (error: Rejection, isNew: boolean): UpgradeChange => {
    const { before, since } = changePoint(config.kafka, to, (kafka) => has(kafka, error) === isNew)
    const key = error.involved.find((each) => Object.hasOwn(config.given, each))
    const invalid = error.stage === 'timer' ? 'fails later' : 'is rejected'
    const change = isNew
      ? ` is valid up to Kafka ${before} and ${invalid} from ${since}. ${error.says}`
      : ` ${invalid} up to Kafka ${before}, but not from ${since}.`
    const sentence = [...(key ? ['Your value of ', code(key)] : ['This configuration']), change]
    return { kind: 'verdict', severity: isNew ? 'broken' : 'fine', keys: error.involved, sentence }
  }
  return [
    ...errorsIn(config, to).flatMap((error) => (has(config.kafka, error) ? [] : changeFor(error, true))),
    ...errorsIn(config, config.kafka).flatMap((error) => (has(to, error) ? [] : changeFor(error, false))),
  ]
}

const UNLIMITED = 'any value'

function describeRange({ min, max, words }: Partial<Definition> = {}): string {
  if (words) return formatList(words.toSorted(), 'or')
  if (min === undefined) return max === undefined ? UNLIMITED : `at most ${max}`
  return max === undefined ? `at least ${min}` : `${min} to ${max}`
}

function changesOfKey(config: GivenConfig, to: string, key: string, isAccepted: boolean): UpgradeChange[] {
  const changes: UpgradeChange[] = []
  function compare(
    kind: UpgradeChange['kind'],
    severity: FindingSeverity,
    factIn: (kafka: string) => string | undefined,
    sentenceOf: (now: string, formerly: string) => RichText,
  ): void {
    const [formerly, now] = [config.kafka, to].map(factIn)
    if (now === formerly) return
    const { since } = changePoint(config.kafka, to, (kafka) => factIn(kafka) === now)
    const sentence = [`From Kafka ${since}, `, ...sentenceOf(now ?? 'none', formerly ?? 'none')]
    changes.push({ kind, severity, keys: [key], sentence })
  }
  const declaredIn = (kafka: string) => definitionIn(inRelease(config, kafka), key)
  const stateIn = (kafka: string): string => {
    const definition = declaredIn(kafka)
    if (!definition) return 'removed'
    return definition.deprecated ? 'deprecated' : 'in effect'
  }
  const usedIn = (kafka: string) =>
    valueIn(inRelease(config, kafka), key)?.replaceAll(/org\.apache\.[a-z.]+/g, '') || undefined
  const isGiven = Object.hasOwn(config.given, key)
  if (isGiven) compare('verdict', 'notable', stateIn, (now) => [code(key), ` is ${now}.`])
  if (!declaredIn(config.kafka) || !declaredIn(to)) return changes
  const hasNewDefault = !isGiven && declaredIn(to)?.default !== declaredIn(config.kafka)?.default
  // A rejected configuration has no adjusted values to compare.
  if (hasNewDefault || isAccepted)
    compare(hasNewDefault ? 'default' : 'verdict', 'notable', usedIn, (now, formerly) => [
      hasNewDefault ? 'the default of ' : 'the effective value of ',
      code(key),
      ` is ${now} instead of ${formerly}.`,
    ])
  const rangeIn = (kafka: string) => describeRange(declaredIn(kafka))
  // A release that declares no range may still validate the value in another way.
  if (isGiven && rangeIn(to) !== UNLIMITED)
    compare('range', 'fine', rangeIn, (now, formerly) => [code(key), ` must be ${now} (before: ${formerly}).`])
  return changes
}

const waits = {
  reconnect: ['reconnect.backoff.ms', 'reconnect backoff'],
  setup: ['socket.connection.setup.timeout.ms', 'connection setup timeout'],
  retry: ['retry.backoff.ms', 'retry backoff'],
} as const

/** If a base exceeds its maximum, the release decides which of them counts. */
const constantWaitChanges = (config: GivenConfig, to: string): UpgradeChange[] =>
  (['reconnect', 'setup', 'retry'] as const).flatMap((wait): UpgradeChange[] => {
    const [key, name] = waits[wait]
    const waitIn = (kafka: string) => verdictOf(inRelease(config, kafka)).constant[wait]
    const [formerly = valueIn(config, key), now] = [config.kafka, to].map(waitIn)
    if (now === undefined || formerly === undefined || Number(now) === Number(formerly)) return []
    const { since } = changePoint(config.kafka, to, (kafka) => waitIn(kafka) === now)
    const sentence = [`From Kafka ${since}, the ${name} is always ${now} ms instead of ${formerly} ms.`]
    return [{ kind: 'verdict', severity: 'notable', keys: [key], sentence }]
  })

/** `to` must be newer than the release of the configuration. */
export function settingChanges(config: GivenConfig, to: string): readonly UpgradeChange[] {
  const isMissingIn = (kafka: string): boolean => !hasComponent(inRelease(config, kafka))
  if (isMissingIn(to)) {
    const { since } = changePoint(config.kafka, to, isMissingIn)
    const sentence = [`Kafka ${since} removes the ${componentNames[config.component]}. Use the Java client.`]
    return [{ kind: 'verdict', severity: 'broken', sentence }]
  }
  const isAccepted = [config.kafka, to].every((kafka) => verdictOf(inRelease(config, kafka)).verdict !== 'rejected')
  const verdicts = verdictChanges(config, to)
  const keys = new Set([...keysOf(config.component), ...Object.keys(config.given)])
  const otherKeys = [...keys].filter((key) => verdicts.every((change) => change.keys?.[0] !== key))
  return [
    ...verdicts,
    ...otherKeys.flatMap((key) => changesOfKey(config, to, key, isAccepted)),
    ...(isAccepted ? constantWaitChanges(config, to) : []),
  ]
}
