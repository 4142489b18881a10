// The risk that a librdkafka consumer skips a record, which most runs do not show.

import type { Doubt, Requirement } from '../../../analysis/results/requirementTypes.ts'
import { holds } from '../../../analysis/trials/requirement.ts'
import type { Readings } from '../../../base/core/measure.ts'
import { OFFSET_STORE_KEY } from '../../../base/kafka/settings/librdkafkaKeys.ts'

export const SKIP_RISK =
  'A librdkafka consumer that crashes can skip a record, because auto-commit includes the record that is still being processed.'

/** The same risk in a framework such as Quarkus, whose poll loop is not simulated. */
export const FRAMEWORK_SKIP_CURE = 'Set enable.auto.commit=false, and let the framework commit the processed records.'

/** With that setting, nothing is committed unless the application stores offsets. So the sentence has both. */
export const SKIP_CURE = `Store each offset in your code after you have processed the record, and set ${OFFSET_STORE_KEY}=false.`

/**
 * For a group that can skip a record. A run skips one only if a commit and the crash both happen during that record.
 * At 1 ms per record, hardly any run does, but a real consumer often crashes on the one record that takes long.
 */
export function skipDoubtsAbout(requirement: Requirement, { skipped }: Readings): Doubt[] {
  if (requirement.id !== 'skipped' || !skipped || holds(requirement, { ...skipped, value: 1 })) return []
  return [
    {
      effect: 'fails',
      cause: OFFSET_STORE_KEY,
      text: `${SKIP_RISK} That depends on the exact moment of the crash, so a run may not show it.`,
    },
  ]
}
