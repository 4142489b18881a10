import { useMemo, useSyncExternalStore } from 'react'
import { comparedOf } from '../../analysis/results/mainMeasure.ts'
import { formatDuration } from '../../base/core/text/duration.ts'
import type { StoredRun } from '../state/state.ts'
import { type FitOffer, fitOfferOf } from './fitOffer.ts'
import type { Navigation } from './navigation.ts'

export const FitButton = ({ offer, onClick }: { readonly offer: FitOffer; onClick(): void }) => (
  <button type="button" className="link fit-result" title={offer.title} onClick={onClick}>
    {offer.label}
  </button>
)

type Props = {
  readonly run: StoredRun
  readonly navigation: Navigation
  /** Fit would tell a result that is still hidden. */
  readonly hidesResult: boolean
  /** Moves the focus after a click, because the click removes its button. */
  onLeave(): void
}

/** The way back from a zoom, for a picture whose axis fits its results anyway. */
export function ShowAll({ navigation }: Pick<Props, 'navigation'>) {
  const { until, onView } = navigation
  return (
    useIsZoomed(navigation) && (
      <button type="button" className="link" onClick={() => onView({ from: 0, to: until })}>
        Show all {formatDuration(until)}
      </button>
    )
  )
}

const useIsZoomed = ({ live, until }: Navigation): boolean =>
  useSyncExternalStore(live.subscribe, () => live.get().view.from > 0 || live.get().view.to < until)

/** Fit while a result is small or out of view, and the way back from a zoom. */
export function Zoom({ run, navigation, hidesResult, onLeave }: Props) {
  const { live, until, onView } = navigation
  const compared = useMemo(() => comparedOf(run), [run])
  const offer = useSyncExternalStore(live.subscribe, () =>
    hidesResult ? undefined : fitOfferOf(run, compared, live.get().view),
  )
  const isZoomed = useIsZoomed(navigation)
  const show = (range: FitOffer['range']): void => {
    onView(range)
    onLeave()
  }
  return (
    <>
      {offer && <FitButton offer={offer} onClick={() => show(offer.range)} />}
      {isZoomed && (
        <button type="button" className="link" onClick={() => show({ from: 0, to: until })}>
          {hidesResult ? 'Show all' : `Show all ${formatDuration(until)}`}
        </button>
      )}
    </>
  )
}
