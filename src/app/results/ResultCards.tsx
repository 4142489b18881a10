import { type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import { formatDuration } from '../../core/text/duration.ts'
import { letterOf } from '../../core/text/letter.ts'
import type { RichTextParts } from '../../core/text/richText.ts'
import type { Trace } from '../../core/trace/trace.ts'
import { labOf } from '../../labs/lab.ts'
import type { ResultCard, SeedRange } from '../../results/card.ts'
import { defaultCard } from '../../results/card.ts'
import { quantityParts } from '../../results/headlineFormat.ts'
import type { ResultDifference, VariantResult } from '../../results/result.ts'
import { Badge } from '../controls/Badge.tsx'
import { RichTextView, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useScreenSize } from '../frame/screenSize.ts'
import { resultDifferencesOf, seedRangeOf, variantResultsOf } from '../state/results.ts'
import { type Run, useAppState } from '../state/state.ts'
import { selectEvent } from '../state/view/view.ts'
import type { Changes } from './changes.ts'
import { useChanges } from './useChanges.ts'

/**
 * A card with each variant's headline and summary, and a card for the difference. On a narrow screen the headlines stay
 * visible while scrolling. The difference is below them, and the summaries expand on demand.
 */
export function ResultCards() {
  const run = useAppState((state) => state.run)
  const spread = useAppState((state) => state.spread)
  const count = useAppState(({ run, draft }) => (run ?? draft).scenario.variants.length)
  const { longFigure } = useCard()
  const size = useScreenSize()
  const narrow = size === 'narrow'
  const [whole, setWhole] = useState(false)
  const changes = useChanges()
  const verdicts = run ? variantResultsOf(run) : []
  const cards = run?.scenario.variants.map(({ name }, index): CardProps => {
    const range = spread?.scenario === run.scenario ? seedRangeOf(spread, index) : undefined
    const change = changes?.verdicts[index]
    return { name, index, verdict: verdicts[index], change, range, whole, onWhole: setWhole }
  })
  const gap = run && <DifferenceCard run={run} changes={changes?.gaps} whole={whole} onWhole={setWhole} />
  return (
    <>
      <section
        className={`verdicts of-${count}${narrow || count > 2 || longFigure ? ' stacked' : ''}`}
        aria-label="Verdicts"
        aria-busy={run === undefined || undefined}
      >
        {cards?.map((card) => (
          <Card key={card.index} card={card} figureOnly={narrow} short={narrow || (size === 'middle' && count > 3)} />
        ))}
        {!narrow && gap}
      </section>
      {narrow && (
        <section className="came" aria-label="What came of it">
          {gap}
          {whole && cards?.map((card) => <SummaryCard key={card.index} {...card} />)}
          <MoreButton whole={whole} onWhole={setWhole} />
        </section>
      )}
    </>
  )
}

type ExpandProps = {
  /** Whether truncated text is expanded. */
  readonly whole: boolean
  readonly onWhole: (whole: boolean) => void
}

type CardProps = ExpandProps & {
  readonly name: string
  readonly index: number
  /** Undefined until the result is available. */
  readonly verdict: VariantResult | undefined
  readonly change: string | undefined
  readonly range: SeedRange | undefined
}

type CardLayoutProps = { readonly card: CardProps; readonly figureOnly: boolean; readonly short: boolean }

function Card({ card, figureOnly, short }: CardLayoutProps) {
  const { name, index, verdict, change } = card
  const trace = useAppState((state) => state.run?.answers[index]?.trace)
  return (
    <article className={change ? 'verdict changed' : 'verdict'} aria-label={name}>
      {verdict && trace && (
        <HeadlineNumber verdict={verdict} trace={trace} short={short} onClick={() => selectEvent(index, verdict.row)} />
      )}
      <h2>
        <Badge index={index} /> <span title={name}>{name}</span>
      </h2>
      {figureOnly ? verdict && <Outcome verdict={verdict} /> : <CardBody {...card} />}
    </article>
  )
}

function useCard(): ResultCard {
  return { ...defaultCard, ...useAppState(({ run, draft }) => labOf((run ?? draft).scenario).results.card) }
}

function Outcome({ verdict }: { readonly verdict: VariantResult }) {
  const { text: outcome, tone } = useCard().outcome(verdict)
  if (!outcome) return null
  return (
    <p className={`outcome ${tone ?? ''}`} title={outcome}>
      {tone && <ToneMark tone={tone} />}
      {withNonBreakingSpaces(outcome)}
    </p>
  )
}

const ToneMark = ({ tone }: Pick<VariantResult, 'tone'>) => (
  <span aria-hidden="true">{tone === 'bad' ? '✕ ' : '✓ '}</span>
)

/** A variant's summary without its headline, for narrow screens. */
function SummaryCard(card: CardProps) {
  return (
    <article className="verdict" aria-label={`${card.name}, in words`}>
      <h2>
        <Badge index={card.index} /> <span>{card.name}</span>
      </h2>
      <CardBody {...card} />
    </article>
  )
}

/** A variant's summary, the effect of the last edit, and the range over random seeds. */
function CardBody({ index, verdict, change, range, whole, onWhole }: CardProps) {
  const card = useCard()
  const seeds = range && verdict && card.seeds(range, verdict)
  return (
    <>
      {change && (
        <p className="change" title={change}>
          {withNonBreakingSpaces(change)}
        </p>
      )}
      <Truncated className="story" whole={whole} onWhole={onWhole}>
        {verdict && <ResultSummary verdict={verdict} onRow={(row) => selectEvent(index, row)} />}
      </Truncated>
      <p className="seeds" title={seeds}>
        {seeds && withNonBreakingSpaces(seeds)}
      </p>
    </>
  )
}

function ResultSummary({ verdict, onRow }: { readonly verdict: VariantResult; readonly onRow: (row: number) => void }) {
  return useCard()
    .paragraphs(verdict)
    .map(({ text, tone }, index) => <OutcomeSentence key={index} tone={tone} richText={text} onRow={onRow} />)
}

type TruncatedProps = ExpandProps & { readonly className: string; readonly children: ReactNode }

/** Text that is truncated to fit, with a "more" button. It also expands when the focus moves into the hidden part. */
function Truncated({ className, whole, onWhole, children }: TruncatedProps) {
  const text = useRef<HTMLDivElement>(null)
  const [cut, setCut] = useState(false)
  // Measure on every render, because a truncated element keeps its size when its text changes.
  useLayoutEffect(() => {
    const element = text.current
    if (!element || whole) return undefined
    const ending = new AbortController()
    const measure = () => setCut(element.scrollHeight > element.clientHeight + 2)
    const reached = ({ target }: FocusEvent) => {
      const { bottom } = element.getBoundingClientRect()
      if ((target as Element).getBoundingClientRect().top >= bottom) onWhole(true)
    }
    measure()
    window.addEventListener('resize', measure, { signal: ending.signal })
    element.addEventListener('focusin', reached, { signal: ending.signal })
    return () => ending.abort()
  })
  return (
    <div className={`${className} short`}>
      <div className={whole ? undefined : 'cut'} ref={text}>
        {children}
      </div>
      {cut && <MoreButton whole={whole} onWhole={onWhole} />}
    </div>
  )
}

function MoreButton({ whole, onWhole }: ExpandProps) {
  return (
    <button type="button" className="link more-words" aria-expanded={whole} onClick={() => onWhole(!whole)}>
      {whole ? 'less' : 'more'}
    </button>
  )
}

type OutcomeSentenceProps = {
  /** Undefined if the outcome is neither good nor bad. */
  readonly tone: VariantResult['tone'] | undefined
  readonly richText: RichTextParts
  readonly onRow: (row: number) => void
}

/** A sentence marked as a good or bad outcome, for the caller or for the records. */
function OutcomeSentence({ tone, richText, onRow }: OutcomeSentenceProps) {
  if (richText.length === 0) return null
  return (
    <p className={tone}>
      {tone && <ToneMark tone={tone} />}
      <RichTextView richText={richText} onRow={onRow} />
    </p>
  )
}

type HeadlineProps = {
  readonly verdict: VariantResult
  readonly trace: Trace
  /** Use the result's short label if it has one. */
  readonly short: boolean
  readonly onClick: () => void
}

/**
 * The headline number, linked to its event. If it was never reached, shows the run length, since a longer run might
 * reach it.
 */
function HeadlineNumber({ verdict, trace, short, onClick }: HeadlineProps) {
  const { headline, unit: counts, of, word } = verdict
  if (word !== undefined) return <HeadlineWord verdict={verdict} onClick={onClick} />
  if (headline === undefined) {
    return (
      <p className="figure never">
        <small>{trace.ended === 'until' ? 'not within' : 'stopped at'}</small>{' '}
        {withNonBreakingSpaces(formatDuration(trace.until))}
      </p>
    )
  }
  const { figure, unit } = quantityParts(headline, counts)
  const words = of === undefined ? unit : `${unit} ${of}`
  const fewer = short ? verdict.short : undefined
  return (
    <button
      type="button"
      className="figure"
      title="Show the moment"
      aria-label={fewer && `${figure} ${words}`}
      onClick={onClick}
    >
      {figure}
      <small> {fewer ?? words}</small>
    </button>
  )
}

/** A headline such as `never` or `at once` in place of a number. It links to its event if there is one. */
function HeadlineWord({ verdict: { word, of, row }, onClick }: Pick<HeadlineProps, 'verdict' | 'onClick'>) {
  const says = (
    <>
      {word}
      <small> {of}</small>
    </>
  )
  if (row < 0) return <p className="figure">{says}</p>
  return (
    <button type="button" className="figure" title="Show the moment" onClick={onClick}>
      {says}
    </button>
  )
}

type DifferenceCardProps = ExpandProps & { readonly run: Run; readonly changes: Changes['gaps'] | undefined }

/** The difference card for the pair that the user picked. Defaults to the adjacent variants that differ most. */
function DifferenceCard({ run, changes, whole, onWhole }: DifferenceCardProps) {
  const [picked, pick] = useState<number>()
  const gaps = resultDifferencesOf(run)
  const tells = (gap: ResultDifference | undefined): number => gap?.tells ?? Math.abs(gap?.ms ?? 0)
  const widest = gaps.reduce((best, gap, index) => (tells(gap) > tells(gaps[best]) ? index : best), 0)
  const first = picked !== undefined && picked < gaps.length ? picked : widest
  const gap = gaps[first]
  if (gap === undefined) return null
  const change = changes?.[first]
  return (
    <article className="verdict gap" aria-label="The difference">
      <DifferenceHeadline gap={gap} />
      {change && (
        <p className="change" title={change}>
          {withNonBreakingSpaces(change)}
        </p>
      )}
      {gaps.length > 1 && <PairPicker count={gaps.length} first={first} onPick={pick} />}
      <Truncated className="gap-sentence" whole={whole} onWhole={onWhole}>
        <p>
          <RichTextView richText={gap.sentence} />
        </p>
      </Truncated>
    </article>
  )
}

/**
 * For example, `110.81 s sooner`, `equal` or `writes go on`. Renders nothing if neither variant reached its headline.
 */
function DifferenceHeadline({ gap }: { readonly gap: ResultDifference }) {
  if (gap.word !== undefined)
    return (
      <p className="figure">
        <small>{gap.word}</small>
      </p>
    )
  if (gap.none) return null
  if (gap.ms === 0) return <p className="figure">equal {gap.equal && <small>{gap.equal}</small>}</p>
  const { figure, unit } = quantityParts(Math.abs(gap.ms), gap.unit)
  return (
    <p className="figure">
      {gap.atLeast && <small>at least </small>}
      {figure}{' '}
      <small>
        {unit} {(gap.words ?? ['sooner', 'later'])[gap.ms > 0 ? 0 : 1]}
      </small>
    </p>
  )
}

type PairPickerProps = { readonly count: number; readonly first: number; readonly onPick: (first: number) => void }

/** Selects which adjacent variants are compared. */
function PairPicker({ count, first, onPick }: PairPickerProps) {
  return (
    <fieldset className="pairs">
      <legend className="unseen">Which two are compared</legend>
      {Array.from({ length: count }, (_, index) => (
        <button key={index} type="button" className="pair" aria-pressed={index === first} onClick={() => onPick(index)}>
          {letterOf(index)} → {letterOf(index + 1)}
        </button>
      ))}
    </fieldset>
  )
}
