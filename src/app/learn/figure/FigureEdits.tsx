import { figureInputOf, nameOfKey } from '../../../analysis/learn/figures/figure.ts'
import { type EditedFigure, type FigureState, isFaultTime } from '../../../analysis/learn/figures/state.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'

type Props = EditedFigure & {
  readonly state: FigureState
  /** The headline without the edits, once it has run. */
  readonly usual: string | undefined
}

/** The values that the user has changed, why any of them is not in the run, and the result without them. */
export function FigureEdits({ state: { figure, kafka, values }, scenario, unused, usual }: Props) {
  const entries = Object.entries(values)
  return (
    <div className="figure-edits" role="status">
      {entries.length > 0 && (
        <ul aria-label="Your changes">
          {entries.map(([id, value]) => (
            <li key={id} className={unused[id]?.isRejected ? 'rejected' : undefined}>
              {isFaultTime(id) ? (
                `${figureInputOf(scenario, id)?.label ?? id} ${value === undefined ? 'never' : formatDuration(value)}`
              ) : (
                <code>
                  {nameOfKey(figure, kafka, id)}={value}
                </code>
              )}
              {unused[id] && ` is not used. ${unused[id].why}`}
            </li>
          ))}
        </ul>
      )}
      {usual && entries.some(([id]) => !unused[id]) && <p>With the defaults: {usual}.</p>}
    </div>
  )
}
