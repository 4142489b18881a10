// The one stored form of a talk. Its link, its HTML file and the browser's storage all have this text:
//
//   t1.HEAD.SLIDE.SLIDE
//
// t1 is the version. A new format needs a new one, and t1 must keep working (test/base/talk/link.test.ts). Each part is
// JSON, compressed with DEFLATE, in base64url, and ends with a checksum. One stream for all would be shorter, but then a
// single wrong character would take all later slides with it. The head has the title and the number of slides, so the
// slides that a truncated link has lost can be named.

import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate'
import { fromBase64url, toBase64url } from '../scenario/link/base64url.ts'
import { checksum } from '../scenario/link/checksum.ts'
import { fieldIn, sanitizeText } from '../scenario/parse/reader.ts'
import {
  type AddressSlide,
  MAX_CAPTION_LENGTH,
  MAX_SLIDES,
  MAX_TEXT_LENGTH,
  SLIDE_KINDS,
  type Talk,
  type TalkSlide,
} from './talk.ts'

const VERSION = 't1'
const CHECKSUM_LENGTH = 8
/** No slide has this much JSON. It bounds what a part can expand to. */
const MAX_PART_BYTES = 32_768

export type DecodedTalk = { readonly talk: Talk } | { readonly problem: string }

export function encodeTalk({ title, slides }: Talk): string {
  const parts = slides.map((slide) => ('damaged' in slide ? slide.damaged : encodePart(slide)))
  return [VERSION, encodePart({ title, count: slides.length }), ...parts].join('.')
}

function encodePart(value: object): string {
  const text = toBase64url(deflateSync(strToU8(JSON.stringify(value)), { level: 9 }))
  return text + checksum(text)
}

/** Never throws. A slide that cannot be read, or that is missing at the end, becomes a `DamagedSlide`. */
export function decodeTalk(link: string): DecodedTalk {
  const [version, headPart = '', ...parts] = link.split('.')
  if (version !== VERSION) return { problem: describeUnknownVersion(version) }
  const head = decodePart(headPart)
  if (head === undefined && parts.length === 0)
    return { problem: 'The end of this talk’s link is missing. Copy the whole link again, or ask for the HTML file.' }

  const storedCount = fieldIn(head, 'count')
  const count = Math.min(typeof storedCount === 'number' ? storedCount : parts.length, MAX_SLIDES)
  const slides = Array.from({ length: count }, (_, index) => decodeSlide(parts.at(index) ?? ''))
  return { talk: { title: readLine(fieldIn(head, 'title')) ?? '', slides } }
}

const describeUnknownVersion = (version: string): string =>
  /^t\d{1,6}$/.test(version)
    ? `Another version of Timeout Lab created this talk (format ${version}). Reload the page to get the newest version.`
    : 'There is no talk with this name. Use #talk for your own, or #talk/timeouts.'

function decodePart(part: string): unknown {
  const text = part.slice(0, -CHECKSUM_LENGTH)
  const bytes = part.endsWith(checksum(text)) ? fromBase64url(text) : undefined
  try {
    return bytes && JSON.parse(strFromU8(inflateSync(bytes, { out: new Uint8Array(MAX_PART_BYTES) })))
  } catch {
    // The caller names the part.
    return undefined
  }
}

function decodeSlide(part: string): TalkSlide {
  const stored = decodePart(part)
  const address = fieldIn(stored, 'address')
  if (typeof address === 'string') return { ...readDetails(stored), address }
  const heading = readLine(fieldIn(stored, 'heading'))
  const text = fieldIn(stored, 'text')
  if (heading === undefined || typeof text !== 'string') return { damaged: part }
  return { heading, text: sanitizeLines(text).slice(0, MAX_TEXT_LENGTH) }
}

function readDetails(stored: unknown): Omit<AddressSlide, 'address'> {
  const position = fieldIn(stored, 'position')
  return {
    caption: readLine(fieldIn(stored, 'caption')),
    kind: SLIDE_KINDS.find((kind) => kind === fieldIn(stored, 'kind')),
    label: readLine(fieldIn(stored, 'label'), MAX_TEXT_LENGTH),
    sentence: readLine(fieldIn(stored, 'sentence'), MAX_TEXT_LENGTH),
    position: typeof position === 'number' ? position : undefined,
  }
}

const readLine = (value: unknown, maxLength = MAX_CAPTION_LENGTH): string | undefined =>
  typeof value === 'string' ? sanitizeText(value).slice(0, maxLength) : undefined

/** Removes control characters, except for the ends of lines. */
export const sanitizeLines = (text: string): string => text.split('\n').map(sanitizeText).join('\n')
