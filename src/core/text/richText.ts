// A sentence in parts, so that a panel can set its names in code type, its weight in bold, and lead each number to its row.

export type RichTextPart =
  | string
  | { readonly text: string; readonly as: 'strong' | 'code' | 'number' | 'words'; readonly row?: number }
export type RichTextParts = readonly RichTextPart[]

/** A part with weight. */
export const strong = (text: string): RichTextPart => ({ text, as: 'strong' })

/** A name from Kafka or the kernel. */
export const code = (text: string): RichTextPart => ({ text, as: 'code' })

/** A figure, and the row that it comes from. */
export const linkedNumber = (text: string, row: number): RichTextPart => ({
  text,
  as: 'number',
  ...(row >= 0 && { row }),
})

/** Words, and the row that they tell of. */
export const linkedText = (text: string, row: number): RichTextPart => ({ text, as: 'words', ...(row >= 0 && { row }) })

/** The sentence as plain text. */
export const toPlainText = (prose: RichTextParts): string =>
  prose.map((part) => (typeof part === 'string' ? part : part.text)).join('')

/** Parts of a sentence one after another. */
export const joinRichText = (parts: readonly RichTextPart[][], separator: string): RichTextPart[] =>
  parts.flatMap((part, i) => (i === 0 ? part : [separator, ...part]))
