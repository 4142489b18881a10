// The bars that show how each record or call spent its time.

import { type KeyboardEvent, useMemo, useState } from 'react'
import { Icon } from '../../../../app/controls/Icon.tsx'
import { Dotted } from '../../../../app/controls/RichTextView.tsx'
import { type Run, useLab } from '../../../../app/state/state.ts'
import { select, selectedIn } from '../../../../app/state/view/view.ts'
import { exact } from '../../../../core/text/duration.ts'
import { grouped } from '../../../../core/text/number.ts'
import type { Rule } from '../../../../core/trace/rules.ts'
import { type Lives, type LivesOfRun, type Piece, piecesOf, sharesIn } from '../timeSpent/lifetimes.ts'
import {
  isGood,
  isUnbounded,
  namedLives,
  ownerName,
  saidOutcome,
  saidShare,
  saidTotal,
  spokenPiece,
} from './timeSpentTexts.ts'

/** A stretch that somebody points at. */
export type Pointed = { readonly variant: number; readonly lives: Lives; readonly piece: Piece }

export type OfVariant = { readonly run: Run; readonly variant: number; readonly lives: LivesOfRun }

type BarsProps = Omit<OfVariant, 'run'> & { readonly longest: number; readonly onPoint: (pointed: Pointed) => void }

export function Bars({ variant, lives, longest, onPoint }: BarsProps) {
  const [chosen, choose] = useState<number>()
  const { groups, count } = lives
  const opened = chosen ?? longestIn(groups)
  if (groups.length === 0 && count === 0) return <p className="quiet">It sends no record.</p>
  return (
    <ol className="bars">
      {groups.map((each, index) => (
        <li key={each.records[0]}>
          <LifeLine
            {...{ variant, longest, onPoint }}
            lives={each}
            open={opened === index}
            onOpen={() => choose(opened === index ? -1 : index)}
          />
        </li>
      ))}
    </ol>
  )
}

/** The first of those that lived longest: it is opened unasked. */
const longestIn = (groups: readonly Lives[]): number =>
  groups.reduce((best, { total }, index) => (total > (groups[best]?.total ?? -1) ? index : best), 0)

type LineProps = Pick<BarsProps, 'variant' | 'longest' | 'onPoint'> & {
  readonly lives: Lives
  readonly open: boolean
  readonly onOpen: () => void
}

/** One record, several that lived alike, or a call: its bar, how long it lived and what it came to; opened, what the parts add up to. */
function LifeLine({ variant, longest, onPoint, lives, open, onOpen }: LineProps) {
  const name = namedLives(lives)
  return (
    <div className="life">
      <button type="button" className="life-name" aria-expanded={open} onClick={onOpen}>
        <Icon name="down" />
        <span>{name}</span>
      </button>
      <div className="life-track">
        <Bar {...{ variant, lives, name, onPoint }} share={lives.total / longest} />
      </div>
      <End variant={variant} lives={lives} />
      {open && <Sum variant={variant} lives={lives} />}
    </div>
  )
}

/** What it came to and after how long, which leads to that moment. */
function End({ variant, lives }: Pick<LineProps, 'variant' | 'lives'>) {
  const { outcome, row } = lives
  const [tone, mark] = outcome === undefined ? ['open', '…'] : isGood(lives) ? ['good', '✓'] : ['bad', '✕']
  return (
    <p className="life-end">
      <span className="life-total">
        {row < 0 ? (
          <span className="mono">{saidTotal(lives)}</span>
        ) : (
          <button type="button" className="link mono" title="Show the moment" onClick={() => select(variant, row)}>
            {saidTotal(lives)}
          </button>
        )}
      </span>{' '}
      <span className={tone}>
        <span aria-hidden="true">{mark}&nbsp;</span>
        {saidOutcome(lives)}
      </span>
    </p>
  )
}

type BarProps = Pick<LineProps, 'variant' | 'lives' | 'onPoint'> & { readonly name: string; readonly share: number }

const steps: { readonly [key: string]: -1 | 1 } = { ArrowLeft: -1, ArrowRight: 1 }

/** One stop of the tab key; the arrows go from stretch to stretch. */
function Bar({ variant, lives, name, share, onPoint }: BarProps) {
  const pieces = useMemo(() => piecesOf(lives), [lives, lives.stretches])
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
      aria-label={`What the time of ${name} was spent on`}
      className="bar-of-life"
      style={{ width: `${share * 100}%` }}
      onKeyDown={keyed}
    >
      {pieces.map((piece, index) => (
        <PieceOfBar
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

/** Colour says who owns it; what nothing bounds is not good, though the world be in order. */
const tintOf = (rule: Rule): string => (isUnbounded(rule) ? 'by-nobody' : `by-${rule.owner}`)

type PieceProps = {
  readonly variant: number
  readonly piece: Piece
  readonly tabIndex: number
  readonly onPoint: () => void
  readonly onFocus: () => void
}

function PieceOfBar({ variant, piece, tabIndex, onPoint, onFocus }: PieceProps) {
  const { from, to } = piece
  const { what, rule, row } = piece.stretch
  const current = useLab((state) => {
    const place = selectedIn(state)
    return place?.variant === variant && place.row === row
  })
  return (
    <button
      type="button"
      className={`stretch ${tintOf(rule)} is-${what.replace(' ', '-')}`}
      style={{ flexGrow: to - from }}
      tabIndex={tabIndex}
      aria-label={spokenPiece(piece)}
      aria-current={current ? 'true' : undefined}
      onPointerEnter={onPoint}
      onFocus={() => {
        onFocus()
        onPoint()
      }}
      onClick={() => select(variant, row)}
    >
      <span className="stretch-name" aria-hidden="true">
        {ownerName(rule)}
      </span>
    </button>
  )
}

/** What each owner took in all, as a sum. */
function Sum({ variant, lives }: Pick<LineProps, 'variant' | 'lives'>) {
  const several = lives.records.length > 1
  return (
    <ol className="sum" aria-label={several ? `The longest of them, record ${lives.record}` : 'It adds up'}>
      {several && <li className="quiet">record {grouped(lives.record)}, the longest:</li>}
      {sharesIn(lives).map((share, index) => (
        <li key={index}>
          {index > 0 && <span>+</span>}
          <button
            type="button"
            className={`share-of ${tintOf(share.rule)}`}
            title="Show the longest of them"
            onClick={() => select(variant, share.row)}
          >
            <span className="dot" aria-hidden="true" />
            <span className="mono">{grouped(share.total)}</span>{' '}
            <code>
              <Dotted text={ownerName(share.rule)} />
            </code>{' '}
            <span className="quiet">{saidShare(share)}</span>
          </button>
        </li>
      ))}
      <li>
        <span>=</span> <strong className="mono">{exact(lives.total)}</strong>
      </li>
    </ol>
  )
}
