// Reads a map that was pasted from Java, Kotlin, Scala, Python, Go or JavaScript. Nothing is executed.

import { componentIn, isKafkaKey, keyNamed } from '../keys.ts'
import type { Pair } from '../pair.ts'

const STRING_OR_COMMENT = /"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?|\/\*[\s\S]*?(?:\*\/|$)|(?:(?<!:)\/\/|#).*/g
const NAMES = [
  /["'](?<quoted>[a-z][\w-]*\.[\w.-]+|acks|retries)["']/,
  /\b(?:(?<owner>[A-Z]\w{0,40}Configs?)\.|(?=\w+_CONFIG\b))(?<constant>[A-Z][A-Z_]+)\b/,
  // As Map.toString prints it.
  /(?<=[{,] ?)(?<bare>[a-z]+\.[a-z.]+|acks|retries)(?==)/,
]
const KEY = `(?<written>${NAMES.map(({ source }) => source).join('|')})(?<separator>\\]?\\s*(?:,|:|=>|->|=|to\\b)\\s*)`
const NEW_MAP = /\b(Properties|HashMap(<.{0,40}>)?|Map\.of\w*|\w{0,9}[mM]apOf(<.{0,40}>)?|Map)\(|(=\s?|\(|ConfigMap)\{/
/** What comes before the key in `props.put(` or `props[`. */
const CALL = /(?:(\w*)\.)?(?:put|putIfAbsent|setProperty|set|entry|option|withProperty)\(\s*$|(\w+)\[$/
const MAX_EXPRESSION = 1000

const CONSTANTS = new Map([
  ['Integer.MAX_VALUE', '2147483647'],
  ['Int.MAX_VALUE', '2147483647'],
  ['Int.MaxValue', '2147483647'],
  ['Long.MAX_VALUE', '9223372036854775807'],
])
const MILLIS: { readonly [unit: string]: number } = { millis: 1, seconds: 1000, minutes: 60_000, hours: 3_600_000 }

/** The expression that a text starts with. */
function leadingExpression(text: string): string {
  let depth = 0
  for (const { 0: token, index } of text.matchAll(/"(?:[^"\\]|\\.)*"|'[^']*'|[()[\]{},;\n]/g)) {
    if ('([{'.includes(token)) depth++
    else if (depth === 0 && token.length === 1) return text.slice(0, index).trimEnd()
    else if (')]}'.includes(token)) depth--
  }
  return text.trimEnd()
}

/** The value of a constant, a product or a duration. Undefined for any other expression. */
function evaluate(expression: string): string | undefined {
  const assignors = expression.match(/\b\w+Assignor(?=\.class|::class)/g)
  if (assignors) return assignors.map((name) => `org.apache.kafka.clients.consumer.${name}`).join(',')
  const text = expression
    .replace(/^(?:String\.valueOf|(?:Integer|Long|Boolean)\.(?:toString|valueOf)|str)\((.*)\)$/, '$1')
    .replace(/^\((int|long)\) ?|\.to(String|Int)(\(\))?$/g, '')
    .replace(
      /^(?:Duration\.of|TimeUnit\.)(\w+)(?:\.toMillis)?\((\w+)\)(?:\.toMillis\(\))?$/,
      (_, unit, n) => `${n}*${MILLIS[unit.toLowerCase()]}`,
    )
  if (/^(Boolean\.)?(true|false)$/i.test(text)) return text.toLowerCase().replace('boolean.', '')
  const factors = text.split('*').map((factor) => factor.trim())
  if (!factors.every((factor) => /^-?\d[\d_]*L?$/i.test(factor))) return CONSTANTS.get(text)
  return String(factors.reduce((product, factor) => product * BigInt(factor.replace(/[_l]/gi, '')), 1n))
}

function keyOfConstant(constant: string): string {
  const name = constant
    .replace(/(?<!JAAS)_CONFIG$/, '')
    .replace(/(?<=SERIALIZER)_CLASS$/, '')
    .replace(/(?<=BUFFER)$/, '_BYTES')
  const key = name.toLowerCase().replaceAll('_', '.')
  return isKafkaKey(key) ? key : (keyNamed(key) ?? key)
}

export function readCode(source: string): Pair[] {
  const text = source.replace(STRING_OR_COMMENT, (found) => (/^["']/.test(found) ? found : found.replace(/.+/g, '')))
  const pairs: Pair[] = []
  let map = 0
  let line = 1
  let start = 0
  let end = 0
  for (const { 0: found, index, groups = {} } of text.matchAll(new RegExp(KEY, 'g'))) {
    if (index < end) continue
    const { written, quoted, owner, constant, bare, separator } = groups
    const before = text.slice(end, index)
    if (NEW_MAP.test(before)) map++
    line += text.slice(start, index).split('\n').length - 1
    start = index
    const valueAt = index + found.length
    const expression = leadingExpression(text.slice(valueAt, valueAt + MAX_EXPRESSION))
    // A nested map is read entry by entry.
    end = valueAt + (expression.startsWith('{') ? 0 : expression.length)
    const [, quote = '', literal] = /^(["'])((?:(?!\1).)*)\1$/.exec(expression) ?? []
    const [call = '', object, indexed] = CALL.exec(before.slice(-100)) ?? []
    const indent = /(?:^|\n)([ \t]*).*$/.exec(before.slice(-100))?.[1] ?? ''
    const closing = (call.includes('(') ? ')' : '') + (/^\)?([,;])/.exec(text.slice(end, end + 2))?.[1] ?? '')
    const receiver = object ?? indexed ?? ''
    pairs.push({
      key: quoted ?? bare ?? keyOfConstant(constant),
      written,
      value: literal ?? (bare ? expression : evaluate(expression)),
      writtenValue: literal ?? expression,
      line,
      format: 'code',
      template: `${indent}${call.trim()}%k${separator.replace(/\s+/g, ' ')}${quote}%v${quote}${closing}`,
      scope: `${map} ${receiver}`,
      hint: componentIn(owner ?? receiver),
    })
  }
  return pairs
}
