import type { CSSProperties } from 'react'
import { isExactIn } from '../../analysis/results/measures.ts'
import type { ToldMilestone } from '../../analysis/results/story/sentences.ts'
import { formatInstantColumn } from '../../analysis/results/text/instantText.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { type EventIndex, timeOf } from '../../base/core/trace/trace.ts'
import { RichTextView } from '../controls/RichTextView.tsx'
import type { StoredRun } from '../state/state.ts'

/** A step without an event is a result. */
export type ListedStep = Pick<ToldMilestone, 'text' | 'tone'> &
  Partial<Pick<ToldMilestone, 'sentence' | 'at'>> & {
    readonly role: string
    readonly event: EventIndex | undefined
    /** The number of steps that are left out before it. */
    readonly omitted?: number
    readonly repeats?: string | undefined
    /** By default, the time of the event, in the unit that suits all steps. */
    readonly time?: string
  }

type Props = {
  readonly run: StoredRun
  readonly variant: number
  readonly label: string
  readonly steps: readonly ListedStep[]
  /** The characters that the column of times has room for, if several lists align. */
  readonly timeLength?: number
  /** The event that is explained. */
  readonly current?: number | undefined
  /** The steps from this time in ms on are pale, because playback has not reached them. */
  readonly paleFrom?: number
  readonly onEvent: (event: EventIndex) => void
}

/** Events in order, each with a dot, its sentence and its time. */
export function Steps({ run, variant, label, steps, timeLength, current, paleFrom = Infinity, onEvent }: Props) {
  const { scenario, traces } = run
  const instants = steps.map(
    ({ at, event }) => at ?? (event === undefined ? undefined : timeOf(traces[variant], event)),
  )
  const known = instants.filter((at) => at !== undefined)
  const times = formatInstantColumn(scenario, known, isExactIn(scenario))
  const longest =
    timeLength ?? Math.max(0, ...[...times, ...steps.map(({ time = '' }) => time)].map(({ length }) => length))
  return (
    <ol className="chain timed" aria-label={label} style={{ '--time-length': longest } as CSSProperties}>
      {steps.map(({ role, tone, text, sentence = [text], event = -1, omitted = 0, repeats, time }, index) => {
        const at = instants[index]
        const isLater = at !== undefined && at >= paleFrom
        const words = (
          <>
            <span>
              <RichTextView richText={sentence} />
            </span>
            {at !== undefined && (
              <>
                {' '}
                <span className="time">{time ?? times[known.indexOf(at)]}</span>
              </>
            )}
            {repeats && <small> · {repeats}</small>}
            {omitted > 0 && <small> · after {formatCount(omitted, 'other step')}</small>}
          </>
        )
        return (
          <li
            key={index}
            className={isLater ? `dot-${tone} later` : `dot-${tone}`}
            data-role={role}
            aria-current={event === current || undefined}
          >
            {event < 0 ? (
              words
            ) : (
              <button type="button" className="chain-step" onClick={() => onEvent(event)}>
                {words}
              </button>
            )}
          </li>
        )
      })}
    </ol>
  )
}
