// Collects what a whole log says about the settings of the client that wrote one message.
//
// A message often has only an elapsed time, such as 30,012 ms, which gives a range for its timeout. If the same client has
// logged `request.timeout.ms = 30000` at its start, or another of its messages has the exact value, that replaces the range.

import { isSameWriter, type Log, type LoggedSettings, type Occurrence } from './log/log.ts'
import { clientOf } from './messages.ts'
import { retryGapOf } from './order/timing.ts'
import type { ImpliedValues, ValueRange } from './types.ts'
import { estimateFromElapsed, exactly } from './values.ts'

/** With more retries than this, the delivery timeout ends a record first. */
const MANY_RETRIES = 10_000

/** Returns the possible values of the timers of a message, by the key of the setting. */
export function findTimerValues(occurrence: Occurrence, log: Log): ImpliedValues {
  const values: { [key: string]: ValueRange } = { ...estimateFromRetries(occurrence, log), ...occurrence.values }
  for (const key of occurrence.message.settings) {
    const exactValue = Number(occurrence.settings[key] ?? findOnlyExactValue(key, occurrence, log))
    if (canReplace(exactValue, occurrence.values[key])) values[key] = exactly(exactValue)
  }
  return values
}

/** Returns the settings for the runs: the defaults of the client's version, then what the log implies, then what it lists. */
export function findClientSettings(occurrence: Occurrence, log: Log): LoggedSettings {
  const { client } = occurrence.message
  const version = log.versions[client]
  const defaults = version ? clientOf(client).defaultsOf?.(version) : undefined
  const settings: { [key: string]: string } = { ...defaults }
  const retryLimit = findRetryLimit(log)
  if (retryLimit !== undefined && occurrence.process === 'producer') settings.retries = String(retryLimit)
  return { ...settings, ...occurrence.settings }
}

/** Returns the least value of `retries` that the log allows, or undefined if it shows no limit that matters. */
export function findRetryLimit({ retriesLeft }: Log): number | undefined {
  if (!retriesLeft) return undefined
  // `most` is the largest number of remaining retries in any line. Sender.completeBatch logs what is left after the
  // retry that it starts, so the limit is at least 1 more.
  return retriesLeft.most < MANY_RETRIES ? retriesLeft.most + 1 : undefined
}

/** Returns the request timeout that follows from the regular time between the lines of a message, if there is one. */
function estimateFromRetries(occurrence: Occurrence, log: Log): ImpliedValues {
  const gapMs = retryGapOf(log, occurrence)
  if (!gapMs) return {}
  const note = 'This value is estimated from the time between the lines, which also includes a backoff.'
  return { 'request.timeout.ms': { ...estimateFromElapsed(gapMs, Infinity), note } }
}

/** Returns the exact value that the messages of the same client state. Returns undefined if none does, or if they differ. */
function findOnlyExactValue(key: string, occurrence: Occurrence, log: Log): number | undefined {
  const exactValues = new Set<number>()
  for (const other of log.occurrences) {
    const range = other.values[key]
    if (range && range.min === range.max && isSameWriter(occurrence, other)) exactValues.add(range.min)
  }
  const [firstValue] = exactValues
  return exactValues.size === 1 ? firstValue : undefined
}

/** Returns whether a value, which is NaN if it is not known, adds to a message's own range without contradicting it. */
function canReplace(value: number, range: ValueRange | undefined): boolean {
  if (!range) return Number.isFinite(value)
  const isEstimate = range.min < range.max
  return isEstimate && value <= range.max
}
