// What Cluster and Messages both need to know about the periods of a variant's timers. Times are in ms.

import { questionOf } from '../../analysis/results/picture/pictureQuestion.ts'
import { type Run, waitsIn } from '../../analysis/results/run.ts'
import { listExplainedMeasures } from '../../analysis/results/table.ts'
import { findKeyEvent } from '../../analysis/results/view.ts'
import { partsOf, type WaitPart } from '../../analysis/results/waits/wait.ts'
import { arrayOf } from '../../base/core/arrays.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import type { LaneGroup } from '../../base/core/lanes/lane.ts'
import { lengthOf, type Range } from '../../base/core/range.ts'
import { periodLengthMs } from '../../base/core/routinePeriods.ts'
import { type FoldedPeriod, knownDeadlinesOf, listedWithin } from '../../base/core/routineTimes.ts'
import { lowerFirstWord } from '../../base/core/text/grammar.ts'
import type { Timer, TimerPeriod } from '../../base/core/timers.ts'

export type TimerInRun = Timer & {
  /** Its name within a sentence: `setup timeout`. */
  readonly label: string
  /** Whether the scenario's question is about it. */
  readonly isAsked: boolean
  /** Whether any of its periods ends with a reset. */
  readonly hasResets: boolean
  readonly periods: readonly TimerPeriod[]
  /** The periods whose expiry leads to a result. */
  readonly deciding: ReadonlySet<TimerPeriod>
}

/** A part of a wait is decisive if it has this share of the length of the longest part. */
const DECISIVE_SHARE = 0.25

function decisive(parts: readonly WaitPart[]): WaitPart[] {
  const longest = parts.reduce((most, part) => Math.max(most, lengthOf(part)), 0)
  return parts.filter((part) => lengthOf(part) >= DECISIVE_SHARE * longest)
}

/** The timers of a variant, in the lab's order. `group` has its lanes. */
export function timersInRun(run: Run, variant: number, group: LaneGroup): TimerInRun[] {
  const question = questionOf(
    run,
    run.traces.map((_, each) => (each === variant ? group : { lanes: [] })),
  )
  const ids = [...new Set([question.measure, ...listExplainedMeasures(run, variant)])]
  const parts = ids.flatMap((id) => decisive(partsOf(waitsIn(run, variant), id)))
  const events = ids.flatMap((id) => [run.readings[variant][id]?.event ?? -1, findKeyEvent(run, variant, id)])
  const eventIndexes = new Set([...events, ...parts.map(({ event }) => event)].filter((event) => event >= 0))
  // A part can name another event than the expiry. Its period is then found by its setting and its end.
  const expiries = new Set(group.periods?.filter(({ end }) => end === 'expired').map(({ endEvent }) => endEvent))
  const otherParts = parts.filter(({ event }) => event < 0 || !expiries.has(event))
  const byTimer = groupBy(group.periods ?? [], ({ timer }) => timer)
  return (run.model.timers?.(run.scenario, variant) ?? []).map((timer) => {
    const periods = byTimer.get(timer.id) ?? []
    const keys = [timer.input, ...(timer.otherKeys ?? [])].filter((key) => key !== undefined)
    const ends = new Set(
      otherParts.flatMap((part) => (keys.includes(part.timer?.key ?? part.rule.setting ?? '') ? part.to : [])),
    )
    return {
      ...timer,
      label: lowerFirstWord(timer.name),
      isAsked: question.timers.includes(timer.id),
      hasResets: periods.some(({ end }) => end === 'reset'),
      periods,
      deciding: new Set(
        periods.filter(
          ({ end, endEvent, endedAt }) => end === 'expired' && (eventIndexes.has(endEvent) || ends.has(endedAt)),
        ),
      ),
    }
  })
}

/** When a period is known to have ended. */
export const endOf = ({ end, endedAt, endDelay = 0 }: TimerPeriod): number =>
  end === 'running' ? Infinity : endedAt + endDelay

/** No period of an entry ends after this. A routine period can outlast the last one of its stretch. */
export const latestEndOf = (entry: TimerPeriod): number =>
  Math.max(endOf(entry), entry.armedAt + (entry.routine?.times.longest ?? 0))

/** More routine periods than this in a range are too short to be drawn. */
const MAX_UNFOLDED = 100
/** An interval that takes this share of the time from one of its periods to the next starts again at once. */
const CONTINUOUS_SHARE = 0.9

/** Evenly spaced periods like the last one of a stretch, for a part of it whose times were not recorded. */
function estimatedWithin(
  entry: TimerPeriod,
  timer: TimerInRun,
  part: Range,
  range: Range,
  most: number,
): FoldedPeriod[] {
  const count = Math.max(1, Math.round(lengthOf(part) / (entry.routine?.every ?? 1)))
  const step = lengthOf(part) / count
  const isContinuous = timer.isInterval ? entry.deadline - entry.armedAt >= CONTINUOUS_SHARE * step : timer.hasResets
  const first = Math.max(0, Math.floor((range.from - part.from) / step))
  const last = Math.min(count - 1, Math.floor((range.to - part.from) / step))
  const startOf = (n: number): number => part.from + Math.ceil((n * lengthOf(part)) / count)
  return arrayOf(Math.max(0, Math.min(last - first + 1, most)), (n) => {
    const armedAt = startOf(first + n)
    const deadline = armedAt + entry.deadline - entry.armedAt
    const endedAt = isContinuous ? startOf(first + n + 1) : armedAt + periodLengthMs(entry)
    return { armedAt, deadline, endedAt, waitsFor: entry.waitsFor, endDelay: 0 }
  })
}

/** The routine periods before an entry that touch a range, or none if they are more than `most`. They have no events. */
export function routineWithin(entry: TimerPeriod, timer: TimerInRun, range: Range, most = MAX_UNFOLDED): TimerPeriod[] {
  const { routine } = entry
  if (!routine || routine.from > range.to || latestEndOf(entry) < range.from) return []
  const periods = [
    ...listedWithin(routine.times, range, most + 1),
    ...routine.times.unlisted.flatMap((part) => estimatedWithin(entry, timer, part, range, most + 1)),
  ].sort((a, b) => a.armedAt - b.armedAt)
  const end = timer.hasResets ? 'reset' : entry.end
  return periods.length > most
    ? []
    : periods.map((each) => ({
        ...entry,
        ...each,
        end,
        armedEvent: -1,
        endEvent: -1,
        routine: undefined,
        knownDeadlines: knownDeadlinesOf(each),
      }))
}
