import { memo, useMemo } from 'react'
import { asHeading, variantName } from '../../analysis/results/headline/variantNames.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { StorySoFar } from '../../drawing/cluster/live/storySoFar.ts'
import { Steps } from '../results/Steps.tsx'
import { clusterIn } from '../state/clusters.ts'
import { comparedIn } from '../state/results.ts'
import { type StoredRun, useAppState } from '../state/state.ts'
import { formatPlayedInstant } from '../timeline/cursor/playedInstant.ts'
import { useCursor } from '../timeline/cursor/useCursor.ts'

/** The number of steps that the variants share. */
const MAX_STEPS = 10

type Props = { readonly run: StoredRun; readonly onEvent: (variant: number, event: EventIndex) => void }

/** The story of each compared variant up to the playhead. */
export function LiveStory({ run, onEvent }: Props) {
  const compared = useAppState((state) => comparedIn(run, state.view.chosen.compared))
  const variants = compared.filter((variant) => variant !== undefined)
  return variants.map((variant) => (
    <VariantStory key={variant} {...{ run, variant, onEvent }} limit={MAX_STEPS / variants.length} />
  ))
}

function VariantStory({ run, variant, limit, onEvent }: Props & { readonly variant: number; readonly limit: number }) {
  const story = useMemo(() => new StorySoFar(run, variant, clusterIn(run, variant).activities), [run, variant])
  const now = useCursor()
  const steps = story.stepsAt(now, limit).map((step) => ({ ...step, time: formatPlayedInstant(run, step.at) }))
  const current = steps.find(({ at, role }) => at === now && role === 'expiry')?.event
  return (
    <div className="story">
      <p className="why-when">{asHeading(variantName(run.scenario, variant))}</p>
      {steps.length > 0 ? (
        <div className="story-so-far">
          <KeptSteps
            label="Story so far"
            {...{ run, variant, steps, current }}
            onEvent={(event) => onEvent(variant, event)}
          />
        </div>
      ) : (
        <p>No fault and no timeout so far.</p>
      )}
    </div>
  )
}

const KeptSteps = memo(Steps, (a, b) => a.run === b.run && a.current === b.current && isEqual(a.steps, b.steps))
