// Fits the words of a card into their room. Sizes are in pixels.

import { memoizeByValue } from '../../base/core/memoize.ts'
import type { Font } from '../svg/text.ts'
import type { Words } from './card.ts'

/** The widths of Inter's letters in ems, rounded up. */
const LETTERS: readonly (readonly [RegExp, number])[] = [
  [/[ijl]/, 0.25],
  [/[\sI.,:;'!·]/, 0.29],
  [/[frt()/‹›]/, 0.37],
  [/[-_]/, 0.47],
  [/[acksvxyz]/, 0.56],
  [/[mwM]/, 0.89],
  [/[a-zEFJL]/, 0.6],
  [/[\dBPRST=+×]/, 0.66],
  [/[A-VX-Z]/, 0.76],
]
const BOLD_FACTOR = 1.05

const emsOfLetter = memoizeByValue((letter: string) => LETTERS.find(([kind]) => kind.test(letter))?.[1] ?? 1)
const emsOf = memoizeByValue((text: string) => [...text].reduce((ems, letter) => ems + emsOfLetter(letter), 0))

/** `textWidth` allows for any font, and would leave a fifth of each card empty. */
export const widthOf = (text: string, { size, isBold }: Font): number => emsOf(text) * size * (isBold ? BOLD_FACTOR : 1)

/** Returns the ways to say something, the longest first. There is at least one, which can be empty. */
export function formsOf(words: Words = ''): readonly string[] {
  if (typeof words === 'string') return [words]
  return words.length > 0 ? words : ['']
}

export const longest = (words: Words | undefined): string => formsOf(words)[0]

/** A space, except between a number and its unit, and in `broker 1`. */
const BREAK = /(?<!\d|broker) |(?<=\d) (?!(?:ms|s|min|h)\b)|(?<=broker) (?!\d)/

/** Fills lines of the given widths. The last line takes all that is left, and may be too long. */
function flow(text: string, font: Font, rooms: readonly number[]): string[] {
  if (rooms.length === 1 || widthOf(text, font) <= rooms[0]) return [text]
  // A list stays together if it fits below its label.
  const [label, list] = text.split(/(?<=:) /)
  if (
    rooms.length === 2 &&
    text === `${label} ${list}` &&
    [label, list].every((line, n) => widthOf(line, font) <= rooms[n])
  )
    return [label, list]
  const words = text.split(BREAK)
  const count = words.findIndex((_, n) => n > 0 && widthOf(words.slice(0, n + 1).join(' '), font) > rooms[0])
  if (count < 0) return [text]
  return [words.slice(0, count).join(' '), ...flow(words.slice(count).join(' '), font, rooms.slice(1))]
}

/** The lines of the longest form that fits, if one does. `rooms` has the width of each line. */
export function fitting(words: Words | undefined, font: Font, rooms: readonly number[]): string[] | undefined {
  for (const form of formsOf(words)) {
    const lines = flow(form, font, rooms)
    if (lines.every((line, n) => !line || widthOf(line, font) <= rooms[n])) return lines
  }
  return undefined
}

function shortened(line: string, font: Font, room: number): string {
  if (widthOf(line, font) <= room) return line
  let kept = line
  while (kept && widthOf(`${kept}…`, font) > room) kept = kept.slice(0, -1)
  return `${kept}…`
}

/** Like `fitting`, but the shortest form gets an ellipsis if none fits, as with a long name that a user gave. */
export const fitted = (words: Words | undefined, font: Font, rooms: readonly number[]): string[] =>
  fitting(words, font, rooms) ??
  flow(formsOf(words).at(-1) ?? '', font, rooms).map((line, n) => shortened(line, font, rooms[n]))
