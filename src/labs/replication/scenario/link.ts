// Encodes a replication workload as link parameters: `order=BCA  schedule=p.f+B.c+A.c+B:h0,k1.pl+A`.

import type { PutParam, TakeParam } from '../../../scenario/link/text.ts'
import type { Replication } from './types.ts'

/** Writes the workload. The end of the run is not stored, because it follows from the number of steps. */
export function encodeReplication({ kind, order, schedule }: Replication, put: PutParam): void {
  put('workload', kind)
  if (order !== 'ABC') put('order', order)
  put(
    'schedule',
    schedule.replaceAll('; ', '.').replace(/\[([^\]]*)\]/g, (_, kept: string) => `:${kept.replaceAll('=', '')}`),
  )
}

/** Reads the workload. In a link, a schedule looks like `p.f B.c A:h0,k1`. */
export const decodeReplication = (take: TakeParam): object => ({
  kind: 'replication',
  order: take('order') ?? 'ABC',
  schedule: (take('schedule') ?? '')
    .replace(/:([hk0-9,]*)/g, (_, kept: string) => `[${kept.replace(/[hk]/g, '$&=')}]`)
    .replaceAll('.', '; '),
})
