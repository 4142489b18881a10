import { countReading, type Reading, type Readings } from '../../../../base/core/measure.ts'
import { eventsOfKind, hasRule, ruleOf, type Trace } from '../../../../base/core/trace/trace.ts'
import { termsOf } from '../../../../base/kafka/vocabulary.ts'
import { CLOSE, EXPIRED } from '../../../../simulation/client/trace/events.ts'
import { SETUP_TIMED_OUT, SETUP_TIMED_OUT_LAZY } from '../../../../simulation/client/trace/rules.ts'
import { isRequestTimeout } from '../../../../simulation/client/trace/timeoutRules.ts'
import type { extraTimeoutMeasures } from '../timeoutMeasures.ts'

/** Counts the client's request timeouts up to `lastEvent`. The requests of one connection time out together, and count once. */
export function readRequestTimeouts(trace: Trace, lastEvent = Infinity): Reading<'client count'> {
  // Each trial reads this, and two searches for one kind are much faster than one search for two.
  const closings = eventsOfKind(trace, CLOSE).filter((event) => isRequestTimeout(ruleOf(trace, event)))
  const events = [...closings, ...eventsOfKind(trace, EXPIRED)]
    .filter((event) => event <= lastEvent)
    .sort((a, b) => a - b)
  return countReading(events, 'ordinary', 'client count', termsOf(trace).requestTimeout)
}

/** Reads the measures that only a requirement can name. */
export function extraReadingsOf(trace: Trace): Readings<typeof extraTimeoutMeasures, 'client count'> {
  const events = eventsOfKind(trace, CLOSE).filter(
    (event) => hasRule(trace, event, SETUP_TIMED_OUT) || hasRule(trace, event, SETUP_TIMED_OUT_LAZY),
  )
  return { setupTimeouts: countReading(events, 'ordinary', 'client count', 'setup timeout') }
}
