// Reads files of recorded cases, plain or gzipped. A file has one case per line, or is a single document of checker
// results.

import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { errorMessage } from '../../../base/core/errorMessage.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { asLibrdkafkaCase } from './librdkafka.ts'
import { casesOf, isCheckerResults } from './partition/checkerResults.ts'
import type { Recording } from './recording.ts'
import { isObject } from './shape.ts'

/** Returns the cases in a file, or an error message. */
export function readRecordings(file: string): Recording[] | string {
  try {
    const bytes = readFileSync(file)
    const text = new TextDecoder().decode(file.endsWith('.gz') ? gunzipSync(bytes) : bytes)
    const document = parseDocument(text)
    const cases = isCheckerResults(document) ? casesOf(document) : parseCases(text).map(withEmptyLists)
    const invalid = cases.findIndex((entry) => !isRecording(entry))
    return invalid < 0
      ? cases.filter(isRecording)
      : `${file}: case ${invalid + 1} lacks one of ${formatList(requiredKeys)}.`
  } catch (error) {
    return `${file} cannot be read: ${errorMessage(error)}`
  }
}

/** Whether the first line is a recorded case. */
export const startsWithCase = (text: string): boolean =>
  isRecording(withEmptyLists(parseDocument(text.split('\n', 1)[0])))

/** Parses the text as one JSON document. Returns undefined if it is not one, for example if each line is a case. */
function parseDocument(text: string): unknown {
  // Skip the attempt if the text looks like JSON Lines.
  if (!/^\s*\{\s*(?:\n|$)/.test(text) && text.trim().includes('\n')) return undefined
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

function parseCases(text: string): unknown[] {
  return text.split('\n').flatMap((line, n) => (line.trim() === '' ? [] : [parseCase(line, n + 1)]))
}

function parseCase(line: string, nth: number): unknown {
  try {
    return JSON.parse(line)
  } catch (error) {
    const why = errorMessage(error)
    throw new Error(`line ${nth} is not a valid case (${why}). Use 1 case per line, or a document of search results.`)
  }
}

/** A real-time case has `seen` in place of draws and events. A configuration has `verdicts`, for all releases. */
function withEmptyLists(entry: unknown): unknown {
  if (!isObject(entry)) return entry
  const configuration = asLibrdkafkaCase(entry) ?? ('verdicts' in entry && entry)
  if (configuration) return { variant: 'all', draws: [], events: [], ...configuration }
  return 'seen' in entry ? { draws: [], events: [], ...entry } : entry
}

const requiredKeys = ['id', 'layer', 'variant', 'input', 'draws', 'events']

function isRecording(entry: unknown): entry is Recording {
  return isObject(entry) && requiredKeys.every((key) => key in entry)
}
