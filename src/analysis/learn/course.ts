// The lessons in their order, and the addresses of their steps: `learn/record`, `learn/record/3`.

import type { Lesson } from './lesson.ts'
import { acknowledgment } from './lessons/acknowledgment.ts'
import { connecting } from './lessons/connecting.ts'
import { consumers } from './lessons/consumers.ts'
import { duplicates } from './lessons/duplicates.ts'
import { endToEnd } from './lessons/endToEnd.ts'
import { failover } from './lessons/failover.ts'
import { quorum } from './lessons/quorum.ts'
import { record } from './lessons/record.ts'
import { requestTimeout } from './lessons/requestTimeout.ts'

export const lessons: readonly Lesson[] = [
  connecting,
  requestTimeout,
  record,
  duplicates,
  acknowledgment,
  failover,
  quorum,
  consumers,
  endToEnd,
]

/** `step` is an index. */
export const addressOf = (lesson: Lesson, step = 0): string => `learn/${lesson.id}/${step + 1}`

/** Undefined for a figure (figures/address.ts), and for a lesson that does not exist. A step that does not exist is the nearest one. */
export function placeOf(address: string): { readonly lesson: Lesson; readonly step: number } | undefined {
  const [, id, number] = address.split('/')
  const lesson = lessons.find((each) => each.id === id)
  return lesson && { lesson, step: Math.min(Math.max(Number.parseInt(number, 10) || 1, 1), lesson.steps.length) - 1 }
}
