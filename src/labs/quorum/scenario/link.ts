// Encodes and decodes the quorum parameters of a shared link: `start=elected  links=1-2-300,2-1-50  proposedBound=yes`.

import {
  definedFields,
  numberOrText,
  type PutParam,
  parseYesNo,
  type TakeParam,
  toZeroBased,
} from '../../../scenario/link/text.ts'
import type { Quorum } from './types.ts'

export function encodeQuorum({ kind, start, links, proposedBound }: Quorum, put: PutParam): void {
  put('workload', kind)
  if (start !== 'steady') put('start', start)
  put('links', links?.map(({ from, to, latency }) => `${from + 1}-${to + 1}-${latency}`).join(','))
  if (proposedBound) put('proposedBound', 'yes')
}

export function decodeQuorum(take: TakeParam): object {
  return definedFields({
    kind: 'quorum',
    start: take('start') ?? 'steady',
    links: take('links')
      ?.split(',')
      .map((link) => {
        const [from, to, latency] = link.split('-').map(numberOrText)
        return { from: toZeroBased(from), to: toZeroBased(to), latency }
      }),
    proposedBound: parseYesNo(take('proposedBound')),
  })
}
