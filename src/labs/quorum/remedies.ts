// What an operator can set for a quorum. The formula for a lost Fetch gives some of the values.

import {
  adjustable,
  atMost,
  lasting,
  only,
  type Present,
  type Remedy,
  ROUND_TIMES,
} from '../../analysis/results/remedy.ts'
import { outlastsIdleFetch } from '../../base/kafka/idleFetch.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { leastTimeoutsFor, timeoutAdviceFor } from './scenario/advice.ts'
import { ELECTION, FETCH, REQUEST } from './scenario/settingKeys.ts'

export function remedies(scenario: Scenario, now: Present): Remedy[] {
  const avoids = ['elections', 'timeouts']
  const request = Math.max(now(REQUEST), 2000, leastTimeoutsFor(scenario, 0)?.requestTimeout ?? 0)
  const short = now(FETCH) > 2500 ? 2000 : 1500
  const faults = scenario.world.faults.filter(({ on }) => on)
  const isLeaderGone = faults.some(({ kind, until }) => kind === 'stop' || until === undefined)
  const isVoteSlow = timeoutAdviceFor(scenario, 0).some(({ key, holds }) => key === ELECTION && !holds)
  const election = isVoteSlow ? {} : atMost(now, ELECTION, 1000)
  const reduces = ['leaderless']
  const [sooner, later] = adjustable(now, FETCH, {
    safe: [1500, Math.max(10_000, now(FETCH))],
    steps: ROUND_TIMES.filter((ms) => outlastsIdleFetch(ms, scenario.world.latency)),
    needs: (ms) => (ms < now(FETCH) ? election : {}),
    lower: {
      usual: isLeaderGone && only(short),
      reduces,
      exposes: (ms) => lasting('if the leader pauses for', 'pause', ms - 100, 'elections'),
    },
    higher: {
      usual: [2000, 10_000],
      avoids,
      noteFor: () =>
        now(FETCH) >= 2000 && faults.some(({ kind }) => kind === 'pause')
          ? 'If such a pause is rare, an election is the normal response, and the timeout can stay.'
          : undefined,
    },
  })
  return [
    // Pre-vote (KIP-996) helps with a cut link or a pause of any length.
    {
      options: faults.some(({ kind }) => /cut|pause|slow/.test(kind)) ? [{ kafka: '4.0' }] : [],
      avoids: ['elections'],
      isDesign: true,
    },
    { options: [{ [REQUEST]: request }], avoids },
    later,
    {
      options: later.options.map((values) => ({ ...values, [REQUEST]: request })),
      range: [],
      avoids,
      isLastResort: true,
    },
    { options: [{ kafka: '4.0' }], avoids: ['elections'], isLastResort: true, isDesign: true },
    sooner,
    ...adjustable(now, ELECTION, {
      safe: [1000, 3000],
      lower: { usual: !isVoteSlow && only(1000), reduces },
      higher: { usual: isVoteSlow && [1000, 3000], reduces },
    }),
  ]
}
