// Checks that the timeouts leave enough time for a Fetch that waits at the leader. Times are in ms.

import { formatDuration } from '../../../../base/core/text/duration.ts'
import { ceilToSeconds } from '../../../../base/core/time.ts'
import { numberIn } from '../../../../base/kafka/verdicts/verdict.ts'
import type { Experiment } from '../../../../base/runs/trial.ts'
import type { Fault } from '../../../../base/scenario/faults.ts'
import { endOf } from '../../../../base/scenario/scenario.ts'
import { MAX_FETCH_WAIT } from '../../../../labs/quorum/scenario/compile.ts'
import type { Quorum } from '../../../../labs/quorum/scenario/types.ts'
import { FETCH, REQUEST } from '../../../../simulation/quorum/input/settingKeys.ts'
import type { AllReadings, Check, CheckResult, Configuration, SettingChange } from '../../check.ts'
import { fetchBoundIn } from '../../fetchBound.ts'
import { evidenceOf, settingIn } from '../../sentences.ts'
import { type CheckPlan, changeTo, runTrial, withChanges } from '../../trial.ts'
import {
  formatDisruptions,
  isQuorumVoter,
  isStable,
  longestFetchFits,
  longestFetchMs,
  NOT_SIMULATED,
  quorumSetup,
  requestsExpireAtOnce,
} from './setup.ts'

/** A pause of the leader that the quorum should tolerate. Without latency, this gives the minimum of KIP-1236. */
const PAUSE = 500

export const idleFetchCheck: Check = {
  id: 'M8',
  title: 'Quorum timeouts and a held Fetch',
  problem: 'The quorum times out without any fault',
  rule: 'The quorum’s leader holds a Fetch request until its next record, which it writes every 500 ms by default. The first wait after an election is longer. The fetch timeout and the request timeout must be longer than that wait.',
  source: 'KafkaRaftClient; QuorumController; KIP-1236',
  components: ['broker'],
  *examine(config) {
    if (!isQuorumVoter(config)) return undefined
    if (requestsExpireAtOnce(config)) return yield* withoutTimeout(config)
    const broken = longestFetchFits(config) ? undefined : yield* examineShortTimeout(config)
    return broken ?? (yield* withPause(config))
  },
}

const describeFetch = (config: Configuration, fetchMs: number): string =>
  `a Fetch, which can take ${formatDuration(fetchMs)} at a latency of ${formatDuration(config.assumed.latency)}`

function stabilityTrial(
  config: Configuration,
  title: string,
  faults: readonly Fault[] = [],
  start: Quorum['start'] = 'steady',
): CheckPlan {
  const longestMs = longestFetchMs(config)
  const raise = (key: string, needed: number): SettingChange[] =>
    numberIn(config, key) > needed ? [] : [changeTo(key, ceilToSeconds(needed + 1))]
  const until = Math.max(numberIn(config, FETCH), longestMs) + 8 * Math.max(longestMs, MAX_FETCH_WAIT)
  return {
    ...quorumSetup(config, title, until, faults, start),
    avoids: ['elections', 'timeouts'],
    candidates: [[...raise(FETCH, longestMs + PAUSE), ...raise(REQUEST, longestMs)]],
  }
}

const describeFixed = (after: AllReadings): string => `The run has ${formatDisruptions(after)}.`

/** The lab cannot retry without a pause, so the run uses the shortest timeout that it can simulate. */
function* withoutTimeout(config: Configuration): Experiment<CheckResult> {
  const shortest = yield* examineShortTimeout(withChanges(config, [changeTo(REQUEST, 1)]))
  const sentence = [settingIn(config, REQUEST), ' does not disable the timeout. It leaves no time for any response.']
  return shortest
    ? { ...shortest, sentence: [...sentence, ' The simulation uses 1 ms in its place. ', ...shortest.sentence] }
    : { severity: 'broken', keys: [REQUEST], sentence, noRun: NOT_SIMULATED }
}

/** Runs a steady quorum, and then a newly elected one. Returns undefined if both are stable. */
function* examineShortTimeout(config: Configuration): Experiment<CheckResult | undefined> {
  const { steadyMs, afterElectionMs } = fetchBoundIn(config)
  const isTooShortWhenSteady = [FETCH, REQUEST].some((key) => numberIn(config, key) <= steadyMs)
  const steady = isTooShortWhenSteady ? yield* withoutFault(config, 'steady', steadyMs) : undefined
  return steady ?? (yield* withoutFault(config, 'elected', afterElectionMs))
}

/** Returns undefined if the quorum is stable. `fetchMs` is the longest Fetch after this start. */
function* withoutFault(
  config: Configuration,
  start: Quorum['start'],
  fetchMs: number,
): Experiment<CheckResult | undefined> {
  const key = numberIn(config, FETCH) > fetchMs ? REQUEST : FETCH
  const isSteady = start === 'steady'
  const title = isSteady ? 'A quorum without faults' : 'A quorum after an election'
  const result = yield* runTrial(config, stabilityTrial(config, title, [], start))
  if (result ? isStable(result.before) : key === REQUEST) return undefined
  const outcome = result && `${formatDisruptions(result.before)} in ${formatDuration(endOf(result.scenario))}`
  return {
    severity: 'broken',
    ...(!isSteady && { problem: 'The quorum times out after an election' }),
    keys: [key],
    sentence: [
      settingIn(config, key),
      isSteady
        ? ` is too short for ${describeFetch(config, fetchMs)}.`
        : ` is too short after an election for ${describeFetch(config, fetchMs)}.`,
      outcome ? ` Without any fault, the quorum has ${outcome}.` : '',
    ],
    ...evidenceOf(result, NOT_SIMULATED, describeFixed),
  }
}

function* withPause(config: Configuration): Experiment<CheckResult> {
  const { steadyMs, afterElectionMs } = fetchBoundIn(config)
  const margin = numberIn(config, FETCH) - afterElectionMs
  const sentence = [
    settingIn(config, FETCH),
    ` leaves a margin of ${formatDuration(margin)} after ${describeFetch(config, afterElectionMs)}.`,
  ]
  const fine: CheckResult = { severity: 'fine', keys: [FETCH], sentence }
  if (margin >= PAUSE) return fine
  // The pause starts just before the leader ends its first wait, which is as long as any in a steady quorum.
  const at = Math.max(0, steadyMs - config.assumed.latency - 1)
  const pause: Fault = { kind: 'pause', node: 0, at, until: at + PAUSE, on: true }
  const result = yield* runTrial(config, stabilityTrial(config, 'The quorum leader pauses briefly', [pause]))
  if (result && isStable(result.before)) return fine
  const effect = result ? `causes ${formatDisruptions(result.before)}` : 'can cause an election'
  return {
    severity: numberIn(config, FETCH) < MAX_FETCH_WAIT + PAUSE ? 'risky' : 'notable',
    problem: 'A short pause of the leader makes its followers time out',
    keys: [FETCH],
    sentence: [...sentence, ` A pause of the leader for ${formatDuration(PAUSE)} ${effect}.`],
    ...evidenceOf(result, NOT_SIMULATED, describeFixed),
  }
}
