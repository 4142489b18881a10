import { countReading, type Readings } from '../../../../base/core/measure.ts'
import { eventsOfKind, hasKind, hasRule, ruleOf, type Trace } from '../../../../base/core/trace/trace.ts'
import { CLOSE, EXPIRED } from '../../../../simulation/client/trace/events.ts'
import { SETUP_TIMED_OUT, SETUP_TIMED_OUT_LAZY } from '../../../../simulation/client/trace/rules.ts'
import { isRequestTimeout } from '../../../../simulation/client/trace/timeoutRules.ts'
import type { timeoutMeasures } from '../timeoutMeasures.ts'

/** Counts the client's timeouts. The requests of one connection time out together, and count once. */
export function timeoutReadingsOf(trace: Trace): Readings<typeof timeoutMeasures, 'client count'> {
  const events = eventsOfKind(trace, CLOSE, EXPIRED)
  const ofRequests = events.filter((event) => hasKind(trace, event, EXPIRED) || isRequestTimeout(ruleOf(trace, event)))
  const ofSetups = events.filter(
    (event) => hasRule(trace, event, SETUP_TIMED_OUT) || hasRule(trace, event, SETUP_TIMED_OUT_LAZY),
  )
  return {
    requestTimeouts: countReading(ofRequests, 'ordinary', 'client count', 'request timeout'),
    setupTimeouts: countReading(ofSetups, 'ordinary', 'client count', 'setup timeout'),
  }
}
