// A follower whose Fetch response is lost, against 162 such losses between real controllers of Kafka 3.7.2 and 4.4.0.
//
// A proxy on loopback withheld one response and kept the connection open. Each line of the recording has the requests,
// the Fetch responses and the closed connections that the proxy then saw, in ms after the lost Fetch was sent. The log was
// idle, because the leader held each retry for 500 ms.

import { expect, test } from 'vitest'
import { seededRandomSource } from '../../src/base/core/engine/randomSource.ts'
import { groupBy } from '../../src/base/core/groupBy.ts'
import { eventsOfKind, fieldOf, hasRule, timeOf, wordAt } from '../../src/base/core/trace/trace.ts'
import { parse } from '../../src/entry/library/index.ts'
import { quorumInputOf } from '../../src/labs/quorum/scenario/compile.ts'
import { nodeOf } from '../../src/labs/quorum/trace/queries.ts'
import { DISCONNECTED, FETCH_TIMER, MISSED, SENT } from '../../src/simulation/quorum/trace/events.ts'
import { FETCH_TIMER_RESET } from '../../src/simulation/quorum/trace/rules.ts'
import { readGolden } from '../support/golden.ts'
import { IDLE_LOG } from '../support/quorum/idleLog.ts'
import { runQuorum } from '../support/quorum/run.ts'

/** The computer was busy. A real retry also waits for the retry backoff and the jitter of the reconnect backoff. */
const TOLERANCE_MS = { closedAfter: 30, answeredAfter: 75 }
const FOLLOWER = 2

const losses = readGolden('lost-fetch.real.jsonl')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))

function readReal({ events, epochs }) {
  const firstTime = (kind) => events.find(([, ...rest]) => rest.join() === `follower,leader,${kind}`)?.[0]
  return { closedAfter: firstTime('close'), answeredAfter: firstTime('Fetch answer'), hasElection: epochs > 0 }
}

function simulate({ kafka, voters, requestTimeout, fetchTimeout }, seed) {
  const config = {
    'controller.quorum.request.timeout.ms': requestTimeout,
    'controller.quorum.fetch.timeout.ms': fetchTimeout,
    ...IDLE_LOG,
  }
  const fault = { kind: 'lose message', message: 'Fetch answer', node: 0, peer: 1, at: 12_000 + 7 * seed }
  // A round trip on loopback may or may not end in the millisecond in which it began.
  const world = { nodes: voters, latency: seed % 2, faults: [fault] }
  const { quorum } = quorumInputOf(parse({ lab: 'quorum', until: '20 s', world, variants: [{ kafka, config }] }), 0)
  const { trace, end } = runQuorum(quorum, seededRandomSource(seed, true))

  const [lost] = eventsOfKind(trace, MISSED)
  const ofFollower = (kind) => eventsOfKind(trace, kind).filter((event) => nodeOf(trace, event) === FOLLOWER)
  const sent = ofFollower(SENT).findLast((event) => event < lost && wordAt(trace, event, 'message') === 'Fetch')
  const msUntil = (event) => (event === undefined ? undefined : timeOf(trace, event) - timeOf(trace, sent))
  const closed = ofFollower(DISCONNECTED).find((event) => fieldOf(trace, event, 'to') === 1)
  const answered = ofFollower(FETCH_TIMER).find((event) => event > lost && hasRule(trace, event, FETCH_TIMER_RESET))
  const hasElection = end.get(FOLLOWER).epoch > 1
  return { closedAfter: msUntil(closed), answeredAfter: hasElection ? undefined : msUntil(answered), hasElection }
}

const agree = (real, simulated) =>
  real.hasElection === simulated.hasElection &&
  Object.entries(TOLERANCE_MS).every(
    ([key, toleranceMs]) => real[key] === simulated[key] || Math.abs(real[key] - simulated[key]) <= toleranceMs,
  )

const setups = groupBy(
  losses,
  ({ kafka, voters, requestTimeout, fetchTimeout }) =>
    `Kafka ${kafka}, ${voters} voters, request timeout ${requestTimeout} ms, fetch timeout ${fetchTimeout} ms`,
)

test.each([...setups])('%s: each real outcome is that of a simulated run', (_, ofSetup) => {
  const simulated = Array.from({ length: 200 }, (_, seed) => simulate(ofSetup[0], seed))
  const unmatched = ofSetup.map(readReal).filter((real) => !simulated.some((each) => agree(real, each)))
  expect(unmatched, JSON.stringify([...new Set(simulated.map((each) => Object.values(each).join()))])).toEqual([])
})

test.each(['3.7.2', '4.4.0'])('Kafka %s closes the connection after one or two request timeouts', (release) => {
  const ofRelease = losses.filter(({ kafka, fetchTimeout }) => kafka === release && fetchTimeout === 10_000)
  const countTimeouts = (loss, { closedAfter }) => Math.round(closedAfter / loss.requestTimeout)
  expect(new Set(ofRelease.map((loss) => countTimeouts(loss, readReal(loss))))).toEqual(new Set([1, 2]))
  expect(new Set(ofRelease.map((loss, seed) => countTimeouts(loss, simulate(loss, seed))))).toEqual(new Set([1, 2]))
})
