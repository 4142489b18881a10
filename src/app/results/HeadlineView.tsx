import type { CSSProperties } from 'react'
import type { Headline } from '../../analysis/results/result.ts'
import { joinWords } from '../../base/core/wording.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'

export function HeadlineView({ sentence }: Headline) {
  return (
    <h1 style={{ '--characters': joinWords(sentence).length } as CSSProperties}>
      {sentence.map((piece, index) =>
        typeof piece === 'string' ? (
          <PlainPart key={index} text={piece} />
        ) : (
          <em key={index} className={`tone-${piece.tone}`}>
            {withNonBreakingSpaces(piece.text)}
          </em>
        ),
      )}
    </h1>
  )
}

/** Keeps a release name, such as "Kafka 2.7", on one line. */
const PlainPart = ({ text }: { readonly text: string }) =>
  withNonBreakingSpaces(text)
    .split(/(Kafka \d\S*)/)
    .map((piece, index) => (index % 2 === 0 ? piece : <span key={index}>{piece}</span>))
