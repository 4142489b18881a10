// The lanes of a timer that checks something at each expiry (base/core/timerChecks.ts): all of its periods, and the events
// that it checks. Those events are a detail. They are above the timer in the picture of a claim, and otherwise appear only
// with "All timers".

import { groupBy } from '../../../base/core/groupBy.ts'
import { Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { CheckPeriod, Lane } from '../../../base/core/lanes/lane.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { formatTimes } from '../../../base/core/text/grammar.ts'
import type { TimerChecks } from '../../../base/core/timerChecks.ts'
import { periodKnownAt, type Timer } from '../../../base/core/timers.ts'
import type { Run } from '../run.ts'
import type { CaptionContext } from './captionSlots.ts'

/** A screen reader gets the labels of this many gaps. */
const MAX_SPOKEN_GAPS = 4

/** Returns the checks of a timer in a variant, or undefined if the timer is of another kind. */
export function checksIn({ model, traces, scenario }: Run, variant: number, timer: Timer): TimerChecks | undefined {
  return timer.checks ? model.checksOf?.(traces[variant], scenario, variant) : undefined
}

/** Returns the lane of periods that do not overlap, up to `at` ms. It is undefined if none has begun by then. */
export function checkLaneOf(timer: Timer, all: readonly CheckPeriod[], at: number): Lane | undefined {
  const periods = all.filter(({ armedAt }) => armedAt <= at).map((period) => checkKnownAt(period, at))
  const last = periods.at(-1)
  if (!last) return undefined
  const labels = new Labels()
  const track = new TrackColumns('timer', labels)
  for (const period of periods) {
    const { armedAt, endedAt, deadline, armedEvent, endEvent, verdict } = period
    const to = period === last ? Math.max(endedAt, deadline) : endedAt
    track.push(armedAt, to, timer.owner, verdict?.texts[0] ?? '', endEvent < 0 ? armedEvent : endEvent)
  }
  const interval = formatDuration(last.deadline - last.armedAt)
  return {
    id: `timer ${timer.id}`,
    kind: 'timer',
    name: timer.name,
    about: `${timer.runBy}, every ${interval}`,
    labels: labels.all,
    tracks: [track.finish(Infinity)],
    captions: [`Checks every ${interval}${summaryOf(periods)}`, `Every ${interval}`],
    timer: {
      ...timer,
      periods: periods.map((period) => (period.verdict?.tone ? period : { ...period, isPale: true })),
      resets: [],
      periodLabels: [],
    },
  }
}

function checkKnownAt(period: CheckPeriod, at: number): CheckPeriod {
  if (period.endedAt <= at) return period
  return { ...period, ...periodKnownAt(period, at), verdict: undefined }
}

/** Returns the number of each verdict: `. Not needed: 5 times. Sent again: twice`. */
function summaryOf(periods: readonly CheckPeriod[]): string {
  const verdicts = periods.map(({ verdict }) => verdict?.texts.at(-1)).filter((text) => text !== undefined)
  return [...groupBy(verdicts, (text) => text)].map(([text, all]) => `. ${text}: ${formatTimes(all.length)}`).join('')
}

/** Returns the lane of the events that a timer checks, or no lane if the timer is of another kind. */
export function checkedLanesOf(timer: Timer, { run, variant, at }: CaptionContext): Lane[] {
  const checked = checksIn(run, variant, timer)?.checked
  if (!checked || !timer.checks) return []
  const labels = new Labels()
  const dots = new TrackColumns('dot', labels)
  for (const check of checked.events) if (check.at <= at) dots.push(check.at, check.at, 'healthy', '', check.event)
  const gaps = checked.gaps.filter(({ to }) => to <= at)
  const spokenGaps = gaps.slice(0, MAX_SPOKEN_GAPS).map(({ texts }) => texts[0])
  const lane: Lane = {
    id: `events of ${timer.id}`,
    kind: 'events',
    name: timer.checks,
    about: checked.about,
    labels: labels.all,
    tracks: [dots.finish(Infinity)],
    captions: dots.length > 0 ? [spokenGaps.join(', ')] : checked.withoutEvents,
    gaps,
  }
  return [lane]
}
