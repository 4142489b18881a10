import { Fragment, type KeyboardEvent } from 'react'
import type { RichTextPart, RichTextParts } from '../../core/text/richText.ts'

type Props = {
  readonly prose: RichTextParts
  /** Where a number leads; without it numbers are plain. */
  readonly onRow?: (row: number) => void
}

/** Prose as a reader sees it: names in code type, weight in bold, numbers and words that lead to their rows. */
export function RichTextView({ prose, onRow }: Props) {
  return prose.map((part, index) => (
    <PartView key={index} part={index > 0 && endsInDigit(prose[index - 1]) ? withUnit(part) : part} onRow={onRow} />
  ))
}

/** A text whose figures keep their units, and whose equations keep their values, in one line. */
export const withNonBreakingSpaces = (text: string): string =>
  text.replace(/(\d) (ms|s|min|h)\b/g, '$1\u00a0$2').replace(/ = (?=\S)/g, ' =\u00a0')

const textOf = (part: RichTextPart | undefined): string => (typeof part === 'object' ? part.text : (part ?? ''))
const endsInDigit = (part: RichTextPart | undefined): boolean => /\d$/.test(textOf(part))

/** A part that begins with the unit of the figure before it. */
const withUnit = (part: RichTextPart): RichTextPart =>
  typeof part === 'string' ? part.replace(/^ (?=(ms|s|min|h)\b)/, '\u00a0') : part

/** Names with dots, such as keys and methods: they may be broken after each dot, and nowhere else. */
export function DottedName({ text }: { readonly text: string }) {
  return text.split(/(?<=\.)(?=\S)/).map((part, index) => (
    <Fragment key={index}>
      {part}
      <wbr />
    </Fragment>
  ))
}

function PartView({ part, onRow }: { readonly part: RichTextPart; readonly onRow: Props['onRow'] }) {
  if (typeof part === 'string') return withNonBreakingSpaces(part)
  const { row, text } = part
  if (row !== undefined && row >= 0 && onRow !== undefined) return <EventLink text={text} onRow={() => onRow(row)} />
  if (part.as === 'code') {
    return (
      <code>
        <DottedName text={withNonBreakingSpaces(text)} />
      </code>
    )
  }
  if (part.as === 'strong') return <strong>{text}</strong>
  if (part.as === 'words') return withNonBreakingSpaces(text)
  return <span className="mono">{withNonBreakingSpaces(text)}</span>
}

/** Words that lead to a row. A button would be a box in the line, which wraps by itself and lets a comma begin the next line. */
function EventLink({ text, onRow }: { readonly text: string; readonly onRow: () => void }) {
  const keyed = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== ' ') return
    event.preventDefault()
    onRow()
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: a button element is never part of the line it stands in.
    <span role="button" tabIndex={0} className="to-row" onClick={onRow} onKeyDown={keyed}>
      {withNonBreakingSpaces(text)}
    </span>
  )
}
