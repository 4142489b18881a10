// The head of a variant in the lab. Its name opens the variant's menu, and a figure leads to its Why.

import { findComparedColumns } from '../../analysis/results/comparison/ownComparison.ts'
import { type HeadOptions, headTitleOf } from '../../analysis/results/headline/heads.ts'
import { isStepBased } from '../../analysis/results/text/instantText.ts'
import { AfterDrag } from '../controls/AfterDrag.tsx'
import { Icon } from '../controls/Icon.tsx'
import { Band, BandName, bandContentOf, type TitleProps } from '../picture/Band.tsx'
import { VariantExplanation } from '../results/Explanation.tsx'
import { VariantMenu } from '../scenario/VariantMenu.tsx'
import { useAnalysis } from '../state/analysis.ts'
import { explainCell } from '../state/explained.ts'
import { appState, type StoredRun, useAppState } from '../state/state.ts'
import { includeInCompared } from '../state/view/compared.ts'
import { paleAfterIn, shownUntilIn } from '../state/view/hiddenFuture.ts'

type Props = {
  readonly run: StoredRun
  readonly variant: number
  /** The variant is not drawn, and has only this line. */
  readonly isLine?: boolean
  readonly isEditable: boolean
}

export function VariantHead({ run, isEditable, hasResultLane, at, ...form }: Props & Omit<HeadOptions, 'was'>) {
  const analysis = useAnalysis((state) => (isStepBased(run.scenario) ? state.analysis : undefined))
  const was = useAppState((state) => state.baselineRun)
  const hidesResult = useAppState((state) => shownUntilIn(state, form.variant) < Infinity)
  // The figures sum up the whole run, unless the head is for one instant, as in Cluster.
  const isResultPale = useAppState((state) => at === undefined && paleAfterIn(state) < Infinity)
  const TitleIfDrawn = isEditable ? MenuButton : undefined
  const hasTable = findComparedColumns(run.scenario) !== undefined
  const options = { hasResultLane, hasTable, at, was, hidesResult }
  const band = (
    <Band
      {...form}
      isResultPale={isResultPale}
      {...bandContentOf(analysis ? { ...run, analysis } : run, form.variant, options)}
      Title={form.isLine ? DrawButton : TitleIfDrawn}
      onExplain={explain}
    />
  )
  if (form.isLine) return band
  return (
    <div className="variant-head">
      {band}
      <VariantExplanation variant={form.variant} />
    </div>
  )
}

/** A head without results. */
export const VariantTitle = ({ run, variant, isEditable }: Omit<Props, 'isLine'>) => (
  <div className="band">
    <BandName variant={variant} {...headTitleOf(run, variant)} Title={isEditable ? MenuButton : undefined} />
  </div>
)

function explain(variant: number, id: string): void {
  const { run } = appState()
  if (run) explainCell(run, variant, id)
}

const DrawButton = ({ variant, children }: TitleProps) => (
  <button
    type="button"
    className="band-title"
    title="Draw and compare this variant"
    onClick={() => includeInCompared(variant)}
  >
    {children}
  </button>
)

const MenuButton = ({ variant, label, children }: TitleProps) => (
  <AfterDrag>
    <VariantMenu
      index={variant}
      className="band-title"
      label={label}
      button={
        <>
          {children}
          <Icon name="down" />
        </>
      }
    />
  </AfterDrag>
)
