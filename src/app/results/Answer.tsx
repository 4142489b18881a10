import type { ReactNode } from 'react'
import { RichTextView, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { PresetPicker } from '../presets/PresetPicker.tsx'
import { useHeadline } from './useHeadline.ts'
import './answer.css'

/** The top of the page: the scenario's title, the headline of the run, and what decides. */
export function Answer({ top = <PresetPicker /> }: { readonly top?: ReactNode }) {
  const headline = useHeadline()
  return (
    <div className="answer">
      {top}
      <h1>
        {headline?.sentence.map((part, index) =>
          typeof part === 'string' ? (
            <PlainPart key={index} text={part} />
          ) : (
            <em key={index} className={`tone-${part.tone}`}>
              {withNonBreakingSpaces(part.text)}
            </em>
          ),
        ) ?? 'No result'}
      </h1>
      <p>{headline && <RichTextView richText={headline.reason} />}</p>
    </div>
  )
}

/** Keeps a release name, such as "Kafka 2.7", on one line. */
const PlainPart = ({ text }: { readonly text: string }) =>
  withNonBreakingSpaces(text)
    .split(/(Kafka \d\S*)/)
    .map((piece, index) => (index % 2 === 0 ? piece : <span key={index}>{piece}</span>))
