// What a review names as the cause of a failure, and that it proposes the change that its text asks for.

import { expect, test } from 'vitest'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { reasonsOf } from '../../../src/tools/review/formats/reasons.ts'
import { failureIds } from '../../../src/tools/review/labs/failover/failures.ts'
import { readReview } from '../../../src/tools/review/question.ts'
import { reviewOf } from '../../../src/tools/review/review.ts'
import { verdictOf } from '../../../src/tools/review/words.ts'
import { review } from '../../support/smallBudgetEntries.ts'
import { wholeRunTest } from '../../support/wholeRuns.ts'

/** The only variant of a review with these failures. */
function reviewWith(failures, { nodes = 3, kafka = '3.9', config = {}, workload = {}, lengths, isQuick, ...rest }) {
  const system = parse({
    lab: 'failover',
    world: { nodes, workload: { partitions: 1, rate: 2, ...workload } },
    variants: [{ kafka, config }],
    review: { without: failureIds.filter((id) => !failures.includes(id)), lengths },
    ...rest,
  })
  return perform(reviewOf({ ...readReview(system), isQuick })).variants[0]
}
const valuesOf = ({ advice }) =>
  Object.fromEntries(advice.flatMap(({ settings }) => settings.map(({ id, to }) => [id, to])))
const decidersOf = ({ failures }) => failures.slice(1).map(({ decidedBy = [] }) => toPlainText(decidedBy))

test('a race that few runs have is named once, and the proposal reverses it', () => {
  const variant = reviewWith(['broker-drops-packets'], {
    kafka: '4.4',
    config: { 'min.insync.replicas': 2 },
    workload: { consumers: 1 },
  })
  const { failures, changes } = variant
  const text = reasonsOf(variant, [])
    .map((reason) => reason.text)
    .join(' ')
  expect(decidersOf(variant)).toEqual(['reconnect.backoff.ms 50 ms'])
  expect(text.match(/is already reconnecting/g)).toHaveLength(1)
  expect(text).toMatch(/^Only \d of \d\d+ runs fails?\. After reconnect.backoff.ms=50, the producer/)
  expect([valuesOf(changes), changes.unmet]).toEqual([{ 'reconnect.backoff.ms': 250 }, []])
  expect([failures[1], changes.failures[1]].map(verdictOf)).toEqual(['fails', 'holds'])
})

const REGISTRATION = 'initial.broker.registration.timeout.ms'

wholeRunTest.each([
  [
    'broker-drops-packets',
    { retries: 3 },
    'outage <= 25 s',
    'fails',
    { retries: 2 ** 31 - 1, 'request.timeout.ms': 20_000 },
  ],
  ['broker-crashes', { retries: 5 }, 'lost = 0', 'not tested', { retries: 2 ** 31 - 1 }],
  // With a setting of the brokers, the configuration check examines them, and adds its fix.
  [
    'brokers-restart',
    { [REGISTRATION]: 8000 },
    'lost = 0',
    'not tested',
    { [REGISTRATION]: 60_000, 'min.insync.replicas': 2 },
  ],
])('the proposal changes a setting with which %s cannot hold: %j', (failure, config, required, today, values) => {
  const requirements = ['failed = 0', required]
  const { failures, changes } = reviewWith([failure], { config, requirements, workload: { partitions: 3 } })
  expect(valuesOf(changes)).toEqual(values)
  expect([failures[1], changes.failures[1]].map(verdictOf)).toEqual([today, 'holds'])
  expect(changes.advice.map(({ note }) => note).join()).not.toContain('other changes')
})

test('a setting that the user keeps is not changed to get a verdict', () => {
  const { failures, changes } = reviewWith(['broker-crashes'], {
    config: { retries: 5 },
    keep: ['retries'],
    isQuick: true,
  })
  expect([verdictOf(failures[1]), changes.advice]).toEqual(['not tested', []])
})

test.each([
  ['broker-pauses', 5, /^the freeze of broker \d \(5 s\)$/],
  ['broker-pauses', 25, /^the freeze of broker \d \(25 s\)$/],
  ['broker-pauses', 40, /^request.timeout.ms 30 s$/],
  ['follower-stalls', 20, /^the .* \(20 s\)$/],
  ['broker-drops-packets', 20, /^the .* \(20 s\)$/],
])('only a timeout that expires is a cause: %s for %i s', (failureId, seconds, decider) => {
  const variant = reviewWith([failureId], {
    lengths: [`${failureId}=${seconds} s`],
    workload: { partitions: 3 },
    isQuick: true,
  })
  expect(decidersOf(variant)[0]).toMatch(decider)
})

test('with 2 zones, both zone failures are decided by the majority of the controllers', () => {
  const workload = { zones: 2, replicas: 4 }
  const variant = reviewWith(['zone-killed', 'zone-drops-packets'], { nodes: 4, workload, isQuick: true })
  expect(decidersOf(variant)).toEqual(['the controllers’ majority', 'the controllers’ majority'])
  // Each failure misses two requirements: records fail, and writes do not resume.
  expect(variant.changes.unmet.map(({ design }) => design.settings[0].id)).toEqual(Array(4).fill('zones'))
})

test.each(['java', 'librdkafka'])(
  'with one replica of the offsets topic, %s consumers do not resume, and the fix is 3',
  (client) => {
    const system = parse({
      lab: 'failover',
      world: { nodes: 3, workload: { partitions: 3, rate: '10/s', recordSize: 1000, consumers: 2 } },
      variants: [
        {
          kafka: '3.9',
          clients: { consumers: client },
          config: {
            'offsets.topic.replication.factor': 1,
            ...(client === 'java' && { 'enable.auto.commit': 'false', 'max.poll.records': 100 }),
          },
        },
      ],
      review: { without: failureIds.filter((id) => id !== 'coordinator-crashes') },
    })
    const { status, headline } = review(system, { quick: true })
    expect(status).toBe('fails')
    expect(headline).toMatch(
      /^(Reads do not resume|The consumers never catch up) if the coordinator crashes\. To fix that, set offsets\.topic\.replication\.factor=3/,
    )
  },
)
