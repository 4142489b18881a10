import { formatMillis } from '../../core/text/duration.ts'
import { formatCount } from '../../core/text/grammar.ts'
import { letterOf } from '../../core/text/letter.ts'
import type { ArmedTimer } from '../../results/result.ts'
import { useAppState } from '../state/state.ts'
import { selectEvent } from '../state/view/view.ts'
import { formatExactInstant } from '../timeline/cursor/instantText.ts'
import { useCursor } from '../timeline/cursor/useCursor.ts'
/** The timers of all variants that run at the cursor, earliest deadline first, and the lab's state at that time. */
export default function Timers() {
  const run = useAppState((state) => state.run)
  const at = useCursor()
  const AtCursor = useAppState((state) => state.draft.page.AtCursor)
  if (!run) return null
  const { scenario } = run

  const timers = run.traces
    .flatMap((trace, variant) =>
      (run.model.events.timers?.(trace, at, scenario, variant) ?? []).map((timer) => ({ timer, variant })),
    )
    .sort((a, b) => a.timer.deadline - b.timer.deadline)
  return (
    <>
      <p>
        Running at {formatExactInstant(scenario, at)}: {formatCount(timers.length, 'timer')}.
      </p>
      <ol className="timers">
        {timers.map((each, index) => (
          <Timer key={index} {...each} at={at} />
        ))}
      </ol>
      {AtCursor && <AtCursor run={run} />}
    </>
  )
}

function Timer({ timer, variant, at }: { readonly timer: ArmedTimer; readonly variant: number; readonly at: number }) {
  const left = timer.deadline - at
  const share = left / Math.max(timer.deadline - timer.armedAt, 1)
  return (
    <li className={`by-${timer.owner}`}>
      <button
        type="button"
        title="Show the event that started this timer"
        onClick={() => selectEvent(variant, timer.row)}
      >
        <b>{letterOf(variant)}</b> {timer.name}{' '}
        <span className="aside">
          {formatMillis(Math.abs(left))} {left < 0 ? 'overdue' : 'left'}
        </span>
      </button>
      <div className="time-left" style={{ width: `${Math.max(share * 100, 1)}%` }} />
    </li>
  )
}
