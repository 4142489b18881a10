// The column beside the chart of a timeout: the suggested value, the user's own value, and what is good to know.

import type { ReactNode } from 'react'
import { headlineText } from '../../../analysis/answer/headline.ts'
import { formatTestedTime } from '../../../analysis/sweep/rangeWords.ts'
import type { Remark } from '../../../analysis/sweep/runs.ts'
import { describePlace, type Suggestion } from '../../../analysis/sweep/sides/answer/values.ts'
import { nextGesture } from '../../../drawing/timeline/editGesture.ts'
import { SeeAlso } from '../../choose/SeeAlso.tsx'
import { CopyButton } from '../../controls/CopyButton.tsx'
import { DottedName, withNonBreakingSpaces } from '../../controls/RichTextView.tsx'
import { OnDemand, useOnDemand } from '../../controls/useOnDemand.ts'
import { endGesture } from '../../state/edits.ts'
import { useSweep } from '../../state/sweep.ts'
import { openFromSides } from '../openRun.ts'
import { setShownTimeout } from './editSides.ts'
import { type ShownAnswer, useFinalAnswer, useShownSides } from './useShownSides.ts'

/** A curve shares this script, and does not need the remarks or the texts of the settings that they quote. */
const goodToKnow = new OnDemand(() => import('../../../analysis/sweep/sides/answer/goodToKnow.ts'))

export function SidesColumn() {
  // The script arrives while the values are tested.
  const writeGoodToKnow = useOnDemand(goodToKnow)?.writeGoodToKnow
  const shown = useFinalAnswer()
  const hasProblem = useSweep((state) => state.problems.length > 0)
  const waiting = hasProblem ? 'There is no result until you correct the invalid field.' : 'Testing values…'
  return (
    <div className="sides-column">
      <p className="unseen" role="status">
        {shown ? headlineText(shown.answer.headline) : waiting}
      </p>
      {shown ? (
        <Parts {...shown} remarks={writeGoodToKnow?.(shown.answer.context) ?? []} />
      ) : (
        <Part heading="We suggest">
          <p className="quiet">{waiting}</p>
        </Part>
      )}
    </div>
  )
}

function Parts({ sweep, answer, remarks }: ShownAnswer & { readonly remarks: readonly Remark[] }) {
  const { suggestion, own } = answer
  const ownValue = useShownSides()?.ownValue
  const applySuggestion = ({ at }: Suggestion): void => {
    const { raised } = answer.variant
    const gesture = nextGesture()
    if (raised) setShownTimeout(raised.input, raised.enough, gesture)
    setShownTimeout(sweep.question.axes[0].input, at, gesture)
    endGesture()
  }
  const hasLimit = sweep.question.sides?.limit !== undefined
  return (
    <>
      <Part heading="We suggest">
        {suggestion && (
          <Suggested
            {...{ suggestion }}
            isUsed={suggestion.at === ownValue && !answer.variant.raised}
            onUse={() => applySuggestion(suggestion)}
          />
        )}
        {!hasLimit && <p>Type a limit into the empty field above to see which values are too long.</p>}
      </Part>
      {own && own.at === ownValue && (
        <Part heading={own.heading}>
          <Remarks remarks={own.remarks} />
        </Part>
      )}
      {ownValue !== undefined && own?.at !== ownValue && (
        <Part heading={`With your value of ${formatTestedTime(ownValue)}`}>
          <p className="quiet sides-awaited">Testing your value…</p>
        </Part>
      )}
      <Part heading="Good to know">
        <Remarks remarks={remarks} />
        <SeeAlso />
      </Part>
    </>
  )
}

const Part = ({ heading, children }: { readonly heading: string; readonly children: ReactNode }) => (
  <div className="sides-part">
    <h2>{withNonBreakingSpaces(heading)}</h2>
    {children}
  </div>
)

type SuggestedProps = { readonly suggestion: Suggestion; readonly isUsed: boolean; onUse(): void }

function Suggested({ suggestion: { at, applied, remarks }, isUsed, onUse }: SuggestedProps) {
  const value = withNonBreakingSpaces(formatTestedTime(at))
  return (
    <>
      <div className="sides-lines">
        <div>
          {applied.lines.map((line) => (
            <code key={line}>
              <DottedName text={line} />
            </code>
          ))}
        </div>
        <CopyButton label="Copy" text={() => applied.lines.join('\n')} />
      </div>
      <p className="sides-place">{describePlace(applied.owner)}</p>
      {!isUsed && <p>{withNonBreakingSpaces(remarks.map(({ text }) => text).join(' '))}</p>}
      <p>
        {/* It stays when it has been pressed, so that it keeps the focus. */}
        <button type="button" className="link" aria-disabled={isUsed} onClick={onUse}>
          {isUsed ? `Your value is already ${value}.` : `Try ${value} as my value`}
        </button>
      </p>
    </>
  )
}

const Remarks = ({ remarks }: { readonly remarks: readonly Remark[] }) =>
  remarks.map(({ text, links = [] }) => (
    <p key={text}>
      <DottedName text={withNonBreakingSpaces(text)} />{' '}
      {links.map(({ label, scenario }) => (
        <button key={label} type="button" className="link" onClick={() => openFromSides(scenario)}>
          {label}
        </button>
      ))}
    </p>
  ))
