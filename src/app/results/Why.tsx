import type { CauseLink, DecidingFactor, EventRef } from '../../analysis/results/result.ts'
import { mainCausesOf } from '../../analysis/results/story/mainCauses.ts'
import { waitSentenceOf, waitSummaryOf } from '../../analysis/results/waits/waitSummary.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { WithLive } from '../live/WithLive.tsx'
import { useAnalysis } from '../state/analysis.ts'
import { measureAt, useClickedMeasure } from '../state/explained.ts'
import { type StoredRun, useAppState } from '../state/state.ts'
import { hidesFuture } from '../state/view/hiddenFuture.ts'
import { ResultStory } from './ResultStory.tsx'
import { Steps } from './Steps.tsx'
import './why.css'
import { lazy, useDeferredValue, useRef, useState } from 'react'
import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { formatExactInstant } from '../../analysis/results/text/instantText.ts'
import { type EventIndex, timeOf } from '../../base/core/trace/trace.ts'
import { Lazy } from '../controls/Lazy.tsx'
import { DottedName, RichTextView, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { outlinedEvent, selectEvent, selectedEvent, showStory } from '../state/view/view.ts'

const FirstDifferenceNote = lazy(() =>
  import('./FirstDifference.tsx').then((module) => ({ default: module.FirstDifferenceNote })),
)

const TryThis = lazy(() => import('../sections/TryThis.tsx'))

/** The Why panel: the story of the result, that of a system to break so far, or the causes of the event that the user has selected. */
export function Why() {
  const isSoFar = useAppState(hidesFuture)
  const panel = useRef<HTMLDivElement>(null)
  // The button that was pressed goes away, so the panel takes the focus.
  const onEvent = (variant: number, event?: EventIndex): void => {
    panel.current?.focus({ preventScroll: true })
    if (event === undefined) showStory(variant)
    else selectEvent(variant, event)
  }
  return (
    <div className="why" data-so-far={isSoFar} aria-live={isSoFar ? 'off' : 'polite'} ref={panel} tabIndex={-1}>
      {isSoFar ? <UpToPlayhead onEvent={onEvent} /> : <OfWholeRun onEvent={onEvent} />}
    </div>
  )
}

/** `onEvent` goes to an event, or without one to the story of the result. */
type ContentProps = { readonly onEvent: (variant: number, event?: EventIndex) => void }

function UpToPlayhead({ onEvent }: ContentProps) {
  const run = useAppState((state) => state.run)
  return <WithLive show={({ LiveStory }) => run && <LiveStory {...{ run, onEvent }} />} />
}

function OfWholeRun({ onEvent }: ContentProps) {
  // Deferred so that the timeline renders first.
  const latest = useAppState((state) => state.run)
  const run = useDeferredValue(latest)
  const variant = useDeferredValue(useAppState((state) => selectedEvent(state)?.variant))
  // Playback selects each event in turn, which must not render the story again.
  const place = useDeferredValue(useAppState(outlinedEvent))
  const trace = run?.traces[place?.variant ?? variant ?? -1]
  const hasEvent = trace !== undefined && (place?.event ?? 0) < trace.eventCount
  if (!run || variant === undefined || !hasEvent) return <p>Select an event in the timeline.</p>
  if (place)
    return (
      <>
        <EventCauses {...{ run, place }} show={(event) => onEvent(place.variant, event)} />
        <Lazy>
          <FirstDifferenceNote run={run} place={place} />
        </Lazy>
      </>
    )
  return (
    <>
      <div key={run.openings} className={run === latest ? 'stories' : 'stories stale'}>
        <ResultStory {...{ run, onEvent }} chosen={variant} />
      </div>
      <div className="after-story">
        <Lazy>
          <TryThis />
        </Lazy>
      </div>
    </>
  )
}

/**
 * The fault, the timer and the effect of an event. Its whole chain of causes is one click away. `show` goes to another
 * event, or without one to the story.
 */
function EventCauses({ run, place, show }: Props & { readonly show: (event?: EventIndex) => void }) {
  const clicked = useClickedMeasure(({ id }) => id)
  // The tested causes are those of the scenario's own run.
  const analysis = useAnalysis((state) => (run.chosenCase ? undefined : state.analysis))
  const [detailed, setDetailed] = useState(false)
  const trace = run.traces[place.variant]
  const { scenario } = run
  const { variant, event } = place
  const { events } = run.model
  const measure = measureAt(run, place, clicked)
  const explanation = measure === undefined ? undefined : analysis?.answers[variant]?.explanations[measure]
  const factor = events.decided(trace, event, scenario, variant)
  const causes = events.causes(trace, event, scenario, variant)
  const main = mainCausesOf(run, place, measure)
  const hiddenCount = causes.filter((cause) => main.every((mainCause) => mainCause.event !== cause.event)).length
  const showDetailsLabel = hiddenCount > 0 ? formatCount(hiddenCount, 'more cause') : 'Details'

  return (
    <>
      <button type="button" className="link" onClick={() => show()}>
        ‹ Back to the story
      </button>
      <p className="why-when">
        {variantName(scenario, variant)} · {formatExactInstant(scenario, timeOf(trace, event))}
      </p>
      <h2 className="unseen">{events.sentence(trace, event)}</h2>
      {detailed ? (
        <AllCauses {...{ run, place, causes }} />
      ) : (
        <Steps label="Causes" {...{ run, variant }} steps={main} current={event} onEvent={show} />
      )}
      {/* The event of a result has the tested cause of the table, and any other event the timer that led to it. */}
      {explanation ? (
        <p className="tested">
          <RichTextView richText={explanation.sentence} /> {detailed && explanation.conclusion}
        </p>
      ) : (
        <DecidingSetting factor={factor} />
      )}
      {detailed && <Notes {...{ run, place, causes, factor, measure }} />}
      <button type="button" className="link" aria-expanded={detailed} onClick={() => setDetailed(!detailed)}>
        {detailed ? 'Hide details' : showDetailsLabel}
      </button>
    </>
  )
}

type Props = { readonly run: StoredRun; readonly place: EventRef }
type ChainProps = Props & { readonly causes: readonly CauseLink[] }

const relations: { readonly [link in CauseLink['link']]: string } = {
  happened: '',
  looked: 'previous poll',
  armed: 'timer started',
}

/** The oldest first, like the main causes. A consequence of the event is last. */
function AllCauses({ run, place, causes }: ChainProps) {
  const onEvent = (event: EventIndex): void => selectEvent(place.variant, event)
  const isLater = ({ event }: CauseLink): number => Number(event > place.event)
  return (
    <ol className="chain" aria-label="Causes">
      {causes
        .toReversed()
        .sort((a, b) => isLater(a) - isLater(b))
        .map(({ label, description, details, source, owner, link, event }, index) => (
          <li
            key={index}
            className={`dot-${owner === 'world' ? 'failed' : owner}`}
            aria-current={event === place.event || undefined}
          >
            {label && `${label}: `}
            <RichTextView richText={description} onEvent={onEvent} /> <Time {...{ run, place, event }} />{' '}
            <small>{relations[link]}</small>
            {details && (
              <p className="quiet">
                <RichTextView richText={details} onEvent={onEvent} />
              </p>
            )}
            <Source text={source} />
          </li>
        ))}
    </ol>
  )
}

function Time({
  run: { scenario, traces },
  place: { variant, event: selected },
  event,
}: Props & { readonly event: EventIndex }) {
  const at = timeOf(traces[variant], event)
  const time = formatExactInstant(scenario, at).replace(/^0 ms$/, '0 s')
  if (event === selected) return <span className="time">{time}</span>
  return (
    <button
      type="button"
      className="link time"
      aria-label={`Go to ${time}`}
      onClick={() => selectEvent(variant, event)}
    >
      {time}
    </button>
  )
}

/** The parts of a result's wait, the lab's note on the event, and Kafka's rule with its source. */
function Notes({
  run,
  place: { variant, event },
  causes,
  factor,
  measure,
}: ChainProps & { readonly factor: DecidingFactor; readonly measure: string | undefined }) {
  const parts = measure ? waitSentenceOf(waitSummaryOf(run, variant, measure)) : []
  // If the chain includes the poll that detected the event late, do not explain that twice.
  const note = (!causes.some(({ link }) => link === 'looked') && factor.description) || []
  const rule = run.model.events.ruleText(run.traces[variant], event)
  return (
    <>
      {[parts, note].map(
        (text, n) =>
          text.length > 0 && (
            <p key={n}>
              <RichTextView richText={text} onEvent={(target) => selectEvent(variant, target)} />
            </p>
          ),
      )}
      {rule.description !== '' && (
        <p className="rule">
          {withNonBreakingSpaces(rule.description)} <Source text={rule.source} />
        </p>
      )}
    </>
  )
}

/** The timer that ended the wait before the event, if one did, and where the setting's value comes from. */
function DecidingSetting({ factor }: { readonly factor: DecidingFactor }) {
  const { owner, setting, rule, lead } = factor
  const text = setting ? `${setting.key}=${setting.value}` : owner !== 'client' && rule.setting
  const label = lead ?? (owner === 'kernel' && 'The kernel decides')
  if (!label && !text) return null
  return (
    <p className={`deciding by-${owner}`}>
      {label}{' '}
      {text && (
        <code>
          <DottedName text={text} />
        </code>
      )}{' '}
      {setting?.origin}
    </p>
  )
}

const Source = ({ text }: { readonly text: string }) => (
  <span className="source">
    <DottedName text={text} />
  </span>
)
