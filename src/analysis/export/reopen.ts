// Opens an exported CSV, JSON or HTML file again. Only the scenario and the result check are read, because a run reproduces
// the events. Both are at the start, so the file can have any size.

import type { Problem } from '../../base/core/problem.ts'
import { isUtf16, textOfFile } from '../../base/core/text/decode.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { setUntil } from '../../base/scenario/edit/edit.ts'
import { type FileRead, fromFile, fromValue, omitsRunLength } from '../../base/scenario/file.ts'
import { limits } from '../../base/scenario/limits.ts'
import { checkIn } from '../../base/scenario/link/check.ts'
import { decode } from '../../base/scenario/link/link.ts'
import { isObject } from '../../base/scenario/parse/reader.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { SCENARIO_ID } from './htmlIds.ts'

export type ExportRead = FileRead & { readonly check?: string | undefined }

const USE_ORIGINAL = 'Use the file as it was exported, with its scenario column.'
/** A spreadsheet program may change the separator, and may read the byte order mark as Windows-1252. */
const CSV_HEADER = /^"?(?:ï»¿)?variant"?([,;\t])/
const SCENARIO_IN_HTML = new RegExp(`^<!doctype html>[^{]*? id="${SCENARIO_ID}"[^<>]*>([^<]*)`, 'i')
const JSON_STRING_OR_PUNCTUATION = /"[^"\\]*(?:\\.[^"\\]*)*"?|[{}[\],]/g

/** Reads an exported file, or its start. Undefined if the text is not an export.  */
export function readExport(text: string): ExportRead | undefined {
  const start = text.slice(0, limits.fileBytes).trimStart()
  const saved = SCENARIO_IN_HTML.exec(start)?.[1]
  if (saved !== undefined) return fromFile(saved)
  const separator = CSV_HEADER.exec(start)?.[1]
  return separator ? readCsv(start, separator) : readReport(start)
}

/** Reads an export or a scenario file for the page. `start` has the first `limits.fileBytes` of its `size` bytes. */
export function readFileStart(start: Uint8Array, size: number): ExportRead {
  if (size <= limits.fileBytes) {
    const problem = findEncodingProblem(start)
    return problem ? { problems: [problem] } : readForPage(textOfFile(start))
  }
  const what = `This file has ${formatNumber(size)} bytes.`
  return readExport(textOfFile(start)) ?? refuse(what, `The limit is ${formatNumber(limits.fileBytes)} bytes.`)
}

/**
 * Returns the problem of a scenario file whose bytes are not valid in its encoding, as `é` in Windows-1252. An exported CSV
 * file has none, because a spreadsheet program saves it in such an encoding, and only its link is read.
 */
export function findEncodingProblem(bytes: Uint8Array): Problem | undefined {
  try {
    textOfFile(bytes, { isStrict: true })
    return undefined
  } catch {
    const text = textOfFile(bytes)
    if (CSV_HEADER.test(text)) return undefined
    const line = text.slice(0, text.indexOf('\ufffd')).split(/\r\n?|\n/).length
    const what = `Line ${line} has a character that is not valid ${isUtf16(bytes) ? 'UTF-16' : 'UTF-8'}.`
    return { path: '', what, hint: 'Save the file as UTF-8.' }
  }
}

/** Reads a whole file. Without a run length of its own, its scenario runs until the outcome is known. */
function readForPage(text: string): ExportRead {
  const read = readFileText(text)
  return 'scenario' in read ? { ...read, scenario: withOpenLength(text, read.scenario) } : read
}

/** Returns the scenario of a file, with the length `auto` if the file has no `until`. An export always has its length. */
export function withOpenLength(text: string, scenario: Scenario): Scenario {
  const isLengthOpen = readExport(text) === undefined && omitsRunLength(text, scenario)
  return isLengthOpen ? setUntil(scenario, 'auto') : scenario
}

/** Reads an export or a scenario file. */
export const readFileText = (text: string): ExportRead => readExport(text) ?? fromFile(text)

function readCsv(text: string, separator: string): ExportRead {
  const [header, ...rows] = csvRows(text, separator)
  const column = header.indexOf('scenario')
  // The rows may have been sorted.
  const cell = rows.find((row) => row[column])?.[column]
  if (cell === undefined) return refuse('This CSV file has no scenario in its first row.', USE_ORIGINAL)
  const decoded = decode(cell)
  if ('problem' in decoded)
    return refuse('The scenario column is damaged, or comes from a newer version.', USE_ORIGINAL)
  return { ...decoded, check: checkIn(cell) }
}

const refuse = (what: string, hint: string): ExportRead => ({ problems: [{ path: '', what, hint }] })

function* csvRows(text: string, separator: string): Iterable<string[]> {
  const cells = new RegExp(`(?:"([^"]*(?:""[^"]*)*)"|([^${separator}\r\n]*))(${separator}|\r\n?|\n|$)`, 'gy')
  let row: string[] = []
  for (const [, quoted, plain, end] of text.matchAll(cells)) {
    row.push(plain ?? quoted.replaceAll('""', '"'))
    if (end === separator) continue
    yield row
    row = []
  }
}

function readReport(text: string): ExportRead | undefined {
  const report = text.startsWith('{') ? completeFields(text) : undefined
  // The report of a review has its system only as a link.
  if (isObject(report) && typeof report.link === 'string' && typeof report.version === 'string' && !report.scenario) {
    const decoded = decode(report.link)
    return 'problem' in decoded
      ? refuse('The link in this report is damaged.', 'Use the file as it was written.')
      : decoded
  }
  if (!isObject(report) || !isObject(report.scenario)) return undefined
  if (typeof report.check === 'string') return { ...fromValue(report), check: report.check }
  return typeof report.version === 'string' ? fromValue(report) : undefined
}

/** Parses a JSON object. If its end is missing, the last field is left out. Undefined if it is not strict JSON. */
function completeFields(text: string): unknown {
  let depth = 0
  let lastComma = 0
  for (const { 0: token, index } of text.matchAll(JSON_STRING_OR_PUNCTUATION)) {
    if (token === '{' || token === '[') depth++
    else if (token === '}' || token === ']') depth--
    else if (token === ',' && depth === 1) lastComma = index
    if (depth === 0) break
  }
  try {
    return JSON.parse(depth === 0 ? text : `${text.slice(0, lastComma)}}`)
  } catch {
    return undefined
  }
}
