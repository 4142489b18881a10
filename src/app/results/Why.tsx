import { useDeferredValue, useState } from 'react'
import { formatNumber } from '../../core/text/number.ts'
import type { RichTextParts } from '../../core/text/richText.ts'
import type { DecidedBy } from '../../core/trace/rules.ts'
import { type Trace, timeOfRow } from '../../core/trace/trace.ts'
import { labOf } from '../../labs/lab.ts'
import { panelsOf } from '../../labs/loadPage.ts'
import type { ArmedTimer, CauseLink, DecidingFactor } from '../../results/result.ts'
import { Badge } from '../controls/Badge.tsx'
import { DottedName, RichTextView, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { type EventRef, type Run, useAppState } from '../state/state.ts'
import { selectEvent, selectedEvent } from '../state/view/view.ts'
import { formatClockInstant, formatExactInstant, isStepBased } from '../timeline/cursor/instantText.ts'
import { useCursor } from '../timeline/cursor/useCursor.ts'
import { FirstDifferenceNote } from './FirstDifference.tsx'

/** The Why panel: the causes of the selected event, and the timers that are armed at the cursor. */
export function Why() {
  // Deferred so that the timeline renders first.
  const run = useDeferredValue(useAppState((state) => state.run))
  const place = useDeferredValue(useAppState((state) => selectedEvent(state)))
  const trace = place && run?.answers[place.variant]?.trace
  const known = run && place && trace && place.row < trace.rows
  const AtCursor = run && panelsOf(run.scenario)?.AtCursor
  return (
    <section className="reasons" aria-labelledby="reasons">
      <header className="column-head">
        <h2 id="reasons">The reasons</h2>
        {known && <span className="quiet">at {formatClockInstant(run?.scenario, timeOfRow(trace, place.row))}</span>}
      </header>
      <div className="column-body">
        {known && <FirstDifferenceNote run={run} place={place} />}
        {known && <EventCauses run={run} place={place} trace={trace} />}
        {run && !isStepBased(run.scenario) && <ArmedTimers run={run} />}
        {run && AtCursor && <AtCursor run={run} />}
      </div>
    </section>
  )
}

type EventCausesProps = { readonly run: Run; readonly place: EventRef; readonly trace: Trace }

function EventCauses({ run, place, trace }: EventCausesProps) {
  const { variant, row } = place
  const spec = run.scenario.variants[variant]
  const playing = useAppState((state) => state.playing)
  const { events } = labOf(run.scenario)
  const found = events.decided(trace, row, run.scenario, variant)
  const rule = events.ruleText(trace, row)
  const reasons = events.causes(trace, row, run.scenario, variant).filter((reason) => reason.row !== row)
  // If the chain of causes includes the poll that detected the event late, do not explain it twice.
  const seen = reasons.some(({ link }) => link === 'looked')
  return (
    <div className="part why" aria-live={playing ? 'off' : 'polite'}>
      <h3>
        {spec && <Badge index={variant} />} <span className="unseen">{spec?.name}: </span>
        {withNonBreakingSpaces(events.sentence(trace, row))}
      </h3>
      <DecidingFactorNote
        found={found}
        says={seen ? undefined : found.says}
        variant={variant}
        words={events.deciders}
      />
      <ol className="chain" aria-label="Because">
        {reasons.map((reason) => (
          <CauseItem key={reason.row} reason={reason} variant={variant} />
        ))}
      </ol>
      {rule.says !== '' && (
        <p className="rule">
          {withNonBreakingSpaces(rule.says)}{' '}
          <span className="source">
            <DottedName text={rule.source} />
          </span>
        </p>
      )}
    </div>
  )
}

type DecidingFactorNoteProps = {
  readonly found: DecidingFactor
  readonly says: RichTextParts | undefined
  readonly variant: number
  readonly words: { readonly [owner in DecidedBy]: string }
}

/** Shows what decided the wait that ended at this event, and where the setting's value comes from. */
function DecidingFactorNote({ found, says, variant, words }: DecidingFactorNoteProps) {
  const { owner, setting, rule, lead } = found
  return (
    <p className={`owned by-${owner}`}>
      {lead ?? words[owner]}
      {setting ? (
        <>
          :{' '}
          <code>
            <DottedName text={setting.key} />
          </code>{' '}
          =&nbsp;<strong className="mono">{setting.value}</strong> <span className="quiet">({setting.origin})</span>
        </>
      ) : (
        owner !== 'client' &&
        rule.setting !== undefined && (
          <>
            : <code>{rule.setting}</code>
          </>
        )
      )}
      {says && (
        <span className="more-said">
          <RichTextView richText={says} onRow={(to) => selectEvent(variant, to)} />
        </span>
      )}
    </p>
  )
}

const causeLabels: { readonly [link in CauseLink['link']]: string } = {
  happened: '',
  looked: 'looked',
  armed: 'armed',
}

type CauseItemProps = { readonly reason: CauseLink; readonly variant: number }

function CauseItem({ reason, variant }: CauseItemProps) {
  const { says, at, source, owner, link, row } = reason
  const scenario = useAppState((state) => state.run?.scenario)
  return (
    <li className={`by-${owner}`}>
      <RichTextView richText={says} onRow={(to) => selectEvent(variant, to)} />
      <span className="from">
        <button
          type="button"
          className="link mono"
          aria-label={`Go to ${formatExactInstant(scenario, at)}`}
          onClick={() => selectEvent(variant, row)}
        >
          {formatExactInstant(scenario, at)}
        </button>
        {causeLabels[link] && <> · {causeLabels[link]}</>}
        {source && (
          <>
            {' '}
            · <DottedName text={source} />
          </>
        )}
      </span>
    </li>
  )
}

type VariantTimer = { readonly timer: ArmedTimer; readonly variant: number }

/** The number of timers shown until the user expands the list. */
const MAX_TIMERS_SHOWN = 5

/** The timers of all variants that are armed at the cursor, ordered by deadline. The first is highlighted. */
function ArmedTimers({ run }: { readonly run: Run }) {
  const at = useCursor()
  const [all, showAll] = useState(false)
  const fuses = run.answers
    .flatMap(({ trace }, variant) =>
      labOf(run.scenario)
        .events.timers(trace, at, run.scenario, variant)
        .map((timer): VariantTimer => ({ timer, variant })),
    )
    .sort((a, b) => a.timer.deadline - b.timer.deadline)
  return (
    <div className="part armed">
      <h3>
        Armed timers <span className="aside mono">at {formatClockInstant(run.scenario, at)}</span>
      </h3>
      {fuses.length === 0 && <p className="quiet">No timer is armed at this moment.</p>}
      <ol>
        {fuses.slice(0, all ? fuses.length : MAX_TIMERS_SHOWN).map((fuse, index) => (
          <TimerLine
            key={`${fuse.variant} ${fuse.timer.row} ${fuse.timer.name}`}
            fuse={fuse}
            at={at}
            run={run}
            first={index === 0}
          />
        ))}
      </ol>
      {fuses.length > MAX_TIMERS_SHOWN && (
        <button type="button" className="link" aria-expanded={all} onClick={() => showAll(!all)}>
          {all ? 'only the first ones' : `and ${fuses.length - MAX_TIMERS_SHOWN} that fire later`}
        </button>
      )}
    </div>
  )
}

type TimerLineProps = { readonly fuse: VariantTimer; readonly at: number; readonly run: Run; readonly first: boolean }

function TimerLine({ fuse, at, run, first }: TimerLineProps) {
  const { timer, variant } = fuse
  const spec = run.scenario.variants[variant]
  const left = timer.deadline - at
  const share = left <= 0 ? 0 : left / Math.max(timer.deadline - timer.armedAt, 1)
  return (
    <li className={`fuse by-${timer.owner}${first ? ' first' : ''}`}>
      <button
        type="button"
        className="fuse-name"
        title="Show what armed it"
        onClick={() => selectEvent(variant, timer.row)}
      >
        {spec && <Badge index={variant} />}
        <span>{timer.name}</span>{' '}
        <span className="left mono">{left < 0 ? `${formatNumber(-left)} ms over` : `${formatNumber(left)} ms`}</span>
        <span className="bar" aria-hidden="true">
          <span style={{ width: `${Math.max(share * 100, 1)}%` }} />
        </span>
      </button>
    </li>
  )
}
