import { expect, test } from 'vitest'
import { tones } from '../../../src/base/core/lanes/lane.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { quorumWorldOf } from '../../../src/labs/quorum/results/variantWorlds.ts'
import { listLeaderlessGaps } from '../../../src/labs/quorum/results/workingLeader.ts'
import { IDLE_LOG } from '../../support/quorum/idleLog.ts'
import { expectTimerLaws, timerCases } from '../../support/timerLaws.ts'

test.each(timerCases('quorum'))('the periods and the roles of %s agree with its results', (_, scenario) => {
  const { run, groups } = expectTimerLaws(scenario)
  for (const [variant, { periods, state }] of groups.entries()) {
    const { margin } = run.readings[variant]
    if (margin?.event >= 0) {
      const { timer, deadline, endedAt, routine } = periods.find(({ endEvent }) => endEvent === margin.event)
      expect([timer, Math.max(0, deadline - endedAt), routine]).toEqual(['fetch', margin.value, undefined])
    }
    const gaps = listLeaderlessGaps(run.traces[variant], quorumWorldOf(scenario, variant))
    const workingInGaps = state.tracks.flatMap(({ from, to, tone }) =>
      [...from].filter(
        (at, i) => ['leads', 'healthy'].includes(tones[tone[i]]) && gaps.some((gap) => gap.from < to[i] && at < gap.to),
      ),
    )
    expect(workingInGaps).toEqual([])
  }
})

test('an EndQuorumEpoch with a higher epoch starts a successor backoff, which is no fetch timeout', () => {
  const world = { nodes: 3, latency: 40, faults: [{ kind: 'cut link', node: 0, at: 3000, until: 7000 }] }
  const variants = [{ kafka: '4.3', config: { 'controller.quorum.fetch.timeout.ms': 300, ...IDLE_LOG } }]
  const [{ periods }] = expectTimerLaws(parse({ lab: 'quorum', until: 8000, world, variants })).groups
  expect(periods.filter(({ node, deadline }) => node === 'controller 1' && deadline === 7805)).toMatchObject([
    { timer: 'successor-backoff', armedAt: 7305 },
  ])
})

test('a follower waits after a repair until it has a response', () => {
  const world = { nodes: 5, latency: 100, faults: [{ kind: 'pause', node: 0, at: 1000, until: 2000 }] }
  const scenario = parse({ lab: 'quorum', until: 5000, world, variants: [{ kafka: '4.3' }] })
  const { run, groups } = expectTimerLaws(scenario)
  const [{ periods }] = groups
  const response = periods.find(
    ({ timer, node, endedAt }) => timer === 'fetch' && node === 'controller 3' && endedAt > 2000,
  )
  const { from, tone } = run.model.nodeStates(run.traces[0], scenario, 0)[2].tracks[0]
  expect([...from].filter((_, i) => tones[tone[i]] === 'healthy')).toEqual([0, response.endedAt])
})
