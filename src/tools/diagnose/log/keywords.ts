// Finds the keywords of all messages and of all lines about causes in 1 pass. A regular expression with this many alternatives is slower.

import { causeLines } from '../causeLines.ts'
import { messages } from '../messages.ts'
import type { KnownMessage } from '../types.ts'

/** The search moves a window of this many characters along a line, as in the algorithm of Wu and Manber. */
const WINDOW = 9
/** With 3, most blocks of English text are in some keyword, and the window moves slowly. */
const BLOCK = 4

/** A hash of the block that ends at `last`. */
const hashAt = (text: string, last: number): number =>
  (29_791 * text.charCodeAt(last - 3) +
    961 * text.charCodeAt(last - 2) +
    31 * text.charCodeAt(last - 1) +
    text.charCodeAt(last)) &
  0xffff

const lineKeywords = causeLines.map((row) => row.keywords.split('|'))
const keywords = [...new Set([...messages.map(({ keyword }) => keyword), ...lineKeywords.flat()])].sort(
  (a, b) => b.length - a.length,
)

/** `rows` are indexes of `causeLines`. */
type Candidates = { readonly candidates: readonly KnownMessage[]; readonly rows: readonly number[] }

/** A keyword hides the shorter ones that it starts with. They are collected when it is first found. */
const byKeyword = new Map<string, Candidates>()
function candidatesOf(keyword: string): Candidates {
  const known = byKeyword.get(keyword) ?? {
    candidates: messages.filter((message) => keyword.startsWith(message.keyword)),
    rows: lineKeywords.flatMap((each, row) => (each.some((own) => keyword.startsWith(own)) ? row : [])),
  }
  byKeyword.set(keyword, known)
  return known
}

const shortKeywords = keywords.filter(({ length }) => length < WINDOW)
const SHORT_KEYWORD = new RegExp(shortKeywords.map((keyword) => keyword.replace(/\W/g, '\\$&')).join('|'), 'g')

/** A hash of both ends of the window that starts at `index`. */
const windowHashAt = (text: string, index: number): number =>
  (hashAt(text, index + BLOCK - 1) + 7 * hashAt(text, index + WINDOW - 1)) & 0xffff

/** By the last block of the window: how far it can move without passing a keyword. */
const shifts = new Uint8Array(0x10000).fill(WINDOW - BLOCK + 1)
/** By the hash of the window: whether it can start a keyword, which is rare, and which ones. */
const startsKeyword = new Uint8Array(0x10000)
const byWindow = new Map<number, string[]>()
for (const keyword of keywords.filter(({ length }) => length >= WINDOW)) {
  for (let last = BLOCK - 1; last < WINDOW; last++) {
    const hash = hashAt(keyword, last)
    shifts[hash] = Math.min(shifts[hash], WINDOW - 1 - last)
  }
  const window = windowHashAt(keyword, 0)
  startsKeyword[window] = 1
  byWindow.set(window, [...(byWindow.get(window) ?? []), keyword])
}

export type Found = Candidates & { readonly index: number }

/** Each place in a line where a keyword starts, with its messages in the order of their tables. */
export function keywordsIn(line: string): Found[] {
  const found: Found[] = []
  for (let last = WINDOW - 1; last < line.length; ) {
    const hash = hashAt(line, last)
    const index = last + 1 - WINDOW
    const shift = shifts[hash]
    last += shift || 1
    const keyword = shift === 0 && longestAt(line, index)
    if (keyword) found.push({ index, ...candidatesOf(keyword) })
  }
  for (let short = SHORT_KEYWORD.exec(line); short; short = SHORT_KEYWORD.exec(line))
    found.push({ index: short.index, ...candidatesOf(short[0]) })
  return found.length > 1 ? found.sort((a, b) => a.index - b.index) : found
}

function longestAt(line: string, index: number): string | undefined {
  const window = windowHashAt(line, index)
  if (startsKeyword[window] === 0) return undefined
  return byWindow.get(window)?.find((keyword) => line.slice(index, index + keyword.length) === keyword)
}
