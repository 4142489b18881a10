// What an operator can set for a cluster with consumers.

import { atMost, lasting, longer, type Present, type Remedy, shorter } from '../../../analysis/results/remedy.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { BLOCKING_CALL } from '../../../models/group/explain/suspects.ts'
import { settingKeys as keys } from '../../../models/group/scenario/settingKeys.ts'
import { remedies } from '../remedies.ts'
import { REQUEST_KEY, SETUP_KEY } from '../scenario/settingKeys.ts'
import { compileWithGroup } from './compile.ts'

export function groupRemedies(scenario: Scenario, now: Present): Remedy[] {
  const {
    faults,
    assignments,
    group: { world },
  } = compileWithGroup(scenario, 0)
  const { sessionTimeout: session, heartbeatInterval: heartbeat } = keys
  const reduces = ['readGap', 'unread']
  const hanging = faults.filter(({ kind }) => kind === 'pause' || kind === 'black hole')
  const hangs = hanging.length > 0
  const isGone = world.faults.some(({ kind, at, until }) => /crash|leaving|pause|cut/.test(kind) && until - at > 20_000)
  const isStuck = world.faults.some(
    ({ kind, at, until }) => kind === 'slow batch' && until - at > world.config.maxPollInterval,
  )
  const short = now(session) > 60_000 ? 45_000 : 20_000
  // A request that times out before the election goes to the same broker again.
  const request = 15_000
  const sooner = hanging.some(({ broker }) => assignments.some(([leader]) => leader === broker))
    ? atMost(now, 'request.timeout.ms', request)
    : {}
  const withSession = {
    ...atMost(now, heartbeat, 3000),
    ...(hangs && { ...atMost(now, REQUEST_KEY, request), ...sooner }),
  }
  const pause = lasting('if a consumer pauses for', 'pause consumer', short, 'rebalances')
  return [
    {
      options: isGone ? [] : longer(now, session, [45_000, 60_000]),
      avoids: ['rebalances', 'processedTwice', 'failedCommits'],
    },
    {
      options: hangs ? shorter(now, REQUEST_KEY, [30_000]) : [],
      avoids: ['rebalances', 'processedTwice', 'failedCommits'],
    },
    { options: longer(now, keys.apiTimeout, [60_000, 120_000]), avoids: ['failedCommits'] },
    { options: isGone ? shorter(now, session, [short], withSession) : [], reduces, exposes: pause },
    { options: hangs ? shorter(now, REQUEST_KEY, [request], sooner) : [], reduces },
    {
      options: isStuck ? shorter(now, keys.maxPollInterval, [120_000], atMost(now, keys.maxPollRecords, 200)) : [],
      reduces,
      exposes: lasting('if a batch takes', 'slow batch', 130_000, 'rebalances'),
      noteFor: () => BLOCKING_CALL,
    },
    { options: hangs ? shorter(now, SETUP_KEY, [3000]) : [], reduces },
    ...remedies(scenario, now, [REQUEST_KEY]).map((each) =>
      each.reduces?.includes('outage') ? { ...each, reduces: [...each.reduces, ...reduces] } : each,
    ),
    {
      options: world.consumers[0].commitsSync ? [{ [keys.autoCommit]: 'true' }] : [],
      reduces,
      noteFor: () => 'commitAsync() does not block either. With both, a consumer that fails repeats more records.',
    },
    { options: isGone ? shorter(now, keys.autoCommitInterval, [1000]) : [], reduces: ['processedTwice'] },
  ]
}
