// Rich text is a sentence that is split into pieces, so that a panel can show names as code, show emphasis in bold, and
// link each number to its event. For example:
//
//   [code('request.timeout.ms'), ' expires after ', linkedNumber('30 s', event), '.']
//
// Where there is no formatting, `toPlainText` makes it "request.timeout.ms expires after 30 s."

import type { EventIndex } from '../trace/trace.ts'
import { capitalize } from './grammar.ts'

export type TextPiece =
  | string
  | {
      readonly text: string
      readonly as: 'strong' | 'code' | 'number' | 'words'
      /** The event that the piece links to. */
      readonly event?: EventIndex
      /** It states a result that meets its aim. */
      readonly isGood?: boolean
    }
export type RichText = readonly TextPiece[]

export const strong = (text: string): TextPiece => ({ text, as: 'strong' })

/** Marks a name from Kafka or the kernel, which is shown as code. */
export const code = (text: string): TextPiece => ({ text, as: 'code' })

/** Marks a number that links to the event that it comes from. With `NO_EVENT` (-1), it has no link. */
export const linkedNumber = (text: string, event: EventIndex): TextPiece => linkToEvent(text, 'number', event)

/** Marks words that link to the event that they describe. With `NO_EVENT` (-1), they have no link. */
export const linkedText = (text: string, event: EventIndex): TextPiece => linkToEvent(text, 'words', event)

function linkToEvent(text: string, as: 'number' | 'words', event: EventIndex): TextPiece {
  return event >= 0 ? { text, as, event } : { text, as }
}

export const toPlainText = (richText: RichText): string =>
  richText.map((piece) => (typeof piece === 'string' ? piece : piece.text)).join('')

export function joinRichText(texts: readonly RichText[], separator: string): TextPiece[] {
  return texts.flatMap((text, index) => (index === 0 ? text : [separator, ...text]))
}

/** Joins texts as a list: `a`, `a and b`, `a, b and c`. */
export function joinWithAnd(texts: readonly RichText[]): TextPiece[] {
  const last = texts.at(-1) ?? []
  if (texts.length < 2) return [...last]
  return [...joinRichText(texts.slice(0, -1), ', '), ' and ', ...last]
}

/** Returns a clause with a capital first letter. A marked piece at the start, such as the key of a setting, stays as it is. */
export function capitalized(clause: RichText): TextPiece[] {
  const [first, ...rest] = clause
  return typeof first === 'string' ? [capitalize(first), ...rest] : [...clause]
}

/** Returns a clause with a capital letter and a period. A whole sentence stays as it is. */
export function asSentence(clause: RichText): TextPiece[] {
  if (toPlainText(clause).endsWith('.')) return [...clause]
  return [...capitalized(clause), '.']
}
