// Each Kafka error that a lab simulates is known to the diagnosis, with a run.

import { expect, test } from 'vitest'
import { words } from '../../../src/base/core/trace/words.ts'
import { diagnose } from '../../../src/entry/library/index.ts'

const STATES_AND_REQUESTS =
  /API_VERSIONS|^(AUTHENTICATION_FAILED|IN_FLIGHT|INIT_PRODUCER_ID|FIND_COORDINATOR|JOIN_GROUP|OFFSET_\w+|LIST_OFFSETS)$/
/** These classes have many messages, which diagnosis.test.ts covers. */
const GENERAL = /^(Timeout|Kafka|IllegalState|IllegalArgument|NullPointer)Exception$/
/** The quorum uses these internally. In the log of a client, they have other causes. */
const OF_RAFT = /^(BROKER_NOT_AVAILABLE|INVALID_REQUEST)$/
/** A simulated broker returns this only for a request that the producer has given up, so no client logs it. */
const NEVER_RECEIVED = /^(INVALID_PRODUCER_EPOCH|InvalidProducerEpochException)$/

const errors = words.filter(
  (word) =>
    /^[A-Z]+(_[A-Z]+)+$|Exception$/.test(word) &&
    ![STATES_AND_REQUESTS, GENERAL, OF_RAFT, NEVER_RECEIVED].some((each) => each.test(word)),
)

test.each(errors)('%s', async (name) => {
  const { matches } = await diagnose(
    name.endsWith('Exception') ? `org.apache.kafka.common.errors.${name}: failed` : `Error: ${name}`,
    { client: 'java' },
  )
  expect(
    matches.some(({ causes }) => causes.some(({ link }) => link)),
    matches.map(({ id }) => id).join(),
  ).toBe(true)
})
