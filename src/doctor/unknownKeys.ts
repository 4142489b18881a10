// Explains keys that Kafka ignores: typos, and settings of another release, component or client.

import { formatList } from '../core/text/grammar.ts'
import { code, type RichTextParts } from '../core/text/richText.ts'
import { matchWord, similarWord } from '../core/text/spelling.ts'
import { definitionOf, keysOf, releasesOf } from '../kafka/verdicts/definitions.ts'
import { isOtherKafkaKey, otherKeysOf } from '../kafka/verdicts/names.ts'
import { verdictOf } from '../kafka/verdicts/verdict.ts'
import { compareVersions } from '../kafka/versions.ts'
import type { CheckTexts, Configuration, Finding, Fix } from './check.ts'
import { definitionIn } from './definition.ts'
import { withChanges } from './trial.ts'
import { intendedValue } from './units.ts'

const texts: CheckTexts = {
  id: 'M22',
  title: 'Names of settings',
  rule: 'Clients and brokers ignore a setting that they do not know, and at most log it. Only topics reject unknown names.',
  source: 'AbstractConfig.logUnused; LogConfig.validateNames',
}

/** Settings of librdkafka, with the setting that does their job in the Java clients. */
const librdkafkaKeys = new Map<string, string | undefined>([
  ['message.timeout.ms', 'delivery.timeout.ms'],
  ['queue.buffering.max.ms', 'linger.ms'],
  ['request.required.acks', 'acks'],
  ['message.send.max.retries', 'retries'],
  ['max.in.flight', 'max.in.flight.requests.per.connection'],
  ['fetch.wait.max.ms', 'fetch.max.wait.ms'],
  ['socket.timeout.ms', 'request.timeout.ms'],
  ['metadata.request.timeout.ms', 'request.timeout.ms'],
  ['topic.metadata.refresh.interval.ms', 'metadata.max.age.ms'],
  ['metadata.broker.list', 'bootstrap.servers'],
  ['compression.codec', 'compression.type'],
  ['sasl.mechanisms', 'sasl.mechanism'],
  ['socket.keepalive.enable', undefined],
  ['socket.nagle.disable', undefined],
  ['queue.buffering.max.messages', undefined],
  ['queue.buffering.max.kbytes', undefined],
  ['batch.num.messages', undefined],
])

/** Names from drafts, former names and abbreviations. */
const aliases = new Map([
  ['connections.setup.timeout.ms', 'socket.connection.setup.timeout.ms'],
  ['connection.timeout.ms', 'socket.connection.setup.timeout.ms'],
  ['raft.fetch.timeout.ms', 'controller.quorum.fetch.timeout.ms'],
  ['metadata.fetch.timeout.ms', 'max.block.ms'],
  ['timeout.ms', 'request.timeout.ms'],
  ['auto.commit.enable', 'enable.auto.commit'],
  ['min.isr', 'min.insync.replicas'],
])

const places = ['producer', 'consumer', 'admin', 'broker', 'topic'] as const

const ownersOf = (key: string): readonly string[] =>
  places
    .filter((place) => keysOf(place).includes(key) || isOtherKafkaKey(place, key))
    .map((place) => (place === 'admin' ? 'admin clients' : `${place}s`))

const sortedWords = (key: string): string => key.split('.').sort().join()

function findSuggestion({ component, kafka }: Configuration, key: string): string | undefined {
  const known = [
    ...keysOf(component).filter((each) => definitionOf(component, kafka, each)),
    ...otherKeysOf(component, kafka),
  ]
  const alias = librdkafkaKeys.get(key) ?? aliases.get(key)
  const related = [alias, `controller.${key}`, `log.${key}`, key.replace(/^log\./, ''), `default.${key}`]
  const exact = related.find((each) => each !== undefined && each !== key && known.includes(each))
  // A real setting is no typo: retry.backoff.max.ms in Kafka 3.6 does not mean retry.backoff.ms.
  if (exact || librdkafkaKeys.has(key) || keysOf(component).includes(key) || ownersOf(key).length > 0) return exact
  const words = sortedWords(key)
  return matchWord(`${key}.ms`, known) ?? known.find((each) => sortedWords(each) === words) ?? similarWord(key, known)
}

/** A search takes about 2 ms, and a report needs its result several times. */
const suggestions = new Map<string, string | undefined>()
const MAX_SUGGESTIONS = 1000

/** The setting of this component and release that an unknown key probably means. */
export function suggestedKey(config: Configuration, key: string): string | undefined {
  const id = `${config.component} ${config.kafka} ${key}`
  if (suggestions.size > MAX_SUGGESTIONS) suggestions.clear()
  if (!suggestions.has(id)) suggestions.set(id, findSuggestion(config, key))
  return suggestions.get(id)
}

/** Where the key is a setting, as a sentence. Undefined if nowhere. */
function describeWhereValid(config: Configuration, key: string): string | undefined {
  const { component, kafka } = config
  const releases = releasesOf(component).filter(
    (release) => definitionIn({ ...config, kafka: release }, key) || isOtherKafkaKey(component, key, release),
  )
  if (releases.length > 0) {
    return compareVersions(kafka, releases[0]) < 0
      ? `It exists from Kafka ${releases[0]}.`
      : `It was removed after Kafka ${releases.at(-1)}.`
  }
  if (librdkafkaKeys.has(key)) return 'It is a setting of clients that are built on librdkafka.'
  const owners = ownersOf(key)
  const mayBeShared = /^(producer|consumer|admin)$/.test(component) && /producers|consumers/.test(owners.join())
  const advice = mayBeShared ? ' Keep it if they use this file too.' : ''
  return owners.length > 0 ? `It is a setting of ${formatList(owners)}.${advice}` : undefined
}

/** Renames the key, or removes it if it has no use here. Undefined if its value is hidden or would be rejected. */
function fixOf(config: Configuration, key: string, meant: string | undefined): Fix | undefined {
  if (meant === undefined || meant in config.given) return { changes: [{ key }], verifiedBy: 'verdict' }
  const value = intendedValue(meant, config.given[key]) ?? config.given[key]
  const changes = [{ key }, { key: meant, value }]
  const works = /^[\w-]+$/.test(value) && verdictOf(withChanges(config, changes)).verdict !== 'rejected'
  return works ? { changes, verifiedBy: 'verdict' } : undefined
}

function findingsOf(config: Configuration, key: string): readonly Finding[] {
  const whereValid = describeWhereValid(config, key)
  const meant = suggestedKey(config, key)
  // Serializers and other plugins have settings of their own.
  if (!whereValid && !meant) return []
  const usedDefault = meant && !(meant in config.given) && definitionOf(config.component, config.kafka, meant)?.default
  const sentence: RichTextParts = [
    `Kafka ${config.kafka} ignores `,
    code(key),
    whereValid ? ` here. ${whereValid}` : '.',
    ...(meant ? [' Did you mean ', code(meant), '?'] : []),
    ...(usedDefault ? [` Its default of ${usedDefault} applies.`] : []),
  ]
  const severity = !whereValid && usedDefault && usedDefault !== config.given[key].trim() ? 'risky' : 'notable'
  const noRun = 'An ignored setting has no effect on a run.'
  return [{ ...texts, severity, keys: [key], sentence, noRun, fix: fixOf(config, key, meant) }]
}

/** A finding for each ignored key that has an explanation, or a single one if all keys are known. */
export function unknownKeyFindings(config: Configuration): readonly Finding[] {
  const { unknown } = verdictOf(config)
  if (unknown.length > 0) return unknown.flatMap((key) => findingsOf(config, key))
  return [{ ...texts, severity: 'fine', keys: [], sentence: ['No setting has an unknown name.'] }]
}
