// The card of a consumer, or of several: the partitions with their lag, and the poll timer. Times are in ms.

import type { Tone } from '../../../base/core/lanes/lane.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import {
  type Card,
  type Chip,
  MAX_CHIPS,
  type RunningTimer,
  type TimerRow,
  type Words,
} from '../../../drawing/cluster/card.ts'
import { faultWords } from '../../../drawing/cluster/faults.ts'
import { NOTABLE_MS } from '../../../simulation/group/consumer/process.ts'
import type { ConsumerActivity } from '../../../simulation/group/trace/events.ts'
import { NO_OWNER } from './history.ts'
import { faultsOf, type GroupSource } from './source.ts'

const STATUSES: { readonly [activity in ConsumerActivity]: readonly [Words, Tone] } = {
  polling: ['polling', 'healthy'],
  processing: [['processing', 'in batch'], 'healthy'],
  committing: [['committing', 'commits'], 'pending'],
  joining: ['joining', 'changing'],
  waiting: ['waiting', 'changing'],
  paused: ['frozen', 'plain'],
  down: [['not started', 'down'], 'plain'],
}

/** `lost`: the process still takes the partition for its own, but the coordinator does not. */
const standings = ['read', 'unread', 'lost'] as const
type Holding = { readonly partition: number; readonly standing: (typeof standings)[number] }

/** A process that is down keeps its partitions until the coordinator removes it. */
function holdingsOf({ history }: GroupSource, consumer: number, at: number): Holding[] {
  const { activity, assigned, reading } = history.consumers[consumer].at(at)
  const read = new Set(reading)
  return assigned.flatMap((partition): Holding | [] => {
    if (history.partitions[partition].at(at).owner === consumer)
      return { partition, standing: read.has(partition) ? 'read' : 'unread' }
    return activity === 'down' ? [] : { partition, standing: 'lost' }
  })
}

/** Returns what has become of a partition that the consumer still believes to own, in words for a wide and a narrow chip. */
function describeNewOwner({ history, names }: GroupSource, partition: number, at: number): string[] {
  const { owner } = history.partitions[partition].at(at)
  const withoutOwner = ['was taken away', 'taken away']
  if (owner === NO_OWNER) return withoutOwner
  return [`moved to ${names[owner]}`, ...withoutOwner]
}

/** The holdings have the same standing. */
function chipOf(source: GroupSource, holdings: readonly Holding[], at: number): Chip {
  const { history } = source
  const [{ partition, standing }] = holdings
  const isOne = holdings.length === 1
  const name = isOne ? `p${partition}` : formatNumber(holdings.length)
  if (standing === 'lost') {
    const text = isOne ? describeNewOwner(source, partition, at) : ['were taken away', 'taken away']
    return { name, text, tone: 'healthy', isOutdated: true }
  }
  const lag = `lag ${formatNumber(
    history.lagAt(
      at,
      holdings.map((each) => each.partition),
    ),
  )}`
  const tone = standing === 'read' ? 'healthy' : 'plain'
  if (isOne) return { name, tone, text: standing === 'read' ? [lag, standing] : [`unread, ${lag}`, lag, standing] }
  return { name, tone, text: [`partitions ${standing}, ${lag}`, `${standing}, ${lag}`, standing] }
}

function chipsOf(source: GroupSource, consumers: readonly number[], at: number): Chip[] {
  const holdings = consumers.flatMap((each) => holdingsOf(source, each, at))
  if (holdings.length === 0) return [{ name: '0', text: ['partitions', 'assigned'], tone: 'plain' }]
  if (holdings.length <= MAX_CHIPS) return holdings.map((each) => chipOf(source, [each], at))
  return standings
    .map((standing) => holdings.filter((each) => each.standing === standing))
    .flatMap((same) => (same.length > 0 ? chipOf(source, same, at) : []))
}

/** The timers of a short batch are left out, because they would flicker. A paused process notices no expiry. */
function timerRow(source: GroupSource, consumers: readonly number[], at: number, awaited?: RunningTimer): TimerRow {
  const { history, names, runningAt, world } = source
  const activityOf = (consumer: number): ConsumerActivity => history.consumers[consumer].at(at).activity
  const nodes = consumers.flatMap((each) => (['down', 'paused'].includes(activityOf(each)) ? [] : names[each]))
  if (nodes.length === 0) return { kind: 'timer', running: undefined }
  const matters = ({ node, armedAt }: RunningTimer): boolean => {
    const { activity, batchAt } = history.consumers[names.indexOf(node)].at(at)
    return activity !== 'polling' || batchAt >= armedAt || at - armedAt >= NOTABLE_MS
  }
  const running =
    awaited && nodes.includes(awaited.node) ? awaited : runningAt(at, { ids: ['poll', 'commit'], nodes }).find(matters)
  if (running) return { kind: 'timer', running, label: running.id === 'heartbeat' ? 'Next heartbeat' : undefined }
  // The poll timer stays as expired until the batch that took too long ends.
  const [expired] = consumers.flatMap((each) => {
    const { activity, batchAt } = history.consumers[each].at(at)
    if (activity !== 'processing') return []
    return runningAt(batchAt, { ids: ['poll'], nodes: [names[each]] }).filter(({ deadline }) => deadline <= at)
  })
  if (expired) return { kind: 'timer', running: expired, hasEnded: true }
  const row = { kind: 'timer', running, about: 'poll', label: ['Max poll interval', 'Poll timer'] } as const
  if (!world.behavior.heartbeatThread) return { ...row, instead: ['not in this release', 'none'] }
  const polls = consumers.some((each) => activityOf(each) === 'polling')
  const limit = formatDuration(world.config.maxPollInterval)
  return { ...row, instead: polls ? [`${limit}, reset by each poll()`, 'reset by poll()'] : 'not running' }
}

function faultOf(source: GroupSource, consumer: number, at: number): Words | undefined {
  const { activity } = source.history.consumers[consumer].at(at)
  // A slow batch starts with the next poll, and a consumer finishes its batch before it closes.
  const hasBegun = (kind: string): boolean =>
    kind === 'slow batch' ? activity === 'processing' : !kind.startsWith('close') || activity === 'down'
  return faultWords(faultsOf(source, consumer, at).filter(({ kind }) => hasBegun(kind)))
}

function headOf(source: GroupSource, consumers: readonly number[], at: number): Omit<Card, 'sections'> {
  const activities = consumers.map((each) => source.history.consumers[each].at(at).activity)
  const [status, tone] = STATUSES[activities[0]]
  const faults = consumers.map((each) => faultOf(source, each, at)).filter((fault) => fault !== undefined)
  if (consumers.length === 1) return { status, tone, fault: faults[0] }
  if (faults.length > 0) return { status: [`${faults.length} with a fault`, formatCount(faults.length, 'fault')] }
  if (activities.every((each) => each === activities[0])) return { status, tone }
  const polling = activities.filter((each) => each === 'polling').length
  return { status: [`${polling} polling`, `${polling} poll`], tone: 'changing' }
}

/** `awaited` is the timer that the group waits for. It takes the place of the poll timer if these consumers run it. */
export function memberCard(
  source: GroupSource,
  consumers: readonly number[],
  at: number,
  awaited?: RunningTimer,
): Card {
  const repeated = consumers.reduce((sum, each) => sum + source.history.consumers[each].at(at).repeated, 0)
  return {
    ...headOf(source, consumers, at),
    sections: [
      { rows: [{ kind: 'chips', chips: chipsOf(source, consumers, at) }, timerRow(source, consumers, at, awaited)] },
    ],
    facts: repeated > 0 ? [`${formatCount(repeated, 'record')} processed twice`] : [],
  }
}
