// Notes the risks of a consumer's default.api.timeout.ms. A system does not store that setting, because its consumers make
// no blocking calls. So the review names the conditions of the configuration check while it reads the file. Times are in ms.

import { formatDuration } from '../../../../../base/core/text/duration.ts'
import { numberIn } from '../../../../../base/kafka/verdicts/verdict.ts'
import { safeCallMsFor } from '../../../../../labs/shared/group/processingCondition.ts'
import { adviseOnFirstCall } from '../conditions.ts'
import type { Remarks } from './remarks.ts'
import type { Source } from './sources.ts'

const API = 'default.api.timeout.ms'
const POLL_INTERVAL = 'max.poll.interval.ms'

export function noteCallLimits(sources: readonly Source[], remarks: Remarks): void {
  for (const { config, file, isLibrdkafka } of sources) {
    if (config.component !== 'consumer' || isLibrdkafka || !(API in config.given)) continue
    const [callMs, pollMs] = [API, POLL_INTERVAL].map((key) => numberIn(config, key))
    if (callMs > pollMs) {
      remarks.note(
        file,
        `With ${API}=${callMs}, a consumer loses its partitions if a call such as position() blocks for more than ${formatDuration(pollMs)}. Keep that setting below ${POLL_INTERVAL}, for example with ${API}=${safeCallMsFor(pollMs)}.`,
      )
    }
    const advice = adviseOnFirstCall(API, (key) => numberIn(config, key))
    if (advice) remarks.note(file, advice)
  }
}
