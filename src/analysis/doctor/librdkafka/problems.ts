// What is wrong with a configuration in one version of librdkafka, and the changes that may help.

import { code, type RichText } from '../../../base/core/text/richText.ts'
import { similarWord } from '../../../base/core/text/spelling.ts'
import { definitionOf, mainNameOf } from '../../../base/kafka/librdkafka/definitions.ts'
import type {
  LibrdkafkaConfig,
  LibrdkafkaRejection,
  LibrdkafkaVerdict,
  LibrdkafkaWarning,
} from '../../../base/kafka/librdkafka/types.ts'
import { numberOf } from '../../../base/kafka/librdkafka/values.ts'
import type { CheckTexts, FindingSeverity, SettingChange } from '../check.ts'
import { intendedLibrdkafkaKey, isJavaClientKey } from '../input/keys.ts'
import { intendedValue } from '../units.ts'
import { texts } from './texts.ts'

export type LibrdkafkaProblem = {
  readonly texts: CheckTexts
  readonly severity: FindingSeverity
  /** Main names, the one to change first. */
  readonly keys: readonly string[]
  readonly sentence: RichText
  /** The fixes to try, the best first. */
  readonly candidates: readonly (readonly SettingChange[])[]
  /** The rejection that it reports. */
  readonly rejection?: LibrdkafkaRejection
}

const WORDS = new Map([
  ['yes', 'true'],
  ['on', 'true'],
  ['no', 'false'],
  ['off', 'false'],
  ['auto.offset.reset none', 'error'],
  ['request.required.acks none', '0'],
  ['request.required.acks leader', '1'],
])

/** The text under which the file sets a setting. Undefined if it does not, or if the text is not known. */
export const textIn = ({ given }: LibrdkafkaConfig, key: string): string | undefined =>
  given.findLast(([name]) => mainNameOf(name) === key)?.[1]

/** The values that an invalid text may mean, the most likely first. */
function meantValues(key: string, text: string): string[] {
  const definition = definitionOf(key)
  if (!definition) return []
  const { min, max, type, words = type === 'boolean' ? ['true', 'false'] : [] } = definition
  const word = text.trim().toLowerCase()
  // The digits can be a number beyond 32 bits.
  const number = /^-?\d+$/.test(word) ? Number(word) : numberOf(definition, text)
  const nearest =
    number === undefined || number <= 0 ? undefined : String(Math.min(Math.max(number, min ?? 0), max ?? 0))
  const assignors = word.replace(/[\w.]*?(\w+)assignor/g, '$1').replace('cooperativesticky', 'cooperative-sticky')
  const meant = [
    WORDS.get(word),
    WORDS.get(`${key} ${word}`),
    intendedValue(key, text),
    similarWord(word, words),
    nearest,
  ]
  return key === 'partition.assignment.strategy' ? [assignors] : meant.flatMap((value) => value ?? [])
}

function hintFor(key: string, meant: string | undefined): RichText {
  if (meant) return [' Did you mean ', code(meant), '?']
  if (key === 'max.poll.records') return [' In later versions, only a share consumer uses it.']
  return isJavaClientKey(key) && !definitionOf(key) ? [' It is a setting of the Java clients.'] : []
}

function unknownProblem(rejection: LibrdkafkaRejection, config: LibrdkafkaConfig): LibrdkafkaProblem {
  const [key] = rejection.keys
  const meant = definitionOf(key) ? undefined : intendedLibrdkafkaKey(key)
  const text = textIn(config, key)
  const isRenamed =
    meant && meant !== 'max.poll.records' && !config.given.some(([name]) => mainNameOf(name) === mainNameOf(meant))
  const renames = isRenamed && text !== undefined ? [intendedValue(meant, text) ?? text] : []
  return {
    texts: { ...texts.unknown, title: `librdkafka rejects ${key}` },
    severity: 'broken',
    keys: [key],
    sentence: ['The client does not start, because librdkafka has no setting ', code(key), '.', ...hintFor(key, meant)],
    candidates: isRenamed ? renames.map((value) => [{ key }, { key: meant, value }]) : [[{ key }]],
    rejection,
  }
}

export function rejectionProblem(rejection: LibrdkafkaRejection, config: LibrdkafkaConfig): LibrdkafkaProblem {
  const { reason, keys, says, remedy } = rejection
  if (reason === 'unknown') return unknownProblem(rejection, config)
  const [key] = keys
  const common = { severity: 'broken', keys, sentence: [`The client does not start. ${says}`], rejection } as const
  if (reason === 'wrapper') return { ...common, texts: texts.wrapper, candidates: [[{ key }]] }
  if (remedy)
    return {
      ...common,
      texts: keys.includes('enable.idempotence') ? texts.idempotence : texts.conflict,
      candidates: [[remedy]],
    }
  const text = textIn(config, key) ?? ''
  const changes = meantValues(key, text).map((value) => [{ key, value }])
  // Java takes 0 or -1 for some settings whose default is right for librdkafka.
  return { ...common, texts: texts.value, candidates: /^(-?\d+|)$/.test(text) ? [...changes, [{ key }]] : changes }
}

/** Values whose number is not the one that a person reads: `90s`, `30_000`, `010`. */
export function misreadNumbers(
  { given, version }: LibrdkafkaConfig,
  { rejections }: LibrdkafkaVerdict,
): LibrdkafkaProblem[] {
  return given.flatMap(([name, text]) => {
    const definition = definitionOf(name, version)
    const used = definition && text !== undefined ? numberOf(definition, text) : undefined
    if (!definition || text === undefined || used === undefined || /^all$/i.test(text)) return []
    const key = definition.name
    const meant = Number.isNaN(Number(text)) ? intendedValue(name, text) : String(Number(text))
    const isRejected = rejections.some(({ reason, keys }) => reason === 'value' && keys[0] === key)
    if (Math.abs(Number(meant) - used) < 1 || isRejected) return []
    const unit = key.endsWith('.ms') ? ' ms' : ''
    return {
      texts: texts.number,
      severity: 'risky',
      keys: [key],
      sentence: ['librdkafka reads ', code(`${name}=${text}`), ` as ${used}${unit}, without a warning.`],
      candidates: meant ? [[{ key, value: meant }]] : [],
    } as const
  })
}

/** An application can share one configuration between its clients, so a warning has no fix. */
export function warningProblem({ kind, keys, says }: LibrdkafkaWarning): LibrdkafkaProblem {
  const advice = keys[0] === 'auto.commit.enable' ? ' A consumer in a group uses enable.auto.commit instead.' : ''
  const sentence = [`librdkafka logs a warning. ${says}${kind === 'deprecated' ? advice : ''}`]
  return { texts: texts.warning, severity: 'notable', keys, sentence, candidates: [] }
}
