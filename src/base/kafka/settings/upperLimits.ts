// The upper limits on a size or a count that are not simulated. The defaults are those of KafkaConfig and of librdkafka.

import { INT_MAX } from './numberLimits.ts'

/** What a system uses at most, at one broker. */
export type Usage = {
  readonly connections: number
  readonly consumers: number
  /** The size of one request or response. */
  readonly bytes: number
  readonly records: number
}

type UpperLimit = {
  /** From this value on, the limit is as good as its default. */
  readonly usual: number
  /** What the limit is compared with. Absent if a scenario does not tell. */
  used?(usage: Usage): number
}

const rows: readonly (readonly [keys: RegExp, limit: UpperLimit])[] = [
  [/^max\.connection(s|s\.per\.ip|\.creation\.rate)$/, { usual: INT_MAX, used: ({ connections }) => connections }],
  // A broker handles 1 request of a connection at a time.
  [/^queued\.max\.requests$/, { usual: 500, used: ({ connections }) => connections }],
  [/^queued\.max\.request\.bytes$/, { usual: Infinity, used: ({ connections, bytes }) => connections * bytes }],
  [/^group\.(consumer\.)?max\.size$/, { usual: INT_MAX, used: ({ consumers }) => consumers }],
  [/^batch\.num\.messages$/, { usual: 10_000, used: ({ records }) => records }],
  [/^controlled\.shutdown\.max\.retries$/, { usual: 3 }],
  // 1 MB is about the smallest of their defaults.
  [
    /^max\.request\.size$|^max\.(.*message|partition\.fetch)\.bytes$|(message|fetch|fetch\.response|socket\.request)\.max\.bytes$/,
    { usual: 1_000_000, used: ({ bytes }) => bytes },
  ],
]

export const upperLimitOf = (key: string): UpperLimit | undefined => rows.find(([keys]) => keys.test(key))?.[1]

/** Whether a setting is an upper limit that is not set, or as good as its default. */
export function isAmpleLimit(key: string, value: string | undefined): boolean {
  const limit = upperLimitOf(key)
  return limit !== undefined && (value === undefined || Number(value) >= limit.usual)
}
