import type { ReactNode } from 'react'
import { withNonBreakingSpaces } from '../../../../app/controls/RichTextView.tsx'
import './sentences.css'

type Props = { readonly title: string; readonly texts: readonly string[]; readonly children?: ReactNode }

/** A heading with its sentences. Without a sentence, it is left out. */
export const Sentences = ({ title, texts, children }: Props) =>
  texts.length > 0 && (
    <div className="review-sentences">
      <h3>{title}</h3>
      {texts.map((text) => (
        <p key={text}>{withNonBreakingSpaces(text)}</p>
      ))}
      {children}
    </div>
  )
