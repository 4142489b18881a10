// Deals with the parts of a YAML or JSON file that cannot be read: mistakes, and text that a template fills in later.
//
// A Helm template with `acks: {{ .Values.acks }}` is not yet the YAML that it will print. Go calls the part in braces an
// action. Before parsing, each action is removed or becomes the placeholder `$(template)`, and the lines keep their
// numbers. If an action or a mistake may hide settings, the user gets a note of the kind `unread` for that line.

import { type Document, isCollection, isScalar, type LineCounter, visit } from 'yaml'
import type { AddNote } from '../pair.ts'

const INVALID_NOTE = 'This is not valid YAML or JSON, so settings may be missing. Check the indentation and the quotes.'
const NO_BREAK_SPACE_NOTE =
  'This line has an invisible no-break space (U+00A0), which is not valid YAML here, so settings may be missing. Replace it with an ordinary space.'
/** Matches a no-break space after the colon of a key, or in the indentation. */
const MISPLACED_SPACE = /:\u00a0|^ *\u00a0/m
const INSERTED_NOTE = 'The template inserts text here that may contain settings. Check the output of the template.'

/** Matches the `{{` or `{%` of a Go or Jinja template. */
const ACTION_START = /\{[{%]/
/** Matches each comment of a Go template. It starts with `{{/*`, and can span several lines. */
const TEMPLATE_COMMENT = /\{\{-? ?\/\*[\s\S]*?(?:\*\/ ?-?\}\}|$)/g
/** Matches each line that starts and ends with an action, such as `{{- end }}` or `{% endif %}`. */
const ACTION_LINE = /^[ \t]*\{[{%#].*[}%#]\}[ \t]*$/gm
/** Matches each `{{ .Values.acks }}`. */
const INLINE_ACTION = /\{\{[^{}\n]*\}\}/g
/** Matches a line whose actions print nothing, such as `{{- if .Values.tls }}`. */
const SILENT_LINE = /^\s*(\{\{-? *(if|else|end|range|with|define|fail|\$\w+ :?=)(?![a-zA-Z])[^{}]*\}\}\s*|\{[%#].*)+$/
/** Matches a line whose action prints a whole map as the value, such as `config: {{ toYaml .Values.config }}`. */
const INSERTED_MAP = /^[^:]*: *(\|-? *)?\{\{.*\b(toYaml|toJson|n?indent)\b/
/** Matches a name whose value can be a map of settings, such as `env:` or `producerConfig:`. */
const SETTINGS_PARENT =
  /^\s*(- )?["']?((extra)?env(ironment|vars)?|kafka|producer|consumer|[\w.-]*(config|configuration|properties|overrides))["']?:/i

/** Matches Maven's and Ant's `@name@`, `%NAME%`, and the `#{name}#` of Azure Pipelines and Octopus, at the start of a value. */
const BUILD_TOKEN =
  /(?<=^|[\s[{,]|":)(?:@@?[\w.[\]-]{1,200}@@?|%%?[\w.-]{1,200}%%?)|(?<=(?:[:,-] {1,40}|\[))#\{[\w.-]{1,200}\}#?|#\{[\w.-]{1,200}\}#/g
/** Matches a part of the usual names of Kafka's settings, such as `KAFKA_` or `.ms`. */
const KAFKA_NAME = /KAFKA_|\.ms\b|acks|replica(s\b.*=|tion)|insync/

// These limit how much text is searched for each line with an action.
const MAX_ACTION_LINE_LENGTH = 500
const MAX_PARENT_LINE_LENGTH = 200
const MAX_LINES_TO_PARENT = 300

/** Replaces each token of a build tool with a placeholder. YAML would reject such a value, or take it for a comment. */
export function replaceBuildTokens(text: string): string {
  return text.replace(BUILD_TOKEN, '$(token)')
}

/** Returns the text without the actions of a Go or Jinja template, and reports those that may hide settings. */
export function removeTemplateActions(writtenText: string, note: AddNote): string {
  if (!ACTION_START.test(writtenText)) return writtenText
  const keepOnlyLineBreaks = (comment: string): string => comment.replace(/.+/g, '')
  const text = writtenText.replace(TEMPLATE_COMMENT, keepOnlyLineBreaks)
  const lines = text.split('\n')
  for (const index of lines.keys()) {
    if (mayHideSettings(lines, index)) note(index + 1, INSERTED_NOTE, 'unread')
  }
  return text.replace(ACTION_LINE, '').replace(INLINE_ACTION, '$(template)')
}

/** Returns whether this line has an action that prints text into a map of settings. */
function mayHideSettings(lines: readonly string[], index: number): boolean {
  const line = lines[index].slice(0, MAX_ACTION_LINE_LENGTH)
  if (!line.includes('{{') || SILENT_LINE.test(line)) return false
  const startsWithAction = line.trimStart().startsWith('{{')
  // The line has its own name, as in `config: {{ toYaml .Values.config }}`, so that name decides.
  if (!startsWithAction) return SETTINGS_PARENT.test(line) && INSERTED_MAP.test(line)

  // The action is alone in its line, so its text belongs to the nearest name above it that is indented less. With `{{ …
  // | nindent 4 }}`, the printed text has 4 spaces, wherever the action is.
  const statedIndent = /indent (\d+)/.exec(line)?.[1]
  const indent = statedIndent === undefined ? measureIndent(line) : Number(statedIndent)
  const linesAbove = lines.slice(Math.max(0, index - MAX_LINES_TO_PARENT), index)
  const parentLine = linesAbove.findLast((lineAbove) => canBeParent(lineAbove, indent))
  return parentLine !== undefined && SETTINGS_PARENT.test(parentLine.slice(0, MAX_PARENT_LINE_LENGTH))
}

function canBeParent(line: string, childIndent: number): boolean {
  const startsWithNameOrItem = /^\s*[\w"'-]/.test(line)
  if (!startsWithNameOrItem) return false
  const indent = measureIndent(line)
  if (indent !== childIndent) return indent < childIndent
  // The items of a list may be as deep as its name, if that is alone in its line, as in `env:`.
  return /^\s*[\w.]+:$/.test(line)
}

function measureIndent(line: string): number {
  return line.search(/\S/)
}

/** Reports the first error of a document. In a template, a document without Kafka's names hides nothing, so it is skipped. */
export function noteFirstError(
  document: Document,
  text: string,
  lineCounter: LineCounter,
  isTemplate: boolean,
  note: AddNote,
): void {
  const [error] = document.errors
  if (!error) return
  const mistakeOffset = findMistakeOffset(document, text, error.pos[0])
  const documentText = text.slice(document.range?.[0], document.range?.[2])
  if (isTemplate && !KAFKA_NAME.test(documentText)) return

  const spaceOffset = documentText.search(MISPLACED_SPACE)
  if (spaceOffset >= 0) {
    const { line } = lineCounter.linePos((document.range?.[0] ?? 0) + spaceOffset)
    return note(line, NO_BREAK_SPACE_NOTE, 'unread')
  }

  // An error at the end of the file is reported at the last line that has text.
  const lastCharacterOffset = text.trimEnd().length - 1
  const offset = Math.max(0, Math.min(mistakeOffset, lastCharacterOffset))
  note(lineCounter.linePos(offset).line, INVALID_NOTE, 'unread')
}

/**
 * Returns the offset in the text at which the mistake is. The parser reports a missing quote or bracket where it stops,
 * which can be many lines later. The mistake is then where that value starts.
 */
function findMistakeOffset(document: Document, text: string, errorOffset: number): number {
  const lineBreakBeforeError = text.lastIndexOf('\n', errorOffset - 1)
  let mistakeOffset = errorOffset
  visit(document, (_, node) => {
    if (!isScalar(node) && !isCollection(node)) return
    const [start = 0, end = 0] = node.range ?? []
    const startsInEarlierLine = start <= lineBreakBeforeError
    const endsAtError = end >= lineBreakBeforeError && end <= errorOffset + 1
    if (!startsInEarlierLine || !endsAtError) return

    const isQuoted = isScalar(node) && node.type?.startsWith('QUOTE')
    // A `flow` collection is one in brackets: `{ a: 1 }` or `[1, 2]`.
    const lacksClosingBracket = isCollection(node) && node.flow && !/[}\]]/.test(text[end - 1])
    if (isQuoted || lacksClosingBracket) mistakeOffset = start
  })
  return mistakeOffset
}
