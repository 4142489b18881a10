// What the brokers have written over time, and the sequence numbers of batches.

import { memoize } from '../../../base/core/memoize.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  kindOf,
  subjectAt,
  subjectOf,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { CardLogRow } from '../../../drawing/cluster/card.ts'
import { History } from '../../../drawing/cluster/history.ts'
import { APPEND, APPENDED, KNOWN_AGAIN } from '../../../simulation/client/trace/producerEvents.ts'
import { recordIndexOf } from '../../shared/client/results/recordIndex.ts'
import type { Client } from './client.ts'

/** `records` includes the `duplicates`. `ignored` counts the retries that idempotence has kept out of the log. */
export type BrokerLog = { readonly records: number; readonly duplicates: number; readonly ignored: number }

/** By host. */
export const logsOf = memoize(({ source: { trace }, world }: Client): History<BrokerLog>[] => {
  const logs = world.hosts.map(() => new History<BrokerLog>({ records: 0, duplicates: 0, ignored: 0 }))
  const sizes: number[] = []
  for (const event of eventsOfKind(trace, APPEND, APPENDED, KNOWN_AGAIN)) {
    const [at, batch] = [timeOf(trace, event), fieldOf(trace, event, 'batch')]
    const log = logs[subjectAt(trace, event).host ?? 0]
    const { records, duplicates, ignored } = log.latest
    const size = sizes[batch] ?? 0
    if (kindOf(trace, event) === APPEND) sizes[batch] = size + 1
    else if (kindOf(trace, event) === KNOWN_AGAIN) log.update(at, { ignored: ignored + 1 })
    else
      log.update(at, {
        records: records + size,
        duplicates: duplicates + (fieldOf(trace, event, 'times') > 1 ? size : 0),
      })
  }
  return logs
})

/** Each batch that a broker has written, with the time of that in ms. A second copy is a duplicate. */
export const writesOf = memoize((client: Client): (CardLogRow['cells'][number] & { readonly at: number })[] => {
  const { trace } = client.source
  const { numbers, lastEvent } = sequencesOf(client)
  return eventsOfKind(trace, APPENDED).map((event) => {
    const batch = fieldOf(trace, event, 'batch')
    const [name, sequence] = [`batch ${batch}`, event < lastEvent ? `seq ${numbers[batch]}` : undefined]
    return {
      at: timeOf(trace, event),
      label: sequence ? `${name}, ${sequence}` : name,
      shortLabel: sequence ?? name,
      tone: fieldOf(trace, event, 'times') > 1 ? 'failed' : 'healthy',
    }
  })
})

/**
 * By batch, the sequence number of its first record (RecordAccumulator.drainBatchesForOneNode). A failed record restarts
 * the numbers, so they hold only before `lastEvent`. Empty unless an idempotent producer sends a few records.
 */
export function sequencesOf({ source: { trace }, world, keepsSending }: Client): {
  numbers: number[]
  lastEvent: EventIndex
} {
  if (keepsSending || !world.producer?.config.idempotent) return { numbers: [], lastEvent: -1 }
  const { opened, size, ended } = recordIndexOf(trace)
  const next = new Map<number, number>()
  const numbers = opened.map((event, batch) => {
    const sequence = next.get(subjectOf(trace, event)) ?? 0
    next.set(subjectOf(trace, event), sequence + size[batch])
    return sequence
  })
  return {
    numbers,
    lastEvent: Math.min(...ended.filter((event) => event >= 0 && wordAt(trace, event, 'outcome') !== 'ok')),
  }
}
