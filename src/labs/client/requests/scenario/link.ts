// Encodes and decodes a workload as link parameters: `workload=produce  partitions=3  calls=1  c1=send,0`.

import type {
  ClientWorkload,
  ConsumerCall,
  ProduceCall,
  ProduceWorkload,
} from '../../../../models/client/scenario/types.ts'
import {
  definedFields,
  listFromCount,
  numberOrText,
  type PutParam,
  parseYesNo,
  type TakeParam,
} from '../../../../scenario/link/text.ts'
import { limits } from '../../../../scenario/scenario.ts'
import { putWorkload, takeWorkload } from '../../scenario/link.ts'

export function putRequestWorkload(workload: ClientWorkload, put: PutParam): void {
  putWorkload(workload, put)
  if (workload.kind === 'produce') putProduce(workload, put)
  if (!('known' in workload)) return
  if (workload.known) put('known', 'yes')
  put('timeout', workload.timeout)
  if (workload.calls) putCalls(workload.calls, put)
}

function putProduce(
  { partitions, recordsPerBatch, recordSize, topicKnown, metadataLag, newProducer, oneThread, calls }: ProduceWorkload,
  put: PutParam,
): void {
  put('partitions', partitions)
  put('recordsPerBatch', recordsPerBatch)
  put('recordSize', recordSize)
  if (!topicKnown) put('topicKnown', 'no')
  put('metadataLag', metadataLag)
  if (newProducer) put('newProducer', 'yes')
  if (oneThread) put('oneThread', 'yes')
  putCalls(calls, put)
}

function putCalls(calls: readonly (ProduceCall | ConsumerCall)[], put: PutParam): void {
  put('calls', calls.length)
  calls.forEach(({ at, what, ...parts }, i) => {
    put(`c${i + 1}`, `${what},${at}`)
    for (const [field, value] of Object.entries(parts)) put(`c${i + 1}.${field}`, value)
  })
}

export function takeRequestWorkload(kind: string, named: string | undefined, take: TakeParam): object {
  if (kind === 'produce') return takeProduce(take)
  if (kind !== 'consumer' && kind !== 'admin') return takeWorkload(kind, named, take)
  const count = kind === 'consumer' ? take('calls') : undefined
  return definedFields({
    kind,
    known: parseYesNo(take('known') ?? 'no'),
    timeout: numberOrText(take('timeout')),
    calls: count && listFromCount(count, limits.calls, (n) => takeCall(`c${n}`, take)),
  })
}

function takeCall(key: string, take: TakeParam): unknown {
  const [what, at] = take(key)?.split(',') ?? []
  const parts = ['partition', 'count', 'every', 'timeout'].map((field) => [
    field,
    numberOrText(take(`${key}.${field}`)),
  ])
  return definedFields({ at: numberOrText(at), what, ...Object.fromEntries(parts) })
}

function takeProduce(take: TakeParam): object {
  const topicKnown = take('topicKnown')
  return definedFields({
    kind: 'produce',
    partitions: numberOrText(take('partitions')),
    recordsPerBatch: numberOrText(take('recordsPerBatch')),
    recordSize: numberOrText(take('recordSize')),
    topicKnown: topicKnown === undefined ? true : parseYesNo(topicKnown),
    metadataLag: numberOrText(take('metadataLag')),
    newProducer: parseYesNo(take('newProducer') ?? 'no'),
    oneThread: parseYesNo(take('oneThread')),
    calls: listFromCount(take('calls'), limits.calls, (n) => takeCall(`c${n}`, take)),
  })
}
