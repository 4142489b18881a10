// Tells the placeholders of shells, frameworks and templates from values.

const PLACEHOLDER =
  /\$[{(]|\{[{%]|\$[a-z_]|^\$\d|#\{|\{[\w.:[\]'" -]*\}|<%|^<.*>$|^\*+$|@[\w.-]+@$|%[\w.-]+%|%\(|^%[sd]$|__\w+__|\(\(.*\)\)|`.+`/i
const WITH_DEFAULT = /\$\{(?!env:|file:)[\w.-]+(?::[-=]|:(?![?+])|(?<=[A-Z\d])-)([^${}:]*)\}/g
const SPRING_DEFAULT = /\$\{[\w.-]+:([^${}]*)\}/g
const MAX_LENGTH = 2000

/**
 * The value with the defaults of `${NAME:-5}` and `${NAME:5}` in place. Undefined if a placeholder remains, such as
 * Kafka's own `${env:NAME}`. In Spring's `syntax`, the minus sign belongs to the default.
 */
export function resolved(value: string | undefined, syntax: 'shell' | 'spring' = 'shell'): string | undefined {
  if (value === undefined || value.length > MAX_LENGTH) return value
  const text = value.replace(syntax === 'shell' ? WITH_DEFAULT : SPRING_DEFAULT, (whole, fallback) => fallback || whole)
  return PLACEHOLDER.test(text.trim().replace(/^(["'])(.*)\1$/, '$2')) ? undefined : text
}
