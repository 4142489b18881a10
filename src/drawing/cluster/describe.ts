// The cluster view draws each node as a card, with links and messages between the cards. This file says the same in
// words, for screen readers and for the details of a selected part. For example, a card can become "n2: Follower; Fetch
// timeout: 1.2 s left". It also writes the time left that the picture shows beside a timer. All times are in ms, and
// `at` is the instant that is shown.

import { textOfMessage } from '../../analysis/results/sequence.ts'
import { formatDuration } from '../../base/core/text/duration.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { HOUR_MS } from '../../base/core/time.ts'
import { declarationOf, type EventIndex, fieldOf, type Trace, wordAt } from '../../base/core/trace/trace.ts'
import type { CardLogRow, CardRow, CardSection, Chip, RunningTimer, TimerRow, Words } from './card.ts'
import type { ClusterMessage } from './cluster.ts'
import type { ShownLink, ShownMessage, ShownNode } from './state.ts'
import { longest } from './words.ts'

/** Above these, the time left is in whole seconds. A timer that is not strong has fewer digits, so its text changes less often. */
const WHOLE_SECONDS_ABOVE_MS = { strong: 9900, calm: 3000 }

/** Returns all that a node's card says at an instant, with its further facts. */
export function describeNode(shownNode: ShownNode, at: number, separator = '; '): string {
  const { fault, status, sections, facts = [] } = shownNode.card
  const state = joinNonEmpty([fault ?? status, shownNode.node.note], ', ')
  const sectionTexts = sections.map((section) => describeSection(section, shownNode, at))
  const content = joinNonEmpty([state, ...sectionTexts, ...facts], separator)
  return joinNonEmpty([titleOf(shownNode), content], ': ')
}

/** Returns the name of a node as a heading. */
export const titleOf = ({ node }: ShownNode): string => capitalize(node.title ?? node.name)

function describeSection({ heading, machineId, rows }: CardSection, shownNode: ShownNode, at: number): string {
  // A section with a `machineId` draws a state machine. In words, only its present state is given.
  const machineState = machineId === undefined ? undefined : shownNode.machine?.state
  const rowTexts = rows.map((row) => describeRow(row, at))
  const content = joinNonEmpty([machineState, ...rowTexts], ', ')
  if (content === '') return ''
  return joinNonEmpty([heading, content], ': ')
}

function describeRow(row: CardRow, at: number): string {
  switch (row.kind) {
    case 'text': {
      // If the node's belief is out of date, `outdated` has the words that say so, such as `old leader`.
      const outdatedMark = row.outdated ? `(${longest(row.outdated)})` : ''
      return joinNonEmpty([row.text, outdatedMark], ' ')
    }
    case 'records': {
      const noun = row.count === 1 ? 'record' : 'records'
      return joinNonEmpty([formatNumber(row.count), row.label ?? noun], ' ')
    }
    case 'timer':
      return describeTimerRow(row, at)
    case 'chips':
      return row.chips.map(describeChip).join(', ')
    case 'log':
      return describeLog(row)
  }
}

function describeTimerRow(row: TimerRow, at: number): string {
  if (row.running) {
    // `true` asks for the precision of a strong timer, whether or not the card emphasizes this one.
    const time = unnoticedExpiry(row, at) ?? timeLeft(row.running, at, true)
    return joinNonEmpty([row.label ?? row.running.name, time], ': ')
  }
  // While no timer runs, the row can have a text in its place, such as `fenced at 18 s`.
  if (longest(row.instead) === '') return ''
  return joinNonEmpty([row.label, row.instead], ': ')
}

function describeChip({ name, text, isOutdated }: Chip): string {
  return joinNonEmpty([name, text, isOutdated ? '(outdated)' : ''], ' ')
}

function describeLog({ cells, highWatermark }: CardLogRow): string {
  const records = cells.map((cell) => cell.label).join(' ')
  const log = records ? `log ${records}` : 'empty log'
  return highWatermark === undefined ? log : `${log}, high watermark ${highWatermark}`
}

/** Joins the longest form of each part that has a text. */
function joinNonEmpty(parts: readonly (Words | undefined)[], separator: string): string {
  return parts.map(longest).filter(Boolean).join(separator)
}

/** Returns the time until a timer's deadline, such as `12 s left`, with `12 s` as its short form. */
export function timeLeft({ armedAt, deadline, isInterval }: RunningTimer, at: number, isStrong: boolean): Words {
  const leftMs = deadline - at
  // An interval, such as a backoff, is meant to run out, so it does not "expire".
  if (leftMs <= 0) return isInterval ? 'due' : 'expired'
  if (leftMs === Infinity) return 'no limit'
  const areTenthsTooCoarse = leftMs < 100 || deadline - armedAt < 1000
  const time = formatTimeLeft(leftMs, isStrong, isStrong && areTenthsTooCoarse)
  return [`${time} left`, time]
}

/** Rounds a time up to hours, seconds or tenths of a second: `12 s`, `1.3 s`. With `showsMs`, a short one is `80 ms`. */
export function formatTimeLeft(ms: number, isStrong = true, showsMs = false): string {
  if (ms > 2 * HOUR_MS) return formatDuration(Math.ceil(ms / HOUR_MS) * HOUR_MS)
  if (ms > WHOLE_SECONDS_ABOVE_MS[isStrong ? 'strong' : 'calm']) return `${Math.ceil(ms / 1000)} s`
  if (showsMs) return `${Math.ceil(ms)} ms`
  const tenths = Math.ceil(Math.max(ms, 0) / 100)
  return `${(tenths / 10).toFixed(1)} s`
}

/**
 * Returns what a timeout says after its deadline, until its process checks it. At any other time, returns undefined. A row
 * with `hasEnded` keeps a timer whose expiry the process has just noticed.
 */
export function unnoticedExpiry({ running, hasEnded }: TimerRow, at: number): Words | undefined {
  if (!running || running.isInterval || hasEnded) return undefined
  return running.deadline < at ? ['expired, not noticed yet', 'not noticed yet'] : undefined
}

export const describeLink = ({ link, state }: ShownLink): string => `Link between ${link.ends.join(' and ')}: ${state}`

export function describeMessage({ message, isLost }: Pick<ShownMessage, 'message' | 'isLost'>): string {
  const description = `${textOfMessage(message)} from ${message.from} to ${message.to}`
  return isLost ? `${description}, lost` : description
}

/** Fields that only number a message, or that its text and its ends already say. */
const UNLISTED_FIELDS = ['message', 'api', 'to', 'nth', 'fate', 'half', 'request', 'lost']

/** Returns the fields of a message's event that have a value and tell something new, such as `epoch 5`. */
export function messageFields(trace: Trace, message: ClusterMessage): string[] {
  const event: EventIndex = message.event
  const texts: string[] = []
  for (const [name, type] of declarationOf(trace, event).fields) {
    const value = fieldOf(trace, event, name)
    if (UNLISTED_FIELDS.includes(name) || !Number.isFinite(value)) continue
    // A trace stores each field as a number. For the type `word`, that number stands for a text. Other types are not listed.
    if (type === 'count') texts.push(`${name} ${value}`)
    if (type === 'word') texts.push(`${name} ${wordAt(trace, event, name)}`)
  }
  return texts.filter((text) => text !== message.detail && text !== 'error NONE')
}
