// Parses and validates each value of a configuration by itself, as a release of Kafka does. For example, `linger.ms=5s` is
// rejected because it is not a number. Rules that compare several settings come later (rules/).
//
// Most of Kafka reads its settings with ConfigDef.parse. The Scala clients, and the brokers and topics of 0.8, use
// VerifiableProperties instead, which throws other exceptions.
//
// A `Judgment` has the release and the `given` texts, and collects the results. In an error, `shape` is its kind, `says` is
// our sentence for the user, `throws` is the exception if it is no ConfigException, and `keys` are the settings that
// Kafka's own message names.

import { validateValueWithMessage } from '../settings/messages.ts'
import { findQuorumAddressError } from './addresses.ts'
import {
  hasConfigDef,
  ILLEGAL_ARGUMENT,
  INVALID_CONFIG,
  isSince,
  itemsOf,
  type Judgment,
  reject,
  type ValueError,
} from './judgment.ts'
import type { Definition } from './types.ts'
import { isUnrecordedKey } from './unrecorded.ts'

const BOOLEAN_WORDS = ['true', 'false']

/** Fills `judgment.values` and `judgment.invalid`, in the order in which the release parses its settings. */
export function parseValues(judgment: Judgment): void {
  for (const [key, definition] of judgment.definitions) {
    const isGiven = Object.hasOwn(judgment.given, key)
    const error = isGiven ? parseGivenValue(judgment, key, definition) : findMissingError(judgment, key, definition)
    if (!error) continue
    reject(judgment, { ...error, isOfValue: true, involved: [key] })
    judgment.invalid.add(key)
  }
}

/** A configuration can be a fragment, so a required setting is missing only if it is listed in `judgment.unset`. */
function findMissingError(judgment: Judgment, key: string, { required }: Definition): ValueError | undefined {
  if (!required || !judgment.unset.includes(key)) return undefined
  let says = `Kafka requires ${key}.`
  if (key === 'process.roles') says += ' Since 4.0, it does not support ZooKeeper.'
  const error = { shape: 'missing', says }
  return hasConfigDef(judgment) ? error : { ...error, throws: ILLEGAL_ARGUMENT }
}

/** Stores a valid value in `judgment.values`. For an invalid one, it returns the error. */
function parseGivenValue(judgment: Judgment, key: string, definition: Definition): ValueError | undefined {
  let text = judgment.given[key]
  // Our reader of files keeps only the values that it needs, and leaves an empty text for others. That can hit a
  // setting that only our rules use, and that has no recorded definition. Its empty text is not the user's, so it is no
  // error.
  const wasDropped = text === '' && definition.default && isUnrecordedKey(judgment.component, key)
  if (wasDropped) return undefined

  // ConfigDef always trims a value. VerifiableProperties does so only since 0.9.
  if (hasConfigDef(judgment) || isSince(judgment, '0.9')) text = trimAsJava(text)
  if (isInteger(definition)) text = text.replace(NON_ASCII_DIGIT, toAsciiDigit)
  const findError = hasConfigDef(judgment) ? findConfigDefError : findScalaError
  const error = findError(judgment, key, definition, text)
  if (error) return error
  judgment.values[key] = normalizeValue(definition, text)
  return undefined
}

const isInteger = ({ type }: Definition): boolean => type === 'int' || type === 'long' || type === 'short'

/** Returns the usual spelling of a valid value, such as `5` for `+05`, and `true` for `TRUE`. */
function normalizeValue(definition: Definition, text: string): string {
  if (isInteger(definition)) return String(BigInt(text))
  const ignoresCase = definition.anyCase || definition.type === 'boolean'
  return ignoresCase ? text.toLowerCase() : text
}

/** Checks a value as ConfigDef does. `definition.rule` is the name of the setting's validator. */
function findConfigDefError(
  judgment: Judgment,
  key: string,
  definition: Definition,
  text: string,
): ValueError | undefined {
  const { type, rule } = definition
  // The 0.8.2 producer applies no validators, and reads every word but true as false.
  if (!isSince(judgment, '0.9')) return isInteger(definition) ? findBasicError(key, { type }, text) : undefined
  if (rule === 'list of') return findListError(judgment, key, definition, text)
  // This vague name is that of the class AutoOffsetResetStrategy.Validator.
  if (rule === 'Validator') return findOffsetResetError(text)
  if (rule === 'NonEmptyString' && text === '') return { shape: 'empty', says: 'The value must not be empty.' }
  if (rule?.startsWith('ControllerQuorum')) return findQuorumAddressError(judgment, key, text)

  const allowed = type === 'boolean' ? { type, words: BOOLEAN_WORDS, anyCase: true } : definition
  const error = findBasicError(key, allowed, text)
  if (!error) return undefined
  return { ...error, keys: listKeysInMessage(judgment, key, text, error) }
}

/** Returns the settings that the message of a ConfigException names, in their order. */
function listKeysInMessage(judgment: Judgment, key: string, text: string, error: ValueError): string[] {
  // KafkaConfig.populateSynonyms copies node.id to broker.id, which is parsed first. So for `node.id=abc`, the message
  // names broker.id.
  const isCopiedToBrokerId = key === 'node.id' && isSince(judgment, '3.1') && !('broker.id' in judgment.given)
  const reportedKey = isCopiedToBrokerId && error.shape === 'not-a-number' ? 'broker.id' : key
  // The message quotes the value before the key, and the value can name other settings.
  const keysInValue = text.split(/[^\w.]+/).filter((word) => judgment.definitions.has(word))
  return [...new Set([...keysInValue, reportedKey])]
}

/** Checks a list as ConfigDef.ValidList does. */
function findListError(judgment: Judgment, key: string, definition: Definition, text: string): ValueError | undefined {
  const items = itemsOf(text)
  if (isSince(judgment, '4.2')) {
    if (text === '' && definition.required) return { shape: 'empty', says: 'The list must not be empty.' }
    if (items.includes('')) return { shape: 'empty', says: 'The list must not have an empty entry.' }
  }
  for (const item of items) {
    const error = findBasicError(key, definition, item)
    if (error) return error
  }
  return undefined
}

/** Matches an ISO 8601 duration that is not negative, such as `PT1H` or `P1DT30M`. */
const DURATION = /^\+?P(?=.)(\d+D)?(T(?=.)(\d+H)?(\d+M)?(\d+([.,]\d{0,9})?S)?)?$/i

/** Checks auto.offset.reset as AutoOffsetResetStrategy.Validator does. */
function findOffsetResetError(text: string): ValueError | undefined {
  if (['latest', 'earliest', 'none'].includes(text)) return undefined
  const duration = /^by_duration:(.*)$/.exec(text)?.[1] ?? ''
  if (DURATION.test(duration)) return undefined
  return {
    shape: 'not-in-list',
    says: 'Kafka accepts only latest, earliest, none, or a duration such as by_duration:PT1H.',
  }
}

/** In 0.8, another setting is the bound of these ranges. The broker's rules check them. */
const BOUND_BY_OTHER_SETTINGS = ['replica.fetch.max.bytes', 'offsets.commit.required.acks']

/** Checks a value as the Scala code does, which has no ConfigDef. */
function findScalaError(judgment: Judgment, key: string, definition: Definition, text: string): ValueError | undefined {
  const { type, max } = definition
  const isTopic = judgment.component === 'topic'
  if (type === 'boolean') {
    const error = findBasicError(key, { type, words: BOOLEAN_WORDS, anyCase: isTopic }, text)
    if (!error) return undefined
    return { ...error, throws: ILLEGAL_ARGUMENT, keys: isTopic ? [] : [key] }
  }

  const error = findBasicError(key, definition, text)
  if (error?.shape === 'not-a-number') return { ...error, throws: 'NumberFormatException', keys: [] }
  // A topic has its own exception for a value out of range. The rest of this function is for brokers and the Scala
  // clients.
  if (isTopic) return error && { ...error, throws: INVALID_CONFIG }
  if (BOUND_BY_OTHER_SETTINGS.includes(key)) return undefined

  const outOfRange = { shape: 'out-of-range', throws: ILLEGAL_ARGUMENT }
  if (error) return { ...outOfRange, says: error.says }
  // `findBasicError` checks only the minimum.
  const isTooLarge = max !== undefined && Number(text) > max
  return isTooLarge ? { ...outOfRange, says: `Kafka rejects values above ${max}.` } : undefined
}

/** Checks the type, the minimum and the allowed words, with the same code as the page's forms. */
function findBasicError(key: string, { type, ...limits }: Definition, text: string): ValueError | undefined {
  const rule = { key, anyCase: false, ...limits, type: type === 'list' ? 'string' : type } as const
  const acceptsAnyText = rule.type === 'string' && !rule.words
  if (acceptsAnyText) return undefined

  // White space that Kafka has not removed makes any value invalid. But the check of the forms would ignore it, so that
  // check gets an empty text instead, which it refuses too.
  const hasOuterSpace = text !== text.trim()
  const { refusal, says } = validateValueWithMessage(rule, hasOuterSpace ? '' : text)
  if (!refusal) return undefined

  // To Java, digits that overflow their type are not a number. The user is told that the value is too large.
  const overflows = refusal === 'not-a-number' && /^\+?\d+$/.test(text)
  if (overflows) return { shape: refusal, says: validateValueWithMessage(rule, Number.MAX_VALUE).says }
  return { shape: refusal, says }
}

/** Java's String.trim removes control characters and spaces, but no other white space. */
function trimAsJava(text: string): string {
  let start = 0
  let end = text.length
  while (start < end && text[start] <= ' ') start++
  while (end > start && text[end - 1] <= ' ') end--
  return text.slice(start, end)
}

/** Java parses the digits of every script, such as those of Arabic or Devanagari. */
const NON_ASCII_DIGIT = /(?!\d)\p{Nd}/gu

/** Unicode lists the digits of each script from 0 to 9, so the number of digits right before one gives its value. */
function toAsciiDigit(digit: string): string {
  // A character that needs two UTF-16 units stays as it is.
  if (digit.length !== 1) return digit
  const isDigit = (charCode: number): boolean => /\p{Nd}/u.test(String.fromCharCode(charCode))
  let digitsBefore = 0
  while (isDigit(digit.charCodeAt(0) - digitsBefore - 1)) digitsBefore++
  return String(digitsBefore % 10)
}
