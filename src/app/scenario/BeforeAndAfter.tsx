import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { beforeAndAfter, hasChanged } from '../../base/scenario/edit/beforeAndAfter.ts'
import { withSourcePreset } from '../../base/scenario/findPreset.ts'
import { comparedIn } from '../state/results.ts'
import { type AppState, appState, useAppState } from '../state/state.ts'
import { commitDraft } from '../state/undo.ts'
import { baselineScenarioIn, withoutEdits } from '../state/view/baseline.ts'
import { changedView } from '../state/view/viewState.ts'

/** Of the variants with changes, the one whose result has moved most. Drawn ones come first. */
function changedVariantIn(state: AppState): number | undefined {
  const { draft, run, baselineRun, view } = state
  const was = baselineScenarioIn(state)
  const drawn: readonly (number | undefined)[] = run ? comparedIn(run, view.chosen.compared) : []
  const gapOf = (variant: number): number => {
    const [earlier, now] = [baselineRun, run].map(
      (each) => each?.readings[variant]?.[run?.question?.measure ?? '']?.value,
    )
    return Math.abs(Number(now ?? 0) - Number(earlier ?? 0)) || 0
  }
  return [...draft.scenario.variants.keys()]
    .filter((variant) => was && hasChanged(draft.scenario, was, variant))
    .sort((a, b) => Number(drawn.includes(a)) - Number(drawn.includes(b)) || gapOf(a) - gapOf(b))
    .at(-1)
}

/** The first entry of the Compare menu, if there are changes. The comparison is the start for further ones. */
export function BeforeAndAfter({ close }: { readonly close: () => void }) {
  const { scenario } = useAppState((state) => state.draft)
  const [was, variant] = [useAppState(baselineScenarioIn), useAppState(changedVariantIn)]
  if (!was || variant === undefined) return null
  const result = beforeAndAfter(scenario, was, variant)
  const compare = (): void => {
    if (!result) return
    const { draft, view } = appState()
    const { question } = view.chosen
    close()
    commitDraft(
      { ...draft, scenario: withSourcePreset(scenario, result.scenario), invalidInputs: {} },
      undefined,
      'opened',
      changedView(withoutEdits(view), { question, compared: result.pair, overlay: undefined }),
    )
  }
  const note = !result
    ? 'Not possible for these changes. All variants share the nodes and the workload, and each must be valid.'
    : result.removed !== undefined
      ? `Replaces the variant “${variantName(scenario, result.removed)}”`
      : scenario.variants.length > 1 && `For “${variantName(scenario, variant)}”`
  return (
    <button type="button" className="with-note" disabled={!result} onClick={compare}>
      Before and after my changes {note && <small>{note}</small>}
    </button>
  )
}
