import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { letterOf } from '../../core/text/letter.ts'
import { toPlainText } from '../../core/text/richText.ts'
import { createComparisonLayer, type GroupComparison } from '../../timeline/overlay/betweenGroups.ts'
import type { TimelineHandle } from '../../timeline/Timeline.tsx'
import { firstDifferenceText, goToFirstDifference, nextDifferingPair, useComparisons } from '../results/differences.ts'
import { variantResultsOf } from '../state/results.ts'
import { appState, type Overlay, type Run, setAppState, useAppState } from '../state/state.ts'
import { activeOverlay, selectEvent, selectedEvent } from '../state/view/view.ts'
import { ribbonsOf } from './ribbons.ts'

export type CompareProps = {
  readonly run: Run
  readonly picture: TimelineHandle | undefined
  /** Called before paint with the time of each pair's first difference. */
  readonly onParted: (parted: { readonly run: Run; readonly instants: readonly (number | undefined)[] }) => void
}

/** Tools that compare adjacent variants: go to the first difference, and overlay two variants. */
export default function Compare({ run, picture, onParted }: CompareProps) {
  const comparisons = useComparisons(run)
  const instants = comparisons.map(({ firstDifference }) => firstDifference?.at)
  const known = instants.join()
  const [told, tell] = useState('')
  // biome-ignore lint/correctness/useExhaustiveDependencies: the instants are new objects at each render, so their values are compared.
  useLayoutEffect(() => onParted({ run, instants }), [run, known, onParted])
  const go = (pair: number | undefined) => {
    if (pair === undefined) return
    goToFirstDifference(run, pair)
    tell(toPlainText(firstDifferenceText(run, pair)))
  }
  useFlags(run, picture, instants, go)
  const none = instants.every((at) => at === undefined)
  const done = comparisons.every(({ isDone }) => isDone)
  return (
    <>
      <OverlayPicker count={run.answers.length} />
      <button
        type="button"
        id="first-difference"
        className="bare compare"
        disabled={none}
        aria-label="First difference"
        title={none && done ? 'Nothing differs' : 'Go to the first difference (X)'}
        onClick={() => go(nextDifferingPair(run))}
      >
        <span aria-hidden="true">≠</span>
        <kbd>X</kbd>
      </button>
      <output className="unseen">{told}</output>
    </>
  )
}

/** Adds buttons for the first-difference flags and the ribbons between lane groups. */
function useFlags(
  run: Run,
  picture: TimelineHandle | undefined,
  instants: readonly (number | undefined)[],
  onFlag: (pair: number) => void,
): void {
  const now = { pairs: labeledRibbons(run, instants), onFlag, run }
  const latest = useRef(now)
  latest.current = now
  useEffect(
    () =>
      picture?.join((under) =>
        createComparisonLayer(under, () => latest.current.pairs, {
          onFlag: (pair) => latest.current.onFlag(pair),
          onRibbon: (pair) => goToHeadline(latest.current.run, pair),
        }),
      ),
    [picture],
  )
}

function labeledRibbons(run: Run, instants: readonly (number | undefined)[]): readonly GroupComparison[] {
  return ribbonsOf(run, instants).map((ribbon, pair) => {
    const [a, b] = [letterOf(pair), letterOf(pair + 1)]
    return {
      ribbon,
      ribbonText: `From ${a} to ${b}: ${ribbon.text.split(' · ')[0]}. Shows the answer of ${b}, then that of ${a}.`,
      flagText: `First difference of ${a} and ${b} (X)`,
    }
  })
}

/** Selects the headline event of the pair's second variant. If it is already selected, selects that of the first. */
function goToHeadline(run: Run, pair: number): void {
  const verdicts = variantResultsOf(run)
  const places = [pair + 1, pair].map((variant) => ({ variant, row: verdicts[variant]?.row ?? -1 }))
  const there = places.filter(({ row }) => row >= 0)
  const now = selectedEvent(appState())
  const next = there.find(({ variant, row }) => variant !== now?.variant || row !== now.row)
  if (next) selectEvent(next.variant, next.row)
}

const isSame = (a: Overlay | undefined, b: Overlay): boolean => a?.[0] === b[0] && a[1] === b[1]

const setOverlay = (overlay: Overlay | undefined): void => setAppState({ overlay })

const lettersOf = ([a, b]: Overlay): string => `${letterOf(a)} + ${letterOf(b)}`

/** Selects the variants to overlay: a toggle for two variants, a drop-down list for more. */
function OverlayPicker({ count }: { readonly count: number }) {
  const overlay = useAppState((state) => activeOverlay(state))
  const neighbours = Array.from({ length: count - 1 }, (_, i): Overlay => [i, i + 1])
  // A link may overlay two variants that are not adjacent.
  const pairs = overlay && !neighbours.some((pair) => isSame(overlay, pair)) ? [...neighbours, overlay] : neighbours
  const [only] = pairs
  if (only && pairs.length === 1) return <OverlaySwitch pair={only} on={overlay !== undefined} />
  return (
    <select
      className="overlays"
      aria-label="Overlay two variants"
      title="Two variants in one group of lanes"
      value={overlay?.join() ?? ''}
      onChange={(event) => setOverlay(pairs.find((pair) => pair.join() === event.target.value))}
    >
      <option value="">overlay</option>
      {pairs.map((pair) => (
        <option key={pair.join()} value={pair.join()}>
          {lettersOf(pair)}
        </option>
      ))}
    </select>
  )
}

function OverlaySwitch({ pair, on }: { readonly pair: Overlay; readonly on: boolean }) {
  return (
    <button
      type="button"
      className="bare compare"
      aria-pressed={on}
      aria-label="Overlay A and B"
      title="Overlay A and B: both in one group of lanes"
      onClick={() => setOverlay(on ? undefined : pair)}
    >
      {lettersOf(pair)}
    </button>
  )
}
