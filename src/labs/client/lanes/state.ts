// The lane of state. It has one row for all connections, which shows the phase that matters most at each instant.

import { Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import { type Label, toLabel } from '../../../base/core/lanes/label.ts'
import type { Lane, Tone } from '../../../base/core/lanes/lane.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { Phase, PhaseKind } from './connectionPhases.ts'

/** `brokers` is a name or a count: `broker 1`, `2 brokers`. `client` is `producer` or `client`. */
type Slots = {
  readonly brokers: string
  readonly isPlural: boolean
  readonly isReopened: boolean
  readonly client: string
}

type Style = readonly [kind: PhaseKind, tone: Tone, label: (slots: Slots) => string, short: string]

/** The first style whose phase occurs is drawn. */
const styles: readonly Style[] = [
  ['closed', 'plain', ({ client }) => `The ${client} is closed`, 'Closed'],
  ['silent', 'pending', describeSilence, 'No response'],
  ['connecting', 'pending', ({ brokers }) => `Connecting to ${brokers}`, 'Connecting'],
  ['failing', 'pending', ({ brokers }) => `Cannot connect to ${brokers}`, 'Cannot connect'],
  ['dropped', 'failed', ({ client }) => `Dropped, but the ${client} does not know it`, 'Dropped'],
  ['unused', 'plain', () => 'Open, with nothing to send', 'Unused'],
  ['ready', 'healthy', ({ brokers }) => `Connected to ${brokers}`, 'Connected'],
  ['opening', 'pending', ({ brokers }) => `Connecting to ${brokers}`, 'Connecting'],
  ['given up', 'plain', ({ client }) => `Closed by the ${client}`, 'Closed'],
]

function describeSilence({ brokers, isPlural, isReopened, client }: Slots): string {
  if (isPlural) return `Open, but ${brokers} do not respond`
  if (isReopened) return `Closed by the ${client} and reopened, but ${brokers} still does not respond`
  return `Open, but ${brokers} does not respond`
}

function spanOf(active: readonly Phase[], client: string): { tone: Tone; label: Label; event: EventIndex } {
  const hasReady = active.some(({ kind }) => kind === 'ready')
  for (const [kind, tone, nameOf, short] of styles) {
    const own = active.filter((phase) => phase.kind === kind && !(hasReady && phase.isSpare))
    const last = own.at(-1)
    if (!last) continue
    // A client that tries one broker after another connects to the latest.
    const isInTurn = (kind === 'connecting' || kind === 'opening') && !own.some(({ isSpare }) => isSpare)
    const count = isInTurn ? 1 : new Set(own.map(({ broker }) => broker)).size
    const brokers = count > 1 ? `${count} brokers` : last.broker
    const name = nameOf({ brokers, isPlural: count > 1, isReopened: last.isReopened === true, client })
    return { tone, label: { name, details: [], short }, event: last.event }
  }
  return { tone: 'plain', label: toLabel('Not connected'), event: -1 }
}

/** A wait is 1 span if the pauses between its attempts take at most this share of an attempt. */
const MAX_PAUSE_SHARE = 0.05

/** The spans cover the run, which lasts `until` ms. */
export function stateLane(phases: readonly Phase[], until: number, client: 'producer' | 'client'): Lane {
  const labels = new Labels()
  const spans = new TrackColumns('span', labels)
  const sorted = phases.toSorted((a, b) => a.from - b.from)
  let active: Phase[] = []
  // The span of the latest long wait, and the length of its last attempt in ms.
  let [wait, waited] = [-1, 0]
  for (let at = 0, next = 0; at < until; ) {
    while (sorted[next]?.from <= at) active.push(sorted[next++])
    const end = Math.min(until, sorted[next]?.from ?? until, ...active.map(({ to }) => to))
    const { tone, label, event } = spanOf(active, client)
    const isResumed =
      wait >= 0 && spans.labelOf(wait).name === label.name && at - spans.endOf(wait) <= MAX_PAUSE_SHARE * waited
    while (isResumed && spans.length > wait + 1) spans.dropLast()
    if (spans.length > 0 && spans.labelOf(spans.length - 1).name === label.name) spans.setEnd(spans.length - 1, end)
    else spans.push(at, end, tone, label, event)
    if (tone === 'pending' && end - at > MAX_PAUSE_SHARE * waited) [wait, waited] = [spans.length - 1, end - at]
    active = active.filter(({ to }) => to > end)
    at = end
  }
  return { id: 'state', name: 'Connection', about: '', labels: labels.all, tracks: [spans.finish(until)] }
}
