// A partition in the pieces of a link: `order=BCA  schedule=p.f+B.c+A.c+B:h0,k1.pl+A`.

import type { PutParam, TakeParam } from '../../../scenario/link/text.ts'
import type { Replication } from './types.ts'

/** All that such a world has of its own: its instants follow from how many steps there are. */
export function encodeReplication({ kind, order, schedule }: Replication, put: PutParam): void {
  put('workload', kind)
  if (order !== 'ABC') put('order', order)
  put(
    'schedule',
    schedule.replaceAll('; ', '.').replace(/\[([^\]]*)\]/g, (_, kept: string) => `:${kept.replaceAll('=', '')}`),
  )
}

/** `p.f B.c A:h0,k1` */
export const decodeReplication = (take: TakeParam): object => ({
  kind: 'replication',
  order: take('order') ?? 'ABC',
  schedule: (take('schedule') ?? '')
    .replace(/:([hk0-9,]*)/g, (_, kept: string) => `[${kept.replace(/[hk]/g, '$&=')}]`)
    .replaceAll('.', '; '),
})
