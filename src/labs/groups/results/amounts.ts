// Formats the amounts in the texts about a group.

import { formatDuration, formatResultDuration } from '../../../core/text/duration.ts'
import { formatNumber } from '../../../core/text/number.ts'
import { lengthOf } from './gaps.ts'
import type { GroupMetrics } from './metrics.ts'

/** `480 ms`, `3.4 s`, `45 s`. More digits would only show where the heartbeats happen to fall. */
export const formatTime = (ms: number): string =>
  ms < 10_000 ? formatDuration(ms < 1000 ? ms : Math.round(ms / 100) * 100) : formatResultDuration(ms)

export const formatTimes = (n: number): string => ['never', 'once', 'twice'][n] ?? `${formatNumber(n)} times`

/** The longest time in which nobody reads a partition, in ms. */
export const unreadTimeOf = ({ longestGap }: GroupMetrics): number => (longestGap ? lengthOf(longestGap) : 0)

/** `3.4 s`, `at least 50 s`. */
export const formatUnread = (run: GroupMetrics): string =>
  `${run.longestGap?.endRow === -1 ? 'at least ' : ''}${formatTime(unreadTimeOf(run))}`
