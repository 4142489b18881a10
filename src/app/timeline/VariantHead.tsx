import { type KeyboardEvent, memo, useRef, useState } from 'react'
import { isStepBased } from '../../analysis/results/text/instantText.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import { AfterDrag } from '../controls/AfterDrag.tsx'
import { Icon } from '../controls/Icon.tsx'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useWidth } from '../controls/useSize.ts'
import { VariantMenu } from '../scenario/VariantMenu.tsx'
import { useAnalysis } from '../state/analysis.ts'
import { explainCell } from '../state/explained.ts'
import { appState, type Run, useAppState } from '../state/state.ts'
import { includeInCompared } from '../state/view/compared.ts'
import { shownUntilIn } from '../state/view/hiddenFuture.ts'
import {
  countThatFits,
  type HeadContent,
  type HeadFigure,
  type HeadOptions,
  headContentOf,
  headTitleOf,
} from './headContent.ts'
import './variantHead.css'

type Form = {
  readonly variant: number
  /** The variant is not drawn, and has only this line. */
  readonly isLine?: boolean
  readonly isEditable: boolean
}

type Props = Form & Omit<HeadOptions, 'was'> & { readonly run: Run }

/** The head of a variant: its name, its result unless a lane draws that, and the other outcomes that occur. */
export function VariantHead({ run, hasResultLane, at, ...form }: Props) {
  const analysis = useAnalysis((state) => (isStepBased(run.scenario) ? state.analysis : undefined))
  const was = useAppState((state) => state.before)
  const isHidden = useAppState((state) => shownUntilIn(state, form.variant) < Infinity)
  if (isHidden) return <Band {...form} {...headTitleOf(run, form.variant)} figures={[]} remark="" />
  return (
    <Band
      {...form}
      {...headContentOf(analysis ? { ...run, analysis } : run, form.variant, { hasResultLane, at, was })}
    />
  )
}

/** A head without results. */
export const VariantTitle = ({ run, ...form }: Form & { readonly run: Run }) => (
  <div className="band">
    <Name {...form} {...headTitleOf(run, form.variant)} />
  </div>
)

/** A band renders only if its texts change. What does not fit into its line opens with a click, so an edit moves no lane. */
const Band = memo(function Texts(props: Form & HeadContent) {
  const { figures, remark, ...title } = props
  const line = useRef<HTMLDivElement>(null)
  const fitting = countThatFits(props, useWidth(line))
  const [isOpen, setIsOpen] = useState(false)
  const hidden = figures.length + (remark ? 1 : 0) - fitting
  const toolbar = figures.length > 0 && {
    role: 'toolbar',
    'aria-label': `Results of ${title.name}`,
    onKeyDown: moveAlong,
  }
  return (
    <div className={title.isLine ? 'band line' : 'band'}>
      <Name {...title} />
      <div className="band-cells" ref={line} {...toolbar}>
        {figures.slice(0, isOpen ? undefined : fitting).map((figure, n) => (
          <Figure key={figure.id} {...figure} variant={title.variant} isFirst={n === 0} />
        ))}
        {remark && (isOpen || hidden === 0) && <span>{remark}</span>}
        {hidden > 0 && (
          <button
            type="button"
            className="band-more"
            tabIndex={-1}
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

function Figure(props: HeadFigure & { readonly variant: number; readonly isFirst: boolean }) {
  const { id, words, earlier, isMain, isFailure, variant, isFirst } = props
  const [before, amount, after] = words
  const explain = (): void => {
    const { run } = appState()
    if (run) explainCell(run, variant, id)
  }
  return (
    <button type="button" className={isMain && 'main'} tabIndex={isFirst ? 0 : -1} onClick={explain}>
      {before}
      {earlier && <span className="earlier">{withNonBreakingSpaces(earlier)}</span>}
      <b className={isFailure ? 'tone-bad' : 'tone-plain'}>{withNonBreakingSpaces(amount)}</b>
      {after}
    </button>
  )
}

/** The name opens the variant's menu. That of a variant which is not drawn draws it. */
const Name = memo(function Title(props: Form & Omit<HeadContent, 'figures' | 'remark'>) {
  const { variant, name, release, isLine, isEditable } = props
  const text = (
    <span className="band-text">
      <span className="band-name">{withNonBreakingSpaces(name)}</span> {!isLine && release && <small>{release}</small>}
    </span>
  )
  return (
    <h3>
      {isLine ? (
        <button
          type="button"
          className="band-title"
          title="Draw and compare this variant"
          onClick={() => includeInCompared(variant)}
        >
          {text}
        </button>
      ) : isEditable ? (
        <AfterDrag>
          <VariantMenu
            index={variant}
            className="band-title"
            label={`${name} ${release}`.trim()}
            button={
              <>
                {text}
                <Icon name="down" />
              </>
            }
          />
        </AfterDrag>
      ) : (
        <span className="band-title">{text}</span>
      )}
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
