// Gives the value of a literal in source code. Nothing is executed.

import { assignorClassOf, SHORT_ASSIGNOR } from '../../../../base/kafka/settings/settings.ts'

const CONSTANTS = new Map([
  ['Integer.MAX_VALUE', '2147483647'],
  ['Int.MAX_VALUE', '2147483647'],
  ['Int.MaxValue', '2147483647'],
  ['int.MaxValue', '2147483647'],
  ['math.MaxInt32', '2147483647'],
  ['Long.MAX_VALUE', '9223372036854775807'],
  ['Long.MaxValue', '9223372036854775807'],
  ['StreamsConfig.AT_LEAST_ONCE', 'at_least_once'],
  ['StreamsConfig.EXACTLY_ONCE', 'exactly_once'],
  ['StreamsConfig.EXACTLY_ONCE_BETA', 'exactly_once_beta'],
  ['StreamsConfig.EXACTLY_ONCE_V2', 'exactly_once_v2'],
  ['TopicConfig.CLEANUP_POLICY_COMPACT', 'compact'],
  ['TopicConfig.CLEANUP_POLICY_DELETE', 'delete'],
])
const MILLIS = new Map([
  ['millis', 1],
  ['seconds', 1000],
  ['minutes', 60_000],
  ['hours', 3_600_000],
  ['days', 86_400_000],
])
const CONVERSION = /^(?:String\.valueOf|(?:Integer|Long|Boolean)\.(?:toString|valueOf)|(?:Int|Long)\.box|str)\((.*)\)$/
const DURATION = /^(?:Duration\.of|TimeUnit\.)(\w+)(?:\.toMillis)?\((\w+)\)(?:\.toMillis(?:\(\))?)?$/

/** The quote and the content of an expression that is one string, without a variable in it. */
export function stringIn(expression: string): { readonly quote: string; readonly content: string } | undefined {
  const [, quote, content] = /^(["'`])((?:(?!\1)[^\\\n]|\\.)*)\1$/.exec(expression) ?? []
  return quote === undefined || /\$[{a-z]|#\{/i.test(content) ? undefined : { quote, content }
}

const PARSED =
  /^(?:int|str|Number|(?:Number\.|Integer\.)?parseInt|Long\.parseLong|(?:int|Int32)\.Parse)\((.*?)(?:, ?10)?\)$|^(.*)\.(?:to_i|toInt(?:\(\))?)$/
const LITERAL = `("[\\w.-]*"|'[\\w.-]*'|-?\\d[\\d_]*)`
const LOOKUPS = [
  `^[\\w.]*env[\\w.]*(?:\\(\\)\\.\\w+)?\\(["']\\w+["'], ?(?:default ?= ?)?${LITERAL}\\)$`,
  `^[\\w.]*env[\\w.]*(?:[([]["']\\w+["'][)\\]])? (?:\\|\\||\\?\\?|\\?:|or) ${LITERAL}$`,
].map((source) => new RegExp(source, 'i'))

/** The literal that an expression takes if an environment variable is not set, with its quotes. */
export function fallbackIn(expression: string): string | undefined {
  if (expression.length > 200) return undefined
  const lookup = expression.replace(PARSED, '$1$2')
  return LOOKUPS.map((pattern) => pattern.exec(lookup)?.[1]).find(Boolean)
}

/** The value of a string, a constant, a product, a duration in ms or a variable's default. Otherwise undefined. */
export function evaluate(expression: string): string | undefined {
  const fallback = fallbackIn(expression)
  if (fallback) return evaluate(fallback) || undefined
  const assignors = expression.match(/\b\w+Assignor(?=\.class|::class|\])/g)
  if (assignors)
    return assignors.every((name) => SHORT_ASSIGNOR.test(name)) && !/\?|\bif\b/.test(expression)
      ? assignors.map(assignorClassOf).join(',')
      : undefined
  const plain = expression
    .replace(CONVERSION, '$1')
    .replace(/^\((int|long)\) ?|\.(to_?[sS]tring|toInt|into|to_owned)(\(\))?$/g, '')
  const string = stringIn(plain)
  if (string) return string.content
  const text = plain.replace(DURATION, (_, unit, count) => `${count}*${MILLIS.get(unit.toLowerCase())}`)
  if (/^(Boolean\.)?(true|false)$/i.test(text)) return text.toLowerCase().replace('boolean.', '')
  const factors = text.split('*').map((factor) => factor.trim())
  // A leading zero makes a number octal.
  if (!factors.every((factor) => /^-?(0|[1-9][\d_]*)L?$/i.test(factor))) return CONSTANTS.get(text)
  return String(factors.reduce((product, factor) => product * BigInt(factor.replace(/[_l]/gi, '')), 1n))
}
