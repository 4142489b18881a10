import { describe, expect, test } from 'vitest'
import { capitalize } from '../../../src/base/core/text/grammar.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { cardLaws, clusterIn } from '../../support/cardLaws.ts'
import { withIdleLog } from '../../support/quorum/idleLog.ts'
import { runOf } from '../../support/run.ts'

const quorumOf = (world, releases = ['4.4']) =>
  parse(
    JSON.stringify({
      lab: 'quorum',
      until: 12_000,
      world: { latency: 100, ...world },
      variants: releases.map((kafka) => ({ kafka })),
    }),
  )
const withObservers = (count) => Array.from({ length: 3 + count }, (_, n) => ({ name: `n${n + 1}`, observer: n >= 3 }))

cardLaws('3 voters', quorumOf({}, ['3.7', '3.9', '4.0', '4.4']), { until: 20_000, cases: 24 })
cardLaws('9 voters', quorumOf({ nodes: 9 }), { until: 12_000, cases: 3 })
cardLaws('1 voter', quorumOf({ nodes: 1 }), { until: 12_000, cases: 3, kinds: ['stop', 'pause', 'resign'] })
cardLaws('a quorum with observers', quorumOf({ nodes: withObservers(2) }, ['3.9', '4.4']), { until: 20_000 })

/** The longest form of each text of a card, and the ids of its timers. */
function wordsOn({ nodes }, name, at) {
  const { fault, status, sections } = nodes.find((node) => node.name === name).cardAt(at)
  return [
    fault ?? status,
    ...sections[0].rows.flatMap(({ text, outdated, running }) => [text, outdated, running?.id]),
  ].flatMap((words) => [words].flat()[0] || [])
}

describe('a leader that is killed', () => {
  const scenario = withIdleLog(quorumOf({ faults: [{ kind: 'stop', node: 0, at: 1000 }] }))
  const cluster = clusterIn(scenario)
  const [activity] = cluster.activities

  test('has its 2 timers from the start, and none afterwards', () => {
    expect(wordsOn(cluster, 'controller 1', 0)).toEqual([
      'Leader',
      'Leads epoch 1',
      'Needs Fetches from 1 follower',
      'check-quorum',
      'begin-epoch',
    ])
    expect(wordsOn(cluster, 'controller 1', 1000)).toEqual(['killed', 'Was the leader of epoch 1'])
  })

  test('is an outdated belief of its followers, which wait for their fetch timeout', () => {
    expect(wordsOn(cluster, 'controller 2', 999)).not.toContain('outdated')
    expect(wordsOn(cluster, 'controller 2', 2000)).toEqual([
      'Follower',
      'Epoch 1, leader controller 1',
      'outdated',
      'Fetches from controller 1',
      'fetch',
    ])
    expect(cluster.links.map((link) => link.stateAt(2000).state)).toEqual(['no response', 'no response', 'working'])
    expect(activity.stateAt(2000).wait).toMatchObject({
      since: 1000,
      reason: 'Controllers 2 and 3 wait for a Fetch response from controller 1.',
      timer: { id: 'fetch', deadline: 2700 },
    })
  })

  test('keeps a line only to the new leader, which still sends to it', () =>
    expect(cluster.links.map((link) => link.stateAt(10_000)?.state)).toEqual(['no response', undefined, 'working']))

  test('is replaced after pre-votes and votes', () => {
    const grant = cluster.messages.find(({ label }) => label?.[0] === 'Vote granted')
    expect(wordsOn(cluster, 'controller 2', 2700)).toContain('Has 1 pre-vote, needs 2')
    expect(wordsOn(cluster, grant.to, grant.sentAt)).toContain('Has 1 vote, needs 2')
    expect(wordsOn(cluster, grant.from, grant.sentAt)).toContain(`Voted for ${grant.to}`)
    expect(activity.stateAt(grant.endsAt - 1).wait).toMatchObject({
      since: 1000,
      reason: `${capitalize(grant.to)} waits for votes.`,
    })
    expect(activity.stateAt(grant.endsAt).wait).toBeUndefined()
    expect(grant.endsAt - 1000).toBe(runOf(scenario).readings[0].leaderless.value)
  })
})

test('no timer ends a wait for a majority', () => {
  const { activities } = clusterIn(quorumOf({ faults: [1, 2].map((node) => ({ kind: 'stop', node, at: 1000 })) }))
  expect(activities[0].stateAt(8000).wait).toEqual({
    since: 1000,
    reason: 'For an election, 2 of the 3 controllers must be able to reach each other.',
  })
})

test('9 healthy voters have lines only to their leader', () =>
  expect(clusterIn(quorumOf({ nodes: 9 })).links.filter((link) => link.stateAt(500))).toHaveLength(8))

test('of many observers, the one with a fault keeps its card', () => {
  const cluster = clusterIn(quorumOf({ nodes: withObservers(8), faults: [{ kind: 'pause', node: 10, at: 1000 }] }))
  expect(wordsOn(cluster, 'observer 11', 2000)).toContain('Observer, frozen')
  expect(wordsOn(cluster, '5 more observers', 2000)).toContain('5 of 5 follow controller 1')
})
