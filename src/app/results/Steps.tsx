import { isExactIn } from '../../analysis/results/measures.ts'
import type { StoryStep } from '../../analysis/results/story/story.ts'
import { formatInstantColumn } from '../../analysis/results/text/instantText.ts'
import { formatOrdinal } from '../../base/core/text/grammar.ts'
import { timeOfRow } from '../../base/core/trace/trace.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import type { Run } from '../state/state.ts'

/** A step without a row is a result, which is no single event. */
type Step = Pick<StoryStep, 'text' | 'tone'> & {
  readonly role: string
  readonly row: number | undefined
  readonly nth?: number
  readonly repeats?: string | undefined
  /** By default, the time of the row, in the unit that suits all steps. */
  readonly time?: string
}

type Props = {
  readonly run: Run
  readonly variant: number
  readonly label: string
  readonly steps: readonly Step[]
  /** The row of the event that is explained. */
  readonly current?: number
  readonly onRow: (row: number) => void
}

/** Events in order, each with a dot, its sentence and its time. */
export function Steps({ run: { scenario, traces }, variant, label, steps, current, onRow }: Props) {
  const rows = steps.flatMap(({ row }) => row ?? [])
  const instants = rows.map((row) => timeOfRow(traces[variant], row))
  const times = formatInstantColumn(scenario, instants, isExactIn(scenario))
  return (
    <ol className="chain" aria-label={label}>
      {steps.map(({ role, tone, text, row, nth = 1, repeats, time }, index) => (
        <li
          key={index}
          className={`dot-${tone}`}
          data-role={role}
          aria-current={(row !== undefined && row === current) || undefined}
        >
          {row === undefined ? (
            withNonBreakingSpaces(text)
          ) : (
            <button type="button" className="chain-step" onClick={() => onRow(row)}>
              <span>
                {withNonBreakingSpaces(text)} {nth > 1 && <small>{formatOrdinal(nth)}&nbsp;time</small>}
                {repeats && <small>{repeats}</small>}
              </span>{' '}
              <span className="time">{time ?? times[rows.indexOf(row)]}</span>
            </button>
          )}
        </li>
      ))}
    </ol>
  )
}
