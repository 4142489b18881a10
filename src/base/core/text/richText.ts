// Rich text: a sentence split into parts, so that a panel can show names as code, show emphasis in bold and link each
// number to its event.

import { capitalize } from './grammar.ts'

export type TextPiece =
  | string
  | {
      readonly text: string
      readonly as: 'strong' | 'code' | 'number' | 'words'
      readonly row?: number
      /** It states a result that meets its aim. */
      readonly isGood?: boolean
    }
export type RichText = readonly TextPiece[]

/** Bold text. */
export const strong = (text: string): TextPiece => ({ text, as: 'strong' })

/** A Kafka or kernel name, shown as code. */
export const code = (text: string): TextPiece => ({ text, as: 'code' })

/** A number that links to the trace row it comes from. A negative row means no link. */
export const linkedNumber = (text: string, row: number): TextPiece => ({
  text,
  as: 'number',
  ...(row >= 0 && { row }),
})

/** Text that links to the trace row it describes. A negative row means no link. */
export const linkedText = (text: string, row: number): TextPiece => ({ text, as: 'words', ...(row >= 0 && { row }) })

export const toPlainText = (richText: RichText): string =>
  richText.map((part) => (typeof part === 'string' ? part : part.text)).join('')

/** Joins pieces of rich text with a separator. */
export const joinRichText = (parts: readonly RichText[], separator: string): TextPiece[] =>
  parts.flatMap((part, i) => (i === 0 ? part : [separator, ...part]))

export const capitalized = (clause: RichText): TextPiece[] =>
  clause.map((part, i) => (i === 0 && typeof part === 'string' ? capitalize(part) : part))

/** Returns a clause with a capital letter and a period. A whole sentence stays as it is. */
export function asSentence(clause: RichText): TextPiece[] {
  if (toPlainText(clause).endsWith('.')) return [...clause]
  return [...capitalized(clause), '.']
}

/** `a`, `a and b`, `a, b and c`. */
export function joinWithAnd(parts: readonly RichText[]): TextPiece[] {
  const last = parts.at(-1) ?? []
  return parts.length < 2 ? [...last] : [...joinRichText(parts.slice(0, -1), ', '), ' and ', ...last]
}

export const countWords = (text: RichText): number => toPlainText(text).match(/\S+/g)?.length ?? 0
