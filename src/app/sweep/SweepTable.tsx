import { formatPosition } from '../../analysis/sweep/axis.ts'
import { type Curve, cellsOf, curveTitleOf, formatCurveValue, scenarioOfPoint } from '../../analysis/sweep/curve.ts'
import { pointVerdictOf } from '../../analysis/sweep/points.ts'
import type { SweepQuestion } from '../../analysis/sweep/question.ts'
import { scenarioOfRun } from '../../analysis/sweep/runs.ts'
import type { Sweep } from '../../analysis/sweep/sweep.ts'
import { formatCell, lineRowsOf, mapRowsOf, type SweepRow, verdictTexts } from '../../analysis/sweep/table.ts'
import { formatRequirement } from '../../analysis/trials/requirement.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

type Opener = { readonly onOpen: ((scenario: Scenario) => void) | undefined }

/** The points of a curve. A value is a button that opens its run. */
export function CurveTable({ curve: { question, points }, onOpen }: Opener & { readonly curve: Curve }) {
  const open = (scenario: Scenario | undefined): void => scenario && onOpen?.(scenario)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
    <section className="sweep-table" aria-label="Data of the curve" tabIndex={0}>
      <table>
        <caption>{curveTitleOf(question)}</caption>
        <thead>
          <tr>
            {[question.axis.input.label, ...question.variants.map(({ name }) => name)].map((heading, n) => (
              <th key={n}>{heading}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {points.map((point) => (
            <tr key={point.at}>
              <th scope="row">
                <button
                  type="button"
                  className="link"
                  title="Open this run"
                  disabled={!onOpen || point.rejection !== undefined}
                  onClick={() => open(scenarioOfPoint(question, point))}
                >
                  {formatCurveValue(question, point.at)}
                </button>
              </th>
              {point.rejection === undefined ? (
                cellsOf(question, point).map((cell, n) => <td key={n}>{cell}</td>)
              ) : (
                <td colSpan={question.variants.length}>{point.rejection}</td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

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

function TableRow({ question, row, onOpen }: Opener & { readonly question: SweepQuestion; readonly row: SweepRow }) {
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
