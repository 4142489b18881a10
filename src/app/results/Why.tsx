import { isExactIn } from '../../analysis/results/measures.ts'
import { waitsIn } from '../../analysis/results/run.ts'
import { describeParts, partsOf } from '../../analysis/results/wait.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { toPlainText } from '../../base/core/text/richText.ts'
import { useAnalysis } from '../state/analysis.ts'
import { measureAt, useClickedMeasure } from '../state/explained.ts'
import { WhatToSet } from './WhatToSet.tsx'
import './why.css'
import { lazy, useDeferredValue, useState } from 'react'
import { formatExactInstant } from '../../analysis/results/instantText.ts'
import type { CauseLink, DecidingFactor } from '../../analysis/results/result.ts'
import { variantName } from '../../analysis/results/variantNames.ts'
import { timeOfRow } from '../../base/core/trace/trace.ts'
import { Lazy } from '../controls/Lazy.tsx'
import { DottedName, RichTextView, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useAppState } from '../state/state.ts'
import { selectEvent, selectedEvent } from '../state/view/view.ts'

const FirstDifferenceNote = lazy(() =>
  import('./FirstDifference.tsx').then((module) => ({ default: module.FirstDifferenceNote })),
)

/** Without details, a longer chain shows its first cause and its origin. */
const MAX_CAUSES = 2

/** The Why panel: the selected event, the setting that decided, and the chain of causes. */
export function Why() {
  // Deferred so that the timeline renders first.
  const run = useDeferredValue(useAppState((state) => state.run))
  const place = useDeferredValue(useAppState((state) => selectedEvent(state)))
  const playing = useAppState((state) => state.playing)
  const isChosen = useAppState((state) => state.selected !== undefined)
  const clicked = useClickedMeasure(({ id }) => id)
  const { analysis, isTesting } = useAnalysis()
  const [detailed, setDetailed] = useState(false)
  const trace = place && run?.traces[place.variant]
  if (!run || !place || !trace || place.row >= trace.rows)
    return <p className="why">Select an event in the timeline.</p>
  const { scenario } = run
  const { variant, row } = place
  const { events } = run.model
  const measure = measureAt(run, place, isChosen ? clicked : undefined)
  const explanation = measure === undefined ? undefined : analysis?.answers[variant]?.explanations[measure]
  // The event of a result has the tested cause of the table, and any other event the timer that led to it.
  const isResult = measure !== undefined && (explanation !== undefined || (isTesting && !analysis))
  const parts = isResult ? describeParts(partsOf(waitsIn(run, variant), measure), isExactIn(scenario)) : []
  const factor = events.decided(trace, row, scenario, variant)
  const rule = events.ruleText(trace, row)
  const causes = events.causes(trace, row, scenario, variant).filter((cause) => isResult || cause.row !== row)
  // The last cause of the first event is the fault, which the page shows anyway.
  const shown = causes.filter((_, n) => detailed || n < MAX_CAUSES - 1 || (isChosen && n === causes.length - 1))
  const hidden = causes.length - shown.length
  const onRow = (target: number): void => selectEvent(variant, target)
  // If the chain includes the poll that detected the event late, do not explain that twice.
  const note = detailed && !causes.some(({ link }) => link === 'looked') && factor.description
  return (
    <div className="why" aria-live={playing ? 'off' : 'polite'}>
      <p className="why-when">
        {variantName(scenario, variant)} · {formatExactInstant(scenario, timeOfRow(trace, row))}
      </p>
      {isResult ? (
        <h2 className="tested">
          {explanation ? (
            <RichTextView richText={explanation.sentence} />
          ) : (
            <span className="quiet">Testing the cause…</span>
          )}
        </h2>
      ) : (
        <>
          <h2>{withNonBreakingSpaces(events.sentence(trace, row))}</h2>
          <DecidingSetting
            factor={factor}
            label={{ kernel: 'The kernel decides', setting: 'A setting decides', ...events.deciders }[factor.owner]}
          />
        </>
      )}
      {detailed && isResult && (
        <p>
          <RichTextView richText={parts} onRow={onRow} /> {explanation?.conclusion}
        </p>
      )}
      {note && toPlainText(note) !== toPlainText(parts) && (
        <p>
          <RichTextView richText={note} onRow={onRow} />
        </p>
      )}
      <ol className={hidden > 0 ? 'chain shortened' : 'chain'} aria-label="Causes">
        {shown.map((cause, index) => (
          <Cause
            key={index}
            {...{ cause, detailed, onRow }}
            time={(isChosen || detailed) && formatExactInstant(scenario, cause.at)}
          />
        ))}
      </ol>
      {detailed && rule.description !== '' && (
        <p className="rule">
          {withNonBreakingSpaces(rule.description)} <Source text={rule.source} />
        </p>
      )}
      <button type="button" className="link" aria-expanded={detailed} onClick={() => setDetailed(!detailed)}>
        {detailed ? 'Hide details' : `${hidden > 0 ? formatCount(hidden, 'more cause') : 'Details'} and source`}
      </button>
      <WhatToSet run={run} variant={variant} />
      {isChosen && (
        <Lazy>
          <FirstDifferenceNote run={run} place={place} />
        </Lazy>
      )}
    </div>
  )
}

/** What decided the wait that ended with the event, and where the setting's value comes from. */
function DecidingSetting({ factor, label }: { readonly factor: DecidingFactor; readonly label: string }) {
  const { owner, setting, rule, lead } = factor
  const text = setting ? `${setting.key}=${setting.value}` : owner !== 'client' && rule.setting
  return (
    <p className={`deciding by-${owner}`}>
      {lead ?? (owner === 'setting' && setting ? '' : label)}{' '}
      {text && (
        <code>
          <DottedName text={text} />
        </code>
      )}{' '}
      {setting?.origin}
    </p>
  )
}

const relations: { readonly [link in CauseLink['link']]: string } = {
  happened: '',
  looked: 'previous poll',
  armed: 'timer started',
}

type CauseProps = {
  readonly cause: CauseLink
  readonly time: string | false
  readonly detailed: boolean
  readonly onRow: (row: number) => void
}

function Cause({ cause: { description, details, source, owner, link, row }, time, detailed, onRow }: CauseProps) {
  return (
    <li className={`by-${owner}`}>
      <p>
        <RichTextView richText={description} onRow={onRow} />
      </p>
      {detailed && details && (
        <p className="quiet">
          <RichTextView richText={details} onRow={onRow} />
        </p>
      )}
      {time && (
        <small>
          <button type="button" className="link" aria-label={`Go to ${time}`} onClick={() => onRow(row)}>
            {time}
          </button>{' '}
          {detailed && relations[link]}
        </small>
      )}
      {detailed && <Source text={source} />}
    </li>
  )
}

const Source = ({ text }: { readonly text: string }) => (
  <span className="source">
    <DottedName text={text} />
  </span>
)
