// Gain and Cost, above the picture. A comparison has both for each option, and an edited example has the cost of its edit.

import { OWN } from '../../analysis/answer/situations.ts'
import type { Answer, AnswerVerdict } from '../../analysis/answer/types.ts'
import { listVerdictLines, type VerdictLine } from '../../analysis/answer/words.ts'
import { findComparedColumns } from '../../analysis/results/comparison/ownComparison.ts'
import { asHeading, variantName } from '../../analysis/results/headline/variantNames.ts'
import { ownRunOf } from '../../analysis/results/outcomes/tableRuns.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { useAnalysis } from '../state/analysis.ts'
import { editComparisonIn, useAnswer } from '../state/answer.ts'
import { drawLine } from '../state/drawLine.ts'
import { type StoredRun, useAppState } from '../state/state.ts'
import { openEditLine } from './openEditLine.ts'
import { type LineAction, VerdictLineView } from './VerdictLineView.tsx'

const DRAW = 'Draw this'

type Props = { readonly run: StoredRun; readonly isEditable: boolean }

export function Verdicts({ run, isEditable }: Props) {
  const answer = useAnswer()
  const tableRuns = useAnalysis(({ analysis }) => analysis?.tableRuns)
  const lines = listVerdictLines(answer ?? beforeAnyRuns(ownRunOf(run).scenario))
  function chooseAction({ side, column }: VerdictLine): LineAction | undefined {
    if (!answer || !isEditable || side?.kind !== 'measured') return undefined
    const place = { situation: side.situation, measure: side.measure, column }
    return { title: DRAW, run: () => drawLine(answer, place, tableRuns) }
  }
  return (
    <h1 className={lines.some(({ option }) => option !== undefined) ? 'verdicts several' : 'verdicts'}>
      {lines.map((line) => (
        <VerdictLineView key={`${line.column} ${line.label}`} line={line} action={chooseAction(line)} />
      ))}
    </h1>
  )
}

const TESTING = { kind: 'testing' } as const

function beforeAnyRuns(scenario: Scenario): Pick<Answer, 'columns' | 'verdicts'> {
  const variants = findComparedColumns(scenario) ?? []
  const columns = variants.map((variant) => ({ variant, name: asHeading(variantName(scenario, variant)) }))
  const verdicts = [...variants.keys()]
    .slice(1)
    .map((column): AnswerVerdict => ({ column, gain: TESTING, cost: TESTING }))
  return { columns, verdicts }
}

/** The line below the headline of an edited example. */
export function EditCost({ isEditable }: Pick<Props, 'isEditable'>) {
  const comparison = useAppState(editComparisonIn)
  const answer = useAnswer()
  if (!comparison) return null
  const line = listVerdictLines(answer ?? beforeAnyRuns(comparison)).find(({ label }) => label === 'Cost')
  if (!line) return null
  const { side, column } = line
  // The picture below this line has other figures, even if it has the same faults.
  const remark = side?.kind === 'measured' && (side.situation === OWN ? ', in a typical run' : ' (not drawn here)')
  const canOpen = answer && isEditable && side?.kind === 'measured'
  const open = canOpen ? { title: DRAW, run: () => openEditLine(comparison, answer, { ...side, column }) } : undefined
  return (
    <p className="verdicts of-edit">
      <VerdictLineView line={remark ? { ...line, qualifier: line.qualifier + remark } : line} action={open} />
    </p>
  )
}
