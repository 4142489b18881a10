// The session timer of a consumer as a sawtooth. Each period is a tooth.

import { type Labels, NumberedLabel } from '../../../base/core/lanes/columns.ts'
import type { Track } from '../../../base/core/lanes/lane.ts'
import { TimeLeftColumns } from '../../../base/core/lanes/timeLeft.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import { keyInForce, settingKeys } from '../../../models/group/scenario/settingKeys.ts'
import type { GroupWorld } from '../../../models/group/scenario/world.ts'

export const SESSION_TIMER = 'session timer'

/** A routine stretch has at most this many teeth at each of its ends. */
const MAX_TEETH = 500

/** The periods do not overlap. `until` is the end of the run in ms. */
export function sessionTrack(periods: readonly TimerPeriod[], labels: Labels, world: GroupWorld, until: number): Track {
  const { sessionTimeout, heartbeatInterval } = world.config
  const key = keyInForce(settingKeys.sessionTimeout, world)
  const teeth = new TimeLeftColumns(labels, sessionTimeout)
  const margins = new NumberedLabel(labels, (ms) => `margin ${formatDuration(ms)}`)
  const draw = (from: number, to: number, row: number, isReset: boolean): void => {
    teeth.set(from, row, from + sessionTimeout, key)
    teeth.end(to, row, isReset ? margins.of(from + sessionTimeout - to) : SESSION_TIMER, isReset)
  }
  for (const { routine, armedAt, endedAt, end, armedRow, endRow } of periods) {
    const ranges = routine ? teethIn(routine, armedAt, heartbeatInterval) : []
    for (const [from, to] of ranges) draw(from, to, -1, true)
    draw(armedAt, endedAt, end === 'expired' ? endRow : armedRow, end === 'reset')
  }
  return { ...teeth.finish(until), refers: true }
}

/** The start and the end of each tooth of a routine stretch. Frequent commits share teeth. */
function teethIn(
  { from, every }: NonNullable<TimerPeriod['routine']>,
  to: number,
  heartbeatInterval: number,
): [number, number][] {
  const step = Math.max(every, Math.min((to - from) / MAX_TEETH, heartbeatInterval))
  const count = Math.max(1, Math.round((to - from) / step))
  const startOf = (n: number): number => Math.round(from + (n * (to - from)) / count)
  const length = Math.min(count, 2 * MAX_TEETH)
  return Array.from({ length }, (_, i) => {
    const n = i < MAX_TEETH ? i : count - length + i
    return [startOf(n), startOf(n + 1)]
  })
}
