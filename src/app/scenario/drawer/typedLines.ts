// Repairs settings as people copy them from a chat, a diff or a command, so that the reader of files can take them.
//
// Kafka rejects `linger.ms="7" # was 5`, and the configuration check must say so. Settings only needs the value.

const KEY = '[a-z][\\w.]{0,200}'
const VALUE = `["']?([\\w.,-]{0,80}\\w(?: (?:ms|s|min|h)\\b)?)["']?`
const ASSIGNMENT = new RegExp(`(?:--set +)?\`?(${KEY}) *= *${VALUE}\`?(?:[,;]? +|;|[,.]?$)`, 'gy')
const BULLET = /^\s*(?:[-*•] +|\+)?/
const COMMENT = / (?:#|\/\/).*/
/** The header of a hunk, or a line that a diff removes. */
const REMOVED = new RegExp(`^\\s*(?:@@ |-${KEY} *=)`)
const BEFORE_NEXT_KEY = new RegExp(`,(?=${KEY}=)`, 'g')

/** The line as `key=value` lines. Undefined if it has anything but simple assignments. */
function assignmentsIn(line: string): string[] | undefined {
  const bare = line.replace(COMMENT, '').trimEnd().replace(BEFORE_NEXT_KEY, ', ')
  const found = [...bare.matchAll(ASSIGNMENT)]
  const isWhole = found.length > 0 && found.map(([text]) => text).join('') === bare
  return isWhole ? found.map(([, key, value]) => `${key}=${value}`) : undefined
}

/** A bullet or a sign is dropped only in a plain list of settings, because it has a meaning in YAML. */
export function repairedLines(text: string): string[] {
  const lines = text.split(/\r\n?|\n/)
  const asList = lines.map((line) => {
    if (/^\s*(#|```|$)/.test(line)) return [line]
    return REMOVED.test(line) ? [''] : assignmentsIn(line.replace(BULLET, ''))
  })
  const isList = asList.every(Boolean)
  return lines.flatMap((line, n) => (isList ? asList[n] : line.includes('.') && assignmentsIn(line)) || line)
}

/** Whether a text has a key with a value, or more than one line. Any other text is a search. */
export const isConfiguration = (text: string): boolean => /\S\s*[=:]\s*\S|\(.+,.+\)|\n/.test(text.trim())
