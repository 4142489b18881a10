// The lane of the BeginQuorumEpoch timer and the Fetches above it, compared with the trace.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { storyOf } from '../../../src/analysis/results/story/story.ts'
import {
  eventsOfKind,
  fieldOf,
  hasKind,
  restFieldsOf,
  subjectAt,
  type Trace,
  timeOf,
  wordAt,
} from '../../../src/base/core/trace/trace.ts'
import { fromLink, parse } from '../../../src/entry/library/index.ts'
import { quorumWorldOf } from '../../../src/labs/quorum/results/variantWorlds.ts'
import { isSent } from '../../../src/labs/quorum/trace/queries.ts'
import { ROLE, SENT, TICK } from '../../../src/simulation/quorum/trace/events.ts'
import { flawsOfLanes } from '../../support/pictureFlaws.ts'
import { pictureIn, textsOfPicture } from '../../support/pictureLaws.ts'
import { sampledRuns } from '../../support/sample.ts'

const FETCH = 'controller.quorum.fetch.timeout.ms'
const UNTIL = 6000
const question = { measure: 'elections', timers: ['begin-epoch'] }

const anyFault = fc
  .record({
    kind: fc.constantFrom('pause', 'cut link', 'stop'),
    node: fc.nat({ max: 1 }),
    at: fc.nat({ max: 4000 }),
    length: fc.integer({ min: 1, max: 3000 }),
  })
  .map(({ length, ...fault }) => ({ ...fault, until: fault.at + length }))

const anyScenario = fc
  .record({
    kafka: fc.constantFrom('3.7', '3.8', '3.9.0', '3.9.1', '4.0', '4.1', '4.2', '4.2', '4.3', '4.4', '4.4'),
    timeout: fc.integer({ min: 60, max: 3000 }),
    nodes: fc.integer({ min: 2, max: 5 }),
    latency: fc.constantFrom(1, 10, 50, 100, 250, 400),
    start: fc.constantFrom('steady', 'elected'),
    faults: fc.array(anyFault, { maxLength: 2 }),
    seed: fc.nat({ max: 100 }),
  })
  .map(({ kafka, timeout, nodes, latency, start, faults, seed }) =>
    parse({
      lab: 'quorum',
      seed,
      until: UNTIL,
      world: { nodes, latency, faults, workload: { kind: 'quorum', start } },
      variants: [{ kafka, config: { [FETCH]: timeout } }],
    }),
  )

/** Returns each expiry at the node that was elected last, with the verdict that its requests call for. */
function expiriesOf(trace: Trace, start: string) {
  const expiries = []
  let [leader, isNew, sendTimes] = ['', false, []]
  for (const event of eventsOfKind(trace, ROLE, SENT, TICK)) {
    const [{ name }, at] = [subjectAt(trace, event), timeOf(trace, event)]
    if (hasKind(trace, event, ROLE) && wordAt(trace, event, 'to') === 'Leader')
      [leader, isNew] = [name, at > 0 || start === 'elected']
    if (name !== leader) continue
    if (isSent(trace, event, 'BeginQuorumEpoch')) sendTimes.push(at)
    if (!hasKind(trace, event, TICK)) continue
    const idle = restFieldsOf(trace, event).length > 0 ? 'Skipped' : 'Not needed'
    // A request that has waited for a connection leaves between two expiries, and does not belong to the later one.
    const verdict = sendTimes.includes(at) ? 'Sent again' : idle
    // A new leader announces itself at once, and only then starts the timer.
    if (!isNew) expiries.push({ event, at, verdict })
    ;[isNew, sendTimes] = [false, []]
  }
  return expiries
}

function lanesOf(scenario, view = {}) {
  const picture = pictureIn(scenario, { question: { ...question, moments: [] }, ...view })
  const [, fetches, timer] = picture.groups[0].lanes
  return { ...picture, fetches, periods: timer.timer.periods }
}

const verdictsOf = (periods) =>
  periods
    .filter(({ end }) => end === 'expired')
    .map(({ endEvent, endedAt, verdict }) => ({ event: endEvent, at: endedAt, verdict: verdict.texts.at(-1) }))

test('the drawn periods are the expiries of the trace, and their verdicts follow the rule of the release', () => {
  const law = fc.property(anyScenario, fc.nat({ max: UNTIL }), (scenario, playhead) => {
    const { run, groups, fetches, periods } = lanesOf(scenario)
    const [trace] = run.traces
    const { start, behavior, config } = quorumWorldOf(scenario, 0)
    const expiries = expiriesOf(trace, start)
    expect(verdictsOf(periods)).toEqual(expiries)
    expect(periods.filter(({ armedAt }, n) => armedAt < periods[n - 1]?.endedAt)).toEqual([])
    expect(flawsOfLanes(groups, { from: 0, to: UNTIL })).toEqual([])

    const soFar = lanesOf(scenario, { shownUntil: [playhead] })
    expect(verdictsOf(soFar.periods)).toEqual(expiries.filter(({ at }) => at <= playhead))
    expect(soFar.fetches.gaps.filter(({ to }) => to > playhead)).toEqual([])

    const dots = [...fetches.tracks[0].event]
    if (behavior.beginQuorumEpoch !== 'stale voters') {
      expect(dots).toEqual([])
      expect(expiries.filter(({ verdict }) => verdict === 'Not needed')).toEqual([])
      return
    }
    const half = Math.trunc(config.fetchTimeout / 2)
    for (const { event, at, verdict } of expiries) {
      const last = dots.findLast((dot) => dot < event && subjectAt(trace, dot) === subjectAt(trace, event))
      const isRecent = last !== undefined && at - timeOf(trace, last) < half
      if (verdict === 'Not needed') expect(isRecent, `a Fetch before ${at} ms`).toBe(true)
      if (isRecent) expect(restFieldsOf(trace, event)).not.toContain(fieldOf(trace, last, 'from'))
    }
  })
  fc.assert(law, { numRuns: sampledRuns(150) })
})

test('the example of repeats has each verdict, the gaps that cause them, and its story', () => {
  const scenario = fromLink('#c1.half-fetch.3')
  const claim = { measure: 'repeats', timers: ['begin-epoch', 'fetch'], moments: [] }
  const texts = textsOfPicture(scenario, { question: claim, range: { from: 0, to: 4000 } })
  expect(texts.filter((text) => text.startsWith('Sent'))).toEqual(['Sent again', 'Sent again to controller 3'])
  expect(texts).toEqual(expect.arrayContaining(['No Fetch for 900 ms', 'No Fetch for 700 ms', 'Usually 700 ms apart']))
  const zoomed = textsOfPicture(scenario, { question: claim, range: { from: 0, to: 3000 } })
  expect(zoomed).toContainEqual(expect.stringMatching(/900 ms, (with|only) UpdateRaftVoter/))
  expect(storyOf(pictureIn(scenario).run, 0, 'repeats').steps.map(({ at, text }) => [at, text])).toEqual([
    [0, 'Controller 1 is the new leader, and announces that with BeginQuorumEpoch.'],
    [
      1500,
      expect.stringMatching(
        /^Controller 1 has had no Fetch from controllers 2 and 3 for 500.ms, so it announces.* this does not change anything/,
      ),
    ],
  ])
})

test('the example of KIP-1236 labels only the repeats, and has the arriving Fetches only among all timers', () => {
  const scenario = fromLink('#c1.short-fetch.4')
  const namesIn = (view) => pictureIn(scenario, view).groups[0].lanes.map(({ name }) => name)
  const names = ['Elections', 'Fetch timeout', 'BeginQuorumEpoch', 'Leader']
  expect(namesIn({})).toEqual(names)
  expect(namesIn({ allTimers: true }).slice(0, 5)).toEqual([...names, 'Arriving Fetches'])

  const texts = textsOfPicture(scenario, { range: { from: 0, to: 1800 } })
  expect(texts.filter((text) => /^(Sent|Skipped|Not needed)/.test(text))).toEqual(['Sent again', 'Sent again'])
  expect(texts).toContain('3 unnecessary elections. This is the first.')
})

test('dense periods share a label that counts them', () => {
  const variants = [{ kafka: '4.1' }]
  const scenario = parse({ lab: 'quorum', until: 60_500, world: { nodes: 3, latency: 10 }, variants })
  expect(textsOfPicture(scenario, { question, range: { from: 0, to: 60_500 } })).toContain('Sent again 60 times')
})

test('the example of KIP-1236 opens on the Timeline, and an old link keeps Messages', () => {
  expect(['#c1.short-fetch.1', '#c1.records.1'].map((link) => fromLink(link).view?.tab)).toEqual([
    'messages',
    undefined,
  ])
})
