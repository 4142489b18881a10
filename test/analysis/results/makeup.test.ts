// The shares of what a result is made of, and screens on which the explanation was once about the wrong part of the run.

import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { explanationLinesOf } from '../../../src/analysis/results/explanations/lines.ts'
import { findMakeup } from '../../../src/analysis/results/explanations/makeup.ts'
import { comparedOf } from '../../../src/analysis/results/mainMeasure.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import { whyOf } from '../../../src/analysis/results/story/why.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { sourcePresetOf } from '../../../src/base/scenario/findPreset.ts'
import { fromLink, parse } from '../../../src/entry/library/index.ts'
import { command } from '../../support/command.ts'
import { withIdleLog } from '../../support/quorum/idleLog.ts'
import { editedPreset, runOf, withLanes } from '../../support/run.ts'

const ranges = fc.array(
  fc.record({ mechanism: fc.constantFrom('a', 'b', 'c'), from: fc.nat(50), length: fc.integer({ min: 1, max: 30 }) }),
  { minLength: 1 },
)

test('the portions of a wait count each millisecond once, and the first is the largest', () =>
  fc.assert(
    fc.property(ranges, (given) => {
      const episodes = given.map(({ mechanism, from, length }) => ({ mechanism, from, to: from + length, event: 0 }))
      const countMs = (some) =>
        new Set(some.flatMap(({ from, to }) => Array.from({ length: to - from }, (_, n) => from + n))).size
      const makeup = findMakeup(episodes)
      expect(makeup.reduce((sum, { amount }) => sum + amount, 0)).toBe(countMs(episodes))
      for (const portion of makeup) expect(countMs(portion.episodes)).toBeLessThanOrEqual(makeup[0].amount)
    }),
  ))

function screenOf(scenario) {
  // The page keeps the measure of the example that a link was edited from.
  const preset = sourcePresetOf(scenario)
  const measure = scenario.view?.question?.split(',')[0] ?? (preset && (preset.measure ?? 'lost'))
  const run = withLanes({ ...runOf(scenario), question: measure && { measure, timers: [] } })
  const compared = comparedOf(run)
  const why = whyOf(run, compared, compared[0])
  return {
    lines: explanationLinesOf(run, compared)
      .map(({ text }) => text)
      .join('\n'),
    why: [...why.beginning, ...why.stories.flatMap(({ steps }) => steps)]
      .map(({ at, text }) => `${at} ${text}`)
      .join('\n'),
    notes: notesOf(run, compared)
      .map(({ text }) => toPlainText(text))
      .join('\n'),
  }
}

test.each([
  [
    'most elections follow a lost response',
    '#c1.e.enough.2&until=11000&faults=2&f1=lose-message,2,0&f2=shut-down,1,1100&v1.kafka=3.8&preset=enough&range=0,2268&question=elections,fetch,request&was=enough.2&f1.peer=.3a95801c',
    'lines',
    /^A message is lost\..*\n.*also holds 1 election because .* lost message/,
  ],
  [
    'a crash comes before the acknowledgment',
    '#c1.e.k1555-fix.1&schedule=s+B.s+C.p.c+C.c+A.d+A&v2.kafka=2.6&v2.name=Kafka+2.6,+min+ISR+2&preset=k1555-fix&was=k1555-fix.1.f98c1071',
    'lines',
    /The leader crashes before that/,
  ],
  [
    'the group never gets a coordinator',
    '#c1.e.endless.1&faults=3&f3=move-coordinator,1,400000&v1.name=max.poll.records%3D1000&v1.max.poll.records=1000&v3.max.poll.records=1000&preset=endless&range=0,1800000&question=rebalances,poll&was=endless.1.8827b61b',
    'lines',
    /^Only the coordinator removes members and starts rebalances, and the group has none/,
  ],
  [
    'no other consumer could take over',
    '#c1.e.reads.1&faults=2&f1=pause,2,5000&f2=pause-consumer,1,5000&f2.consumer=1&v1.request.timeout.ms=45000&v2.request.timeout.ms=45000&preset=reads&range=0,42000&question=readGap,broker-session,request,consumer-request&was=reads.1.07354615',
    'lines',
    /^None of the consumers is working/,
  ],
  [
    'min.insync.replicas exceeds the replicas',
    '#c1.e.last-one.2&schedule=p.f+B.f+C.p.f+B.s+C.s+B.c+A:k0.d+A.r+A&v2.name=Kafka+2.1,+min+ISR+4&v2.min.insync.replicas=4&v3.min.insync.replicas=4&v4.min.insync.replicas=4&preset=last-one&compared=3,4&was=last-one.2.e69f9d87',
    'lines',
    /limits min.insync.replicas=4 to the 3 replicas/,
  ],
  [
    'a link slows down when the timer expires',
    '#c1.e.short-fetch.2&faults=1&f1=slow-link,1,1000-1480&preset=short-fetch&range=0,2808&was=short-fetch.2.19746a3e',
    'lines',
    /^(?!.*adds 400 ms).*expires on any network/,
  ],
  [
    'a fault lies within an equal one',
    '#c1.e.follower.1&faults=3&f3=cut-replication,2,35000-50000&v1.replica.lag.time.max.ms=120000&v1.broker.session.timeout.ms=3000&v2.replica.lag.time.max.ms=120000&v2.broker.session.timeout.ms=3000&preset=follower&range=0,60000&was=follower.1.830228aa',
    'why',
    /^(?!.*50000 Broker 2 can).*55000 Broker 2 can fetch again/s,
  ],
  [
    'a fault of all brokers has no effect',
    '#c1.e.limits.3&faults=2&f2=close-idle,1,0&v2.name=10+s+timeout,+4+SYN+retries&v2.kernel=3.7-4-0&preset=limits&compared=1,2&range=0,12947&was=limits.3.78b40a31',
    'notes',
    /because the application is never idle/,
  ],
  [
    'a fault does not affect any call',
    '#c1.e.unanswered.1&faults=2&f1=black-hole,1,1000-1001000&f2=close-idle,1,500-700500&preset=unanswered&range=0,1200000&question=slowest,request,tcp-retries&was=unanswered.1.e82b948c',
    'why',
    /^(?!.*(idle|fault ends))/s,
  ],
  [
    'a topic is missing for a moment',
    '#c1.e.unanswered.1&f1=no-topic,1,0-6&v1.kafka=2.3&preset=unanswered&selected=1,4&range=0,223&question=slowest,request,tcp-retries&was=unanswered.1.4be116b9',
    'lines',
    /^The topic does not exist at first/,
  ],
  [
    'the coordinator moves for longer than a session',
    '#c1.e.restart.2&f1=move-coordinator,1,30000-97000&preset=restart&range=0,135000&question=rebalances,session&was=restart.2.47630194',
    'lines',
    /starts every session timeout from the beginning/,
  ],
  [
    'an offline broker is also killed',
    '#c1.e.killed.1&until=45000&faults=3&f2=black-hole,1,5000,off&f3=kill,1,20000-43000&preset=killed&selected=1,1258&range=2714,45000&question=outage,broker-session&was=killed.1&v2.name=.09cbeb9b',
    'lines',
    /An offline broker cannot reset a connection/,
  ],
  [
    'three rolling restarts run at once',
    '#c1.e.restart.2&faults=3&f2=rolling-restart,1,10000&f3=rolling-restart,1,10000&preset=restart&range=0,135000&question=rebalances,session&was=restart.2.4c348637',
    'why',
    /^(?!.*faults end).*Consumer 1 starts again/s,
  ],
])('the screen is right if %s', (_, link, part, expected) =>
  expect(screenOf(withIdleLog(fromLink(link)))[part]).toMatch(expected),
)

test('names a setup timeout that cuts off a healthy broker', () =>
  expect(screenOf(editedPreset('offline-servers', { latency: 6000 })).lines).toMatch(/Broker 3 is healthy.*needs 12 s/))

test('does not blame the network for a fetch timeout that expires without it', () =>
  expect(screenOf(editedPreset('short-fetch-timeout', { latency: 0 })).lines).toMatch(
    /only makes each election shorter/,
  ))

test('blames the missing controller, and not the sessions that expire because of it', () => {
  const scenario = parse(readFileSync(new URL('../causes/cases/no-controller-then-kill.json', import.meta.url)))
  expect(screenOf(scenario).lines).toMatch(/^The only controller is down/)
})

test('the command gives a cause once', async () => {
  const { stdout } = await command('run killed-or-frozen')
  expect(stdout.match(/A crash resets the connections/g)).toHaveLength(1)
  expect(stdout).toContain('Cause (setting): broker.session.timeout.ms')
})
