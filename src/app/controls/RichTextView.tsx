import { Fragment, type KeyboardEvent } from 'react'
import type { RichText, TextPiece } from '../../base/core/text/richText.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'

type Props = {
  readonly richText: RichText
  /** Called when a link to an event is activated. Without it, links render as plain text. */
  readonly onEvent?: (event: EventIndex) => void
}

/** Renders rich text: code, bold text, and numbers or words that link to events. */
export function RichTextView({ richText, onEvent }: Props) {
  return richText.map((part, index) => (
    <PartView
      key={index}
      part={index > 0 && endsInDigit(richText[index - 1]) ? withUnit(part) : part}
      onEvent={onEvent}
    />
  ))
}

/** Inserts non-breaking spaces between a number and its unit, and after an equals sign. */
export const withNonBreakingSpaces = (text: string): string =>
  text
    .replace(/(\d) (ms|s|min|h)\b/g, '$1\u00a0$2')
    .replace(/ (?=\d+\.$)/, '\u00a0')
    .replace(/ = (?=\S)/g, ' =\u00a0')

const textOf = (part: TextPiece | undefined): string => (typeof part === 'object' ? part.text : (part ?? ''))
const endsInDigit = (part: TextPiece | undefined): boolean => /\d$/.test(textOf(part))

/** Makes the space before a leading unit non-breaking, to keep it with the number in the previous part. */
const withUnit = (part: TextPiece): TextPiece =>
  typeof part === 'string' ? part.replace(/^ (?=(ms|s|min|h)\b)/, '\u00a0') : part

/** Renders a dotted name, such as a setting key or method, allowing a line break after each dot and equals sign. */
export function DottedName({ text }: { readonly text: string }) {
  return text.split(/(?<=[.=])(?=[a-z])/i).map((part, index) => (
    <Fragment key={index}>
      {index > 0 && <wbr />}
      {part}
    </Fragment>
  ))
}

function PartView({ part, onEvent }: { readonly part: TextPiece; readonly onEvent: Props['onEvent'] }) {
  if (typeof part === 'string') return withNonBreakingSpaces(part)
  const { event, text } = part
  if (event !== undefined && event >= 0 && onEvent !== undefined)
    return <EventLink text={text} onEvent={() => onEvent(event)} />
  if (part.as === 'code') {
    return (
      <code>
        <DottedName text={withNonBreakingSpaces(text)} />
      </code>
    )
  }
  if (part.as === 'strong') return <strong>{text}</strong>
  return withNonBreakingSpaces(text)
}

/** An inline link to an event. A button element would wrap as a box, so a following comma could start the next line. */
function EventLink({ text, onEvent }: { readonly text: string; readonly onEvent: () => void }) {
  const keyed = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== ' ') return
    event.preventDefault()
    onEvent()
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: a button element is never part of the line it stands in.
    <span role="button" tabIndex={0} className="to-row" onClick={onEvent} onKeyDown={keyed}>
      {withNonBreakingSpaces(text)}
    </span>
  )
}
