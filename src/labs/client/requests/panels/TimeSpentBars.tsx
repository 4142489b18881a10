// The bars that show how each record or call spent its time.

import { type CSSProperties, type KeyboardEvent, useMemo, useState } from 'react'
import { Icon } from '../../../../app/controls/Icon.tsx'
import { DottedName } from '../../../../app/controls/RichTextView.tsx'
import { type Run, useAppState } from '../../../../app/state/state.ts'
import { selectEvent, selectedEvent } from '../../../../app/state/view/view.ts'
import { formatMillis } from '../../../../core/text/duration.ts'
import { formatNumber } from '../../../../core/text/number.ts'
import type { Rule } from '../../../../core/trace/rules.ts'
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
export type HoveredSegment = { readonly variant: number; readonly lives: LifetimeGroup; readonly piece: BarSegment }

export type VariantProps = { readonly run: Run; readonly variant: number; readonly lives: RunLifetimes }

type BarsProps = VariantProps & {
  readonly longest: number
  readonly onPoint: (pointed: HoveredSegment) => void
}

export function Bars({ run, variant, lives, longest, onPoint }: BarsProps) {
  const [chosen, choose] = useState<number>()
  const { groups, count } = lives
  const opened = chosen ?? longestGroupIndex(groups)
  if (groups.length === 0 && count === 0) return <p className="quiet">No record is sent.</p>
  return (
    <ol className="bars">
      {groups.map((each, index) => (
        <li key={each.records[0]}>
          <LifetimeLine
            {...{ run, variant, longest, onPoint }}
            lives={each}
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
  readonly lives: LifetimeGroup
  readonly open: boolean
  readonly onOpen: () => void
}

/** The bar, duration and outcome of a record, a group of similar records, or a call. Expands to show the breakdown. */
function LifetimeLine({ run, variant, longest, onPoint, lives, open, onOpen }: LineProps) {
  const name = lifetimeGroupName(lives)
  return (
    <div className="life">
      <button type="button" className="life-name" aria-expanded={open} onClick={onOpen}>
        <Icon name="down" />
        <span>{name}</span>
      </button>
      {isEndedBy(run.traces[variant], lives.row, DELIVERY) && <DeliveryBracket lives={lives} longest={longest} />}
      <div className="life-track">
        <Bar {...{ variant, lives, name, onPoint }} share={lives.total / longest} />
      </div>
      <LifetimeOutcome variant={variant} lives={lives} />
      {open && <Breakdown variant={variant} lives={lives} />}
    </div>
  )
}

/** Encloses the time that the delivery timeout counts. It starts when send() has added the record to a batch. */
function DeliveryBracket({ lives: { stretches, total }, longest }: Pick<LineProps, 'lives' | 'longest'>) {
  const blocked = stretches.reduce((sum, { batch, from, to }) => (batch < 0 ? sum + to - from : sum), 0)
  const range = { '--from': `${(100 * blocked) / longest}%`, '--to': `${(100 * total) / longest}%` }
  return (
    <div className="life-bracket" style={range as CSSProperties}>
      <code>{DELIVERY}</code>
    </div>
  )
}

/** The outcome and the duration, which links to the final event. */
function LifetimeOutcome({ variant, lives }: Pick<LineProps, 'variant' | 'lives'>) {
  const { outcome, row } = lives
  const [tone, mark] = outcome === undefined ? ['open', '…'] : isSuccessful(lives) ? ['good', '✓'] : ['bad', '✕']
  return (
    <p className="life-end">
      <span className="life-total">
        {row < 0 ? (
          <span className="mono">{formatLifetime(lives)}</span>
        ) : (
          <button type="button" className="link mono" title="Show the event" onClick={() => selectEvent(variant, row)}>
            {formatLifetime(lives)}
          </button>
        )}
      </span>{' '}
      <span className={tone}>
        <span aria-hidden="true">{mark}&nbsp;</span>
        {describeOutcome(lives)}
      </span>
    </p>
  )
}

type BarProps = Pick<LineProps, 'variant' | 'lives' | 'onPoint'> & { readonly name: string; readonly share: number }

const steps: { readonly [key: string]: -1 | 1 } = { ArrowLeft: -1, ArrowRight: 1 }

/** The bar is a single tab stop. The arrow keys move between its segments. */
function Bar({ variant, lives, name, share, onPoint }: BarProps) {
  const pieces = useMemo(() => barSegmentsOf(lives), [lives, lives.stretches])
  const [at, setAt] = useState(0)
  const here = Math.min(at, pieces.length - 1)
  const keyed = (event: KeyboardEvent<HTMLElement>) => {
    const step = steps[event.key]
    const end = event.key === 'Home' ? 0 : event.key === 'End' ? pieces.length - 1 : undefined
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
      {pieces.map((piece, index) => (
        <SegmentButton
          key={index}
          {...{ variant, piece }}
          tabIndex={index === here ? 0 : -1}
          onPoint={() => onPoint({ variant, lives, piece })}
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
  readonly variant: number
  readonly piece: BarSegment
  readonly tabIndex: number
  readonly onPoint: () => void
  readonly onFocus: () => void
}

function SegmentButton({ variant, piece, tabIndex, onPoint, onFocus }: SegmentProps) {
  const { from, to } = piece
  const { what, rule, row } = piece.stretch
  const current = useAppState((state) => {
    const place = selectedEvent(state)
    return place?.variant === variant && place.row === row
  })
  return (
    <button
      type="button"
      className={`stretch ${colorClassOf(rule)} is-${what.replace(' ', '-')}`}
      style={{ flexGrow: to - from }}
      tabIndex={tabIndex}
      aria-label={segmentAriaLabel(piece)}
      aria-current={current ? 'true' : undefined}
      onPointerEnter={onPoint}
      onFocus={() => {
        onFocus()
        onPoint()
      }}
      onClick={() => selectEvent(variant, row)}
    >
      <span className="stretch-name" aria-hidden="true">
        {segmentLabel(piece.stretch)}
      </span>
    </button>
  )
}

/** The total time per deciding rule, written as a sum. */
function Breakdown({ variant, lives }: Pick<LineProps, 'variant' | 'lives'>) {
  const several = lives.records.length > 1
  return (
    <ol className="sum" aria-label={several ? `Breakdown of record ${lives.record}, the slowest` : 'Breakdown'}>
      {several && <li className="quiet">Record {formatNumber(lives.record)} is the slowest:</li>}
      {groupTimeShares(lives).map((share, index) => (
        <li key={index}>
          <span>{index > 0 && '+'}</span>
          <button
            type="button"
            className={`share-of ${colorClassOf(share.rule)}`}
            title="Show the longest interval"
            onClick={() => selectEvent(variant, share.row)}
          >
            <span className="dot" aria-hidden="true" />
            <span className="mono">{formatMillis(share.total)}</span> <span>{describeShare(share)}</span>{' '}
            <code>
              (<DottedName text={decidedByLabel(share.rule)} />)
            </code>
          </button>
        </li>
      ))}
      <li>
        <span>=</span> <strong className="mono">{formatMillis(lives.total)}</strong>
      </li>
    </ol>
  )
}
