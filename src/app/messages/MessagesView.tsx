import { useEffect, useMemo, useRef, useState } from 'react'
import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { memoize } from '../../base/core/memoize.ts'
import { describeRows, layOutDiagrams } from '../../drawing/messages/diagram.ts'
import { excerptOf } from '../../drawing/messages/excerpt.ts'
import { historyOf, type MessageHistory } from '../../drawing/messages/history.ts'
import { arrange } from '../../drawing/messages/layout/frame.ts'
import { axisLayoutOf, axisOf } from '../../drawing/timeline/axis/axis.ts'
import { fontScaleOf } from '../controls/shapes.ts'
import { useWidth } from '../controls/useSize.ts'
import { VariantSwitch } from '../picture/VariantSwitch.tsx'
import { reportDrawn } from '../state/run.ts'
import { useIsPresenting } from '../state/shownRoute.ts'
import { appState, type StoredRun, useAppState } from '../state/state.ts'
import { changeView } from '../state/view/changeView.ts'
import { shownUntilIn } from '../state/view/hiddenFuture.ts'
import { outlinedEvent, rangeWithin, visibleRange } from '../state/view/view.ts'
import { drawnVariantsIn } from '../state/view/visibleLanes.ts'
import { connect } from '../timeline/connect.ts'
import { OtherVariants } from '../timeline/OtherVariants.tsx'
import { VariantHead } from '../timeline/VariantHead.tsx'
import { DiagramPicture } from './DiagramPicture.tsx'
import { useDiagramHeight } from './useDiagramHeight.ts'
import { zoomedDiagrams } from './zoom.ts'
import './messages.css'

type Props = { readonly run: StoredRun; readonly isEditable: boolean; readonly isEmbedded: boolean }

const built = memoize(() => new Map<number, MessageHistory>())

function historyIn(run: StoredRun, variant: number): MessageHistory {
  const history = built(run).get(variant) ?? historyOf(run, variant, run.variants[variant].group)
  built(run).set(variant, history)
  return history
}

/** The drawn variants as sequence diagrams. A picture with room for only one has a button for each. */
export default function MessagesView({ run, isEditable, isEmbedded }: Props) {
  const root = useRef<HTMLDivElement>(null)
  const drawnKey = useAppState((state) => drawnVariantsIn(run, state).join())
  const drawn = useMemo(() => drawnKey.split(',').map(Number), [drawnKey])
  const roomWidth = useWidth(root)
  const { height: roomHeight, isFixed } = useDiagramHeight(root)
  // A slide has large letters. It may give those up, so that the whole diagram fits.
  const isPresenting = useIsPresenting()
  const { columns } = arrange(drawn.length, roomWidth)
  const [onlyVariant, setOnlyVariant] = useOnlyVariant(drawn)
  const showsOne = columns === 1 && drawn.length > 1
  const variants = useMemo(() => (showsOne ? [onlyVariant] : drawn), [showsOne, onlyVariant, drawn])

  const showsAll = useAppState((state) => state.view.chosen.allMessages)
  // The story does not depend on the range, which playback can move in each frame.
  const range = useAppState((state) => (showsAll ? state.view.chosen.range : undefined))
  // A playhead selects each event that it passes. Its line shows the moment, so those events get no rows.
  const selected = useAppState((state) => (state.view.chosen.playhead === undefined ? outlinedEvent(state) : undefined))
  const diagrams = useMemo(() => {
    const allWithin = showsAll ? rangeWithin(range, run.until) : undefined
    const leastZoom = isPresenting ? Math.min(1 / fontScaleOf(document.documentElement), 1) : 1
    return zoomedDiagrams({ width: roomWidth / columns, height: roomHeight }, leastZoom, ({ width, height }) => {
      const { maxLifelines } = arrange(1, width)
      const excerpts = variants.map((variant) => {
        const selectedEvent = selected?.variant === variant ? selected.event : undefined
        return excerptOf(run, historyIn(run, variant), { maxLifelines, allWithin, selectedEvent })
      })
      return layOutDiagrams(excerpts, Math.floor(width), height)
    })
  }, [run, variants, showsAll, range, selected, roomWidth, roomHeight, columns, isPresenting])
  useEffect(() => reportDrawn(run), [run])
  useEffect(() => {
    const find = (selector: string) => root.current?.querySelector<HTMLElement>(selector)
    return connect({
      axis: () => axisOf(axisLayoutOf([], appState().run?.until ?? 1), visibleRange(appState()), roomWidth),
      reveal: () => requestAnimationFrame(() => find('.selected')?.scrollIntoView({ block: 'nearest' })),
      focus: () => find('.messages-axis')?.focus(),
    })
  }, [roomWidth])
  const maxHeight = isFixed || showsAll ? roomHeight : undefined
  return (
    <>
      {showsOne && (
        <VariantSwitch scenario={run.scenario} variants={drawn} shown={onlyVariant} onChoose={setOnlyVariant} />
      )}
      <div className="messages" ref={root} style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))` }}>
        {variants.map((variant, n) => (
          <section key={variant} aria-label={variantName(run.scenario, variant)}>
            <VariantHead {...{ run, variant, isEditable }} />
            <DiagramPicture {...{ variant, isEditable, maxHeight }} diagram={diagrams[n]} opensTimers={!isEmbedded} />
          </section>
        ))}
      </div>
      <p className="messages-footer">
        {describeRows(showsAll)}
        {!isEmbedded && (
          <button type="button" className="link" onClick={() => changeView({ allMessages: !showsAll })}>
            {showsAll ? 'Show only the story' : 'Show all messages'}
          </button>
        )}
      </p>
      <OtherVariants run={run} />
    </>
  )
}

/**
 * Returns the variant to show if there is room for only one, and a function that chooses it. It follows the variant of a
 * selected event, and the one that a presentation is telling.
 */
function useOnlyVariant(drawn: readonly number[]): [number, (variant: number) => void] {
  const followed = useAppState((state) => {
    const isPresented = state.view.fitted.shownUntil !== undefined
    if (isPresented) return drawn.findLast((variant) => shownUntilIn(state, variant) >= 0)
    return outlinedEvent(state)?.variant
  })
  const [chosen, setChosen] = useState(followed)
  useEffect(() => {
    if (followed !== undefined) setChosen(followed)
  }, [followed])
  return [drawn.find((variant) => variant === chosen) ?? drawn[0], setChosen]
}
