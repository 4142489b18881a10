// The state from which a verdict is built: what the rules read, and how they reject a configuration.

import { lowerFirst } from '../../core/text/grammar.ts'
import { compareVersions } from '../versions.ts'
import type { ConfigComponent, Definition, GivenConfig, Rejection, Settings, Verdict } from './types.ts'

/** One configuration while it is judged. The rules read its release and its values, and add their rejections to it. */
export type Judgment = {
  readonly component: ConfigComponent
  /** A recorded release. */
  readonly kafka: string
  readonly given: Settings
  /** The required settings that are known to be missing. The others are assumed to be set elsewhere. */
  readonly unset: readonly string[]
  readonly definitions: ReadonlyMap<string, Definition>
  /** The valid given values, as Kafka parses them. */
  readonly values: { [key: string]: string }
  /** The keys whose own value is rejected. */
  readonly invalid: Set<string>
  readonly rejections: Rejection[]
  readonly effective: { [key: string]: string }
  readonly constant: { [wait: string]: string }
  readonly warns: Verdict['warns'][number][]
  readonly notes: Verdict['notes'][number][]
  later?: Rejection
}

export const ILLEGAL_ARGUMENT = 'IllegalArgumentException'
export const INVALID_CONFIGURATION = 'InvalidConfigurationException'
/** The class of the Scala code. */
export const INVALID_CONFIG = 'InvalidConfigException'

export const isSince = ({ kafka }: Pick<Judgment, 'kafka'>, first: string): boolean =>
  compareVersions(kafka, first) >= 0

/** The Scala clients, and the brokers and topics of 0.8, read their properties without a ConfigDef. */
export const hasConfigDef = (config: Pick<GivenConfig, 'component' | 'kafka'>): boolean =>
  config.component === 'producer' || (!config.component.startsWith('old-') && isSince(config, '0.9'))

/** Whether the release has the setting and its given value is valid. */
export const isSet = (judgment: Judgment, key: string): boolean => Object.hasOwn(judgment.values, key)

/** The given or default value. Undefined if it is invalid or the release lacks the setting. */
export const textOf = (judgment: Judgment, key: string): string | undefined =>
  judgment.invalid.has(key) ? undefined : (judgment.values[key] ?? judgment.definitions.get(key)?.default)

/** NaN if there is no value, so that every comparison with it is false. */
export const numberOf = (judgment: Judgment, key: string): number => Number(textOf(judgment, key))

/** The items of a list setting (ConfigDef.parseType). */
export const itemsOf = (text = ''): readonly string[] => (text === '' ? [] : text.split(',').map((item) => item.trim()))

/** By default, the configuration class throws a ConfigException that names all involved keys. */
export type RejectionDraft = Pick<Rejection, 'shape' | 'involved' | 'says'> &
  Partial<Pick<Rejection, 'stage' | 'keys' | 'exception'>> & {
    readonly throws?: string
    /** `says` is about a value, and does not name its setting. */
    readonly isOfValue?: boolean
  }

/** What is wrong with a single value. The caller adds its key. */
export type ValueError = Omit<RejectionDraft, 'involved'>

const inSentence = (text: string): string => (/^(Kafka|KRaft)/.test(text) ? text : lowerFirst(text))

/** A form shows its message beside the setting. A rejection is also shown alone, so it names the setting. */
const sentenceOf = ({ says, isOfValue, involved: [key] }: RejectionDraft): string =>
  isOfValue ? `For ${key}, ${inSentence(says)}` : says

/** Adds a rejection, unless it rests on an invalid value. Since 0.9, a constructor wraps what it throws. */
export function reject(judgment: Judgment, refusal: RejectionDraft): void {
  const { throws = 'ConfigException', stage = 'config', isOfValue: _, ...rest } = refusal
  if (rest.involved.some((key) => judgment.invalid.has(key))) return
  const exception = stage === 'constructor' && isSince(judgment, '0.9') ? ['KafkaException', throws] : [throws]
  judgment.rejections.push({
    stage,
    exception,
    keys: rest.involved,
    ...rest,
    says: sentenceOf(refusal),
    saysOfValue: refusal.says,
  })
}

const violates = {
  'at least': (a: number, b: number) => a < b,
  'at most': (a: number, b: number) => a > b,
  'less than': (a: number, b: number) => a >= b,
}

/** A relation between 2 settings, in the order in which Kafka's message names them. */
type Ordering = readonly [key: string, relation: keyof typeof violates, other: string]

/** The rejection of 2 settings in the wrong order. */
export const orderRefusal = (judgment: Judgment, [key, relation, other]: Ordering): RejectionDraft => ({
  shape: 'ordering',
  throws: ILLEGAL_ARGUMENT,
  keys: [key, other],
  involved: isSet(judgment, key) ? [key, other] : [other, key],
  says: `${key} (${textOf(judgment, key)}) must be ${relation} ${other} (${textOf(judgment, other)}).`,
})

export function requireOrder(judgment: Judgment, ordering: Ordering, details: Partial<RejectionDraft> = {}): void {
  const [key, relation, other] = ordering
  if (violates[relation](numberOf(judgment, key), numberOf(judgment, other)))
    reject(judgment, { ...orderRefusal(judgment, ordering), ...details })
}

/** For a setting whose words are checked by the code that uses it, not by its definition. */
export function requireWord(
  judgment: Judgment,
  key: string,
  words: readonly string[],
  details: Partial<RejectionDraft>,
): void {
  if (!isSet(judgment, key) || words.includes(judgment.values[key])) return
  const says = `Kafka accepts only these values: ${words.join(', ')}.`
  reject(judgment, { shape: 'not-in-list', involved: [key], says, isOfValue: true, ...details })
}

export function adjust(judgment: Judgment, key: string, value: string, says: string): void {
  judgment.effective[key] = value
  judgment.notes.push({ key, says })
}
