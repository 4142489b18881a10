// Chooses the steps of an election's story, from the first timeout to the new leader.
//
// The causes of the first candidate are not enough. After the leader is killed, the story has a fetch timeout, a split
// vote, an election timeout and the winner of the second election. Elections that only repeat this become one step.

import type { OutlineStep } from '../../../analysis/results/labModel.ts'
import { FAULT, HEALED } from '../../../base/core/trace/eventKinds.ts'
import {
  hasKind,
  hasRule,
  rowsOfKind,
  subjectAt,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { HAPPENED, PARKED, ROLE } from '../../../simulation/quorum/trace/events.ts'
import { CHECK_QUORUM_EXPIRED, ROLE_AT_START } from '../../../simulation/quorum/trace/rules.ts'
import { tellRepeats } from '../announcements/story.ts'
import {
  campaignStartOf,
  type Election,
  electionsOf,
  electionTimeoutBefore,
  failedPreVotes,
  fetchTimeouts,
  losingCandidatesOf,
} from '../results/elections.ts'
import { quorumHistory, type StateInterval } from '../results/history.ts'
import { majorityAt } from '../results/waits.ts'
import {
  endsWithoutLeader,
  isConnectedToMajority,
  unavailableLeaders,
  withoutWorkingLeader,
} from '../results/workingLeader.ts'
import { expiredTimerOf, isFetchTimeout, raftNodeName, shortenedBy } from '../trace/rows.ts'
import { isSingleLoss } from './faultEffect.ts'
import { describeSplitVote } from './milestones.ts'
import { resetBlockerOf } from './missingReset.ts'

/** The elections up to one that a voter wins. In the last contest of a run, all can fail. */
type Contest = readonly Election[]

/** Returns undefined for other measures, and if nothing times out. The story then shows the timer that comes closest. */
export function outlineOf(trace: Trace, world: QuorumWorld, measure: string): OutlineStep[] | undefined {
  if (measure === 'repeats') return tellRepeats(trace, world)
  if (measure !== 'elections' && measure !== 'leaderless') return undefined
  const elections = electionsOf(trace, world)
  const keepsLeader = withoutWorkingLeader(trace, world).length === 0
  if (measure === 'leaderless' && keepsLeader) return undefined
  const steps = elections.length > 0 ? tellElections(trace, world, measure) : tellTimeouts(trace)
  const idleEnd = measure === 'leaderless' ? tellIdleEnd(trace, world) : undefined
  if (idleEnd) steps.push(idleEnd)
  const endsByItself = measure === 'leaderless' && !idleEnd && endsWithRepair(trace, world)
  if (steps.length === 0 || endsByItself) return undefined
  const lastRow = Math.max(...steps.map(({ row }) => row))
  const isOpen = measure === 'leaderless' && endsWithoutLeader(trace, world)
  if (isOpen) steps.push(...tellLastResignation(trace, lastRow))
  steps.push(...tellLostMajority(trace, world).filter(({ row }) => isOpen || row < lastRow))
  const byRow = new Map(steps.map((step) => [step.row, step]))
  return [...byRow.values()].sort((a, b) => a.row - b.row)
}

/** Returns whether the last time without a working leader ends with a fault, and not with an election. */
function endsWithRepair(trace: Trace, world: QuorumWorld): boolean {
  const gap = withoutWorkingLeader(trace, world).at(-1)
  if (!gap || gap.to === trace.until) return false
  return !electionsOf(trace, world).some(({ won }) => won?.at === gap.to)
}

/** Returns the resignation that leaves the quorum without a leader, if it comes after a row. */
function tellLastResignation(trace: Trace, after: number): OutlineStep[] {
  const resignation = quorumHistory(trace).states.findLast(({ role }) => role === 'Resigned')
  return resignation && resignation.row > after ? [tellResignation(trace, resignation)] : []
}

/** Returns the end of a shutdown if it costs the majority. A node still votes while it shuts down. */
function tellLostMajority(trace: Trace, world: QuorumWorld): OutlineStep[] {
  const costsMajority = (row: number): boolean => {
    const at = timeOfRow(trace, row)
    return at > 0 && majorityAt(trace, world, at - 1).exists && !majorityAt(trace, world, at).exists
  }
  const row = rowsOfKind(trace, HAPPENED).find((each) => wordAt(trace, each, 'what') === 'left' && costsMajority(each))
  if (row === undefined) return []
  return [{ row, text: `${subjectAt(trace, row).name} has shut down, so no voter can reach a majority.` }]
}

/** Returns the Fetch that ends the last time without a working leader, if a Fetch does. */
function tellIdleEnd(trace: Trace, world: QuorumWorld): OutlineStep | undefined {
  const gap = withoutWorkingLeader(trace, world).at(-1)
  const idle = unavailableLeaders(trace, world).find(({ why, to }) => why === 'idle' && to === gap?.to)
  if (!idle || idle.endRow < 0 || hasKind(trace, idle.endRow, ROLE)) return undefined
  return {
    row: idle.endRow,
    text: `A majority fetches from ${raftNodeName(trace, idle.node)} again, so it can commit.`,
  }
}

/** Returns the steps of a run without elections: the first fetch timeout, its pre-vote, and the leader's resignation. */
function tellTimeouts(trace: Trace): OutlineStep[] {
  const steps: OutlineStep[] = []
  const timeout = fetchTimeouts(trace).at(0)
  if (timeout) steps.push(...tellTimeout(trace, timeout.row))
  const failure = failedPreVotes(trace).find(({ node }) => node === timeout?.node)
  if (failure) steps.push(tellFailedPreVote(trace, failure))
  const resignation = quorumHistory(trace).states.find(({ role }) => role === 'Resigned')
  if (resignation) steps.push(tellResignation(trace, resignation))
  return steps
}

function tellFailedPreVote(trace: Trace, { row, node, role, leader }: StateInterval): OutlineStep {
  if (role !== 'Follower' || expiredTimerOf(trace, row) !== undefined) return { row }
  const text = `${raftNodeName(trace, node)} does not win the pre-vote, and follows ${raftNodeName(trace, leader)} again.`
  return { row, text }
}

function tellResignation(trace: Trace, { row, node }: Pick<StateInterval, 'row' | 'node'>): OutlineStep {
  const name = raftNodeName(trace, node)
  if (hasRule(trace, row, CHECK_QUORUM_EXPIRED)) return { row }
  if (hasRule(trace, row, ROLE_AT_START)) return { row, text: `${name} gives up its leadership after the restart.` }
  return { row, text: `${name} resigns, and names its preferred successors.` }
}

/** Returns a timeout, after the lost message or the waiting Fetch that explains it. */
function tellTimeout(trace: Trace, row: number): OutlineStep[] {
  const blocker = isFetchTimeout(trace, row) ? resetBlockerOf(trace, row) : -1
  const isWorthTelling = blocker >= 0 && (hasKind(trace, blocker, PARKED) || isSingleLoss(trace, blocker))
  return isWorthTelling ? [{ row: blocker, isMinor: true }, { row }] : [{ row }]
}

/** Tells the first contest and each that a fault causes. The others after those become one step. */
function tellElections(trace: Trace, world: QuorumWorld, measure: string): OutlineStep[] {
  const contests = splitIntoContests(electionsOf(trace, world))
  const hasFailedTail = contests.length > 1 && !winnerOf(contests[contests.length - 1])
  // An isolated voter can go on with its elections while the others have a leader.
  if (hasFailedTail && measure === 'leaderless' && !endsWithoutLeader(trace, world)) contests.pop()
  const faultRows = rowsOfKind(trace, FAULT, HEALED)
  const steps: OutlineStep[] = []
  let untold: Election[] = []
  let lastWinRow = -1
  for (const contest of contests) {
    const endRow = winnerOf(contest)?.row ?? contest[contest.length - 1].row
    const followsFault = faultRows.some((row) => lastWinRow < row && row < endRow)
    const isOfFault = followsFault && !replacesHealthyLeader(contest)
    if (lastWinRow < 0 || isOfFault) {
      steps.push(...tellContest(trace, world, contest))
      untold = []
    } else untold.push(...contest)
    lastWinRow = endRow
  }
  return untold.length > 0 ? [...steps, summarize(trace, untold)] : steps
}

function splitIntoContests(elections: readonly Election[]): Contest[] {
  const contests: Election[][] = [[]]
  for (const election of elections) {
    contests[contests.length - 1].push(election)
    if (election.won) contests.push([])
  }
  return contests.filter((contest) => contest.length > 0)
}

const winnerOf = (contest: Contest): StateInterval | undefined => contest[contest.length - 1].won

/** Returns whether a timeout that is too short has started a contest, and not a failure of the leader or the candidate. */
const replacesHealthyLeader = ([{ need, isHeard }]: Contest): boolean =>
  isHeard && ['unnecessary', 'check-quorum', 'stepped down'].includes(need)

function tellContest(trace: Trace, world: QuorumWorld, contest: Contest): OutlineStep[] {
  const [first] = contest
  const steps = tellTrigger(trace, first)
  const stepDown = tellStepDown(trace, contest)
  if (stepDown) steps.push(stepDown)
  const rivals = losingCandidatesOf(trace, first.epoch).filter(({ node, at }) =>
    isConnectedToMajority(quorumHistory(trace), world, node, at),
  )
  const split = majorityAt(trace, world, first.at).exists && describeSplitVote(trace, rivals)
  if (split) steps.push(split)
  const won = winnerOf(contest)
  if (!won) return [...steps, tellFailure(trace, contest)]
  const start = campaignStartOf(won)
  if (shortenedBy(trace, start.row) >= 0) steps.push(tellSuccessor(trace, start))
  else if (contest.length > 1) {
    const timeout = electionTimeoutBefore(trace, start)
    steps.push({ row: timeout >= 0 ? timeout : start.row })
  }
  return [...steps, { row: won.row, text: describeWin(raftNodeName(trace, won.node), contest.length - 1) }]
}

/** Returns what starts an election. A voter whose pre-votes have failed for a while has an earlier timeout too. */
function tellTrigger(trace: Trace, { trigger, old, node }: Election): OutlineStep[] {
  const firstTimeout = fetchTimeouts(trace).find((each) => each.node === node && each.row > (old?.row ?? -1))
  const steps = firstTimeout && firstTimeout.at <= trigger.at ? tellTimeout(trace, firstTimeout.row) : []
  const isResignation = trigger.by === 'resignation' || trigger.by === 'check-quorum'
  return [...steps, isResignation ? tellResignation(trace, trigger) : { row: trigger.row }]
}

/** Returns the moment at which a working leader learns of an election, if it does before the contest is over. */
function tellStepDown(trace: Trace, contest: Contest): OutlineStep | undefined {
  const [{ old, need }] = contest
  if (!old || need !== 'unnecessary' || !hasKind(trace, old.endRow, ROLE)) return undefined
  const isReplacedFirst = old.endRow > (winnerOf(contest)?.row ?? Infinity)
  if (isReplacedFirst || wordAt(trace, old.endRow, 'to') === 'Resigned') return undefined
  return {
    row: old.endRow,
    text: `${raftNodeName(trace, old.node)} learns of the higher epoch, and steps down.`,
    isMinor: contest.length === 1,
  }
}

function tellSuccessor(trace: Trace, { row, node }: StateInterval): OutlineStep {
  return { row, text: `${raftNodeName(trace, node)} has learned of the resignation, and asks for votes.` }
}

function describeWin(name: string, failedElections: number): string {
  if (failedElections === 0) return `${name} becomes the leader.`
  if (failedElections === 1) return `${name} wins the second election, and becomes the leader.`
  return `After ${failedElections} failed elections, ${name} becomes the leader.`
}

/** Returns the last step of a contest that nobody wins. */
function tellFailure(trace: Trace, contest: Contest): OutlineStep {
  const { row, node, trigger } = contest[contest.length - 1]
  const name = raftNodeName(trace, node)
  if (contest.length > 1)
    return { row, text: `${name} starts the last of ${contest.length} elections that nobody wins.` }
  // Without pre-vote, the timeout is the start of the election, and its sentence says so.
  return row === trigger.row ? { row } : { row, text: `${name} starts an election, but does not win it.` }
}

/** Returns one step for the elections after those that are told. It is the last win, if there is one. */
function summarize(trace: Trace, elections: readonly Election[]): OutlineStep {
  const count = elections.findLastIndex(({ won }) => won) + 1
  const won = elections[count - 1]?.won
  if (!won) {
    const text =
      elections.length === 1
        ? 'One more election starts, but nobody wins it before the run ends.'
        : `${elections.length} more elections follow, but nobody wins one before the run ends.`
    return { row: elections[0].row, text }
  }
  const name = raftNodeName(trace, won.node)
  const win =
    count === 1
      ? `After one more election, ${name} becomes the leader.`
      : `After ${count} more elections, ${name} becomes the leader.`
  return { row: won.row, text: count < elections.length ? `${win} Then the elections go on.` : win }
}
