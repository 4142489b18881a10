// What can happen to a quorum. Times are in ms.

import type { Catalog, CatalogEntry, SituationParameters } from '../../analysis/results/catalog.ts'
import { faultWith, oneFault } from '../../analysis/results/catalog.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { quorumInputOf } from './scenario/compile.ts'
import { quorumOf, setQuorum } from './scenario/edit.ts'
import { findLongestCycleMs } from './scenario/verification.ts'

const FETCH_TIMEOUT = 'controller.quorum.fetch.timeout.ms'
const ELECTION_KEYS = ['controller.quorum.election.timeout.ms', 'controller.quorum.election.backoff.max.ms']
/** The quorum has got used to its slow links by then. */
const KILL_ON_SLOW_LINKS_AT = 5000

/** `system` has one variant. */
export function catalog(system: Scenario): Catalog {
  const { nodes } = system.world
  const [leader, ...followers] = [...nodes.keys()].filter((index) => !nodes[index].observer)
  const failure: SituationParameters = { at: 2 * findLongestCycleMs(quorumInputOf(system, 0).quorum), node: leader }
  const entries: CatalogEntry[] = [
    {
      id: 'leader-killed',
      describe: () => 'If the leader is killed',
      usual: failure,
      worldFor: oneFault('stop'),
      tests: [FETCH_TIMEOUT, ...ELECTION_KEYS],
    },
    {
      id: 'leader-freezes',
      describe: (length) => `If the leader freezes for ${length}`,
      usual: { ...failure, lengthMs: 1000 },
      worldFor: oneFault('pause'),
      guards: [FETCH_TIMEOUT],
    },
    {
      id: 'leader-shuts-down',
      describe: () => 'If the leader shuts down',
      usual: failure,
      worldFor: oneFault('shut down'),
    },
  ]
  if (followers.length > 0) entries.push(...listFollowerEntries(failure, followers))
  // Without an offset between the followers, each kill splits the votes already.
  if (followers.length > 1 && quorumOf(system)?.followerOffset) entries.push(splitVotes(system, failure))
  if (Number(quorumOf(system)?.zones) > 1) entries.push(zoneOffline(failure))
  return { entries, facts: [] }
}

const listFollowerEntries = (
  failure: SituationParameters,
  [follower, ...others]: readonly number[],
): CatalogEntry[] => [
  {
    id: 'follower-cut-off',
    describe: (length) => `If a follower is cut off for ${length}`,
    usual: { ...failure, lengthMs: 5000, node: follower },
    worldFor: oneFault('cut link'),
    tests: [FETCH_TIMEOUT],
  },
  {
    id: 'response-lost',
    describe: () => 'If a Fetch response is lost',
    usual: failure,
    worldFor: oneFault('lose message', { message: 'Fetch answer', peer: follower }),
    tests: [FETCH_TIMEOUT, 'controller.quorum.request.timeout.ms'],
  },
  {
    id: 'slow-election',
    describe: (length) => `If the leader is killed while round trips take ${length} longer`,
    usual: { ...failure, at: KILL_ON_SLOW_LINKS_AT, lengthMs: 600 },
    worldFor: ({ at, node, lengthMs = 0 }) => ({
      faults: [
        faultWith('stop', { at, node }),
        // A message between two followers is delayed at both ends, and a round trip has two messages.
        ...[follower, ...others].map((each) =>
          faultWith('slow link', { at: 0, node: each }, { slower: Math.ceil(lengthMs / 4) }),
        ),
      ],
    }),
    guards: ['controller.quorum.election.timeout.ms', 'controller.quorum.request.timeout.ms'],
    isDouble: true,
  },
  {
    id: 'two-killed',
    describe: () => 'If the leader and a follower are killed',
    usual: failure,
    worldFor: (parameters) => ({
      faults: [faultWith('stop', parameters), faultWith('stop', { ...parameters, node: follower })],
    }),
    tests: ['nodes'],
    needsChange: true,
    isDouble: true,
  },
]

const splitVotes = (system: Scenario, failure: SituationParameters): CatalogEntry => ({
  id: 'votes-split',
  describe: () => 'If the leader is killed and the votes are split',
  usual: failure,
  worldFor: (parameters) => ({
    faults: [faultWith('stop', parameters)],
    workload: setQuorum(system, { followerOffset: 0 }).world.workload,
  }),
  tests: ELECTION_KEYS,
  isDouble: true,
})

const zoneOffline = (failure: SituationParameters): CatalogEntry => ({
  id: 'zone-offline',
  describe: () => 'If zone A goes offline',
  usual: failure,
  worldFor: oneFault('cut zone', { zone: 'A' }),
  tests: ['nodes', 'zones', 'tiebreakers'],
  needsChange: true,
})
