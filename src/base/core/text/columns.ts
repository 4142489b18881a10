// The width of text in a terminal. `a` takes 1 column, `漢` and an emoji take 2, and a combining accent takes none.

import { eastAsianWidth } from 'get-east-asian-width'

/** A flag, a sequence of joined emoji, or one character with its marks. U+1160 to U+11FF continue a Korean syllable. */
const SYMBOL =
  /\p{Cf}*(?:\p{RI}{2}|.)(?:\u200d\p{Extended_Pictographic}|\p{Emoji_Modifier}|[\p{Mn}\p{Me}\p{Cf}\u1160-\u11ff])*/gsu
const EMOJI = /\p{Emoji_Presentation}|\p{Emoji}\ufe0f/u

const isWide = (symbol: string): boolean =>
  EMOJI.test(symbol) || [...symbol].some((character) => eastAsianWidth(character.codePointAt(0) ?? 0) === 2)

const isAscii = (text: string): boolean => !/[^ -~]/.test(text)

/** What each column shows. The second column of a wide symbol is empty: `a漢` is `['a', '漢', '']`. */
export const cellsOf = (text: string): string[] =>
  isAscii(text) ? [...text] : (text.match(SYMBOL) ?? []).flatMap((symbol) => (isWide(symbol) ? [symbol, ''] : symbol))

/** The number of columns of a line without control characters, by Unicode's East Asian Width (UAX #11). */
export const columnsOf = (text: string): number => (isAscii(text) ? text : cellsOf(text)).length

const paddingOf = (text: string, columns: number, fill = ' '): string =>
  fill.repeat(Math.max(0, columns - columnsOf(text)))

export const alignLeft = (text: string, columns: number, fill?: string): string => text + paddingOf(text, columns, fill)

export const alignRight = (text: string, columns: number): string => paddingOf(text, columns) + text

/** The longest start of the text that fits. It splits no symbol. */
export function truncateToColumns(text: string, columns: number): string {
  const cells = cellsOf(text)
  return cells.slice(0, Math.max(0, cells[columns] === '' ? columns - 1 : columns)).join('')
}
