// Tells the placeholders of shells, frameworks and templates from values.

const PLACEHOLDER =
  /\$[{(]|\{[{%]|\$[a-z_]|^\$\d|#\{|\{[\w.:[\]'" -]*\}|<%|^<.*>$|^\*+$|@[\w.[\]-]+@|\^[\w.-]+\^|%[\w.-]+%|%\(|^%[sd]$|__\w+__|\(\(.*\)\)|`.+`/i
const WITH_DEFAULT = /\$\{(?!env:|file:)[\w.-]+(?::[-=]|:(?![?+])|(?<=[A-Z\d])-)([^${}:]*)\}/g
const SPRING_DEFAULT = /\$\{[\w.-]+:([^${}]*)\}/g
const MAX_LENGTH = 2000

/** A default can be a placeholder itself, as in `${A:${B:5}}`. The innermost is replaced first. */
function withDefaults(value: string, pattern: RegExp): string {
  const text = value.replace(pattern, (whole, fallback) => fallback || whole)
  return text === value ? text : withDefaults(text, pattern)
}

/**
 * The value with the defaults of `${NAME:-5}` and `${NAME:5}` in place. Undefined if a placeholder remains, such as
 * Kafka's own `${env:NAME}`. In Spring's `syntax`, the minus sign belongs to the default.
 */
export function resolvePlaceholders(
  value: string | undefined,
  syntax: 'shell' | 'spring' = 'shell',
): string | undefined {
  if (value === undefined || value.length > MAX_LENGTH) return value
  const text = withDefaults(value, syntax === 'shell' ? WITH_DEFAULT : SPRING_DEFAULT)
  return PLACEHOLDER.test(text.trim().replace(/^(["'])(.*)\1$/, '$2')) ? undefined : text
}

const STAND_IN = /<[\w -]+>|\.\.\.|xxx|not.?set|unset|todo|tbd|fixme|change.?me|replace|placeholder|\byour/i
const VARIABLE_NAME = /^\[?[A-Z]+(_[A-Z\d]+)+\]?$/
/** Without a port, such a text is no host name: `BROKERS`, `kafka_url` or `host:port`. */
const NO_HOST = /[A-Z]{2}|_|:[a-z]/

/** Whether a person or a script is meant to replace the value, although it has no syntax of a placeholder. */
export function isStandIn(key: string, value: string): boolean {
  const text = value.slice(0, MAX_LENGTH).trim()
  if (/bootstrap.?servers$|broker.list$/i.test(key))
    return !/:\d/.test(text) && (STAND_IN.test(text) || NO_HOST.test(text))
  return STAND_IN.test(text.split('#')[0]) || (/ms$/i.test(key) && VARIABLE_NAME.test(text))
}
