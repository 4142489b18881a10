// The bars that show how each record or call spent its time.

import { type CSSProperties, type KeyboardEvent, useMemo, useState } from 'react'
import { Icon } from '../../../../app/controls/Icon.tsx'
import { DottedName } from '../../../../app/controls/RichTextView.tsx'
import { type Run, useAppState } from '../../../../app/state/state.ts'
import { selectEvent, selectedEvent } from '../../../../app/state/view/view.ts'
import { formatMillis } from '../../../../base/core/text/duration.ts'
import { formatNumber } from '../../../../base/core/text/number.ts'
import type { Rule } from '../../../../base/core/trace/rules.ts'
import { keyFor } from '../../../../base/kafka/vocabulary.ts'
import { DELIVERY } from '../presets/parts.ts'
import {
  type BarSegment,
  barSegmentsOf,
  groupTimeShares,
  type LifetimeGroup,
  type RunLifetimes,
} from '../timeSpent/lifetimes.ts'
import { isEndedBy } from './timeSpentOfRun.ts'
import {
  decidedByLabel,
  describeOutcome,
  describeShare,
  formatLifetime,
  isSuccessful,
  isUnbounded,
  lifetimeGroupName,
  segmentAriaLabel,
  segmentLabel,
} from './timeSpentTexts.ts'

/** The bar segment that is hovered or focused. */
export type HoveredSegment = {
  readonly variant: number
  readonly lifetimes: LifetimeGroup
  readonly segment: BarSegment
}

export type LifetimesProps = { readonly run: Run; readonly variant: number; readonly lifetimes: RunLifetimes }

type BarsProps = LifetimesProps & {
  readonly longest: number
  readonly onPoint: (pointed: HoveredSegment) => void
}

export function Bars({ run, variant, lifetimes, longest, onPoint }: BarsProps) {
  const [chosen, choose] = useState<number>()
  const { groups, count } = lifetimes
  const opened = chosen ?? longestGroupIndex(groups)
  if (groups.length === 0 && count === 0) return <p className="quiet">No record is sent.</p>
  return (
    <ol className="bars">
      {groups.map((each, index) => (
        <li key={each.records[0]}>
          <LifetimeLine
            {...{ run, variant, longest, onPoint }}
            lifetimes={each}
            open={opened === index}
            onOpen={() => choose(opened === index ? -1 : index)}
          />
        </li>
      ))}
    </ol>
  )
}

/** The index of the first group with the longest lifetime. It is expanded by default. */
const longestGroupIndex = (groups: readonly LifetimeGroup[]): number =>
  groups.reduce((best, { total }, index) => (total > (groups[best]?.total ?? -1) ? index : best), 0)

type LineProps = Pick<BarsProps, 'run' | 'variant' | 'longest' | 'onPoint'> & {
  readonly lifetimes: LifetimeGroup
  readonly open: boolean
  readonly onOpen: () => void
}

/** The bar, duration and outcome of a record, a group of similar records, or a call. Expands to show the breakdown. */
function LifetimeLine({ run, variant, longest, onPoint, lifetimes, open, onOpen }: LineProps) {
  const name = lifetimeGroupName(lifetimes)
  return (
    <div className="life">
      <button type="button" className="life-name" aria-expanded={open} onClick={onOpen}>
        <Icon name="down" />
        <span>{name}</span>
      </button>
      {isEndedBy(run.traces[variant], lifetimes.row, DELIVERY) && (
        <DeliveryBracket {...{ run, variant, lifetimes, longest }} />
      )}
      <div className="life-track">
        <Bar {...{ run, variant, lifetimes, name, onPoint }} share={lifetimes.total / longest} />
      </div>
      <LifetimeOutcome variant={variant} lifetimes={lifetimes} />
      {open && <Breakdown {...{ run, variant, lifetimes }} />}
    </div>
  )
}

/** Encloses the time that the delivery timeout counts. It starts when send() has added the record to a batch. */
function DeliveryBracket({
  run,
  variant,
  lifetimes: { intervals, total },
  longest,
}: Pick<LineProps, 'run' | 'variant' | 'lifetimes' | 'longest'>) {
  const blocked = intervals.reduce((sum, { batch, from, to }) => (batch < 0 ? sum + to - from : sum), 0)
  const range = { '--from': `${(100 * blocked) / longest}%`, '--to': `${(100 * total) / longest}%` }
  return (
    <div className="life-bracket" style={range as CSSProperties}>
      <code>{keyFor(run.traces[variant], DELIVERY)}</code>
    </div>
  )
}

/** The outcome and the duration, which links to the final event. */
function LifetimeOutcome({ variant, lifetimes }: Pick<LineProps, 'variant' | 'lifetimes'>) {
  const { outcome, row } = lifetimes
  const [tone, mark] = outcome === undefined ? ['open', '…'] : isSuccessful(lifetimes) ? ['good', '✓'] : ['bad', '✕']
  return (
    <p className="life-end">
      <span className="life-total">
        {row < 0 ? (
          <span className="mono">{formatLifetime(lifetimes)}</span>
        ) : (
          <button type="button" className="link mono" title="Show the event" onClick={() => selectEvent(variant, row)}>
            {formatLifetime(lifetimes)}
          </button>
        )}
      </span>{' '}
      <span className={tone}>
        <span aria-hidden="true">{mark}&nbsp;</span>
        {describeOutcome(lifetimes)}
      </span>
    </p>
  )
}

type BarProps = Pick<LineProps, 'run' | 'variant' | 'lifetimes' | 'onPoint'> & {
  readonly name: string
  readonly share: number
}

const steps: { readonly [key: string]: -1 | 1 } = { ArrowLeft: -1, ArrowRight: 1 }

/** The bar is a single tab stop. The arrow keys move between its segments. */
function Bar({ run, variant, lifetimes, name, share, onPoint }: BarProps) {
  const segments = useMemo(() => barSegmentsOf(lifetimes), [lifetimes, lifetimes.intervals])
  const [at, setAt] = useState(0)
  const here = Math.min(at, segments.length - 1)
  const keyed = (event: KeyboardEvent<HTMLElement>) => {
    const step = steps[event.key]
    const end = event.key === 'Home' ? 0 : event.key === 'End' ? segments.length - 1 : undefined
    const next = end ?? (step === undefined ? undefined : here + step)
    if (next === undefined) return
    event.preventDefault()
    event.stopPropagation()
    const button = event.currentTarget.children[next]
    if (button instanceof HTMLElement) button.focus()
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset has a legend and no arrow keys.
    <div
      role="group"
      aria-label={`${name}: time spent`}
      className="bar-of-life"
      style={{ width: `${share * 100}%` }}
      onKeyDown={keyed}
    >
      {segments.map((segment, index) => (
        <SegmentButton
          key={index}
          {...{ run, variant, segment }}
          tabIndex={index === here ? 0 : -1}
          onPoint={() => onPoint({ variant, lifetimes, segment })}
          onFocus={() => setAt(index)}
        />
      ))}
    </div>
  )
}

/**
 * The color shows what decides an interval. An unbounded wait has its own color, because it is a problem even without a
 * fault.
 */
const colorClassOf = (rule: Rule): string => (isUnbounded(rule) ? 'by-nobody' : `by-${rule.owner}`)

type SegmentProps = {
  readonly run: Run
  readonly variant: number
  readonly segment: BarSegment
  readonly tabIndex: number
  readonly onPoint: () => void
  readonly onFocus: () => void
}

function SegmentButton({ run, variant, segment, tabIndex, onPoint, onFocus }: SegmentProps) {
  const { from, to } = segment
  const { what, rule, row } = segment.interval
  const current = useAppState((state) => {
    const place = selectedEvent(state)
    return place?.variant === variant && place.row === row
  })
  return (
    <button
      type="button"
      className={`wait-interval ${colorClassOf(rule)} is-${what.replace(' ', '-')}`}
      style={{ flexGrow: to - from }}
      tabIndex={tabIndex}
      aria-label={segmentAriaLabel(run.traces[variant], segment)}
      aria-current={current ? 'true' : undefined}
      onPointerEnter={onPoint}
      onFocus={() => {
        onFocus()
        onPoint()
      }}
      onClick={() => selectEvent(variant, row)}
    >
      <span className="wait-interval-name" aria-hidden="true">
        {segmentLabel(run.traces[variant], segment.interval)}
      </span>
    </button>
  )
}

/** The total time per deciding rule, written as a sum. */
function Breakdown({ run, variant, lifetimes }: Pick<LineProps, 'run' | 'variant' | 'lifetimes'>) {
  const several = lifetimes.records.length > 1
  return (
    <ol className="sum" aria-label={several ? `Breakdown of record ${lifetimes.record}, the slowest` : 'Breakdown'}>
      {several && <li className="quiet">Record {formatNumber(lifetimes.record)} is the slowest:</li>}
      {groupTimeShares(lifetimes).map((share, index) => (
        <li key={index}>
          <span>{index > 0 && '+'}</span>
          <button
            type="button"
            className={`share-of ${colorClassOf(share.rule)}`}
            title="Show the longest interval"
            onClick={() => selectEvent(variant, share.row)}
          >
            <span className="dot" aria-hidden="true" />
            <span className="mono">{formatMillis(share.total)}</span>{' '}
            <span>{describeShare(run.traces[variant], share)}</span>{' '}
            <code>
              (<DottedName text={decidedByLabel(run.traces[variant], share.rule)} />)
            </code>
          </button>
        </li>
      ))}
      <li>
        <span>=</span> <strong className="mono">{formatMillis(lifetimes.total)}</strong>
      </li>
    </ol>
  )
}
