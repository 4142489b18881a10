// On a slide, the counts and the log of a producer's records have no key, and they bury the timers. If its only broker has
// failed, the slide is about those timers, so the cards leave the records out.

import type { Card, CardRow } from '../../cluster/card.ts'
import { hasMachine, nodesIn } from '../../cluster/layout/columnWidths.ts'
import type { ClusterState, ShownNode } from '../../cluster/state.ts'

/** Takes the state of each variant. Either all of them lose their records or none, so that they can be compared. */
export function withPlainCards(states: readonly ClusterState[]): readonly ClusterState[] {
  if (!states.every(isAboutTimers)) return states
  const clients = states.flatMap((state) => state.nodes.filter(({ machine }) => machine))
  // An empty row of a timer stays if another variant fills one, which keeps the state machines level.
  const hasTimers = clients.some(({ card }) => listPlainRows(card).some(isFilledTimer))
  const simplify = (shown: ShownNode): ShownNode => (shown.machine ? plainClient(shown, hasTimers) : plainBroker(shown))
  return states.map((state) => ({ ...state, nodes: state.nodes.map(simplify) }))
}

function isAboutTimers(state: ClusterState): boolean {
  const brokers = nodesIn(state, 'middle')
  if (!hasMachine(state) || brokers.length !== 1) return false
  const [{ card }] = brokers
  const rows = listPlainRows(card)
  const hasDuplicates = rows.some((row) => row.kind === 'records' && row.tone === 'failed')
  return card.fault !== undefined && rows.some(({ kind }) => kind === 'log') && !hasDuplicates
}

/** Returns the rows that are not beside a state machine. */
const listPlainRows = ({ sections }: Card): CardRow[] =>
  sections.filter(({ machineId }) => machineId === undefined).flatMap(({ rows }) => rows)

const isFilledTimer = (row: CardRow): boolean => row.kind === 'timer' && Boolean(row.running ?? row.instead)

function plainClient(shown: ShownNode, hasTimers: boolean): ShownNode {
  const card = keepRows(shown.card, ({ kind }) => (kind === 'timer' ? hasTimers : kind !== 'records'))
  return { ...shown, card: card.explainsLog ? { ...card, status: undefined } : card }
}

const plainBroker = (shown: ShownNode): ShownNode => ({
  ...shown,
  card: keepRows(shown.card, isFilledTimer),
  isCompact: true,
})

/** The rows beside a state machine all stay. */
const keepRows = (card: Card, isKept: (row: CardRow) => boolean): Card => ({
  ...card,
  sections: card.sections.map((section) =>
    section.machineId === undefined ? { ...section, rows: section.rows.filter(isKept) } : section,
  ),
})
