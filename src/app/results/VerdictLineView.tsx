// One gain or one cost, wherever it is shown. Its parent has the class `verdicts`.

import type { ReactNode } from 'react'
import { describeMoreCosts, type VerdictLine } from '../../analysis/answer/words.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import './verdicts.css'

/** What a click on the line does. */
export type LineAction = { readonly title: string; run(): void }

export function VerdictLineView({
  line,
  action,
}: {
  readonly line: VerdictLine
  readonly action: LineAction | undefined
}) {
  const { option, label, side, text, qualifier } = line
  const more = describeMoreCosts(line)
  const words: ReactNode = (
    <>
      <b>{withNonBreakingSpaces(text)}</b> {withNonBreakingSpaces(qualifier)}
    </>
  )
  return (
    <span className="verdict" data-side={side?.kind}>
      {option !== undefined && <span className={label === 'Cost' ? 'unseen' : 'option'}>{option} </span>}
      <em className={chooseTone(line)}>{label}</em>{' '}
      <span className="verdict-text">
        {action ? (
          <button type="button" title={action.title} onClick={action.run}>
            {words}
          </button>
        ) : (
          words
        )}{' '}
        {more && <small>{more}</small>}{' '}
      </span>
    </span>
  )
}

function chooseTone({ label, side }: VerdictLine): string {
  if (side?.kind !== 'measured') return 'tone-plain'
  return label === 'Gain' ? 'tone-good' : 'tone-bad'
}
