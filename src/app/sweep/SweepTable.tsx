import { formatPosition } from '../../analysis/sweep/axis.ts'
import { pointVerdictOf } from '../../analysis/sweep/points.ts'
import type { Question } from '../../analysis/sweep/question.ts'
import { scenarioOfRun } from '../../analysis/sweep/runs.ts'
import type { Sweep } from '../../analysis/sweep/sweep.ts'
import type { SweepRow } from '../../analysis/sweep/table.ts'
import { formatCell, lineRowsOf, mapRowsOf, verdictTexts } from '../../analysis/sweep/table.ts'
import { formatRequirement } from '../../analysis/trials/requirement.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

type Opener = { readonly onOpen: ((scenario: Scenario) => void) | undefined }

/** The points of the charts. A result is a button that opens its worst run. */
export function SweepTable({ sweep: { question, variants }, onOpen }: Opener & { readonly sweep: Sweep }) {
  return variants.map((variant) => (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
    <section key={variant.index} className="sweep-table" aria-label={`Data of ${variant.name}`} tabIndex={0}>
      <table>
        <caption>{variant.name}: best to worst run</caption>
        <thead>
          <tr>
            {[
              ...question.axes.map(({ input }) => input.label),
              'Result',
              ...question.requirements.map(formatRequirement),
            ].map((heading, n) => (
              <th key={n}>{heading}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {[...lineRowsOf(question, variant), ...mapRowsOf(variant)].map((row, n) => (
            <TableRow key={n} {...{ question, row, onOpen }} />
          ))}
        </tbody>
      </table>
    </section>
  ))
}

function TableRow({ question, row, onOpen }: Opener & { readonly question: Question; readonly row: SweepRow }) {
  const { axes, requirements } = question
  const { positions, tallies, rejection } = row
  return (
    <tr>
      {positions.map((at, n) => (
        <th key={n} scope="row">
          {at === undefined ? 'your value' : formatPosition(axes[n], at)}
        </th>
      ))}
      <td>{verdictTexts[pointVerdictOf(row)]}</td>
      {rejection !== undefined && <td colSpan={requirements.length}>{rejection}</td>}
      {tallies.map((tally, n) => (
        <td key={n}>
          <button
            type="button"
            className="link"
            title="Open the worst run"
            disabled={!onOpen}
            onClick={() => onOpen?.(scenarioOfRun(question, n, tally.worst, positions))}
          >
            {formatCell(requirements[n], tally)}
          </button>
        </td>
      ))}
    </tr>
  )
}
