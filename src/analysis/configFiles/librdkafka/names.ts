// Finds the name and the value that librdkafka gets for a line of the user's file.
//
// librdkafka is a C library, and an application uses it through a binding for its own language. So the same setting can
// be `KAFKA_AUTO_OFFSET_RESET=earliest` in a file of variables, or `AutoOffsetReset = AutoOffsetReset.Earliest` in C#.
// Both mean auto.offset.reset with the value `earliest`.

import { definitionOf } from '../../../base/kafka/librdkafka/definitions.ts'
import { strategies } from '../../../base/kafka/librdkafka/rules.ts'
import { findKeyOfDotnetProperty, isJavaClientKey, isSerializerKey, MAX_KEY_LENGTH, squash } from '../keys.ts'
import type { Pair } from '../pair.ts'
import { resolvePlaceholders } from '../placeholders.ts'

/** The bindings, kcat, plugins and the clients of the schema registry take keys such as `go.…` or `error_cb` for themselves. */
const BINDING_KEY =
  /^(go|dotnet|js|kcat|kafkacat|confluent|schema\.registry|basic\.auth|bearer\.auth|delivery\.report)\.|_cb$|^(on_delivery|on_commit|logger|default\.topic\.config|\{topic\}\..*)$/
/** Matches the last word of a prefix under which an application keeps the settings of a client, as in `orders.producer.`. */
const CLIENT_PREFIX_END =
  /(kafka|producer|consumer|admin|client|conf(ig(uration)?)?|properties|props|options|settings|global)s?[._]$/i
const ACKS_BY_MEMBER = new Map([
  ['none', '0'],
  ['leader', '1'],
  ['all', 'all'],
])
const MAX_VALUE_LENGTH = 2000

/**
 * Returns the setting of librdkafka or of a Java client that a key ends with, and what comes before it. For example,
 * `KAFKA_LINGER_MS` has the prefix `kafka.` and the key linger.ms. Returns undefined if there is no such setting.
 */
export function splitName(pair: Pair): { readonly prefix: string; readonly key: string } | undefined {
  if (pair.key.length > MAX_KEY_LENGTH) return undefined
  const dotnetKey = findKeyOfDotnetProperty(pair.written)
  if (dotnetKey) return { prefix: '', key: dotnetKey }

  const isVariable = /^[A-Z\d]+_[A-Z\d_]+$/.test(pair.key)
  const name = isVariable ? pair.key.toLowerCase().replace(/_+/g, '.') : pair.key
  if (isClientSetting(name)) return { prefix: '', key: name }
  // The shortest prefix is tried first. It must end in a word such as `kafka`, so that `redis.retries` does not count.
  for (const period of name.matchAll(/\./g)) {
    const prefix = name.slice(0, period.index + 1)
    const key = name.slice(prefix.length)
    if (isClientSetting(key) && CLIENT_PREFIX_END.test(prefix)) return { prefix, key }
  }
  return undefined
}

function isClientSetting(key: string): boolean {
  return definitionOf(key) !== undefined || isJavaClientKey(key)
}

/** Returns whether a setting is used before librdkafka sees it, so that the library cannot reject it. */
export function isTakenByBinding({ key, value }: Pair): boolean {
  // Python's clients take a serializer object, which has no value here. The name of a class is a text, and goes to the library.
  if (isSerializerKey(key)) return value === undefined
  // A boolean setting of librdkafka itself can have such a name too, and does reach the library.
  return BINDING_KEY.test(key) && definitionOf(key)?.type !== 'boolean'
}

/** Returns the text that the library gets for the setting `key`, or undefined if it is not in the file. */
export function readPassedValue({ written, value, writtenValue = '', format }: Pair, key: string): string | undefined {
  // A fraction in code, such as `0.5`, has only its written value.
  const text = resolvePlaceholders(value) ?? /^\d+\.\d+$/.exec(writtenValue)?.[0]
  if (text === undefined) return undefined
  if (findKeyOfDotnetProperty(written)) return translateEnumMember(key, text)
  if (format === 'code') return text

  const bareText = withoutCommentAndQuotes(text)
  // Many parsers of YAML read these words as booleans.
  if (format === 'yaml' && /^(yes|on)$/i.test(bareText)) return 'true'
  if (format === 'yaml' && /^(no|off)$/i.test(bareText)) return 'false'
  // Outside a properties file, an empty value is usually a place to fill in.
  return bareText === '' && format !== 'properties' ? undefined : bareText
}

/**
 * Turns `"all" # safest` into `all`. librdkafka has no file format, and what an application does with quotes and comments
 * is not known. So they are not taken for mistakes.
 */
function withoutCommentAndQuotes(text: string): string {
  const withoutComment = text.slice(0, MAX_VALUE_LENGTH).replace(/\s[#;].*/s, '')
  return withoutComment.trim().replace(/^(["'])(.*)\1$/, '$2')
}

/**
 * Returns the word for a member of an enum of the .NET client: `read_committed` for `IsolationLevel.ReadCommitted`, and
 * undefined for an unknown member. The value of a setting without an enum stays as it is.
 */
function translateEnumMember(key: string, text: string): string | undefined {
  const member = squash(text.replace(/^[A-Za-z.]+\./, ''))
  if (key === 'acks') return /^-?\d+$/.test(text) ? text : ACKS_BY_MEMBER.get(member)
  const words = key === 'partition.assignment.strategy' ? strategies : definitionOf(key)?.words
  if (!words) return text
  return words.find((word) => squash(word) === member)
}
