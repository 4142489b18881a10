// Chooses the steps of an election's story, the short list of events that leads from the first timeout to the new leader.
//
// The causes of the first candidate are not enough. After the leader is killed, the story has a fetch timeout, a split
// vote, an election timeout and the winner of the second election. Elections that only repeat this become one step.
//
// An election is one epoch with at least one candidate. A contest is a series of elections up to the first that is
// `won`, so the example has one contest of two elections. A gap is a time without a leader that can commit, and the
// measure `leaderless` is the sum of the gaps.
//
// Each `tell…` function returns steps.

import type { OutlineStep } from '../../../analysis/results/explanations/table.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { FAULT, HEALED } from '../../../base/core/trace/eventKinds.ts'
import {
  causeOf,
  type EventIndex,
  eventsOfKind,
  hasKind,
  hasRule,
  NO_EVENT,
  subjectAt,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { ARRIVED, HAPPENED, PARKED, ROLE } from '../../../simulation/quorum/trace/events.ts'
import { CHECK_QUORUM_EXPIRED, ROLE_AT_START } from '../../../simulation/quorum/trace/rules.ts'
import { tellRepeats } from '../announcements/story.ts'
import {
  type Election,
  electionsOf,
  failedPreVotes,
  fetchTimeouts,
  findCampaignStart,
  findElectionTimeoutBefore,
  losingCandidatesOf,
} from '../results/elections.ts'
import { quorumHistory, type StateInterval } from '../results/history.ts'
import { majorityAt } from '../results/waits.ts'
import {
  endsWithoutLeader,
  isConnectedToMajority,
  listLeaderlessGaps,
  unavailableLeaders,
} from '../results/workingLeader.ts'
import { findExpiredStateTimer, findShorteningEndEpoch, isFetchTimeout, raftNodeName } from '../trace/queries.ts'
import { isSingleLoss } from './faultEffect.ts'
import { describeSplitVote } from './milestones.ts'
import { findResetBlocker } from './missingReset.ts'

/**
 * Returns the steps that explain a measure, in order. Returns undefined if the measure has no such story, or if nothing
 * times out. The story then shows the timer that comes closest.
 */
export function outlineOf(
  trace: Trace,
  world: QuorumWorld,
  measure: string,
  explained: readonly EventIndex[],
): OutlineStep[] | undefined {
  // This measure counts how often a healthy leader repeats BeginQuorumEpoch.
  if (measure === 'repeats') return tellRepeats(trace, world)
  if (measure === 'elections') return tellElectionCount(trace, world, explained)
  if (measure === 'leaderless') return tellTimeWithoutLeader(trace, world, explained)
  return undefined
}

/** Returns the story of the measure `elections`, or undefined if the run has no election, timeout or resignation. */
function tellElectionCount(
  trace: Trace,
  world: QuorumWorld,
  explained: readonly EventIndex[],
): OutlineStep[] | undefined {
  const contests = splitIntoContests(electionsOf(trace, world))
  const steps = contests.length > 0 ? tellContests(trace, world, contests, explained) : tellTimeouts(trace)
  if (steps.length === 0) return undefined
  const lastEvent = findLastEvent(steps)
  const lostMajority = tellLostMajority(trace, world).filter(({ event }) => event < lastEvent)
  return sortSteps([...steps, ...lostMajority])
}

/** Returns the story of the gaps. It ends with a new leader, with the old leader's return, or without any leader. */
function tellTimeWithoutLeader(
  trace: Trace,
  world: QuorumWorld,
  explained: readonly EventIndex[],
): OutlineStep[] | undefined {
  const lastGap = listLeaderlessGaps(trace, world).at(-1)
  if (!lastGap) return undefined
  const staysWithoutLeader = endsWithoutLeader(trace, world)

  const elections = electionsOf(trace, world)
  const contests = splitIntoContests(elections)
  // An isolated voter can go on with its elections while the others have a leader. Those elections cause no gap, so
  // they are left out.
  const endsWithFailedContest = contests.length > 1 && !findWinner(contests[contests.length - 1])
  if (endsWithFailedContest && !staysWithoutLeader) contests.pop()
  const steps = contests.length > 0 ? tellContests(trace, world, contests, explained) : tellTimeouts(trace)

  const resumedFetch = tellResumedFetch(trace, world, lastGap.to)
  if (resumedFetch) steps.push(resumedFetch)
  // If neither an election nor a Fetch ends the last gap, the end of a fault does. These steps would not explain that.
  const endsWithElection = elections.some(({ won }) => won?.at === lastGap.to)
  const endsWithRepair = !staysWithoutLeader && !endsWithElection && !resumedFetch
  if (steps.length === 0 || endsWithRepair) return undefined

  const lastEvent = findLastEvent(steps)
  const lostMajority = tellLostMajority(trace, world)
  if (staysWithoutLeader) return sortSteps([...steps, ...tellLastResignation(trace, lastEvent), ...lostMajority])
  return sortSteps([...steps, ...lostMajority.filter(({ event }) => event < lastEvent)])
}

const findLastEvent = (steps: readonly OutlineStep[]): EventIndex => Math.max(...steps.map(({ event }) => event))

/** Puts steps in the order of their events. Of several steps for one event, the last one stays. */
function sortSteps(steps: readonly OutlineStep[]): OutlineStep[] {
  const stepByEvent = new Map(steps.map((step) => [step.event, step]))
  return [...stepByEvent.values()].sort((a, b) => a.event - b.event)
}

/** Returns the resignation that leaves the quorum without a leader, if it comes after the given event. */
function tellLastResignation(trace: Trace, afterEvent: EventIndex): OutlineStep[] {
  const resignation = quorumHistory(trace).states.findLast(({ role }) => role === 'Resigned')
  return resignation && resignation.event > afterEvent ? [tellResignation(trace, resignation)] : []
}

/** Returns the end of a shutdown if it costs the majority. A node still votes while it shuts down. */
function tellLostMajority(trace: Trace, world: QuorumWorld): OutlineStep[] {
  const shutdownEnds = eventsOfKind(trace, HAPPENED).filter((event) => wordAt(trace, event, 'what') === 'left')
  const eventIndex = shutdownEnds.find((event) => {
    const at = timeOf(trace, event)
    return at > 0 && majorityAt(trace, world, at - 1).exists && !majorityAt(trace, world, at).exists
  })
  if (eventIndex === undefined) return []
  return [
    {
      event: eventIndex,
      text: `${capitalize(subjectAt(trace, eventIndex).name)} has shut down, so no controller can reach a majority.`,
    },
  ]
}

/** Returns the Fetch that ends a gap, if one does. A leader that is back is `idle` until a majority fetches from it. */
function tellResumedFetch(trace: Trace, world: QuorumWorld, gapEndsAt: number): OutlineStep | undefined {
  const idleLeader = unavailableLeaders(trace, world).find(({ why, to }) => why === 'idle' && to === gapEndsAt)
  if (!idleLeader) return undefined
  const { node, endEvent } = idleLeader
  if (endEvent === NO_EVENT || hasKind(trace, endEvent, ROLE)) return undefined
  const isNew = electionsOf(trace, world).some(({ won }) => won?.at === idleLeader.from)
  if (isNew)
    return {
      event: endEvent,
      text: `A majority has connected to ${raftNodeName(trace, node)}, so it can commit records.`,
    }
  return {
    event: endEvent,
    text: `A majority fetches from ${raftNodeName(trace, node)} again, so it can commit records.`,
  }
}

/** Returns the steps of a run without elections: the first fetch timeout, its pre-vote, and the leader's resignation. */
function tellTimeouts(trace: Trace): OutlineStep[] {
  const steps: OutlineStep[] = []
  const timeout = fetchTimeouts(trace).at(0)
  if (timeout) steps.push(...tellTimeout(trace, timeout.event))
  const failure = failedPreVotes(trace).find(({ node }) => node === timeout?.node)
  if (failure) steps.push(tellFailedPreVote(trace, failure))
  const resignation = quorumHistory(trace).states.find(({ role }) => role === 'Resigned')
  if (resignation) steps.push(tellResignation(trace, resignation))
  return steps
}

/**
 * Returns the step at which a pre-vote fails, given the state that follows it. If a timer has ended the pre-vote, or
 * the node does not return to a leader, the usual sentence is used.
 */
function tellFailedPreVote(trace: Trace, { event, node, role, leader }: StateInterval): OutlineStep {
  if (role !== 'Follower' || findExpiredStateTimer(trace, event) !== undefined) return { event }
  const name = raftNodeName(trace, node)
  const text = `Too few controllers agree to ${name}’s request for an election (pre-vote), so ${name} follows ${raftNodeName(trace, leader)} again.`
  return { event, text }
}

function tellResignation(trace: Trace, { event, node }: Pick<StateInterval, 'event' | 'node'>): OutlineStep {
  const name = raftNodeName(trace, node)
  if (hasRule(trace, event, CHECK_QUORUM_EXPIRED)) return { event }
  if (hasRule(trace, event, ROLE_AT_START))
    return { event, text: `${capitalize(name)} gives up its leadership after the restart.` }
  return { event, text: `${capitalize(name)} resigns, and names its preferred successors.` }
}

/** Returns a timeout, after the lost message or the waiting Fetch that explains it. */
function tellTimeout(trace: Trace, expiryEvent: EventIndex): OutlineStep[] {
  const timeoutStep = { event: expiryEvent }
  if (!isFetchTimeout(trace, expiryEvent)) return [timeoutStep]
  const blockingEvent = findResetBlocker(trace, expiryEvent)
  if (blockingEvent === NO_EVENT) return [timeoutStep]
  const isWorthTelling = hasKind(trace, blockingEvent, PARKED) || isSingleLoss(trace, blockingEvent)
  return isWorthTelling ? [{ event: blockingEvent, isMinor: true }, timeoutStep] : [timeoutStep]
}

/** The elections up to one that a voter wins. In the last contest of a run, all can fail. */
type Contest = readonly Election[]

function splitIntoContests(elections: readonly Election[]): Contest[] {
  const contests: Election[][] = [[]]
  for (const election of elections) {
    contests[contests.length - 1].push(election)
    if (election.won) contests.push([])
  }
  return contests.filter((contest) => contest.length > 0)
}

/** Returns the Leader state of the voter that wins a contest, if one does. */
const findWinner = (contest: Contest): StateInterval | undefined => contest[contest.length - 1].won

/** Tells the first contest, each that a fault causes, and those with an `explained` event. The others after those become one step. */
function tellContests(
  trace: Trace,
  world: QuorumWorld,
  contests: readonly Contest[],
  explained: readonly EventIndex[],
): OutlineStep[] {
  const faultEvents = eventsOfKind(trace, FAULT, HEALED)
  const steps: OutlineStep[] = []
  let untoldElections: Election[] = []
  let previousEndEvent = NO_EVENT
  for (const contest of contests) {
    const endEvent = findWinner(contest)?.event ?? contest[contest.length - 1].event
    const followsFault = faultEvents.some((event) => previousEndEvent < event && event < endEvent)
    const isCausedByFault = followsFault && !replacesHealthyLeader(contest)
    const isExplained = contest.some(({ event, isHeard }) => isHeard && explained.includes(event))
    if (contest === contests[0] || isCausedByFault || isExplained) {
      // A story has no room for all steps of two contests, so the one that is explained gets them.
      const isBrief = contest === contests[0] && explained.length > 0 && explained.every((event) => event > endEvent)
      const ownSteps = tellContest(trace, world, contest)
      steps.push(...(isBrief ? ownSteps.slice(-1) : ownSteps))
      untoldElections = []
    } else {
      untoldElections.push(...contest)
    }
    previousEndEvent = endEvent
  }
  if (untoldElections.length > 0) steps.push(summarize(trace, untoldElections))
  return steps
}

/** Returns whether a timeout that is too short has started a contest, and not a failure of the leader or the candidate. */
function replacesHealthyLeader(contest: Contest): boolean {
  // `isHeard` means that another node learns of the election. `need` says what had become of the old leader: it was
  // still working (`unnecessary`), had resigned at its check-quorum timeout, or had stepped down for a higher epoch.
  const { isHeard, need } = contest[0]
  return isHeard && ['unnecessary', 'check-quorum', 'stepped down'].includes(need)
}

/** Returns the steps of one contest, from its trigger to its winner or its last failed election. */
function tellContest(trace: Trace, world: QuorumWorld, contest: Contest): OutlineStep[] {
  const steps = tellTrigger(trace, contest[0])
  const stepDown = tellStepDown(trace, contest)
  if (stepDown) steps.push(stepDown)
  const splitVote = tellSplitVote(trace, world, contest[0])
  if (splitVote) steps.push(splitVote)

  const winner = findWinner(contest)
  if (!winner) return [...steps, tellFailure(trace, contest)]
  const failedElections = contest.length - 1
  const campaign = tellCampaignStart(trace, winner, failedElections)
  if (campaign) steps.push(campaign)
  return [...steps, { event: winner.event, text: describeWin(raftNodeName(trace, winner.node), failedElections) }]
}

/**
 * Returns the `trigger` of an election, which is the timeout or the resignation that starts it. If the candidate's
 * pre-votes have failed for a while, its first fetch timeout under the old leader was earlier, and is told too. If both
 * are the same event, `sortSteps` removes the duplicate.
 */
function tellTrigger(trace: Trace, { trigger, old: oldLeader, node }: Election): OutlineStep[] {
  const steps: OutlineStep[] = []
  const leadsSinceEvent = oldLeader?.event ?? NO_EVENT
  const firstTimeout = fetchTimeouts(trace).find((timeout) => timeout.node === node && timeout.event > leadsSinceEvent)
  if (firstTimeout && firstTimeout.at <= trigger.at) steps.push(...tellTimeout(trace, firstTimeout.event))
  const isResignation = trigger.by === 'resignation' || trigger.by === 'check-quorum'
  steps.push(isResignation ? tellResignation(trace, trigger) : { event: trigger.event })
  return steps
}

/** Returns the moment at which a working leader learns of an election, if it does before the contest is over. */
function tellStepDown(trace: Trace, contest: Contest): OutlineStep | undefined {
  const { old: oldLeader, need } = contest[0]
  if (!oldLeader || need !== 'unnecessary') return undefined
  const { node, endEvent } = oldLeader
  const stepsDown = hasKind(trace, endEvent, ROLE) && wordAt(trace, endEvent, 'to') !== 'Resigned'
  const winner = findWinner(contest)
  const isReplacedFirst = winner !== undefined && winner.event < endEvent
  if (!stepsDown || isReplacedFirst) return undefined
  return { event: endEvent, text: describeStepDown(trace, node, endEvent), isMinor: contest.length === 1 }
}

function describeStepDown(trace: Trace, node: number, event: EventIndex): string {
  const leader = raftNodeName(trace, node)
  const cause = causeOf(trace, event)
  const isAskedToVote = hasKind(trace, cause, ARRIVED) && wordAt(trace, cause, 'message') === 'Vote'
  if (!isAskedToVote) return `${capitalize(leader)} learns that a new election has begun, and steps down.`
  return `Asked for its vote, ${leader} steps down.`
}

/** Returns the split vote of an election that nobody wins. Only candidates that can reach a majority count. */
function tellSplitVote(trace: Trace, world: QuorumWorld, election: Election): OutlineStep | undefined {
  if (!majorityAt(trace, world, election.at).exists) return undefined
  const rivals = losingCandidatesOf(trace, election.epoch).filter(({ node, at }) =>
    isConnectedToMajority(quorumHistory(trace), world, node, at),
  )
  return describeSplitVote(trace, rivals)
}

/** Returns what makes the winner ask for votes: the leader's resignation, or a timeout after a failed election. */
function tellCampaignStart(trace: Trace, winner: StateInterval, failedElections: number): OutlineStep | undefined {
  const campaignStart = findCampaignStart(winner)
  const { event, node } = campaignStart
  // A leader that resigns sends EndQuorumEpoch, which shortens the fetch timers of its followers.
  if (findShorteningEndEpoch(trace, event) !== NO_EVENT)
    return {
      event,
      text: `${capitalize(raftNodeName(trace, node))} has learned of the resignation, and asks for votes.`,
    }
  // The start of the first election is already told as the trigger.
  if (failedElections === 0) return undefined
  const timeoutEvent = findElectionTimeoutBefore(trace, campaignStart)
  return { event: timeoutEvent === NO_EVENT ? event : timeoutEvent }
}

function describeWin(name: string, failedElections: number): string {
  if (failedElections === 0) return `${capitalize(name)} becomes the leader.`
  if (failedElections === 1) return `${capitalize(name)} wins the second election, and becomes the leader.`
  return `After ${failedElections} failed elections, ${name} becomes the leader.`
}

/** Returns the last step of a contest that nobody wins. */
function tellFailure(trace: Trace, contest: Contest): OutlineStep {
  const { event, node, trigger } = contest[contest.length - 1]
  const name = raftNodeName(trace, node)
  if (contest.length > 1)
    return { event, text: `${capitalize(name)} starts the last of ${contest.length} elections that nobody wins.` }
  // Without pre-vote, the timeout is the start of the election, and its sentence says so.
  return event === trigger.event
    ? { event }
    : { event, text: `${capitalize(name)} starts an election, but does not win it.` }
}

/** Returns one step for the elections after those that are told. It is the last win, if there is one. */
function summarize(trace: Trace, elections: readonly Election[]): OutlineStep {
  const countUntilLastWin = elections.findLastIndex(({ won }) => won) + 1
  const winner = elections[countUntilLastWin - 1]?.won
  if (!winner) return { event: elections[0].event, text: describeFailedElections(elections.length) }
  const win = describeLaterWin(raftNodeName(trace, winner.node), countUntilLastWin)
  const hasLaterElections = countUntilLastWin < elections.length
  return { event: winner.event, text: hasLaterElections ? `${win} Then the elections go on.` : win }
}

function describeFailedElections(count: number): string {
  if (count === 1) return 'One more election starts, but nobody wins it before the run ends.'
  return `${count} more elections follow, but nobody wins one before the run ends.`
}

function describeLaterWin(name: string, electionCount: number): string {
  if (electionCount === 1) return `After one more election, ${name} leads.`
  return `After ${electionCount} more elections, ${name} leads.`
}
