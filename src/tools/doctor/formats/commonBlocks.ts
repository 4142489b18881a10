// Builds the small blocks that all parts of a report's document use.

import { type Block, heading, type ListItem } from '../../../analysis/export/document/blocks.ts'

/** Returns a paragraph that does not belong to the heading above it. */
export const closingParagraph = (text: string): Block => ({ kind: 'paragraph', text: [text], isClosing: true })

export const diffBlock = (diff: string): Block => ({ kind: 'code', syntax: 'diff', lines: diff.split('\n') })

export const plainItem = (text: string): ListItem => ({ text: [text] })

/** Returns a list, or nothing if there are no items. */
export const optionalList = (items: readonly ListItem[]): Block[] => (items.length > 0 ? [{ kind: 'list', items }] : [])

/** Returns a heading and a list, or nothing if there are no items. */
export function titledList(title: string, items: readonly ListItem[]): Block[] {
  return items.length > 0 ? [heading(2, title), { kind: 'list', items }] : []
}
