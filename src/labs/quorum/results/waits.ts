// Divides the time without a working leader.

import type { Wait, WaitPart } from '../../../analysis/results/waits/wait.ts'
import { countUpTo } from '../../../base/core/binarySearch.ts'
import { FAULT, HEALED } from '../../../base/core/trace/eventKinds.ts'
import { INJECTED_FAULT, LATENCY, NO_RULE, type Rule, ruleByNumber } from '../../../base/core/trace/rules.ts'
import { armedByOf, hasRule, rowsOfKind, ruleOf, type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { HAPPENED, ROLE } from '../../../simulation/quorum/trace/events.ts'
import {
  BACKED_OFF,
  BACKOFF_TIMED_OUT,
  CHECK_QUORUM_EXPIRED,
  ELECTION_TIMED_OUT,
  FETCH_TIMED_OUT,
  RESIGNED_TIMED_OUT,
} from '../../../simulation/quorum/trace/rules.ts'
import { shortenedBy } from '../trace/rows.ts'
import { electionsOf } from './elections.ts'
import { outageAt, quorumHistory } from './history.ts'
import { countReachableVoters, unavailableLeaders, withoutWorkingLeader } from './workingLeader.ts'

const labels = new Map([
  [ruleByNumber(FETCH_TIMED_OUT), 'the fetch timeout'],
  [ruleByNumber(ELECTION_TIMED_OUT), 'the election timeout'],
  [ruleByNumber(RESIGNED_TIMED_OUT), 'the election timeout'],
  [ruleByNumber(BACKED_OFF), 'a backoff'],
  [ruleByNumber(CHECK_QUORUM_EXPIRED), 'check-quorum'],
])

/** The voters that run at an instant, and whether one of them can reach a majority. */
export function majorityAt(trace: Trace, world: QuorumWorld, at: number): { running: number; exists: boolean } {
  const history = quorumHistory(trace)
  const running = world.voters.filter((voter) => outageAt(history, voter, at) === undefined)
  const reachesMajority = (voter: number): boolean =>
    2 * countReachableVoters(history, world, voter, at) > world.voters.length
  return { running: running.length, exists: running.some(reachesMajority) }
}

const changesMajority = (trace: Trace, world: QuorumWorld, at: number): boolean =>
  majorityAt(trace, world, at - 1).exists !== majorityAt(trace, world, at).exists

/**
 * A part ends when a timer expires, when a majority is lost or back, or with a working leader. The timers of all voters run
 * side by side. Only the first one counts, which detects the loss of the leader, and then those of the voter that wins.
 */
export function waitsOf(trace: Trace, world: QuorumWorld): Wait[] {
  const elections = electionsOf(trace, world)
  const triggers = elections.map(({ trigger }) => trigger.row)
  // A backoff can follow an election timeout, which is a part of its own.
  const beforeBackoffs = triggers
    .map((row) => (row < 0 ? row : armedByOf(trace, row)))
    .filter((row) => row >= 0 && hasRule(trace, row, BACKOFF_TIMED_OUT))
  const timeouts = [
    ...triggers,
    ...beforeBackoffs,
    ...rowsOfKind(trace, ROLE).filter(
      (row) => hasRule(trace, row, FETCH_TIMED_OUT) || hasRule(trace, row, ELECTION_TIMED_OUT),
    ),
  ]
  const changes = rowsOfKind(trace, FAULT, HEALED, HAPPENED).filter((row) =>
    changesMajority(trace, world, timeOfRow(trace, row)),
  )
  const ends = [...timeouts, ...changes].sort((a, b) => a - b)
  const wins = new Map(elections.flatMap(({ won }) => (won ? [[won.at, won]] : [])))
  const nodes = new Map(quorumHistory(trace).states.map(({ row, node }) => [row, node]))
  const upTo = (at: number): number => countUpTo(ends, at, (row) => timeOfRow(trace, row))
  const idleLeaders = unavailableLeaders(trace, world).filter(({ why, endRow }) => why === 'idle' && endRow >= 0)
  const idleByEnd = new Map(idleLeaders.map((idle) => [idle.to, idle]))
  const parts: WaitPart[] = []
  for (const gap of withoutWorkingLeader(trace, world)) {
    const add = (to: number, row: number, own: Pick<WaitPart, 'label' | 'rule' | 'isRest' | 'isRoundTrip'>): void => {
      const last = parts.at(-1)
      const from = Math.max(gap.from, last?.to ?? 0)
      if (to <= from) return
      const words = majorityAt(trace, world, from).exists
        ? own
        : { label: 'a majority', rule: ruleByNumber(INJECTED_FAULT) }
      if (last?.to === from && last.rule === words.rule && !words.rule.setting)
        parts[parts.length - 1] = { ...last, to }
      else parts.push({ ...words, from, to, row })
    }
    const other = { label: 'a leader', rule: ruleByNumber(NO_RULE) }
    const votes = { label: 'votes', rule: ruleByNumber(LATENCY), isRoundTrip: true }
    const lastResponse = { label: 'the last response', rule: ruleByNumber(LATENCY) }
    const won = wins.get(gap.to)
    const own = ends.slice(upTo(gap.from), upTo(gap.to))
    const first = own.find((row) => labels.has(ruleOf(trace, row)))
    for (const row of own) {
      const isOfLoser = won && (nodes.get(row) ?? won.node) !== won.node
      if (isOfLoser && row !== first && labels.has(ruleOf(trace, row))) continue
      const [at, armed] = [timeOfRow(trace, row), armedByOf(trace, row)]
      const label = labels.get(ruleOf(trace, row))
      // A leader that resigns names its successors, and each waits by its place in that list.
      const resigned = hasRule(trace, row, FETCH_TIMED_OUT) ? shortenedBy(trace, row) : -1
      if (resigned >= 0) {
        add(timeOfRow(trace, resigned), resigned, { label: 'EndQuorumEpoch', rule: ruleByNumber(LATENCY) })
        add(at, row, { label: 'the backoff of a successor', rule: { id: 'successor-backoff', owner: 'client' } })
        continue
      }
      if (hasRule(trace, row, BACKOFF_TIMED_OUT)) {
        add(at, row, { label: 'the election timeout', rule: ruleByNumber(ELECTION_TIMED_OUT) })
        continue
      }
      // A Vote request can start an election timer that has no time left. The wait was then for that request.
      const isElection = armed >= 0 && hasRule(trace, row, ELECTION_TIMED_OUT)
      if (isElection && (row !== first || timeOfRow(trace, armed) === at)) add(timeOfRow(trace, armed), armed, votes)
      // A response that is on its way when the leader fails still resets the timer.
      const isFetch = armed >= 0 && hasRule(trace, row, FETCH_TIMED_OUT)
      if (isFetch) add(timeOfRow(trace, armed), armed, row === first ? lastResponse : other)
      const isRest = isFetch && at - Math.max(gap.from, parts.at(-1)?.to ?? 0) !== world.config.fetchTimeout
      // The setting of a backoff is only its maximum. The winner does not wait for the backoff of another voter.
      const isRandom =
        hasRule(trace, row, BACKED_OFF) && (isOfLoser || at - timeOfRow(trace, armed) < world.config.electionBackoffMax)
      const rule: Rule = isRandom ? { id: 'random-backoff', owner: 'client' } : ruleOf(trace, row)
      add(at, row, label ? { label, rule, isRest } : other)
    }
    const idle = idleByEnd.get(gap.to)
    if (won) add(gap.to, won.row, votes)
    else if (idle) {
      add(idle.from, Math.max(0, gap.row), other)
      add(gap.to, idle.endRow, { ...other, label: 'the next Fetch' })
    } else add(gap.to, Math.max(0, gap.row), other)
  }
  return [{ measure: 'leaderless', parts }]
}
