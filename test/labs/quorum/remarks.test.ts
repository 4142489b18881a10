// The remarks on the timeouts and faults of a quorum scenario before it runs.

import { describe, expect, test } from 'vitest'
import { controllerReleases } from '../../../src/base/kafka/releases.ts'
import * as edit from '../../../src/base/scenario/edit/edit.ts'
import { removeVariant } from '../../../src/base/scenario/edit/removeVariant.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { fetchTimeouts } from '../../../src/labs/quorum/results/elections.ts'
import {
  leastTimeoutsFor,
  proposedBoundMarks,
  type SuggestedTimeouts,
  timeoutAdviceFor,
} from '../../../src/labs/quorum/scenario/advice.ts'
import { setLinkLatency, setQuorum, setVoters } from '../../../src/labs/quorum/scenario/edit.ts'
import { quorumFaultRemarks } from '../../../src/labs/quorum/scenario/faultRemarks.ts'
import { idlePreset } from '../../support/quorum/idleLog.ts'
import { run, runInputOf } from '../../support/run.ts'
import { withTimeouts } from './timeouts.ts'

// biome-ignore lint/suspicious/noExplicitAny: the input of parse is anything, and tests bend it in any way.
type Any = any

const FETCH = 'controller.quorum.fetch.timeout.ms'
const REQUEST = 'controller.quorum.request.timeout.ms'
const ELECTION = 'controller.quorum.election.timeout.ms'

const start = idlePreset('one-lost-answer')

const lossOf = (more: Any) => ({ at: 0, kind: 'lose message', node: 0, peer: 1, on: true, ...more })

describe('timeout advice', () => {
  const advice = (scenario: Scenario, variant: number, rule: string) =>
    timeoutAdviceFor(scenario, variant).filter((each) => each.rule === rule)

  // biome-ignore format: a case is one line.
  test.each<[string, number, number, number, boolean, string]>([
    ['G10: 249 ms leave 2', 3, 1000, 249, true, '998 ms: the leader waits 500 ms, and the round trip takes 498 ms. The fetch timeout of 1000 ms leaves a margin of 2 ms'],
    ['G10: 250 ms leave nothing', 3, 1000, 250, false, 'the round trip takes 500 ms. The fetch timeout of 1000 ms can expire first'],
    ['G09: 600 ms at 10 ms', 3, 600, 10, true, 'leaves a margin of 80 ms'],
  ])('%s', (_, variant, fetch, latency, holds, says) => {
    const [found] = advice(edit.setWorld(edit.setSetting(start, variant, FETCH, fetch), { latency }), variant, 'idleFetch')
    expect(found?.holds).toBe(holds)
    expect(found?.description).toContain(says)
  })

  test('followers that are as far away are named together', () => {
    const apart = advice(setLinkLatency(start, 2, 0, 300), 0, 'idleFetch')
    expect(apart.map(({ about }) => about)).toEqual([
      'A Fetch from controller 2 completes in time',
      'A Fetch from controller 3 completes in time',
    ])
    expect(advice(start, 0, 'idleFetch').map(({ about }) => about)).toEqual([
      'A Fetch from controllers 2 and 3 completes in time',
    ])
  })

  // biome-ignore format: a case is one line.
  test.each<[string, string, number, boolean, RegExp]>([
    ['Q = F is too late in 3.9.0', '3.9.0', 2000, false, /4630 ms in all, which is too long/],
    ['half the fetch timeout is, too', '3.9.0', 1000, false, /two request timeouts of 1000 ms .* up to 630 ms/],
    ['685 ms is just too late', '3.9.0', 685, false, /2000 ms in all, which is too long/],
    ['684 ms is in time', '3.9.0', 684, true, /1998 ms in all, within/],
    ['that helps in 3.7, too', '3.7', 684, true, /1998 ms in all, within/],
    ['from 3.9.1 on a detour may take a round trip', '3.9.1', 675, false, /up to 650 ms/],
    ['with the detour, 674 ms is in time', '3.9.1', 674, true, /1998 ms in all, within/],
    ['the retry must not time out itself', '3.9.1', 610, false, /takes 610 ms with its new connection/],
  ])('%s', (_, kafka, request, holds, says) => {
    const scenario = edit.setSetting(edit.setKafkaRelease(start, 0, kafka), 0, REQUEST, request)
    const [found] = advice(scenario, 0, 'lostMessage')
    expect(found?.holds).toBe(holds)
    expect(found?.description).toMatch(says)
  })

  test('reports a request timeout that is shorter than an idle Fetch', () => {
    const [found] = advice(edit.setSetting(start, 2, REQUEST, 520), 2, 'request')
    expect(found).toMatchObject({ holds: false, key: REQUEST })
    expect(advice(edit.setSetting(start, 2, REQUEST, 521), 2, 'request')[0]?.holds).toBe(true)
  })

  test('the check of 1 lost message does not apply if every Fetch times out', () => {
    const far = edit.setWorld(edit.setSetting(start, 1, REQUEST, 600), { latency: 200 })
    const [found] = advice(far, 1, 'lostMessage')
    expect(found).toMatchObject({ holds: false, moot: true })
    expect(found?.description).toBe(
      'The request timeout of 600 ms is too short, because a Fetch can take 900 ms. The follower gives up on such a Fetch, even if it is not lost.',
    )
    expect(
      proposedBoundMarks(setQuorum(far, { proposedBound: true }), 1).filter(({ text: description }) =>
        description.includes('even if it is not lost'),
      ),
    ).toEqual([])
  })

  test.each(
    controllerReleases
      .map(({ id }) => id)
      .filter((kafka) => leastTimeoutsFor(edit.setKafkaRelease(start, 1, kafka), 1)),
  )('the suggested timeouts tolerate 1 lost message: %s', (kafka) => {
    for (const latency of [0, 10, 100, 200, 350])
      for (const message of ['Fetch', 'Fetch answer'] as const) {
        const from = message === 'Fetch' ? 1 : 0
        const faults: Fault[] = [{ at: 0, kind: 'lose message', node: from, peer: 1 - from, message, on: true }]
        const scenario = edit.setKafkaRelease(edit.setWorld(start, { latency, faults }), 1, kafka)
        const pair = leastTimeoutsFor(scenario, 1)
        const held = edit.setSetting(
          edit.setSetting(scenario, 1, FETCH, pair?.fetchTimeout ?? 0),
          1,
          REQUEST,
          pair?.requestTimeout ?? 0,
        )
        expect(
          timeoutAdviceFor(held, 1).filter(({ rule }) => ['idleFetch', 'lostMessage', 'request'].includes(rule)),
        ).toSatisfy((all: { holds: boolean }[]) => all.every(({ holds }) => holds))
        for (const seed of [1, 2, 3, 4])
          expect(fetchTimeouts(run({ ...runInputOf(held, 1), seed }).trace), `${latency} ${message} ${seed}`).toEqual(
            [],
          )
      }
  })

  test('with 2 voters, the suggested timeouts allow for a retry that the follower sends to itself', () => {
    const scenario = edit.setWorld(setVoters(start, 2), { latency: 100 })
    const least = leastTimeoutsFor(scenario, 3) as SuggestedTimeouts
    expect(least).toEqual({ requestTimeout: 1200, fetchTimeout: 3800 })
    const input = runInputOf(withTimeouts(scenario, 3, least), 3)
    for (let seed = 1; seed <= 8; seed++) expect(fetchTimeouts(run({ ...input, seed }).trace)).toEqual([])
  })

  test('the BeginQuorumEpoch check applies since 4.2', () => {
    expect(advice(start, 2, 'beginEpoch')).toEqual([])
    expect(advice(start, 3, 'beginEpoch')[0]).toMatchObject({ holds: true })
    const tight = advice(edit.setSetting(start, 3, FETCH, 1040), 3, 'beginEpoch')[0]
    expect(tight?.holds).toBe(false)
    expect(tight?.description).toContain('Half the fetch timeout is 520 ms. The leader may announce itself again')
  })

  test('an election takes 1 round trip, or 2 with pre-vote, plus the connection and the announcement', () => {
    const far = edit.setWorld(start, { latency: 130 })
    expect(advice(far, 1, 'election')[0]).toMatchObject({ holds: true })
    expect(advice(far, 3, 'election')[0]).toMatchObject({ holds: false, key: ELECTION })
  })

  test('a single voter gets no advice', () => expect(timeoutAdviceFor(setVoters(start, 1), 0)).toEqual([]))

  test('the proposed bound marks what it rejects and accepts', () => {
    const shown = setQuorum(start, { proposedBound: true })
    const marks = (scenario: Scenario) =>
      proposedBoundMarks(scenario, 1).map(({ key, label }) => [key, label.replace('KIP-1236 ', '')])
    expect(proposedBoundMarks(start, 1)).toEqual([])
    expect(marks(edit.setSetting(shown, 1, FETCH, 999))).toEqual([
      [FETCH, 'rejects'],
      [REQUEST, 'accepts'],
    ])
    expect(marks(shown)).toEqual([[REQUEST, 'accepts']])
    expect(marks(edit.setSetting(shown, 1, REQUEST, 650))).toEqual([])
    expect(marks(edit.setWorld(edit.setSetting(shown, 1, FETCH, 1000), { latency: 250 }))).toEqual([
      [FETCH, 'accepts'],
      [REQUEST, 'accepts'],
      [ELECTION, 'accepts'],
    ])
  })

  // biome-ignore format: a case is one line.
  test.each<[string, Fault, RegExp]>([
    ['a message that nobody sends there', lossOf({ message: 'UpdateRaftVoter' }), /Use Kafka 4.1 or later/],
    ['a fault beyond the run', { at: 6000, kind: 'stop', node: 0, on: true }, /no effect.*the end of the run at 5 s/],
    ['a link to a node that is not there', { at: 0, kind: 'cut link', node: 0, peer: 7, on: true }, /controller 8 does not exist/],
  ])('%s has no effect', (_, fault, says) => {
    const scenario = removeVariant(edit.setWorld(start, { faults: [fault] }), 3)
    expect(quorumFaultRemarks(scenario).map((remark) => remark.text)).toEqual([expect.stringMatching(says)])
  })
})

test('a resignation during a pause gets a remark, and a later one does not', () => {
  const faults = [
    { kind: 'pause', node: 0, at: 1000, until: 1200 },
    ...[1100, 1201].map((at) => ({ kind: 'resign', node: 0, at })),
  ]
  expect(quorumFaultRemarks(parse({ lab: 'quorum', world: { faults } }))).toMatchObject([
    { fault: 1, text: expect.stringContaining('frozen') },
  ])
})
