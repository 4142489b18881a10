// Formats the main figures of results and their differences.

import { formatDuration } from '../core/text/duration.ts'
import { formatNumber } from '../core/text/number.ts'

/** A count of `unit` if one is given, else a duration: `400 ms`, `131.1 s`, `2 records`. */
export const formatQuantity = (value: number, unit?: string): string =>
  unit === undefined ? formatDuration(value) : `${formatNumber(value)} ${unit}`

/** `480 ms to 12.4 s`. */
export const formatDurationRange = (least: number, most: number): string =>
  `${formatDuration(least)} to ${formatDuration(most)}`

/** Returns `equal`, with a qualifier if the runs may differ in other ways: `equal in margin`. */
export const formatEqual = (inWhat: string | undefined): string => (inWhat === undefined ? 'equal' : `equal ${inWhat}`)
