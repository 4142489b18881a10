// The one-sentence explanation of each quorum preset, computed from its runs.

import { expect, it, test } from 'vitest'
import { quorumPresets } from '../../../../src/labs/quorum/presets.ts'
import { quorumResult } from '../../../../src/labs/quorum/results/result.ts'
import { quorumVariantRuns } from '../../../../src/labs/quorum/results/variantRuns.ts'
import { formatEqual } from '../../../../src/results/headlineFormat.ts'
import { setSetting } from '../../../../src/scenario/edit/edit.ts'
import type { Scenario } from '../../../../src/scenario/scenario.ts'
import { answersOf, runPreset } from '../../../support/quorum/run.ts'
import { variantDifference } from '../../../support/results.ts'

const ordinary = (text: string | undefined): string => (text ?? '').replace(/\u202f/g, ' ')

const told: readonly (readonly [link: string, says: string])[] = [
  [
    'enough',
    'A fetch timeout of 1000 ms leaves a margin of 100 ms without faults. It is not enough with a lost Fetch response.',
  ],
  [
    'kip1236',
    'A follower times out in B, C and D. A: n2’s fetch timer has the smallest margin, 300 ms. B: n2’s fetch timer expires at 1000 ms. There are 3 unnecessary elections. C: n2’s fetch timer expires at 800 ms. There are 4 unnecessary elections. D: n2’s fetch timer expires at 1100 ms. There are 5 elections, including 1 unnecessary one. 4 elections are needed to recover.',
  ],
  [
    'kip1236p',
    'The pre-votes fail, so there is no election. A: n2’s fetch timer has the smallest margin, 300 ms. B: n2’s fetch timer expires at 1200 ms. 3 pre-vote rounds fail. C: n2’s fetch timer expires at 1000 ms. 5 pre-vote rounds fail. D: n2’s fetch timer expires at 1100 ms. 1 pre-vote round fails.',
  ],
  [
    'answer',
    'There is an election in A and B. A and B: n2’s fetch timer expires at 2000 ms. There is 1 unnecessary election. C: controller.quorum.request.timeout.ms lets n2 retry at 1000 ms. D: n2 asks for pre-votes first and gets no majority at 2020 ms.',
  ],
  [
    'beacon',
    'BeginQuorumEpoch does not prevent a fetch timeout. A lost BeginQuorumEpoch does no harm. A: A BeginQuorumEpoch request is lost at 1000 ms. n2’s fetch timer has the smallest margin, 1480 ms. B: n2 receives BeginQuorumEpoch at 1010 ms. Its fetch timer still expires at 2000 ms. C: n2’s fetch timer has the smallest margin, 1480 ms. D: n2’s fetch timer expires at 2000 ms. There is no election.',
  ],
  [
    'first',
    'A and B: n2 finds the leader of epoch 6 through n1’s BeginQuorumEpoch at 2564 ms. n3 finds the leader through n1’s BeginQuorumEpoch at 10 ms. C and D: n2 finds the leader through n1’s Fetch response at 20 ms. n3 finds the leader through n1’s BeginQuorumEpoch at 10 ms.',
  ],
  [
    'return',
    'A: n1 steps down at 9530 ms because n3’s Vote has the higher epoch 6. B: n1 steps down at 9020 ms because n3’s BeginQuorumEpoch response has the higher epoch 5. C: 3 pre-vote rounds fail for n3 without raising the epoch. n1 remains the leader.',
  ],
  [
    'cutoff',
    'A and B: The quorum has no working leader for 3125 ms. n1 is unavailable but stays in the Leader state until 3000 ms. C and D: The quorum has no working leader for 3393 ms. n1 is unavailable but stays in the Leader state until 3000 ms.',
  ],
  [
    'edge',
    'A and C: A Fetch takes 249 ms to the leader, waits 500 ms and takes 249 ms back. That leaves 2 ms of the 1000 ms timeout. No fetch timer expires. B: A Fetch takes 250 ms to the leader, waits 500 ms and takes 250 ms back. That leaves 0 ms of the 1000 ms timeout. n2’s fetch timer expires at 1000 ms. There are 5 unnecessary elections. D: A Fetch takes 250 ms to the leader, waits 500 ms and takes 250 ms back. That leaves 0 ms of the 1000 ms timeout. n2’s fetch timer expires at 1000 ms. There are 2 necessary elections after check-quorum fails.',
  ],
  [
    'below',
    'The minimum rejects a stable configuration and accepts an unstable configuration. A: A minimum of 1000 ms rejects a timeout of 600 ms. n2’s fetch timer has the smallest margin, 80 ms. B: A minimum of 1000 ms accepts a timeout of 1000 ms. n2’s fetch timer expires at 1000 ms. There is 1 necessary election after check-quorum fails.',
  ],
  [
    'asym',
    'The round trip decides, not one direction. A: A Fetch takes 50 ms to the leader, waits 500 ms and takes 300 ms back. That leaves 150 ms of the 1000 ms timeout. No fetch timer expires. B: A Fetch takes 50 ms to the leader, waits 500 ms and takes 450 ms back. That leaves 0 ms of the 1000 ms timeout. n2’s fetch timer expires at 1000 ms. There are 3 unnecessary elections. C: A Fetch takes 50 ms to the leader, waits 500 ms and takes 450 ms back. That leaves 0 ms of the 1000 ms timeout. n2’s fetch timer expires at 1000 ms. There is 1 necessary election after check-quorum fails.',
  ],
  [
    'pause',
    'The followers tolerate a pause of 1489 ms, but not 1490 ms. A and C: n1 pauses for 1489 ms. n2’s fetch timer has the smallest margin, 1 ms. B: n1 pauses for 1490 ms. There is 1 unnecessary election. n2 becomes the leader at 2020 ms. D: n1 pauses for 1490 ms. There is 1 unnecessary election. n2 becomes the leader at 2040 ms.',
  ],
  [
    'resign',
    'A and B: n2 becomes the leader. The quorum has no working leader for 30 ms. C: n2 becomes the leader. The quorum has no working leader for 50 ms.',
  ],
  [
    'oneway',
    'A: n3 is the last leader, elected at 5572 ms. There are never 2 working leaders. B and D: n1 remains the leader. There are never 2 working leaders. C: n2 is the last leader, elected at 6383 ms. There are 2 working leaders for 1000 ms.',
  ],
  [
    'five',
    'A and C: n1 resigns at 1500 ms. It needs 2 followers but receives Fetch requests only from n2. B: n1 never fails check-quorum. It needs 2 followers and receives Fetch requests from n2 and n3.',
  ],
  [
    'churn',
    'Pre-vote does not keep the leader. A: There are 11 unnecessary elections. On average, a leader is elected every 820 ms. B: There are 7 unnecessary elections. On average, a leader is elected every 1.4 s. C: There are 6 unnecessary elections. On average, a leader is elected every 1.6 s.',
  ],
  [
    'slow',
    'A: There are 7 unnecessary elections. The quorum has no working leader for 790 ms. B and C: There is no election. The quorum always has a working leader. 8 pre-vote rounds fail. No Fetch from n2 succeeds.',
  ],
  [
    'observer',
    'A and B: n4 tries random nodes: n2 at 2520 ms, n3 at 2540 ms, n1 at 2560 ms, n3 at 4560 ms. It follows n2 from 4580 ms. C: n4 tries random nodes: n2 at 2520 ms, n3 at 4540 ms. It follows n2 from 4560 ms.',
  ],
  [
    'update',
    'A: No UpdateRaftVoter is sent. Each Fetch follows the previous response immediately. B: UpdateRaftVoter replaces a Fetch at 1400 ms. The Fetch is sent 200 ms later. C: UpdateRaftVoter replaces a Fetch at 1400 ms. The Fetch is sent 200 ms later. As a result, the leader sends n2 an unnecessary BeginQuorumEpoch at 1500 ms.',
  ],
  [
    'spin',
    'A and C: There is no busy loop. B: n2’s Raft thread runs a busy loop for 440 ms, starting at 600 ms. It is waiting for the Fetch response.',
  ],
]

it('is tested for every preset', () => {
  expect(told.map(([link]) => link)).toEqual(quorumPresets.map(({ link }) => link))
})

test.each(told)('%s', (link, says) => {
  expect(ordinary(answersOf(runPreset(link))[0])).toBe(says)
})

/** The same scenario without faults. */
const quiet = (scenario: Scenario): Scenario => ({
  ...scenario,
  world: { ...scenario.world, faults: [] },
  variants: scenario.variants.map(({ world: _, ...variant }) => variant),
})

it('names a shutdown among the faults', () => {
  const faults = [{ at: 100, kind: 'shut down', node: 2, on: false }] as const
  const [summary] = answersOf(
    runPreset('enough', (scenario) => ({ ...scenario, world: { ...scenario.world, faults } })),
  )
  expect(summary).toContain('with a node that shuts down')
})

const withF =
  (fetchTimeout: number) =>
  (scenario: Scenario): Scenario => ({
    ...scenario,
    variants: scenario.variants.map((variant) => ({
      ...variant,
      config: { controller: { ...variant.config.controller, 'controller.quorum.fetch.timeout.ms': fetchTimeout } },
    })),
  })

test.each<[string, string, (scenario: Scenario) => Scenario, string]>([
  [
    'without the loss',
    'answer',
    quiet,
    'There is no election. A, B, C and D: n2’s fetch timer has the smallest margin, 1480 ms.',
  ],
  ['without a cut', 'cutoff', quiet, 'A, B, C and D: The quorum always has a working leader.'],
  ['without a pause', 'pause', quiet, 'A, B, C and D: n2’s fetch timer has the smallest margin, 1480 ms.'],
  [
    'without the losses',
    'beacon',
    quiet,
    'No follower times out. A, B, C and D: n2’s fetch timer has the smallest margin, 1480 ms.',
  ],
  [
    'with a fetch timeout of 900',
    'enough',
    withF(900),
    'A fetch timeout of 900 ms is not enough without faults. It is not enough with a lost Fetch response.',
  ],
  [
    'with a fetch timeout of 900 in one',
    'enough',
    (scenario) => setSetting(scenario, 0, 'controller.quorum.fetch.timeout.ms', 900),
    'A fetch timeout of 900 ms (A) is not enough without faults. A fetch timeout of 1000 ms (B, C and D) is not enough with a lost Fetch response. It leaves a margin of 100 ms without faults.',
  ],
  [
    'with a fetch timeout of 2000',
    'below',
    withF(2000),
    'The minimum is right for these variants. A: A minimum of 1000 ms accepts a timeout of 2000 ms. n2’s fetch timer has the smallest margin, 1480 ms. B: A minimum of 1000 ms accepts a timeout of 2000 ms. n2’s fetch timer has the smallest margin, 1000 ms.',
  ],
  [
    'with a fetch timeout of 1000',
    'spin',
    withF(1000),
    'A and C: There is no busy loop. B: n2’s Raft thread runs a busy loop for 40 ms, starting at 1000 ms. It is waiting for the Fetch response.',
  ],
  [
    'with time enough',
    'churn',
    withF(2000),
    'There is no election with pre-vote. A, B and C: n2’s fetch timer has the smallest margin, 1300 ms.',
  ],
])('the summary follows an edit: %s, %s', (_, link, edit, says) => {
  expect(ordinary(answersOf(runPreset(link, edit))[0])).toBe(says)
})

it('counts time without a working leader as bad, even without an election', () => {
  const tones = (link: string) => {
    const { scenario, traces } = runPreset(link)
    return quorumVariantRuns(scenario, traces).map(({ trace, world }) => quorumResult(trace, world).tone)
  }
  expect(tones('pause')).toEqual(['bad', 'bad', 'bad', 'bad'])
  expect(tones('below')).toEqual(['good', 'bad'])
})

it.each([
  ['update', 1],
  ['spin', 0],
] as const)('calls two of %s equal in margin only, as their runs differ', (link, first) => {
  const { scenario, traces } = runPreset(link)
  expect(traces[first]?.digest).not.toBe(traces[first + 1]?.digest)
  expect(formatEqual(variantDifference(scenario, traces, first, first + 1).equal)).toBe('equal in margin')
})
