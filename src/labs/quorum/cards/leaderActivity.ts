// Whether the quorum has a working leader at an instant, and else what it waits for. Times are in ms.
//
// The measure ignores a cut that drops no message. Only the later events tell that, so here each cut counts.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { eventsOfKind, timeOf } from '../../../base/core/trace/trace.ts'
import { listQuorumNodes } from '../../../base/kafka/quorumNames.ts'
import type { Activity, PresentWait } from '../../../drawing/cluster/cluster.ts'
import { ascending } from '../../../drawing/cluster/history.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { majorityAt } from '../results/waits.ts'
import { unavailabilityReason, unavailableLeaders } from '../results/workingLeader.ts'
import type { Belief, PresentQuorum } from './present.ts'

/** A time with one working leader, or without any. It lasts until the next one. */
type Stretch = { readonly since: number; readonly leader: Belief | undefined }

/** A sentence has the names of this many voters, and else their number. */
const MAX_NAMES = 3

export function leaderActivity(quorum: PresentQuorum): Activity {
  const { trace } = quorum.source
  const timesOf = (...kinds: number[]): number[] =>
    kinds.flatMap((each) => eventsOfKind(trace, each)).map((event) => timeOf(trace, event))
  const cuts = quorum.world.cuts.flatMap(({ at, until }) => [at, until]).filter((at) => at <= trace.until)
  const returns = unavailableLeaders(trace, quorum.world).map(({ to }) => to)
  const turns = ascending([
    0,
    ...timesOf(kind.ROLE, kind.HAPPENED),
    ...cuts,
    ...returns.filter((at) => at < trace.until),
  ])
  const stretches = turns
    .map((since): Stretch => ({ since, leader: workingLeaderAt(quorum, since) }))
    .filter(({ leader }, n, all) => n === 0 || leader !== all[n - 1].leader)
  const stretchAt = (at: number): Stretch => stretches[Math.max(0, countUpTo(stretches, at, ({ since }) => since) - 1)]
  const armings = timesOf(kind.FETCH_TIMER, kind.ELECTION_TIMER, kind.BACKOFF, kind.QUORUM_TIMER)
  const changes = ascending([...turns, ...armings.filter((at) => !stretchAt(at).leader)])
  return {
    name: 'Leader',
    changes: () => changes,
    stateAt(at) {
      const { since, leader } = stretchAt(at)
      if (!leader)
        return {
          label: 'none',
          tone: 'backoff',
          says: 'The quorum has had no working leader for',
          wait: { since, ...waitAt(quorum, at) },
        }
      const name = quorum.nameOf(leader.node)
      return {
        label: `${name}, epoch ${leader.epoch}`,
        tone: 'leads',
        says: `The leader is ${name}, in epoch ${leader.epoch}`,
      }
    },
  }
}

/** The beliefs of the voters that run and can reach a majority. */
const ableVoters = (quorum: PresentQuorum, at: number): Belief[] =>
  quorum.world.voters
    .filter((node) => !unavailabilityReason(quorum.history, quorum.world, node, at))
    .map((node) => quorum.beliefOf(node, at))

const workingLeaderAt = (quorum: PresentQuorum, at: number): Belief | undefined =>
  ableVoters(quorum, at)
    .filter(({ role, node }) => role === 'Leader' && !isIdle(quorum, node, at))
    .sort((a, b) => b.epoch - a.epoch)[0]

/** Returns whether a leader can be reached, but still waits for a majority to fetch from it. */
const isIdle = ({ source, world }: PresentQuorum, leader: number, at: number): boolean =>
  unavailableLeaders(source.trace, world).some(
    ({ node, why, from, to }) => node === leader && why === 'idle' && from <= at && at < to,
  )

function waitAt(quorum: PresentQuorum, at: number): Omit<PresentWait, 'since'> {
  const { source, world, majority } = quorum
  if (!majorityAt(source.trace, world, at).exists) {
    const reason =
      majority === 1
        ? 'The only controller is not running.'
        : `For an election, ${majority} of the ${world.voters.length} controllers must be able to reach each other.`
    return { reason, timer: undefined }
  }
  const voters = ableVoters(quorum, at)
  return {
    reason: `${capitalize(reasonOf(quorum, voters, at))}.`,
    timer: quorum.nextTimer(
      voters.map(({ node }) => node),
      at,
    ),
  }
}

/** Names the voters that ask for votes, or else those that will. */
function reasonOf(quorum: PresentQuorum, voters: readonly Belief[], at: number): string {
  const withRole = (role: string, timer: string): Belief[] =>
    voters.filter((voter) => voter.role === role && quorum.nextTimer([voter.node], at, [timer]))
  const waitFor = (waiting: readonly Belief[], what: string): string => {
    const names = waiting.map(({ node }) => quorum.nameOf(node))
    return `${names.length > MAX_NAMES ? `${names.length} controllers` : listQuorumNodes(names)} ${names.length === 1 ? 'waits' : 'wait'} for ${what}`
  }
  const asking = Object.entries({ Candidate: 'votes', Prospective: 'pre-votes' }).flatMap(([role, what]) => {
    const waiting = withRole(role, 'election')
    return waiting.length > 0 ? waitFor(waiting, what) : []
  })
  if (asking.length > 0) return asking.join(', and ')
  const followers = withRole('Follower', 'fetch').filter(({ leader }, _, [first]) => leader === first.leader)
  if (followers.length > 0) return waitFor(followers, `a Fetch response from ${quorum.nameOf(followers[0].leader)}`)
  return waitFor(voters, 'the next election')
}
