// Encodes and decodes the group parameters of a shared link: `partitions=4  recordEvery=100  timePerRecord=1`.

import { numberOrText, type PutParam, type TakeParam } from '../../../scenario/link/text.ts'
import { groupFields } from './read.ts'
import type { Group } from './types.ts'

export function encodeGroup(group: Group, put: PutParam): void {
  put('workload', group.kind)
  for (const key of groupFields) put(key, group[key])
}

export const decodeGroup = (take: TakeParam): object => ({
  kind: 'group',
  ...Object.fromEntries(groupFields.map((key) => [key, numberOrText(take(key))])),
})
