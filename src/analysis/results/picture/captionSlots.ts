// Prepares the numbers and names for the captions of a timer's lane. A caption is written as a template with slots, and
// all templates share these values. For example, the lane of a setup timeout can have the limit `10 s ± 20%` and the
// place ` for broker 1`.

import { memoize } from '../../../base/core/memoize.ts'
import { formatDuration, formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import type { Timer, TimerPeriod } from '../../../base/core/timers.ts'
import { areControllers, listQuorumNodes } from '../../../base/kafka/quorumNames.ts'
import { isExactIn } from '../measures.ts'
import type { Run } from '../run.ts'
import type { ShownTimer } from './shownPeriods.ts'

/** The variant of a lane, and the time in ms up to which it is drawn. */
export type CaptionContext = { readonly run: Run; readonly variant: number; readonly at: number }

/** What the templates have slots for. */
export type CaptionSlots = {
  /** The length of the timer, such as `10 s ± 20%`. */
  readonly limit: string
  /** How the limit follows from a setting, with its parentheses: ` (1.5 × 2 s)`. May be empty. */
  readonly formula: string
  /** The nodes that tell these periods from the timer's others, in order of time. Empty if the timer has only one node. */
  readonly nodes: readonly string[]
  /** Whether those nodes run the timer. Otherwise the timer waits for them. */
  readonly runsOnNodes: boolean
  /** The node that runs the periods (` on consumer 1`), or what they are for (` for broker 1`, ` for metadata`). May be empty. */
  readonly where: string
  /** Whether times are shown in milliseconds. */
  readonly isExact: boolean
}

export type CaptionOptions = {
  /** What the periods are for. It takes the place of their node. */
  readonly purpose?: string | undefined
  /** The periods that the limit covers, if the lane draws more than it describes. */
  readonly drawn?: readonly TimerPeriod[]
}

export const NO_LIMIT = 'no limit'

/** A caption names up to this many nodes, and only counts more. */
const MAX_NAMED_NODES = 2

/**
 * Returns the slots for a lane that has at least one period. `shown` has the timer, the `periods` that the lane draws,
 * the expiries that are `hidden` behind those, and `all` periods of the timer in the run.
 */
export function slotsOf(shown: ShownTimer, { run }: CaptionContext, options: CaptionOptions): CaptionSlots {
  const { purpose, drawn = shown.periods } = options
  const { nodes, runsOnNodes } = findNodesToName(shown)
  return {
    limit: limitOf(shown.timer, drawn),
    formula: explainLimit(shown.timer, drawn),
    nodes: purpose ? [] : nodes,
    runsOnNodes,
    where: purpose ? ` for ${purpose}` : describePlace(nodes, runsOnNodes),
    isExact: isExactIn(run.scenario),
  }
}

/** Returns the limit of one or more periods: `10 s ± 20%`, or `10 s to 30 s` for a limit that grows. */
export function limitOf({ jitter, owner }: Timer, periods: readonly TimerPeriod[]): string {
  let shortestMs = Infinity
  let longestMs = -Infinity
  for (const { nominal, armedAt, deadline } of periods) {
    // `nominal` is the length before the random jitter was applied.
    const limitMs = jitter && nominal ? nominal : deadline - armedAt
    // A node can enter a state with a timer that has already run out in the state before.
    if (limitMs === 0 && periods.some((period) => period.deadline > period.armedAt)) continue
    shortestMs = Math.min(shortestMs, limitMs)
    longestMs = Math.max(longestMs, limitMs)
  }
  if (shortestMs === Infinity) return NO_LIMIT

  // Nobody sets the kernel's limit, so it is rounded like the result.
  const format = owner === 'kernel' ? formatResultDuration : formatDuration
  const shortest = format(shortestMs)
  const longest = format(longestMs)
  const range = shortest === longest ? shortest : `${shortest} to ${longest}`
  if (jitter && periods[0].nominal) return `${range} ± ${Math.round(100 * jitter)}%`
  return range
}

/** Returns why the limit differs from its setting, such as ` (ends with its record)`. It is empty if they are equal. */
function explainLimit(timer: Timer, periods: readonly TimerPeriod[]): string {
  // `shortenedBy` says why one period is shorter than the setting. A `formula`, such as `1.5 × 2 s`, applies to all
  // periods.
  const areAllShortened = periods.every((period) => period.shortenedBy)
  const reason = areAllShortened ? periods[0].shortenedBy : timer.formula
  return reason ? ` (${reason})` : ''
}

/**
 * Returns the nodes that a caption names. A period has the `node` that runs it and the `peer` that it waits for, and the
 * caption uses the one that varies more. If one producer waits for three brokers, it names the brokers.
 */
function findNodesToName({ periods, all, hidden = [] }: ShownTimer): Pick<CaptionSlots, 'nodes' | 'runsOnNodes'> {
  const { nodeCount, peerCount } = countNodesAndPeers(all)
  // A caption about several expiries also covers those for which the lane has no room.
  const describedPeriods = periods.length > 1 ? periods.concat(hidden) : periods
  if (nodeCount > 1 && nodeCount >= peerCount) return { nodes: listNames(describedPeriods, 'node'), runsOnNodes: true }
  if (peerCount > 1) return { nodes: listNames(describedPeriods, 'peer'), runsOnNodes: false }
  return { nodes: [], runsOnNodes: false }
}

const countNodesAndPeers = memoize((periods: readonly TimerPeriod[]) => ({
  nodeCount: listNames(periods, 'node').length,
  peerCount: listNames(periods, 'peer').length,
}))

function listNames(periods: readonly TimerPeriod[], field: 'node' | 'peer'): string[] {
  const names = new Set(periods.map((period) => period[field]))
  return [...names].filter((name) => name !== undefined)
}

/** Returns `3 nodes`, or `3 controllers` if all of them are. */
export const countNodes = (names: readonly string[]): string =>
  formatCount(names.length, areControllers(names) ? 'controller' : 'node')

function describePlace(nodes: readonly string[], runsOnNodes: boolean): string {
  if (nodes.length === 0) return ''
  const names = nodes.length > MAX_NAMED_NODES ? countNodes(nodes) : listQuorumNodes(nodes)
  return runsOnNodes ? ` on ${names}` : ` for ${names}`
}
