// Reads an env file, a shell script or a Dockerfile. Commands that hold no settings are left alone.

import { findComponentInName, isChecked } from '../keys.ts'
import { type AddNote, lineNumberAt, type Pair } from '../pair.ts'
import { readLinesAfter } from './lines.ts'
import { isContinued } from './properties.ts'
import { readVariablesOfLine } from './variables.ts'
import { readYaml } from './yaml.ts'

const SCRIPT = /^(#!|FROM )/
const SCRIPT_NAME = /\.(sh|bash)\b|(docker|container)file/i
const PROPERTY = /^\s*([\w-]+\.[\w.[\]-]+|acks|retries|[A-Z][A-Z\d]*_\w+) *[=:]/
const HEREDOC = /(?<!<)<<-? ?["'\\]?([A-Za-z_]\w*)/
const TARGET = /(?:>>?|\btee(?: -a)?) *["']?([^\s"'<>&|;]+)/
const ECHO = /\becho +(["']?)([a-z][a-z\d.]+)=([^"'>\\]*?)\1 *>>? *\S/
const NEW_PROCESS = /\b(docker|podman) (container )?(run|create)\b|kafka-(server-start|console-\w+)/
const UNREAD = 'This command may change Kafka settings, but it is not read. Check the file that it writes.'

const mentionsSetting = (text: string): boolean =>
  (text.match(/\b([a-z]+(\.[a-z]+){1,9}|acks)(?= ?[=:])/g) ?? []).some(isChecked) ||
  /^[ \t]+(- )?KAFKA_\w+: /m.test(text)

/** The pairs that `command` writes to a file. */
function inFile(command: string, pairs: readonly Pair[], fallback: string): Pair[] {
  const target = TARGET.exec(command)?.[1] ?? fallback
  const hint = findComponentInName(target.split('/').at(-1) ?? '')
  return pairs.map((pair) => ({ ...pair, scope: `file ${target}`, hint }))
}

function readHeredoc(command: string, body: readonly string[], line: number, note: AddNote): Pair[] {
  const text = body.join('\n')
  const isFlat = body.some((each) => /^\s*[\w.]+ ?=/.test(each)) && !body.some((each) => /(:|[{,])$/.test(each))
  if (!mentionsSetting(text) && !/^KAFKA_\w+=/m.test(text)) return []
  if (isFlat) return inFile(command, readLinesAfter(line, text, note), String(line))
  note(line, UNREAD, 'unread')
  return []
}

/** JSON in single quotes or in a heredoc. */
const BODY =
  /(?<=')\s{0,99}\{\s*"[\s\S]{0,20000}?\}\s*(?=')(?!'")|(?<=<<.{1,300}\n)\s{0,99}\{[\s\S]{0,20000}?\}(?=\n\s*\w+$)/gm
const MAX_SCRIPT = 256_000

/** The connectors that a script sends to Kafka Connect, and the script without them. */
function readConnectors(text: string, note: AddNote): { pairs: Pair[]; rest: string } {
  const pairs: Pair[] = []
  if (text.length > MAX_SCRIPT || !text.includes('"connector.class"')) return { pairs, rest: text }
  const rest = text.replace(BODY, (body: string, at: number) => {
    if (!body.includes('"connector.class"')) return body
    // The shell inserts a variable between 2 quoted parts.
    const json =
      '\n'.repeat(lineNumberAt(text, at) - 1) + body.replace(/'"?\$\{?(\w+)\}?"?'/g, '$$$1').replaceAll('\\$', '$')
    pairs.push(...readYaml(json, 'json', note).pairs.map((pair) => ({ ...pair, scope: `body ${at} ${pair.scope}` })))
    return body.replace(/.+/g, '')
  })
  return { pairs, rest }
}

/** Never throws. Each container and each file that a script writes is a scope. `name` is that of the file. */
export function readShell(text: string, note: AddNote, name = ''): Pair[] {
  const { pairs: connectors, rest } = readConnectors(text, note)
  const lines = rest.split('\n')
  const isScript = SCRIPT_NAME.test(name) || SCRIPT.test(text)
  const pairs: Pair[][] = [connectors]
  let scope = ''
  let isInCommand = false
  for (let index = 0; index < lines.length; index++) {
    const written = lines[index]
    const line = index + 1
    const command = written.slice(0, 1000)
    if (/^\s*(#|$)/.test(command)) continue
    if (!isInCommand) scope = ''
    if (scope === '' && NEW_PROCESS.test(command)) scope = `container ${index}`
    const tag = HEREDOC.exec(command)?.[1]
    const [, quote, key, value] = ECHO.exec(command) ?? []
    if (tag) {
      while (++index < lines.length && lines[index].trim() !== tag);
      pairs.push(readHeredoc(command, lines.slice(line, index), line, note))
    } else if (key?.includes('.') || key === 'acks') {
      const template = `${/^\s*(RUN )?/.exec(command)?.[0]}echo ${quote}%k=%v${quote}`
      pairs.push(inFile(command, [{ key, written: key, value, line, format: 'properties', template, scope }], ''))
    } else if (/\bsed\b/.test(command) && mentionsSetting(command.replaceAll('\\', ''))) note(line, UNREAD, 'unread')
    else if (!/^\s*(RUN )?(echo|printf|ARG)\b/.test(command)) {
      const variables = readVariablesOfLine(written, line, isScript || isInCommand, note).map((pair) => ({
        ...pair,
        scope,
      }))
      const isProperty = variables.length === 0 && !isInCommand && PROPERTY.test(command)
      pairs.push(isProperty ? readLinesAfter(index, written, note) : variables)
    }
    isInCommand = isContinued(written.trimEnd())
  }
  return pairs.flat()
}
