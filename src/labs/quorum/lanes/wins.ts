// Says in the lane of the leader who has voted.
//
// After a crash, the time without a leader has room for that: "no leader, until controller 3 votes". If a healthy leader
// is replaced, that time is only a round trip. So the new leader has it: "controller 2 leads, elected by controller 3".

import { countUpTo } from '../../../base/core/binarySearch.ts'
import type { Label } from '../../../base/core/lanes/label.ts'
import { causeOf, type EventIndex, fieldOf, hasKind, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { SENT } from '../../../simulation/quorum/trace/events.ts'
import { isGranted } from '../events/votes.ts'
import { leadershipsOf, quorumHistory, type StateInterval } from '../results/history.ts'
import { listLeaderlessGaps } from '../results/workingLeader.ts'
import { firstSendOf, isReceivedMessage, nodeNames, nodeOf } from '../trace/queries.ts'

/** A won election. Times are in ms. */
export type Win = {
  readonly at: number
  /** The start of the time without a leader that it ends, if that time is long enough for a label. */
  readonly longGapFrom: number | undefined
  /** The other controllers whose votes have made the majority, such as `controllers 2 and 3`. */
  readonly names: string
  readonly voteCount: number
}

/** Returns the wins that needed a vote of another controller, in order of time. */
export function listWins(trace: Trace, world: QuorumWorld): Win[] {
  const gapStarts = new Map(listLeaderlessGaps(trace, world).map(({ from, to }) => [to, from]))
  const wins: Win[] = []
  for (const leadership of leadershipsOf(quorumHistory(trace))) {
    const voters = listSupporters(trace, leadership)
    if (voters.length === 0) continue
    const { at } = leadership
    const gapFrom = gapStarts.get(at) ?? at
    const isLongGap = at - gapFrom >= world.config.fetchTimeout / 2
    wins.push({
      at,
      longGapFrom: isLongGap ? gapFrom : undefined,
      names: nodeNames(trace, voters),
      voteCount: voters.length,
    })
  }
  return wins
}

/** Returns the nodes whose votes have reached the winner while it was a candidate. */
function listSupporters(trace: Trace, { node, epoch, before, event: winEvent }: StateInterval): number[] {
  const voters = new Set<number>()
  for (let event = before?.event ?? winEvent; event < winEvent; event++) {
    if (!isReceivedMessage(trace, event) || nodeOf(trace, event) !== node) continue
    if (wordAt(trace, event, 'message') !== 'Vote answer') continue
    const sentEvent = findSend(trace, event)
    if (sentEvent >= 0 && fieldOf(trace, sentEvent, 'epoch') === epoch && isGranted(trace, sentEvent))
      voters.add(nodeOf(trace, sentEvent))
  }
  return [...voters].sort((a, b) => a - b)
}

/** Returns the first SENT event of a message that a node receives. A frozen node handles it some time after its arrival. */
function findSend(trace: Trace, receivedEvent: EventIndex): EventIndex {
  let event = receivedEvent
  while (event >= 0 && !hasKind(trace, event, SENT)) event = causeOf(trace, event)
  return event < 0 ? event : firstSendOf(trace, event)
}

/** Returns the label of a time without a leader that starts `at` ms. */
export function labelGap(wins: readonly Win[], at: number, name: string): Label {
  const win = wins.at(countUpTo(wins, at, (each) => each.at))
  if (win?.longGapFrom !== at) return { name, details: [] }
  return { name, details: [win.voteCount === 1 ? `until ${win.names} votes` : `until ${win.names} vote`] }
}

/** Returns the label of a leader that starts to work `at` ms. */
export function labelLeader(wins: readonly Win[], at: number, leader: string): Label {
  const win = wins[countUpTo(wins, at, (each) => each.at) - 1]
  const hasVotes = win?.at === at && win.longGapFrom === undefined
  return { name: `${leader} leads`, short: leader, details: hasVotes ? [`elected by ${win.names}`] : [] }
}
