import { type StoredRun, useAppState } from '../state/state.ts'
import { visibleLaneGroups } from '../state/view/visibleLanes.ts'
import { VariantHead } from './VariantHead.tsx'

/** One line for each variant that is not drawn. A click on its name draws it. */
export function OtherVariants({ run }: { readonly run: StoredRun }) {
  const groups = useAppState(visibleLaneGroups)
  const others = [...run.variants.keys()].filter((variant) => groups[variant]?.lanes.length === 0)
  return (
    <div className="other-variants">
      {others.map((variant) => (
        <VariantHead key={variant} {...{ run, variant }} isLine isEditable={false} />
      ))}
    </div>
  )
}
