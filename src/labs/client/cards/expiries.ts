// The latest timeout of each layer of a client. It stays on the card, so that a client that is done still says why.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import type { Timer, TimerPeriod } from '../../../base/core/timers.ts'
import type { TimerRow, Words } from '../../../drawing/cluster/card.ts'
import { CLIENT, type Client } from './client.ts'

type Expiry = Pick<TimerPeriod, 'peer' | 'endedAt'> & Pick<Timer, 'id' | 'name'>

const layers = {
  call: ['max-block', 'api', 'close'],
  records: ['delivery'],
  network: ['request', 'api-versions', 'setup'],
  kernel: ['syn-retries', 'tcp-retries', 'keepalive', 'arp'],
}

type Layer = keyof typeof layers

const expiriesOf = memoize(({ source: { timers } }: Client): Record<Layer, Expiry[]> => {
  const of = (layer: Layer): Expiry[] =>
    timers
      .filter(({ id }) => layers[layer].includes(id))
      .flatMap(({ id, name, periods }) =>
        periods.flatMap(({ node, end, peer, endedAt }) =>
          end === 'expired' && node === CLIENT ? { id, name, peer, endedAt } : [],
        ),
      )
      .sort((a, b) => a.endedAt - b.endedAt)
  return { call: of('call'), records: of('records'), network: of('network'), kernel: of('kernel') }
})

/** The latest expiry up to `at`, unless it is older than `within`. Both are in ms. */
export function lastExpiry(client: Client, layer: Layer, at: number, within = Infinity): Expiry | undefined {
  const all = expiriesOf(client)[layer]
  const last: Expiry | undefined = all[countUpTo(all, at, ({ endedAt }) => endedAt) - 1]
  return last && at - last.endedAt < within ? last : undefined
}

/** Returns the row, or the latest expiry of a layer if the row is empty. */
export function orLastExpiry(row: TimerRow, client: Client, layer: Layer, at: number): TimerRow {
  const expiry = row.running || row.instead ? undefined : lastExpiry(client, layer, at)
  if (!expiry) return row
  const { peer, endedAt } = expiry
  const time = formatResultDuration(endedAt)
  return {
    ...row,
    label: labelOfTimer(expiry),
    instead: peer ? [`expired at ${time} for ${peer}`, `expired at ${time}`] : `expired at ${time}`,
  }
}

/** Returns a timer's name on a card. In Kafka 0.8.2, the name of the limit of send() is too long for a narrow card. */
export function labelOfTimer({ id, name }: Pick<Timer, 'id' | 'name'>): Words {
  return id === 'max-block' ? [name, 'send() limit'] : name
}
