// Formats the amounts in the texts about a group.

import { lengthOf } from '../../../base/core/range.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import type { GroupMetrics } from './metrics.ts'

/** The longest time in which nobody reads a partition, in ms. */
export const unreadTimeOf = ({ longestGap }: GroupMetrics): number => (longestGap ? lengthOf(longestGap) : 0)

/** `3.4 s`, `at least 50 s`. */
export const formatUnread = (run: GroupMetrics): string =>
  `${run.longestGap?.endEvent === -1 ? 'at least ' : ''}${formatResultDuration(unreadTimeOf(run))}`
