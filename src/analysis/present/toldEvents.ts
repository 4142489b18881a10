// The events that a presentation tells of a variant.
//
// They are the story of its result. But that can be over before the other variant's wait begins: with a short idle
// timeout, the slowest record is the first one. The story then goes on with what this variant does instead of waiting.
// Its idle timeout expires, and the later record succeeds.

import { kindOf, timeOfRow } from '../../base/core/trace/trace.ts'
import { type Run, waitsIn } from '../results/run.ts'
import { briefOf } from '../results/story/mainCauses.ts'
import { notableRows } from '../results/story/notableEvents.ts'
import { type StoryStep, storyOf } from '../results/story/story.ts'
import { partsOf } from '../results/waits/wait.ts'

export type ToldEvent = Pick<StoryStep, 'row' | 'at' | 'text' | 'nth'>

export function toldEventsOf(
  run: Run,
  variant: number,
  compared: readonly number[],
  measure: string,
): readonly ToldEvent[] {
  const { steps, hasOutcome } = storyOf(run, variant, measure)
  const outcome = steps.at(-1)
  const begin = Math.max(...compared.map((each) => partsOf(waitsIn(run, each), measure).at(0)?.from ?? 0))
  if (!hasOutcome || !outcome || outcome.at >= begin) return steps
  const trace = run.traces[variant]
  const { events } = run.model
  const roleOf = (row: number): string | undefined => events.milestoneOf(trace, row)?.role
  const later = notableRows(trace).filter((row) => row > outcome.row)
  const end = later.find(
    (row) =>
      timeOfRow(trace, row) >= begin && kindOf(trace, row) === kindOf(trace, outcome.row) && roleOf(row) === 'end',
  )
  if (end === undefined) return steps
  const expiry = later.find((row) => row < end && roleOf(row) === 'expiry')
  const eventOf = (row: number): ToldEvent => ({
    row,
    at: timeOfRow(trace, row),
    text: events.milestoneOf(trace, row)?.text ?? briefOf(events.causes(trace, row, run.scenario, variant)[0]),
    nth: 1,
  })
  return [...steps, ...[expiry, end].filter((row) => row !== undefined).map(eventOf)]
}
