// Share links. A link holds the scenario, never its results, in the URL fragment, which is not sent to the server.
//
//   c1.two-dead.1                                          an unchanged preset: name and revision
//   c1.e.two-dead.1&v2.request.timeout.ms=5000.4f2a9c31    readable changes to a preset, and a checksum
//   c1.z.rVbLbtswEPwVg2c5kGTHDpJT0UvRQw9FbwX….4f2a9c31     anything else: compressed JSON, and a checksum
//
// c1 is the codec. A new format needs a new codec, and c1 must keep working. test/base/scenario/links.fixture.json checks
// that. A digest of the results may follow a link (check.ts). Decoding ignores it.

import { deflateSync, Inflate, strFromU8, strToU8 } from 'fflate'
import { memoize } from '../../core/memoize.ts'
import type { Problem } from '../../core/problem.ts'
import { fromStored, KEEP_WORDING, toStored, withCurrentWording } from '../currentWording.ts'
import { presetOfLink, relatedPresets } from '../findPreset.ts'
import { parse, parseDraft, salvage } from '../parse/parse.ts'
import { describeProblem, Reader } from '../parse/reader.ts'
import type { Preset } from '../preset.ts'
import type { Scenario } from '../scenario.ts'
import { fromBase64url, toBase64url } from './base64url.ts'
import { checksum, percentDecode } from './checksum.ts'
import { dictionaryText } from './dictionary.ts'
import { diffParams, type LinkParams, linkParamsOf, mergeParams } from './params.ts'
import { linksIn, MAX_PASTED_LENGTH } from './pasted.ts'
import { inputFromParams } from './readParams.ts'

/**
 * The decoded scenario, or a message that says what failed, what was recovered and what to do next. `kept` is the
 * recovered scenario, if any. `warnings` names the values of an old link that today's run cannot have, and is absent if
 * there are none.
 */
export type Decoded =
  | ({ readonly scenario: Scenario } & WithWarnings)
  | { readonly problem: string; readonly kept?: Scenario }

type WithWarnings = { readonly warnings?: readonly Problem[] }

const CODEC = 'c1.'
/** Longer links are rejected without parsing. */
export const MAX_DECODE_LENGTH = 16_000
/** Up to this length, a readable link is preferred even if the compressed link is shorter. */
const MAX_READABLE_LENGTH = 300
/** No scenario within the limits has this much JSON. */
const MAX_JSON_BYTES = 65_536
/** Inflating in small chunks bounds the output of each step. */
const INFLATE_CHUNK_BYTES = 512

const dictionary = strToU8(dictionaryText)

// Encoding.

/** The link of a scenario, without the leading #. */
export function encode(scenario: Scenario): string {
  const parsed = parse(scenario)
  if ('problems' in parsed) return encodeInvalid(scenario)
  const readable = encodeReadable(parsed.scenario)
  if (readable.length <= MAX_READABLE_LENGTH) return readable
  const compressed = encodeCompressed(toStored(parsed.scenario))
  return compressed.length < readable.length ? compressed : readable
}

/** An invalid scenario can be shared too. Its problems are reported when the link is opened. */
function encodeInvalid(scenario: Scenario): string {
  const draft = parseDraft(scenario)
  return encodeCompressed('scenario' in draft ? toStored(draft.scenario) : scenario)
}

const paramsOfPreset = memoize(({ scenario }: Preset): LinkParams => linkParamsOf(scenario))

/** Writes the differences from the preset that gives the shortest link. An earlier revision wins a tie, so links stay. */
function encodeReadable(scenario: Scenario): string {
  const params = linkParamsOf(scenario)
  const { preset, change, link } = relatedPresets(scenario)
    .filter((preset) => scenario.vary || !preset.scenario.vary)
    .map((preset) => {
      const change = diffParams(params, paramsOfPreset(preset))
      return { preset, change, link: encodeEdits(preset, [...change]) }
    })
    .reduce((a, b) => ((b.link.length - a.link.length || b.preset.revision - a.preset.revision) < 0 ? b : a))
  return rewordEdits(scenario, preset, change) === scenario ? link : encodeEdits(preset, [...change, KEEP_WORDING])
}

const rewordEdits = (scenario: Scenario, preset: Preset, change: LinkParams): Scenario =>
  withCurrentWording(scenario, { preset, inherits: (variant) => !change.has(`v${variant + 1}.name`) })

/** Appends the checksum that ends a link. */
export const withChecksum = (text: string): string => `${text}.${checksum(text)}`

/** The link of a preset without edits: `c1.offline.1`. */
export const linkOfPreset = (preset: Preset): string => encodeEdits(preset, [])

function encodeEdits(preset: Preset, pieces: readonly (readonly [key: string, value: string])[]): string {
  const name = `${preset.link}.${preset.revision}`
  if (pieces.length === 0) return CODEC + name
  // The checksum covers the percent-decoded text, so it still matches if a comma is rewritten as %2C.
  const link = [`${CODEC}e.${name}`, ...pieces.map(([key, value]) => `${key}=${escapeValue(value)}`)].join('&')
  return `${link}.${checksum(percentDecode(link))}`
}

function encodeCompressed(stored: object): string {
  return withChecksum(
    `${CODEC}z.${toBase64url(deflateSync(strToU8(JSON.stringify(stored)), { level: 9, dictionary }))}`,
  )
}

/** Percent-encodes a value. Letters, digits and - _ . , : stay unchanged, and a space becomes +. */
const escapeValue = (value: string): string =>
  /^[\w.,: -]*$/.test(value)
    ? value.replaceAll(' ', '+')
    : encodeURIComponent(value)
        .replace(/[!~*'()]/g, percent)
        .replaceAll('%20', '+')
        .replaceAll('%2C', ',')
        .replaceAll('%3A', ':')

const percent = (letter: string): string => `%${letter.charCodeAt(0).toString(16).toUpperCase()}`

// Decoding.

/** Decodes the link in a text: a URL, its fragment, or a message that contains either. Never throws. */
export const decode = (pasted: string): Decoded => decodeWith(pasted, parse)

/** Like `decode`, but also opens the link of a draft that cannot run. Such a link is always compressed. */
export const decodeDraft = (pasted: string): Decoded => decodeWith(pasted, parseDraft)

function decodeWith(pasted: string, parseStored: typeof parse): Decoded {
  if (pasted.length > MAX_PASTED_LENGTH) return decodeFailure(tooLong(pasted.length))
  const [text = pasted.trim(), another] = linksIn(pasted)
  if (another) return decodeFailure('This text contains more than one link.', OPEN_ONE_LINK)
  if (text.length > MAX_DECODE_LENGTH) return decodeFailure(tooLong(text.length))
  const [, version] = /^c(\d{1,6})\./.exec(text) ?? []
  if (version === undefined) return decodeFailure('This is not a complete Timeout Lab link.', COPY_AGAIN)
  if (version !== '1') {
    const which = Number(version) > 1 ? 'A newer' : 'Another'
    return decodeFailure(`${which} version of Timeout Lab created this link (codec c${version}).`, RELOAD)
  }
  const [, form, rest = ''] = /^c1\.(?:([ez])\.)?(.*)$/s.exec(text) ?? []
  if (form === 'z') return decodeCompressed(text, rest, parseStored)
  return form === 'e' ? decodeEdits(text) : decodePreset(rest)
}

const OPEN_ONE_LINK = 'Open each link separately.'
const COPY_AGAIN = 'Copy the whole link again, or ask the sender for the scenario as a file.'
const RELOAD = 'Reload the page to get the newest version, then open the link again.'
const CHECK_SCENARIO = 'Check the scenario before you rely on the result.'
const tooLong = (length: number): string => `This link has ${length} characters. The limit is ${MAX_DECODE_LENGTH}.`

const decodeFailure = (what: string, next = 'Ask the sender for the scenario as a file.'): Decoded => ({
  problem: `${what} Nothing was loaded from it. ${next}`,
})

const partialRecovery = (what: string, scenario: Scenario | undefined, of: string): Decoded =>
  scenario
    ? { problem: `${what} ${of} was loaded. ${CHECK_SCENARIO}`, kept: scenario }
    : decodeFailure(what, COPY_AGAIN)

/** The `problem` of a link, for a caller that does not load the recovered part. */
export const asRefusal = (problem: string): string =>
  problem.replace(/The \w+ \w+ was loaded\. /, '').replace(CHECK_SCENARIO, COPY_AGAIN)

/** Finds a preset by a name such as `two-dead.1`. */
function namedPreset(name: string): Preset | undefined {
  const [, link = '', revision] = /^([a-z0-9-]{1,32})\.(\d{1,6})$/.exec(name) ?? []
  return presetOfLink(link, Number(revision))
}

function decodePreset(name: string): Decoded {
  const preset = namedPreset(name)
  if (preset) return { scenario: preset.scenario }
  const atStart = namedPreset(/^[^.]*\.\d+/.exec(name)?.[0] ?? '')
  return atStart ? partialRecovery(EXTRA_TEXT, atStart.scenario, 'The unchanged example') : unknownPresetFailure(name)
}

/** A name without a revision means that the link was truncated. */
const unknownPresetFailure = (name: string): Decoded =>
  /\.\d/.test(name)
    ? decodeFailure('This link refers to an example that this version of Timeout Lab does not have.', RELOAD)
    : decodeFailure(TRUNCATED_LINK, COPY_AGAIN)

const EXTRA_TEXT = 'This link has extra text at the end.'
const TRUNCATED_LINK = 'The end of this link is missing.'

/**
 * The message for a link that does not end in a checksum. If a checksum appears earlier, text was appended. Otherwise
 * the link was truncated.
 */
const missingChecksumMessage = (text: string): string =>
  /\.[0-9a-f]{8}([^.]{1,40}|&[^&]*)$/.test(text) ? EXTRA_TEXT : TRUNCATED_LINK

/** Whether the checksum at the end of a text matches. Undefined if there is none. */
function verifyChecksum(text: string): { readonly matches: boolean } | undefined {
  const [, body, sum] = /^(.*)\.([0-9a-f]{8})$/s.exec(text) ?? []
  return body === undefined ? undefined : { matches: checksum(body) === sum }
}

function decodeEdits(text: string): Decoded {
  // If the percent-encoding is malformed, the checksum cannot match either.
  const sum = verifyChecksum(percentDecode(text))
  const raw = sum ? text.slice(0, text.lastIndexOf('.')) : text
  const [head = '', ...edits] = raw.split('&')
  const preset = namedPreset(head.slice('c1.e.'.length))
  if (!preset) return unknownPresetFailure(head.slice('c1.e.'.length))
  // The last parameter of a truncated link may be incomplete.
  const change = new Map((sum ? edits : edits.slice(0, -1)).map(parseParam))
  const [key, value] = KEEP_WORDING
  const keepsWording = change.get(key) === value
  if (keepsWording) change.delete(key)
  const decoded = parseParams(mergeParams(paramsOfPreset(preset), change), text, sum)
  return keepsWording ? decoded : mapScenario(decoded, (scenario) => rewordEdits(scenario, preset, change))
}

function mapScenario(decoded: Decoded, map: (scenario: Scenario) => Scenario): Decoded {
  if ('scenario' in decoded) return { ...decoded, scenario: map(decoded.scenario) }
  return decoded.kept ? { ...decoded, kept: map(decoded.kept) } : decoded
}

function parseParams(params: LinkParams, text: string, sum: ReturnType<typeof verifyChecksum>): Decoded {
  const { input, unknownKeys } = inputFromParams(params)
  const parsed = parseWithWarnings(input, parse)
  if (!sum) return partialRecovery(missingChecksumMessage(text), salvage(input), 'The readable part')
  if (!sum.matches)
    return partialRecovery(
      'This link was changed, so its checksum does not match.',
      salvage(input),
      'The readable part',
    )
  if ('scenario' in parsed && unknownKeys.length === 0) return parsed
  const what =
    'problems' in parsed
      ? summarizeProblems(parsed.problems)
      : `This link has an unknown parameter: ${unknownKeys[0]?.slice(0, 40)}.`
  return partialRecovery(what, salvage(input), 'The valid part')
}

class LinkReader extends Reader {
  readonly warnings: Problem[] = []

  override warn(path: string, what: string, hint: string): void {
    this.warnings.push({ path, what, hint })
  }

  override warnInLink(path: string, what: string, hint: string): void {
    this.warn(path, what, hint)
  }
}

/** Parses the content of a link, and keeps the warnings about the values that a migration replaces. */
function parseWithWarnings(input: unknown, parseStored: typeof parse): ReturnType<typeof parse> & WithWarnings {
  const reader = new LinkReader()
  const parsed = parseStored(input, reader)
  return reader.warnings.length > 0 ? { ...parsed, warnings: reader.warnings } : parsed
}

/** Returns the warnings of a link as sentences. A link has no fields to point at, so they leave out the paths. */
export function describeLinkWarnings({ warnings = [] }: WithWarnings): string[] {
  const changes = new Set(warnings.map(({ what }) => what))
  const hints = new Set(warnings.map(({ hint }) => hint))
  return [...changes, ...hints]
}

/** Parses `key=value`, with + as a space. A malformed value is left as is and rejected later. */
function parseParam(piece: string): readonly [string, string] {
  const [key = '', ...value] = piece.split('=')
  const text = value.join('=').replaceAll('+', ' ')
  return [key, percentDecode(text)]
}

/** Describes the first problem, and says how many more there are. */
function summarizeProblems(problems: readonly Problem[]): string {
  if (problems.length === 0) return ''
  const summary = `This link is not valid. ${describeProblem(problems[0])}`
  const otherCount = problems.length - 1
  if (otherCount === 0) return summary
  if (otherCount === 1) return `${summary} There is one more problem.`
  return `${summary} There are ${otherCount} more problems.`
}

function decodeCompressed(text: string, rest: string, parseStored: typeof parse): Decoded {
  const sum = verifyChecksum(text)
  if (!sum) return decodeFailure(missingChecksumMessage(text), COPY_AGAIN)
  if (!sum.matches) return decodeFailure('This link is damaged, so its checksum does not match.', COPY_AGAIN)
  const bytes = fromBase64url(rest.slice(0, rest.lastIndexOf('.')))
  const json = bytes && inflated(bytes)
  if (json === undefined)
    return decodeFailure('This link cannot be decompressed. It is damaged or too large.', COPY_AGAIN)
  const { input, reword } = fromStored(tryParseJson(json))
  const parsed = parseWithWarnings(input, parseStored)
  if ('scenario' in parsed) return mapScenario(parsed, reword)
  return mapScenario(partialRecovery(summarizeProblems(parsed.problems), salvage(input), 'The valid part'), reword)
}

/** Decompresses bytes to text. Undefined if they are corrupt or expand beyond MAX_JSON_BYTES. */
function inflated(bytes: Uint8Array): string | undefined {
  const parts: Uint8Array[] = []
  let size = 0
  const inflate = new Inflate({ dictionary }, (part) => {
    parts.push(part)
    size += part.length
  })
  try {
    for (let from = 0; from < bytes.length && size <= MAX_JSON_BYTES; from += INFLATE_CHUNK_BYTES) {
      inflate.push(bytes.subarray(from, from + INFLATE_CHUNK_BYTES), from + INFLATE_CHUNK_BYTES >= bytes.length)
    }
  } catch {
    return undefined
  }
  return size > MAX_JSON_BYTES ? undefined : strFromU8(concatBytes(parts, size))
}

function concatBytes(parts: readonly Uint8Array[], size: number): Uint8Array {
  const whole = new Uint8Array(size)
  let at = 0
  for (const part of parts) {
    whole.set(part, at)
    at += part.length
  }
  return whole
}

/** Returns undefined if the text is not valid JSON. */
function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
