// Why no run of a failure can show that a requirement on reads holds in the real system.

import { effectiveSettings } from '../../../../base/kafka/settings/effective.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { groupSpecOf } from '../../../../labs/failover/consumers/compile.ts'
import { isAboutReads } from '../../../../labs/failover/results/doubts.ts'
import { hasConsumers } from '../../../../labs/failover/scenario/types.ts'
import { compileMembers, exceededSessionLimit } from '../../../../labs/shared/group/scenario/compile.ts'
import type { LabReview } from '../../types.ts'
import { endsBeforePollTimeout } from './failures.ts'

const LONG_INTERVAL =
  'max.poll.interval.ms is longer than the hang that the review simulates. Lower the setting, or enter the longest hang that you expect as the length of this failure (review.lengths in a file).'

/** A run ignores the default limits of a session, so that a sweep can try any value. */
function describeRejectedSession(system: Scenario): string | undefined {
  const spec = groupSpecOf(system.variants[0])
  const { protocol, sessionTimeout } = compileMembers(spec, 1).config
  const limit =
    protocol === 'consumer' ? undefined : exceededSessionLimit(effectiveSettings(spec, 'group'), sessionTimeout)
  return (
    limit &&
    `The brokers reject session.timeout.ms=${sessionTimeout}. Change that value, or enter the ${limit} that your brokers really have.`
  )
}

export const obstacleIn: LabReview['obstacleIn'] = (system, failure, measures) => {
  if (!hasConsumers(system) || !measures.some(isAboutReads)) return undefined
  return endsBeforePollTimeout(system, failure) ? LONG_INTERVAL : describeRejectedSession(system)
}
