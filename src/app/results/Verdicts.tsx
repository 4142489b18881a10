// Gain and Cost, above the picture. A comparison has both for each option, and an edited example has the cost of its edit.

import type { ReactNode } from 'react'
import { OWN } from '../../analysis/answer/situations.ts'
import type { Answer, AnswerVerdict } from '../../analysis/answer/types.ts'
import { describeMoreCosts, listVerdictLines, type VerdictLine } from '../../analysis/answer/words.ts'
import { findComparedColumns } from '../../analysis/results/comparison/ownComparison.ts'
import { asHeading, variantName } from '../../analysis/results/headline/variantNames.ts'
import { ownRunOf } from '../../analysis/results/outcomes/tableRuns.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useAnalysis } from '../state/analysis.ts'
import { editComparisonIn, useAnswer } from '../state/answer.ts'
import { drawLine } from '../state/drawLine.ts'
import { type StoredRun, useAppState } from '../state/state.ts'
import { openEditLine } from './openEditLine.ts'
import './verdicts.css'

type Props = { readonly run: StoredRun; readonly isEditable: boolean }

export function Verdicts({ run, isEditable }: Props) {
  const answer = useAnswer()
  const tableRuns = useAnalysis(({ analysis }) => analysis?.tableRuns)
  const lines = listVerdictLines(answer ?? beforeAnyRuns(ownRunOf(run).scenario))
  function chooseAction({ side, column }: VerdictLine): (() => void) | undefined {
    if (!answer || !isEditable || side?.kind !== 'measured') return undefined
    return () => drawLine(answer, { situation: side.situation, measure: side.measure, column }, tableRuns)
  }
  return (
    <h1 className={lines.some(({ option }) => option !== undefined) ? 'verdicts several' : 'verdicts'}>
      {lines.map((line) => (
        <Line key={`${line.column} ${line.label}`} line={line} onClick={chooseAction(line)} />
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
  const open = canOpen ? () => openEditLine(comparison, answer, { ...side, column }) : undefined
  return (
    <p className="verdicts of-edit">
      <Line line={remark ? { ...line, qualifier: line.qualifier + remark } : line} onClick={open} />
    </p>
  )
}

function Line({ line, onClick }: { readonly line: VerdictLine; readonly onClick: (() => void) | undefined }) {
  const { option, label, side, text, qualifier } = line
  const more = describeMoreCosts(line)
  const words: ReactNode = (
    <>
      <b>{withNonBreakingSpaces(text)}</b> {withNonBreakingSpaces(qualifier)}
    </>
  )
  return (
    <span className="verdict" data-side={side?.kind}>
      {option !== undefined && <span className={label === 'Cost' ? 'unseen' : 'option'}>{option} </span>}
      <em className={chooseTone(line)}>{label}</em>{' '}
      <span className="verdict-text">
        {onClick ? (
          <button type="button" title="Draw this" onClick={onClick}>
            {words}
          </button>
        ) : (
          words
        )}{' '}
        {more && <small>{more}</small>}{' '}
      </span>
    </span>
  )
}

function chooseTone({ label, side }: VerdictLine): string {
  if (side?.kind !== 'measured') return 'tone-plain'
  return label === 'Gain' ? 'tone-good' : 'tone-bad'
}
