// Recognizes the kind of a file from its start. The result only adds a hint, and never rejects a file.

import { readLog } from '../../analysis/diagnose/readLog.ts'
import { readInput } from '../../analysis/doctor/input/read.ts'
import { readExport } from '../../analysis/export/reopen.ts'
import { fromFile } from '../../base/scenario/file.ts'
import { hasLink } from '../../base/scenario/link/pasted.ts'
import type { FileKind } from './command.ts'
import { startsWithCase } from './replay/read.ts'

const SCENARIO_FIELD = /[{,\n][ \t]*["']?(?:lab["']?\s*:\s*["']|world["']?\s*:\s*\{|variants["']?\s*:\s*\[)/
const TIME = /\d\d:\d\d:\d\d/
const LEVEL = /\b(?:trace|debug|info|warn|warning|error|fatal)\b/i

const isJson = (text: string): boolean =>
  text
    .replace(/^[ \t]*(?:\/\/|#).*/gm, '')
    .trimStart()
    .startsWith('{')

/** A scenario with mistakes counts too. */
function isScenario(text: string): boolean {
  if (!isJson(text)) return !/\s/.test(text.trim()) && hasLink(text)
  if (SCENARIO_FIELD.test(text)) return true
  const read = fromFile(text)
  return 'scenario' in read && !read.warnings
}

/** The start of a long recording is incomplete JSON, so this also looks for its typical keys. */
function isRecording(text: string): boolean {
  const has = (key: string): boolean => text.includes(`"${key}":`)
  return startsWithCase(text) || (isJson(text) && has('variant') && !has('variants') && ['layer', 'bounds'].some(has))
}

const isLog = (text: string): boolean =>
  text.split('\n', 100).some((line) => TIME.test(line) && LEVEL.test(line)) || readLog(text).occurrences.length > 0

/** Undefined if the text can be of the expected kind, or is of no known kind. `name` is that of the file. */
export function unexpectedKindOf(
  text: string,
  name: string | undefined,
  expected: FileKind | undefined,
): FileKind | undefined {
  const ifOther = (kind: FileKind) => (kind === expected ? undefined : kind)
  const hasSettings = (): boolean => readInput(text, { name }).sections.length > 0
  if (readExport(text)) return ifOther('scenario')
  if (isRecording(text)) return ifOther('recording')
  if (isScenario(text)) return ifOther('scenario')
  // A client logs its settings when it starts, so a log can be a configuration too.
  if (isLog(text)) return expected === 'configuration' && hasSettings() ? undefined : ifOther('log')
  return expected !== 'configuration' && hasSettings() ? 'configuration' : undefined
}
