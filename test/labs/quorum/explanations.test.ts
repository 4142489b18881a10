// The written explanations of a quorum, and the story of an election.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { writtenExplanationOf } from '../../../src/analysis/results/explanations/written.ts'
import { storyOf } from '../../../src/analysis/results/story/story.ts'
import { fromFile } from '../../../src/base/scenario/file.ts'
import { decode } from '../../../src/base/scenario/link/link.ts'
import { withWorld } from '../../../src/base/scenario/scenario.ts'
import { causesOf } from '../../../src/labs/quorum/explanations/episodes.ts'
import { quorumMeasures } from '../../../src/labs/quorum/measures.ts'
import { quorumWorldOf } from '../../../src/labs/quorum/results/variantWorlds.ts'
import { ELECTION, FETCH, REQUEST } from '../../../src/simulation/quorum/input/settingKeys.ts'
import { anyQuorumScenario } from '../../support/quorum/anyScenario.ts'
import { IDLE_LOG } from '../../support/quorum/idleLog.ts'
import { editedPreset, latestScenario, runOf, withLanes } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const fault = (kind, node, at, until?) => ({ kind, node, at, until, on: true })

/** Returns three voters, 10 ms apart, with these faults. */
const withFaults = (faults, kafka = '4.4', until = 12_000) => ({
  ...withWorld(latestScenario('leader-cut-off'), { faults }),
  variants: [{ name: kafka, kafka, config: {} }],
  until,
})

// biome-ignore format: a case is one line.
test.each([
  ['observer', {}, 2, 'observer', 'waits for the whole request timeout'],
  ['spinning-follower', {}, 1, 'busyLoop', 'checks again and again'],
  ['spinning-follower', {}, 2, 'busyLoop', 'sleeps'],
  ['half-the-fetch-timeout', {}, 0, 'repeats', 'announces itself again if a controller'],
  ['half-the-fetch-timeout', {}, 1, 'repeats', 'does not announce itself again'],
  ['leader-pause', {}, 0, 'elections', 'Controller 1 is back before the fetch timeout'],
  ['leader-pause', {}, 1, 'elections', 'already waiting when the freeze began'],
  ['leader-pause', { [FETCH]: 3000 }, 1, 'elections', 'Controller 1 is back at 1990 ms. A majority fetches from it again'],
  ['thousand-at-200', { [FETCH]: 5000 }, 0, 'elections', 'before the fetch timeout of 5 s would expire'],
  ['one-lost-answer', {}, 0, 'elections', 'its retry succeeds 889 ms before'],
  ['one-lost-answer', { [REQUEST]: 1400, ...IDLE_LOG }, 0, 'elections', 'expires before a retry on a new connection succeeds'],
  ['two-request-timeouts', {}, 0, 'elections', 'can block its connection for two request timeouts'],
  ['one-lost-answer', {}, 2, 'elections', 'its retry succeeds 889 ms before'],
  ['one-lost-answer', { [REQUEST]: 400, ...IDLE_LOG }, 1, 'elections', 'can give up before such a late response'],
  ['begin-quorum-epoch', {}, 0, 'elections', 'already knows the leader'],
  ['begin-quorum-epoch-lost-first', {}, 1, 'elections', 'does not learn of a leader'],
  ['begin-quorum-epoch-lost-first', {}, 2, 'elections', 'with a Fetch of its own'],
  ['churn-with-pre-vote', {}, 2, 'elections', 'agree to each other’s requests for an election'],
  ['leader-cut-off', { latency: 150, [ELECTION]: 100 }, 0, 'leaderless', 'the votes always arrive too late'],
])('%s with %o, in variant %i and for %s, says: %s', (id, values, variant, measure, text) =>
  expect(writtenExplanationOf(runOf(editedPreset(id, values)), variant, measure)?.text).toContain(text),
)

// biome-ignore format: a case is one line.
test.each([
  ['a leader cannot keep its role after a restart', withFaults([fault('stop', 0, 700, 1000)])],
  ['TCP doubles its pause after each retransmission', withFaults([fault('cut link', 0, 0, 1900)])],
  ['its successor does not win at once', withFaults([fault('cut link', 0, 3000), fault('shut down', 0, 3000)])],
  ['The run ends before that.', withFaults([fault('stop', 0, 1000)], '4.4', 1500)],
  ['only one is running', withFaults([fault('pause', 1, 0), fault('pause', 2, 0)], '4.4', 1500)],
  ['Until then, the quorum cannot commit records.', withFaults([fault('pause', 1, 0, 900), fault('pause', 2, 0, 900)])],
  ['TCP does not retransmit the lost message within the fetch timeout', withFaults([fault('cut link', 1, 1500, 3400)]), 'elections'],
  ['Controller 2 still waits for a Fetch response', withFaults([{ ...fault('lose message', 0, 1000), peer: 1, message: 'Fetch answer' }], '4.4', 2300)],
  ['has not yet heard of these elections', withFaults([fault('cut link', 1, 700)], '3.9.1'), 'elections'],
])('a scenario reaches: %s', (text, scenario, measure = 'leaderless') =>
  expect(writtenExplanationOf(runOf(scenario), 0, measure)?.text).toContain(text),
)

test('the story of the elections runs from the kill over the split vote to the new leader', () => {
  const run = withLanes(runOf(withFaults([fault('stop', 0, 0)])))
  expect(storyOf(run, 0, 'elections').steps.map(({ text }) => text)).toEqual([
    'Controller 1 is killed.',
    'Controller 2’s fetch timeout of 2 s expires, so it asks the others to agree to an election.',
    'Controllers 2 and 3 each vote for themselves, so the vote is split.',
    'Controller 2’s election timeout of 1376 ms expires, so it asks the others to agree to an election.',
    'Controller 2 wins the second election, and becomes the leader.',
  ])
})

test('any scenario has complete sentences for each measure', () => {
  const check = (scenario) => {
    const run = withLanes(runOf(scenario, 3000))
    const explanations = Object.keys(quorumMeasures).map((measure) => writtenExplanationOf(run, 0, measure))
    const steps = ['elections', 'leaderless'].flatMap((measure) => storyOf(run, 0, measure).steps)
    for (const { text } of [...explanations.filter(Boolean), ...steps]) {
      expect(text).toMatch(/\.$/)
      expect(text).not.toMatch(/undefined|NaN|Infinity|node -/)
    }
  }
  fc.assert(fc.property(anyQuorumScenario, check), { numRuns: sampledRuns(150) })
})

test('a leader that is back is not said to be in time if an election follows', () => {
  const world = { latency: 1, faults: [fault('pause', 0, 5020, 8020)] }
  const variants = [{ kafka: '3.9.1', config: { [FETCH]: 4500, ...IDLE_LOG } }]
  const { scenario } = fromFile(JSON.stringify({ lab: 'quorum', until: 19_000, world, variants }))
  expect(writtenExplanationOf(runOf(scenario), 0, 'elections')?.text).toContain('still expires')
})

test.each(['elections', 'leaderless'])('a kill is named for %s, even if a short timeout causes more', (measure) => {
  const { scenario } = decode(
    '#c1.e.records.1&until=25000&faults=1&f1=stop,1,300&preset=records&range=0,4392&question=elections,fetch,begin-epoch&was=records.1.8bea4e21',
  )
  const run = runOf(scenario)
  for (const variant of [0, 1])
    expect(writtenExplanationOf(run, variant, measure)?.text).toMatch(/[Cc]ontroller 1\)? (is|was) killed/)
})

test('no explanation describes only a healthy run after the leader’s kill or freeze has caused an election', () => {
  const anyLeaderFault = fc.record({
    kind: fc.constantFrom('stop', 'pause'),
    at: fc.integer({ min: 1, max: 3000 }),
    lasts: fc.option(fc.integer({ min: 100, max: 6000 }), { nil: undefined }),
    nodes: fc.constantFrom(3, 5),
    latency: fc.constantFrom(1, 10, 80, 300),
    kafka: fc.constantFrom('3.7', '3.9.1', '4.2', '4.4'),
    config: fc.record({
      [FETCH]: fc.constantFrom(300, 400, 600, 1000, 2000),
      [ELECTION]: fc.constantFrom(100, 1000),
      [REQUEST]: fc.constantFrom(400, 2000),
    }),
    seed: fc.nat({ max: 1000 }),
  })
  const check = ({ kind, at, lasts, nodes, latency, kafka, config, seed }) => {
    const world = { nodes, latency, faults: [fault(kind, 0, at, lasts && at + lasts)] }
    const file = { lab: 'quorum', until: 15_000, seed, world, variants: [{ kafka, config }] }
    const run = runOf(fromFile(JSON.stringify(file)).scenario)
    const { elections } = causesOf(run.traces[0], quorumWorldOf(run.scenario, 0))
    if (!elections.some(({ loss }) => loss?.how === 'stopped' || loss?.how === 'paused')) return
    for (const measure of ['elections', 'leaderless']) {
      const text = writtenExplanationOf(run, 0, measure)?.text
      if (text) expect(text, measure).toMatch(/killed|frozen|freeze|[Cc]ontroller 1 is back|the fault of the leader/)
    }
  }
  fc.assert(fc.property(anyLeaderFault, check), { numRuns: sampledRuns(2000) })
})
