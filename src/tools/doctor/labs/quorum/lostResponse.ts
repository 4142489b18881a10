// Checks whether a follower retries a lost Fetch before its fetch timeout expires.

import { ceilToSeconds } from '../../../../base/core/time.ts'
import { numberIn, valueIn } from '../../../../base/kafka/verdicts/verdict.ts'
import type { Experiment } from '../../../../base/runs/trial.ts'
import { endOf } from '../../../../base/scenario/scenario.ts'
import { loseMessage, SEED_OF_TWO_TIMEOUTS } from '../../../../labs/quorum/presets/parts.ts'
import { leastTimeoutsFor, timeoutAdviceFor } from '../../../../labs/quorum/scenario/advice.ts'
import { describeNeededSpeed } from '../../../../labs/quorum/scenario/linkSpeed.ts'
import { FETCH, REQUEST } from '../../../../simulation/quorum/input/settingKeys.ts'
import type { Check, Configuration, SettingChange, Setup } from '../../check.ts'
import { showsKRaft } from '../../cluster.ts'
import { runOnce } from '../../runs.ts'
import { evidenceOf, settingIn } from '../../sentences.ts'
import { changeTo, runTrial, scenarioOf } from '../../trial.ts'
import {
  formatDisruptions,
  isQuorumVoter,
  longestFetchFits,
  longestFetchMs,
  NOT_SIMULATED,
  quorumSetup,
} from './setup.ts'

const keys = [REQUEST, FETCH]

/** These are the counts of test/golden/lost-fetch.real.jsonl.gz. */
const RECORDED_SHARES =
  'A retry can take two request timeouts. Real controllers needed two for 3 of 76 lost responses in Kafka 3.7.2, and for 15 of 76 in 4.4.0.'

/** At least one in six runs has a late retry, so one of this many seeds has it. */
const SEED_COUNT = 64

export const lostResponseCheck: Check = {
  id: 'M10',
  title: 'A lost Fetch response in the quorum',
  problem: 'One lost Fetch response can cause an election',
  rule: 'A follower retries a Fetch after one or two request timeouts. If its fetch timeout expires first, it starts an election. Since Kafka 4.0, the follower first asks the others whether they would vote for it (pre-vote), and they refuse while the leader is healthy.',
  source: 'KafkaRaftClient; KIP-996',
  components: ['broker'],
  *examine(config) {
    // The defaults alone cause this finding, so it needs a sign that there is a quorum.
    if (!showsKRaft(config) || !isQuorumVoter(config) || !longestFetchFits(config)) return undefined
    const until = numberIn(config, FETCH) + 8 * longestFetchMs(config)
    const setup = quorumSetup(config, 'One Fetch response is lost', until, [loseMessage('Fetch answer', 0, 1)])
    const candidates = earlierRetries(config, setup)
    const result = yield* runTrial(config, {
      ...setup,
      seed: yield* findSeedOfLateRetry(config, setup),
      avoids: ['elections'],
      candidates,
      upgrades: ['4.0'],
    })
    const start = ['With ', settingIn(config, REQUEST), ' and ', settingIn(config, FETCH), ', one lost Fetch response ']
    if (!result || endOf(result.scenario) < until) return undefined
    const { before, fix } = result
    const isHarmless = before.elections.value === 0 && before.timeouts.value === 0
    const needsLateRetry = !isHarmless && numberIn(config, REQUEST) < numberIn(config, FETCH)
    const newRequestTimeout = Number(fix?.changes.find(({ key }) => key === REQUEST)?.value)
    const isShortened = newRequestTimeout < numberIn(config, REQUEST)
    return {
      severity: before.elections.value === 0 ? 'fine' : 'notable',
      keys,
      sentence: [
        ...start,
        `${isHarmless ? 'causes' : 'can cause'} ${formatDisruptions(before)}.`,
        needsLateRetry ? ` ${RECORDED_SHARES}` : '',
        before.timeouts.value > 0 && before.elections.value === 0
          ? ' The leader stays, because the other controllers refuse to start an election (pre-vote).'
          : '',
      ],
      ...evidenceOf(
        // The picture counts what the sentence counts, even if the time without a leader is more serious.
        before.elections.value > 0 ? { ...result, scenario: { ...result.scenario, measure: 'elections' } } : result,
        NOT_SIMULATED,
        (after) =>
          `${after.timeouts.value > 0 ? 'The leader stays, because the other controllers refuse to start an election (pre-vote)' : 'The follower retries in time'}. The run has ${formatDisruptions(after)}.`,
      ),
      caveat: isShortened ? describeNeededSpeed(config.kafka, newRequestTimeout) : undefined,
    }
  },
}

/**
 * Returns a seed with which the retry is late. The simulation draws that, and the draw differs between releases. A seed
 * keeps the worst case in the link of the run. Where even a late retry is in time, any seed does.
 */
function* findSeedOfLateRetry(config: Configuration, setup: Setup): Experiment<number> {
  const scenario = scenarioOf(setup, { given: config })
  const canBeTooLate =
    scenario && timeoutAdviceFor(scenario, 0).some(({ rule, holds }) => rule === 'lostMessage' && !holds)
  if (!canBeTooLate) return SEED_OF_TWO_TIMEOUTS
  for (let seed = SEED_OF_TWO_TIMEOUTS; seed < SEED_OF_TWO_TIMEOUTS + SEED_COUNT; seed++) {
    const { readings } = yield* runOnce({ ...scenario, seed })
    if (readings[0].timeouts?.value) return seed
  }
  return SEED_OF_TWO_TIMEOUTS
}

/** A request timeout of a third of the fetch timeout, which is raised if it is too short for two request timeouts and the retry. */
function earlierRetries(config: Configuration, setup: Setup): SettingChange[][] {
  const scenario = scenarioOf(setup, { given: config })
  const least = scenario && leastTimeoutsFor(scenario, 0)
  if (!least) return []
  const given = numberIn(config, FETCH)
  const needed = 3 * Math.max(least.requestTimeout, least.fetchTimeout - 2 * least.requestTimeout)
  const fetchTimeout = given >= needed ? given : ceilToSeconds(needed)
  const changes = [changeTo(REQUEST, Math.floor(fetchTimeout / 300) * 100), changeTo(FETCH, fetchTimeout)]
  return [changes.filter(({ key, value }) => valueIn(config, key) !== value)]
}
