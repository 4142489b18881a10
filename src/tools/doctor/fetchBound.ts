// The longest wait of a controller for a Fetch response, with a configuration's values and its assumed latency.

import { answersOnCommitIn, type FetchBound, fetchBoundOf, IDLE_INTERVAL_KEY } from '../../base/kafka/fetchBound.ts'
import { definitionOf } from '../../base/kafka/verdicts/definitions.ts'
import { numberIn } from '../../base/kafka/verdicts/verdict.ts'
import type { Configuration } from './check.ts'

export function fetchBoundIn(config: Configuration): FetchBound {
  // Releases before 3.3 write no periodic record.
  const hasRecord = definitionOf('broker', config.kafka, IDLE_INTERVAL_KEY) !== undefined
  const rhythm = {
    idleInterval: hasRecord ? numberIn(config, IDLE_INTERVAL_KEY) : 0,
    appendLinger: numberIn(config, 'controller.quorum.append.linger.ms'),
    answersOnCommit: answersOnCommitIn(config.kafka),
  }
  return fetchBoundOf(rhythm, 2 * config.assumed.latency)
}
