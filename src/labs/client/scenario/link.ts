// Encodes and decodes a workload as a link parameter: `workload=leader,2`.

import type { ClientWorkload } from '../../../models/client/scenario/types.ts'
import {
  definedFields,
  numberOrText,
  type PutParam,
  parseYesNo,
  type TakeParam,
  toZeroBased,
} from '../../../scenario/link/text.ts'

export function putWorkload(workload: ClientWorkload, put: PutParam): void {
  put('workload', 'node' in workload ? `${workload.kind},${workload.node + 1}` : workload.kind)
  if (workload.kind === 'send' && workload.newProducer) put('newProducer', 'yes')
}

export function takeWorkload(kind: string, named: string | undefined, take: TakeParam): object {
  const isNew = kind === 'send' ? take('newProducer') : undefined
  return definedFields({
    kind: kind === '' ? undefined : kind,
    node: named && toZeroBased(numberOrText(named)),
    newProducer: isNew && parseYesNo(isNew),
  })
}
