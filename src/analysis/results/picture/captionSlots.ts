// The numbers and names that the captions of a timer's lane have slots for.

import { memoize } from '../../../base/core/memoize.ts'
import { formatDuration, formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount, formatList } from '../../../base/core/text/grammar.ts'
import type { Timer, TimerPeriod } from '../../../base/core/timers.ts'
import { isExactIn } from '../measures.ts'
import type { Run } from '../run.ts'
import type { ShownTimer } from './shownPeriods.ts'

/** The variant of a lane, and the time in ms up to which it is drawn. */
export type CaptionContext = { readonly run: Run; readonly variant: number; readonly at: number }

/** What the templates have slots for. */
export type CaptionSlots = {
  /** `10 s ± 20%`. */
  readonly limit: string
  /** How the limit follows from a setting, with its parentheses: ` (1.5 × 2 s)`. May be empty. */
  readonly formula: string
  /** The nodes that tell these periods from the timer's others, in order of time. Empty if it has only one. */
  readonly nodes: readonly string[]
  /** These nodes run the timer. Otherwise it waits for them. */
  readonly runsOnNodes: boolean
  /** ` on broker 1`, or ` for metadata`. May be empty. */
  readonly where: string
  /** Times are shown in milliseconds. */
  readonly isExact: boolean
}

export type CaptionOptions = {
  /** What the periods are for. It takes the place of their node. */
  readonly purpose?: string | undefined
  /** The periods that the limit covers, if the lane draws more than it describes. */
  readonly drawn?: readonly TimerPeriod[]
}

export const NO_LIMIT = 'no limit'

/** Returns the limit of periods: `10 s ± 20%`, or `10 s to 30 s` for a limit that grows. */
export function limitOf({ jitter, owner }: Timer, periods: readonly TimerPeriod[]): string {
  const lengths = periods.map(({ nominal, armedAt, deadline }) => (jitter && nominal) || deadline - armedAt)
  const [least, most] = [Math.min, Math.max].map((pick) => lengths.reduce((a, b) => pick(a, b)))
  if (least === Infinity) return NO_LIMIT
  // Nobody sets the kernel's limit, so it is rounded like the result.
  const texts = [least, most].map((ms) => (owner === 'kernel' ? formatResultDuration(ms) : formatDuration(ms)))
  const spread = jitter && periods[0].nominal ? ` ± ${Math.round(100 * jitter)}%` : ''
  return [...new Set(texts)].join(' to ') + spread
}

/** Returns the slots for a lane that has at least one period. */
export function slotsOf(shown: ShownTimer, { run }: CaptionContext, options: CaptionOptions): CaptionSlots {
  const { timer, periods, all, hidden = [] } = shown
  const { purpose, drawn = periods } = options
  const isShortened = drawn.every(({ shortenedBy }) => shortenedBy)
  const reason = isShortened ? drawn[0].shortenedBy : timer.formula

  const counts = nodeCountsOf(all)
  const runsOnNodes = counts.nodes > 1 && counts.nodes >= counts.peers
  const hasSeveralNodes = runsOnNodes || counts.peers > 1
  const described = periods.length > 1 ? periods.concat(hidden) : periods
  const nodes = hasSeveralNodes && !purpose ? namesIn(described, runsOnNodes ? 'node' : 'peer') : []
  return {
    limit: limitOf(timer, drawn),
    formula: reason ? ` (${reason})` : '',
    nodes,
    runsOnNodes,
    where: purpose ? ` for ${purpose}` : onNodes(nodes),
    isExact: isExactIn(run.scenario),
  }
}

const namesIn = (periods: readonly TimerPeriod[], key: 'node' | 'peer'): string[] =>
  [...new Set(periods.map((period) => period[key]))].filter((name) => name !== undefined)

const MAX_NAMES = 2

function onNodes(names: readonly string[]): string {
  if (names.length === 0) return ''
  return ` on ${names.length > MAX_NAMES ? formatCount(names.length, 'node') : formatList(names)}`
}

const nodeCountsOf = memoize((all: readonly TimerPeriod[]) => ({
  nodes: new Set(all.map(({ node }) => node)).size,
  peers: namesIn(all, 'peer').length,
}))
