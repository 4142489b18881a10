// The brackets of the lanes by node. Each is a period of a timer.

import { groupBy } from '../../../base/core/groupBy.ts'
import type { TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { TimerSource, Tone } from '../../../base/core/lanes/lane.ts'
import { memoizeByValue } from '../../../base/core/memoize.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import { sysctlNames } from '../../../base/kafka/kernel/sysctls.ts'
import { DRAFT_KEY } from '../../../base/kafka/settings/settings.ts'
import type { ClientWorld } from '../../../models/client/compile/world.ts'
import type { ClientTimerId } from '../../../models/client/timers/periodList.ts'

/** A mark on the timeline. It is a point if `to` equals `from`. Only a bracket has a `timer`. */
export type TimelineEntry = {
  from: number
  to: number
  tone: Tone
  label: string
  row: number
  timer?: { readonly deadline: number; readonly source: TimerSource }
}

/** Without a name, the label has the key of the setting. */
type Style = { readonly source: TimerSource; readonly name?: string; readonly tone?: Tone; readonly suffix?: string }

const BY_ARGUMENT = { instead: 'No setting decides this timer. The application passes it to the call.' }
const BY_LOAD_BALANCER = { instead: 'No Kafka setting decides this timer. The idle limit of the load balancer does.' }
const REQUEST = 'request.timeout.ms'

function stylesOf({ behavior, caller, producer }: ClientWorld): { readonly [timer: string]: Style } {
  const isDraft = 'setupTimeout' in behavior && behavior.setupTimeout === 'lazy'
  return {
    setup: { source: isDraft ? DRAFT_KEY : 'socket.connection.setup.timeout.ms', name: 'setup timeout' },
    'syn-retries': { source: sysctlNames.synRetries, name: 'kernel timeout', tone: 'kernel' },
    'tcp-retries': { source: sysctlNames.dataRetries, name: 'kernel timeout', tone: 'kernel' },
    idle: { source: 'connections.max.idle.ms' },
    'idle-limit': { source: BY_LOAD_BALANCER, name: 'idle limit', tone: 'fault' },
    request: { source: REQUEST },
    linger: { source: 'linger.ms' },
    api: { source: BY_ARGUMENT },
    'max-block': { source: caller.boundBy ?? 'max.block.ms' },
    delivery:
      producer?.behavior.batchExpiry === 'delivery timeout'
        ? { source: 'delivery.timeout.ms' }
        : { source: REQUEST, name: 'must be sent within', suffix: ` · ${REQUEST}` },
  }
}

const formatLength = memoizeByValue((ms: number) => formatDuration(ms))

export class Brackets {
  private readonly byRow: Map<number, TimerPeriod[]>
  private readonly styles: ReturnType<typeof stylesOf>

  constructor(
    readonly periods: readonly TimerPeriod[],
    world: ClientWorld,
  ) {
    this.byRow = groupBy(periods, ({ armedRow }) => armedRow)
    this.styles = stylesOf(world)
  }

  /** The brackets of the periods that an event arms, in the order of `timers`. */
  armedBy(row: number, ...timers: ClientTimerId[]): TimelineEntry[] {
    const periods = this.byRow.get(row) ?? []
    return timers.flatMap((id) => periods.filter(({ timer }) => timer === id).map((period) => this.of(period)))
  }

  of({ timer, input, armedAt, deadline, endedAt, armedRow, endRow }: TimerPeriod): TimelineEntry {
    const style = this.styles[timer]
    const source = input ?? style.source
    const { name = typeof source === 'string' ? source : 'timeout', tone = 'setting', suffix = '' } = style
    const label = `${name} ${formatLength(deadline - armedAt)}${suffix}`
    return {
      from: armedAt,
      to: endedAt,
      tone,
      label,
      row: armedRow < 0 ? endRow : armedRow,
      timer: { deadline, source },
    }
  }
}

export function pushEntry(columns: TrackColumns, { from, to, tone, label, row, timer }: TimelineEntry): void {
  if (!timer) return void columns.push(from, to, tone, label, row)
  const mark = columns.pushTimer(from, timer.deadline, timer.source, label, row)
  columns.setToneAndLabel(mark, tone, label)
  columns.setEnd(mark, to)
}
