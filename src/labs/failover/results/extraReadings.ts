import { countReading, type Readings } from '../../../base/core/measure.ts'
import { FAULT } from '../../../base/core/trace/eventKinds.ts'
import { eventsOfKind, hasRule, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import { PARTITION } from '../../../simulation/cluster/trace/events.ts'
import { FOLLOWER_LAGS, SHRINK_RESUMES } from '../../../simulation/cluster/trace/rules.ts'
import { timeoutReadingsOf } from '../../shared/client/results/timeoutReadings.ts'
import type { extraFailoverMeasures } from '../measures.ts'
import type { FailoverWordingId } from '../wordings.ts'

/** Reads the measures that only a requirement can name. `firstError` is absent if no record fails. */
export function extraReadingsOf(
  trace: Trace,
  { failed }: Readings,
): Readings<typeof extraFailoverMeasures, FailoverWordingId> {
  const shrinks = eventsOfKind(trace, PARTITION).filter(
    (event) => hasRule(trace, event, FOLLOWER_LAGS) || hasRule(trace, event, SHRINK_RESUMES),
  )
  const [fault = 0] = eventsOfKind(trace, FAULT)
  return {
    ...timeoutReadingsOf(trace),
    isrShrinks: countReading(shrinks, 'ordinary', 'cluster count', 'ISR shrink'),
    ...(failed &&
      failed.event >= 0 && {
        firstError: {
          value: Math.max(0, timeOf(trace, failed.event) - timeOf(trace, fault)),
          event: failed.event,
          severity: 'ordinary',
          wording: 'first error',
        },
      }),
  }
}
