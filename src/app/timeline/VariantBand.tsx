import type { MouseEvent } from 'react'
import { flushSync } from 'react-dom'
import { explainedIn } from '../../analysis/results/table.ts'
import { variantName } from '../../analysis/results/variantNames.ts'
import { Icon } from '../controls/Icon.tsx'
import { explainCell } from '../state/explained.ts'
import { comparedIn } from '../state/results.ts'
import { appState, type Run, setAppState, useAppState } from '../state/state.ts'
import { includeInCompared } from '../state/view/compared.ts'
import { isVariantOpen } from '../state/view/visibleLanes.ts'
import './variantBand.css'

/** The band above a variant's lanes, with its name. */
export function VariantBand({ run, variant }: { readonly run: Run; readonly variant: number }) {
  const compared = useAppState((state) => comparedIn(run, state.compared).includes(variant))
  const isOpen = useAppState((state) => state.tab !== undefined || isVariantOpen(state, variant))
  const name = variantName(run.scenario, variant)
  const onClick = ({ currentTarget }: MouseEvent): void => {
    if (compared && isOpen) return explainCell(run, variant, explainedIn(run, variant)[0])
    flushSync(() => {
      includeInCompared(variant)
      if (!isVariantOpen(appState(), variant))
        setAppState(({ revealed }) => ({ revealed: [...revealed, { variant, lanes: [] }] }))
    })
    // The band moves when another variant closes.
    currentTarget.scrollIntoView?.({ block: 'nearest' })
  }
  return (
    <h3 className="band">
      <button
        type="button"
        title={compared && isOpen ? 'Show the event behind this result' : 'Open and compare this variant'}
        onClick={onClick}
      >
        <span className="band-name">{name}</span> {!isOpen && <Icon name="down" />}
      </button>
    </h3>
  )
}
