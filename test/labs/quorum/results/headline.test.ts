// The headline, its reason and the short results of quorum scenarios.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { shortResultsOf } from '../../../../src/analysis/results/headline/shortResults.ts'
import type { Compared } from '../../../../src/analysis/results/result.ts'
import { runScenario } from '../../../../src/analysis/results/runScenario.ts'
import { setSetting, setWorld } from '../../../../src/base/scenario/edit/edit.ts'
import { renameOutdatedVariants } from '../../../../src/base/scenario/edit/variantNames.ts'
import type { Scenario } from '../../../../src/base/scenario/scenario.ts'
import { lab } from '../../../../src/labs/quorum/lab.ts'
import { setVoters } from '../../../../src/labs/quorum/scenario/edit.ts'
import { FETCH } from '../../../../src/simulation/quorum/input/settingKeys.ts'
import { anyQuorumScenario } from '../../../support/quorum/anyScenario.ts'
import { idlePreset, withIdleLog } from '../../../support/quorum/idleLog.ts'
import { runPreset } from '../../../support/quorum/run.ts'
import { expectCompleteTexts, headlineLine } from '../../../support/results.ts'
import { presetScenario, runOf } from '../../../support/run.ts'
import { sampledRuns } from '../../../support/sample.ts'
import { transcript } from '../../../support/transcript.ts'

test('each band has an outcome and a figure', () => {
  const { scenario } = runPreset('enough')
  expect(shortResultsOf(runOf(scenario)).map(({ outcome, figure, tone }) => [outcome, figure, tone])).toEqual([
    ['100 ms margin', 'no elections', 'good'],
    ['200 ms without a leader', '1 unnecessary election', 'bad'],
    ['100 ms margin', 'no elections', 'good'],
    ['1 expired fetch timer', 'no elections', 'good'],
  ])
})

const example = presetScenario('kip-1236-readings')
const stable = withIdleLog(lab.blank)

// biome-ignore format: a case is one line.
test.each<[string, Scenario, Compared, string]>([
  ['one variant', stable, [0], 'The quorum is stable, and its fetch timeout has a margin of 1498 ms | A running follower waits at most 502 ms for a response, because the leader holds a Fetch until it has something new, for up to 500 ms. What is left of the fetch timeout of 2 s is the margin. The result depends on controller.quorum.fetch.timeout.ms=2000.'],
  ['one voter', setVoters(stable, 1), [0], 'The quorum always has a leader | A single controller is a majority by itself. It does not need followers, so the timeouts do not matter.'],
  ['a run that ends before the first response', { ...stable, until: 100 }, [0], 'The quorum always has a leader | A follower waits at most 502 ms for a response from the leader, within the fetch timeout of 2 s. So the followers do not ask for an election.'],
  ['a leader that stops just before the end', setWorld(stable, { faults: [{ at: 5900, kind: 'stop', node: 0, on: true }] }), [0], 'The quorum has no leader for at least 100 ms | Controller 1 is killed at 5.9 s. The followers notice that the leader (controller 1) was killed only after their fetch timeout of 2 s. Several candidates split the votes, so they vote again after an election timeout. The result depends on controller.quorum.fetch.timeout.ms=2000. This happens only in a longer run.'],
  ['equal results', idlePreset('one-slow-follower'), [1, 2], 'With Kafka 4.0 and with Kafka 4.4, the quorum holds no elections | When the leader has no new records, it waits 500 ms before it answers a Fetch. The network adds 200 ms. A follower with a fetch timeout of 700 ms gives up before the response arrives. The result depends on controller.quorum.fetch.timeout.ms=700.'],
  ['no leader in either variant', idlePreset('five-voters'), [0, 2], 'With Kafka 3.9.1 (3 voters cut off) and with Kafka 4.4 (3 voters cut off), the quorum never has a leader again | Controller 3 is cut off. The same happens to controllers 4 and 5. A leader needs 3 of the 5 controllers, but none can reach that many. So controller 1 resigns when its check-quorum timer expires, and nobody can replace it.'],
  ['a failed pre-vote round and an election', idlePreset('churn-with-pre-vote'), [0, 1], 'Within 10 s, the quorum holds 11 unnecessary elections with Kafka 3.9.1, and 7 with Kafka 4.0 | Kafka 3.9.1: A Fetch without new records takes 700 ms, but it must take less than the fetch timeout of 700 ms. At each timeout, a follower starts an election without asking the others first (no pre-vote). The result depends on controller.quorum.fetch.timeout.ms=700. Kafka 4.0: A Fetch without new records takes 700 ms, but it must take less than the fetch timeout of 700 ms. The followers time out together, so they agree to each other’s requests for an election (pre-vote). The result depends on controller.quorum.fetch.timeout.ms=700. An election starts only if a majority agrees first (KIP-996).'],
  ['an edited timeout', renameOutdatedVariants(example, setSetting(example, 1, FETCH, 701)), [0, 1], 'With no fault (fetch timeout 1000 ms) and with no fault (fetch timeout 701 ms), the quorum holds no elections | No fault, fetch timeout 1000 ms: A follower waits at most 700 ms for a response from the leader, within the fetch timeout of 1 s. So the followers do not ask for an election. No fault, fetch timeout 701 ms: A follower waits at most 700 ms for a response from the leader, within the fetch timeout of 701 ms. So the followers do not ask for an election. No fault, fetch timeout 701 ms: Near miss: controller.quorum.fetch.timeout.ms (701 ms) is only just enough. If it is 1 ms lower, the quorum holds an election in the worst run.'],
])('the headline for %s', (_, scenario, compared, expected) => expect(headlineLine(scenario, compared)).toBe(expected))

test('a run that reaches its event limit has no result', () => {
  expect(headlineLine(stable, [0], 60)).toBe(
    'The run stops at 1506 ms, before there is a result | There is no result to test. The run stops early, so it covers only the time until 1506 ms. Its outcome is not known. Shorten the run or increase the timeouts.',
  )
})

test('every pair of any scenario has a complete headline and a first event', () => {
  fc.assert(
    fc.property(anyQuorumScenario, (scenario) => expectCompleteTexts(runOf(scenario, 3000))),
    { numRuns: sampledRuns(60) },
  )
})

test('a wait that never ends is counted until the end of the run', () =>
  expect(transcript(runScenario(idlePreset('five-voters')))).toContain('Time without a leader, until the run ends: '))
