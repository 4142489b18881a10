import { type ComponentType, type KeyboardEvent, memo, type ReactNode, useRef, useState } from 'react'
import {
  type HeadContent,
  type HeadFigure,
  type HeadOptions,
  headContentOf,
  headTitleOf,
} from '../../analysis/results/headline/heads.ts'
import type { Run } from '../../analysis/results/run.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useWidth } from '../controls/useSize.ts'
import { countThatFits } from './headLine.ts'
import './variantHead.css'

/** `label` is the name and the release as plain text. */
export type TitleProps = { readonly variant: number; readonly label: string; readonly children: ReactNode }

/** Pass the same functions in each render, or the band renders again during a drag. */
type BandOptions = {
  readonly variant: number
  /** The variant is not drawn, and has only this line. */
  readonly isLine?: boolean | undefined
  /** The color of the words after the name, if they are a verdict. */
  readonly tone?: 'bad' | 'good' | 'plain' | undefined
  /** Playback has not reached the end of the run, which the figures sum up. */
  readonly isResultPale?: boolean | undefined
  /** Makes the name a control. */
  readonly Title?: ComponentType<TitleProps> | undefined
  /** Makes the figures buttons. `id` is that of a measure. */
  readonly onExplain?: ((variant: number, id: string) => void) | undefined
}

/** The head of a variant has its name, its result unless a lane draws that, and the other outcomes that occur. */
export const bandContentOf = (
  run: Run,
  variant: number,
  options: HeadOptions & { readonly hidesResult: boolean },
): HeadContent =>
  options.hidesResult ? { ...headTitleOf(run, variant), figures: [], remark: '' } : headContentOf(run, variant, options)

/**
 * The head of a variant. It renders only if its texts change. Figures that do not fit into 1 line are behind a button, so
 * an edit never changes its height.
 */
export const Band = memo(function Texts(props: BandOptions & HeadContent) {
  const { figures, remark, onExplain, isResultPale, ...title } = props
  const line = useRef<HTMLDivElement>(null)
  const fitting = countThatFits(props, useWidth(line))
  const [isOpen, setIsOpen] = useState(false)
  const hidden = figures.length + (remark ? 1 : 0) - fitting
  const isToolbar = onExplain !== undefined && figures.length > 0
  const toolbar = isToolbar && { role: 'toolbar', 'aria-label': `Results of ${title.name}`, onKeyDown: moveAlong }
  return (
    <div className={title.isLine ? 'band line' : 'band'}>
      <BandName {...title} />
      <div className={isResultPale ? 'band-cells later' : 'band-cells'} ref={line} {...toolbar}>
        {figures.slice(0, isOpen ? undefined : fitting).map((figure, n) => (
          <Figure
            key={figure.id}
            {...figure}
            isFirst={n === 0}
            onClick={onExplain && (() => onExplain(title.variant, figure.id))}
          />
        ))}
        {remark && (isOpen || hidden === 0) && <span>{remark}</span>}
        {hidden > 0 && (
          <button
            type="button"
            className="band-more"
            tabIndex={isToolbar ? -1 : 0}
            aria-expanded={isOpen}
            onClick={() => setIsOpen(!isOpen)}
          >
            {isOpen ? 'Less' : `${hidden} more`}
          </button>
        )}
      </div>
    </div>
  )
}, isEqual)

function Figure(props: HeadFigure & { readonly isFirst: boolean; readonly onClick: (() => void) | undefined }) {
  const { words, earlier, isMain, isFailure, isFirst, onClick } = props
  const [before, amount, after] = words
  const text = (
    <>
      {before}
      {earlier && <span className="earlier">{withNonBreakingSpaces(earlier)}</span>}
      <b className={isFailure ? 'tone-bad' : 'tone-plain'}>{withNonBreakingSpaces(amount)}</b>
      {after}
    </>
  )
  return onClick ? (
    <button type="button" className={isMain && 'main'} tabIndex={isFirst ? 0 : -1} onClick={onClick}>
      {text}
    </button>
  ) : (
    <span>{text}</span>
  )
}

const PlainTitle = ({ children }: TitleProps) => <span className="band-title">{children}</span>

export const BandName = memo(function Name(props: Omit<BandOptions & HeadContent, 'figures' | 'remark' | 'onExplain'>) {
  const { variant, name, release, isLine, tone, Title = PlainTitle } = props
  return (
    <h3>
      <Title variant={variant} label={`${name} ${release}`.trim()}>
        <span className="band-text">
          <span className="band-name">{withNonBreakingSpaces(name)}</span>{' '}
          {!isLine && release && <small className={tone && `tone-${tone}`}>{release}</small>}
        </span>
      </Title>
    </h3>
  )
})

/** The figures of a variant are one tab stop. The arrow keys move between them. */
function moveAlong(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight') return
  event.preventDefault()
  const { nextElementSibling, previousElementSibling } = event.target as HTMLElement
  const next = event.key === 'ArrowRight' ? nextElementSibling : previousElementSibling
  if (next instanceof HTMLButtonElement) next.focus()
}
