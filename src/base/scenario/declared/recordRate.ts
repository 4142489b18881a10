// How fast records arrive at a topic. A scenario has either the rate of all partitions together, or the time between
// 2 records of a partition. A stored scenario always has that time, and it applies only if there is no rate.

import { formatPreciseDuration } from '../../core/text/duration.ts'
import { formatDecimal, toSignificant } from '../../core/text/number.ts'
import { rate } from '../fields/scalars.ts'
import { limits } from '../limits.ts'

export const rateField = rate({
  name: 'The record rate',
  label: 'Records per second',
  note: 'all partitions',
  help: 'How many records are sent to all partitions together, such as 5000/s. If you set this rate, the time between records is not used.',
  range: [1, 100_000],
  isFactor: true,
  min: 0.001,
  max: limits.recordsPerSecond,
})

export type Arrivals = { readonly partitions: number; readonly recordEvery: number; readonly rate?: number | undefined }

/** The time between 2 records of a partition in ms. It can be a fraction. */
export const recordIntervalOf = ({ partitions, recordEvery, rate: perSecond }: Arrivals): number =>
  perSecond === undefined ? recordEvery : (1000 * partitions) / perSecond

/** The records per second of all partitions together. */
export const recordRateOf = ({ partitions, recordEvery, rate: perSecond }: Arrivals): number =>
  perSecond ?? toSignificant((1000 * partitions) / recordEvery)

/** The end of a sentence about a partition: `gets a record every 200 ms`. With a rate, it is about the topic. */
export const describeArrivals = (arrivals: Arrivals): string =>
  arrivals.rate === undefined
    ? `gets a record every ${formatPreciseDuration(arrivals.recordEvery)}`
    : `gets its share of ${formatDecimal(arrivals.rate)} record${arrivals.rate === 1 ? '' : 's'} per second`
