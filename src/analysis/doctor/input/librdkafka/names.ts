// Gives the pairs of a file the names and values that librdkafka gets from its bindings.

import { definitionOf } from '../../../../base/kafka/librdkafka/definitions.ts'
import { strategies } from '../../../../base/kafka/librdkafka/rules.ts'
import { isJavaClientKey, keyOfProperty, MAX_KEY_LENGTH, squash } from '../keys.ts'
import type { Pair } from '../pair.ts'
import { resolved } from '../placeholders.ts'

/** The bindings, kcat, plugins and the clients of the schema registry take these before librdkafka sees them. */
const BINDING_KEY =
  /^(go|dotnet|js|kcat|kafkacat|confluent|schema\.registry|basic\.auth|bearer\.auth|delivery\.report)\.|_cb$|^(on_delivery|on_commit|logger|default\.topic\.config|\{topic\}\..*)$/
const SERIALIZER = /^(key|value)\.(de)?serializer$/
/** The last word of a prefix under which an application keeps the settings of a client. */
const PREFIX =
  /(kafka|producer|consumer|admin|client|conf(ig(uration)?)?|properties|props|options|settings|global)s?[._]$/i
const ACKS = new Map([
  ['none', '0'],
  ['leader', '1'],
])

const isName = (key: string): boolean => definitionOf(key) !== undefined || isJavaClientKey(key)

/** The setting of librdkafka or of a Java client that a key ends with, and what comes before it. */
export function splitName({ key: full, written }: Pair): { readonly prefix: string; readonly key: string } | undefined {
  if (full.length > MAX_KEY_LENGTH) return undefined
  const property = keyOfProperty(written)
  if (property) return { prefix: '', key: property }
  const name = /^[A-Z\d]+_[A-Z\d_]+$/.test(full) ? full.toLowerCase().replace(/_+/g, '.') : full
  const starts = [0, ...[...name.matchAll(/\./g)].map(({ index }) => index + 1)]
  const start = starts.find((at) => isName(name.slice(at)) && (at === 0 || PREFIX.test(name.slice(0, at))))
  return start === undefined ? undefined : { prefix: name.slice(0, start), key: name.slice(start) }
}

/** Python's clients take a serializer object. The name of a class is only a text, which goes to the library. */
export const isTakenByBinding = ({ key, value }: Pair): boolean =>
  (BINDING_KEY.test(key) && definitionOf(key)?.type !== 'boolean') || (SERIALIZER.test(key) && value === undefined)

/** The word for a member of an enum of the .NET client: `read_committed` for `IsolationLevel.ReadCommitted`. */
function memberValue(key: string, text: string): string | undefined {
  const member = squash(text.replace(/^[A-Za-z.]+\./, ''))
  const words =
    key === 'acks' ? ['all'] : key === 'partition.assignment.strategy' ? strategies : definitionOf(key)?.words
  if (!words || (key === 'acks' && /^-?\d+$/.test(text))) return text
  return (key === 'acks' ? ACKS.get(member) : undefined) ?? words.find((word) => squash(word) === member)
}

/**
 * The text that the library gets for `key`. Undefined if it is not in the file. librdkafka has no file format, and what an
 * application does with quotes and comments is not known. So they are not taken for mistakes.
 */
export function textOf({ written, value, writtenValue = '', format }: Pair, key: string): string | undefined {
  const text = resolved(value) ?? /^\d+\.\d+$/.exec(writtenValue)?.[0]
  if (text === undefined) return undefined
  if (keyOfProperty(written)) return memberValue(key, text)
  if (format === 'code') return text
  const bare = text
    .slice(0, 2000)
    .replace(/\s[#;].*/s, '')
    .trim()
    .replace(/^(["'])(.*)\1$/, '$2')
  // Many parsers of YAML read these words as booleans.
  if (format === 'yaml' && /^(yes|on|no|off)$/i.test(bare)) return String(/^(yes|on)$/i.test(bare))
  // Outside a properties file, an empty value is usually a place to fill in.
  return bare === '' && format !== 'properties' ? undefined : bare
}
