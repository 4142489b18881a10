// The card of a voter or an observer: its epoch and leader, its votes, the timer of its role, and one more timer.

import { formatDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import { fieldOf, restFieldsOf, wordAt } from '../../../base/core/trace/trace.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Card, RunningTimer, TextRow, Words } from '../../../drawing/cluster/card.ts'
import { faultWords } from '../../../drawing/cluster/faults.ts'
import { longest } from '../../../drawing/cluster/words.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { roleTones } from '../lanes/node.ts'
import { asksForVotes, type Belief, type PresentQuorum, ROLE_TIMERS } from './present.ts'

const line = (text: Words): TextRow => ({ kind: 'text', text })

/** `at` is in ms. `linkFaults` are those that are in force on all links of the node, and `chosen` the ids of timers to show. */
export function nodeCard(
  quorum: PresentQuorum,
  node: number,
  at: number,
  linkFaults: readonly Fault[],
  chosen: readonly string[],
): Card {
  const belief = quorum.beliefOf(node, at)
  const outage = quorum.outageOf(node, at)
  const status = quorum.world.observers.includes(node) ? 'Observer' : belief.role
  const running = outage ? undefined : quorum.nextTimer([node], at)
  const others = chosen.filter((id) => !ROLE_TIMERS.includes(id))
  const second = others.length > 0 ? quorum.nextTimer([node], at, others) : secondTimer(quorum, belief, at, running)
  const fault = longest(faultWords(outage === 'paused' ? [{ kind: 'pause' }] : linkFaults)) || undefined
  return {
    status,
    tone: roleTones.get(belief.role),
    fault:
      outage === 'stopped' ? faultWords([{ kind: stopOf(quorum, node, at) }]) : fault && [`${status}, ${fault}`, fault],
    sections: [
      {
        rows: [
          outage === 'stopped' || belief.role === 'Resigned' ? formerRole(belief) : beliefRow(quorum, belief, at),
          outage ? line('') : waitRow(quorum, belief, at),
          {
            kind: 'timer',
            running,
            instead: outage === 'paused' ? ['Checks no timer while frozen', 'Checks no timer'] : undefined,
          },
          { kind: 'timer', running: outage ? undefined : second, ...(others.length === 0 && { isDetail: true }) },
        ],
      },
    ],
    facts: outage === 'stopped' ? [] : logFacts(quorum, node, at),
  }
}

/** The card of the observers that have none of their own. */
export function observersCard(quorum: PresentQuorum, nodes: readonly number[], at: number): Card {
  const leader = quorum.leaderAt(at)
  const active = nodes.filter((node) => !quorum.outageOf(node, at))
  const { length } = active.filter((node) => quorum.beliefOf(node, at).leader === leader?.node)
  const text = leader ? `${length} of ${nodes.length} follow ${quorum.nameOf(leader.node)}` : 'No leader'
  return { sections: [{ rows: [line(text), { kind: 'timer', running: quorum.nextTimer(active, at) }] }] }
}

/** The kind of fault that has stopped a node. */
function stopOf(quorum: PresentQuorum, node: number, at: number): string {
  const row = quorum.lastRow(kind.HAPPENED, node, at)
  return row >= 0 && wordAt(quorum.source.trace, row, 'what') === 'left' ? 'shut down' : 'stop'
}

const formerRole = ({ node, leader, epoch }: Belief): TextRow =>
  line(leader === node ? [`Was the leader of epoch ${epoch}`, `Led epoch ${epoch}`] : `Was in epoch ${epoch}`)

function beliefRow(quorum: PresentQuorum, { node, epoch, leader }: Belief, at: number): TextRow {
  const actual = quorum.leaderAt(at)
  const isOutdated = leader === NONE ? actual !== undefined && actual.epoch >= epoch : actual?.epoch !== epoch
  const name = quorum.nameOf(leader)
  const texts =
    leader === NONE
      ? [`Epoch ${epoch}, no leader`]
      : leader === node
        ? [`Leads epoch ${epoch}`]
        : [`Epoch ${epoch}, leader ${name}`]
  return { ...line([...texts, `Epoch ${epoch}`]), outdated: isOutdated ? ['outdated', 'old'] : undefined }
}

/** What a node needs from the others. */
function waitRow(quorum: PresentQuorum, belief: Belief, at: number): TextRow {
  const { node, role, leader } = belief
  const others = quorum.majority - 1
  if (asksForVotes(belief)) return votesRow(quorum, belief, at)
  if (role === 'Follower') return line(`Fetches from ${quorum.nameOf(leader)}`)
  if (role === 'Leader' && others > 0 && isLongPollRisky(quorum)) {
    const time = formatDuration(quorum.world.config.maxFetchWait)
    return line([
      `Holds each Fetch for up to ${time}`,
      `Holds a Fetch up to ${time}`,
      `Holds Fetches ${time}`,
      'Holds Fetches',
    ])
  }
  if (role === 'Leader') {
    const followers = formatCount(others, 'follower')
    return line(others === 0 ? 'The only voter' : [`Needs Fetches from ${followers}`, `Needs ${followers}`])
  }
  if (role === 'Resigned') return line(['Waits for the next leader', 'Waits for a leader'])
  if (quorum.world.observers.includes(node)) return line(['Asks the voters for the leader', 'Asks the voters'])
  const vote = quorum.voteOf(belief, at)
  return line(vote === undefined ? 'Has not voted' : `Voted for ${quorum.nameOf(vote)}`)
}

/** Returns whether a Fetch without new records takes more than half of the fetch timeout. The leader's card then says why. */
function isLongPollRisky({ world: { config, latency } }: PresentQuorum): boolean {
  return config.maxFetchWait + 2 * latency > config.fetchTimeout / 2
}

function votesRow(quorum: PresentQuorum, { node, role }: Belief, at: number): TextRow {
  const { source, majority, world } = quorum
  const row = quorum.lastRow(kind.VOTES, node, at)
  const [granted, rejected] = ['granted', 'rejected'].map((field) => fieldOf(source.trace, row, field))
  const granting = restFieldsOf(source.trace, row).slice(0, granted)
  const has = `Has ${formatCount(granted, role === 'Candidate' ? 'vote' : 'pre-vote')}`
  const needs = `${has}, needs ${majority}`
  return {
    ...line([...(rejected > 0 ? [`${needs} (${formatCount(rejected, 'voter')} said no)`] : []), needs, has]),
    votes: world.voters.map((voter) => granting.includes(voter)),
  }
}

/** The leader's BeginQuorumEpoch timer. Another node shows a request that is late, if that times out before its role does. */
function secondTimer(
  quorum: PresentQuorum,
  { node, role }: Belief,
  at: number,
  ofRole: RunningTimer | undefined,
): RunningTimer | undefined {
  if (role === 'Leader') return quorum.nextTimer([node], at, ['begin-epoch'])
  const { config, latency } = quorum.world
  const request = quorum.nextTimer([node], at, ['request'])
  if (!request || request.deadline >= (ofRole?.deadline ?? Infinity)) return undefined
  const usual = config.maxFetchWait + 2 * latency
  return at - request.armedAt > usual || config.requestTimeout <= usual ? request : undefined
}

function logFacts(quorum: PresentQuorum, node: number, at: number): string[] {
  const fact = (label: string, what: number, field: string): string[] => {
    const row = quorum.lastRow(what, node, at)
    const value = row < 0 ? NONE : fieldOf(quorum.source.trace, row, field)
    return value === NONE ? [] : [`${label} ${value}`]
  }
  return [...fact('log end offset', kind.LOG, 'end'), ...fact('high watermark', kind.HIGH_WATERMARK, 'mark')]
}
