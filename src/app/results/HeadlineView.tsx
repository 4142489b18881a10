import type { CSSProperties } from 'react'
import { headlineText } from '../../analysis/results/headline/headline.ts'
import type { Headline } from '../../analysis/results/result.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'

export const HeadlineView = ({ sentence }: Headline) => (
  <h1 style={{ '--characters': headlineText({ sentence }).length } as CSSProperties}>
    {sentence.map((part, index) =>
      typeof part === 'string' ? (
        <PlainPart key={index} text={part} />
      ) : (
        <em key={index} className={`tone-${part.tone}`}>
          {withNonBreakingSpaces(part.text)}
        </em>
      ),
    )}
  </h1>
)

/** Keeps a release name, such as "Kafka 2.7", on one line. */
const PlainPart = ({ text }: { readonly text: string }) =>
  withNonBreakingSpaces(text)
    .split(/(Kafka \d\S*)/)
    .map((piece, index) => (index % 2 === 0 ? piece : <span key={index}>{piece}</span>))
