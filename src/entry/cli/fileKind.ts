// Guesses from the start of a file whether it is a scenario, a configuration, a log, or a recording of real Kafka.
//
// Each command reads one of these kinds. If a user writes `run app.log`, this file finds lines with a time and a level, so
// the command can suggest `diagnose` instead. The guess never rejects a file.

import { readInput } from '../../analysis/configFiles/read.ts'
import { readExport } from '../../analysis/export/reopen.ts'
import { fromFile } from '../../base/scenario/file.ts'
import { hasLink } from '../../base/scenario/link/pasted.ts'
import { readLog } from '../../tools/diagnose/readLog.ts'
import type { FileKind } from './command.ts'
import { startsWithCase } from './replay/read.ts'

/** Matches the start of a scenario's field in JSON or JSON5: `"lab": "`, `world: {` or `'variants': [`. */
const SCENARIO_FIELD = /[{,\n][ \t]*["']?(?:lab["']?\s*:\s*["']|world["']?\s*:\s*\{|variants["']?\s*:\s*\[)/
/** Matches each line that starts with // or #. */
const COMMENT_LINES = /^[ \t]*(?:\/\/|#).*/gm
/** Matches 14:03:59. */
const TIME_OF_DAY = /\d\d:\d\d:\d\d/
const LOG_LEVEL = /\b(?:trace|debug|info|warn|warning|error|fatal)\b/i
/** This many lines are searched for one that looks like a log's. */
const MAX_SEARCHED_LINES = 100

/** Returns the kind of a file's text. Returns undefined if it can be of the expected kind, or is of no known kind. */
export function findUnexpectedKind(
  text: string,
  fileName: string | undefined,
  expectedKind: FileKind | undefined,
): FileKind | undefined {
  const kind = guessKind(text, fileName, expectedKind)
  return kind === expectedKind ? undefined : kind
}

/**
 * Returns the first kind that fits. The order matters, because the later tests accept more, such as any text with a
 * setting.
 */
function guessKind(
  text: string,
  fileName: string | undefined,
  expectedKind: FileKind | undefined,
): FileKind | undefined {
  // An exported result, such as a CSV file, can be opened as a scenario.
  if (readExport(text)) return 'scenario'
  if (isRecording(text)) return 'recording'
  if (isScenario(text)) return 'scenario'

  const expectsConfiguration = expectedKind === 'configuration'
  if (isLog(text)) {
    // A client logs its settings when it starts, so a log can be a configuration too.
    return expectsConfiguration && hasSettings(text, fileName) ? 'configuration' : 'log'
  }
  // The only kind that is left is the expected one, so the settings need not be read.
  if (expectsConfiguration) return undefined
  // A scenario can have other text around it, such as a code fence.
  if (SCENARIO_FIELD.test(text)) return undefined
  return hasSettings(text, fileName) ? 'configuration' : undefined
}

function isRecording(text: string): boolean {
  // A recording consists of cases, each of which is one recorded experiment. It can have a whole case on each line, as JSON.
  if (startsWithCase(text)) return true
  if (!startsLikeJson(text)) return false

  // The start of a long recording is incomplete JSON, so look for its typical keys. A scenario has `variants` instead.
  const hasKey = (key: string): boolean => text.includes(`"${key}":`)
  const hasSingleVariant = hasKey('variant') && !hasKey('variants')
  return hasSingleVariant && (hasKey('layer') || hasKey('bounds'))
}

/** Returns whether the text is a link or a scenario in JSON. A scenario with mistakes counts too. */
function isScenario(text: string): boolean {
  if (!startsLikeJson(text)) {
    const isSingleWord = !/\s/.test(text.trim())
    return isSingleWord && hasLink(text)
  }
  if (SCENARIO_FIELD.test(text)) return true
  // Without a typical field, it must be valid and give no warning.
  const parsed = fromFile(text)
  return 'scenario' in parsed && !parsed.warnings
}

function isLog(text: string): boolean {
  const firstLines = text.split('\n', MAX_SEARCHED_LINES)
  if (firstLines.some((line) => TIME_OF_DAY.test(line) && LOG_LEVEL.test(line))) return true
  // Without such a line, it must have a message that `diagnose` knows.
  return readLog(text).occurrences.length > 0
}

/** Returns whether the command `doctor` finds any Kafka settings in the text. */
function hasSettings(text: string, fileName: string | undefined): boolean {
  return readInput(text, { name: fileName }).sections.length > 0
}

function startsLikeJson(text: string): boolean {
  const withoutComments = text.replace(COMMENT_LINES, '')
  return withoutComments.trimStart().startsWith('{')
}
