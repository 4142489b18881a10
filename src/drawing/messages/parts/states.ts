// Reads the states of the participants from their cards. Times are in ms.

import type { Tone } from '../../../base/core/lanes/lane.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import type { ClusterNode } from '../../cluster/cluster.ts'
import { longest } from '../../cluster/words.ts'
import type { MessageHistory } from '../history.ts'
import { messagesBehind } from './exchanges.ts'
import type { Arrow, DiagramNote, LifelineBar } from './parts.ts'

export type LifelineState = { readonly label: string; readonly tone: Tone }

export function stateOf(node: ClusterNode, at: number): LifelineState {
  const { fault, status, summary, tone = 'plain' } = node.cardAt(Math.max(at, 0))
  return fault ? { label: longest(fault), tone: 'fault' } : { label: summary ?? longest(status), tone }
}

type Parts = {
  readonly arrows: readonly Arrow[]
  readonly bars: readonly LifelineBar[]
  readonly notes: readonly DiagramNote[]
}

/**
 * Returns a note for each state that a response of the story starts on the way to the outcome, such as `Candidate`.
 * A moment that already has words at that node gets none.
 */
export function stateNotesOf(history: MessageHistory, { arrows, bars, notes }: Parts): DiagramNote[] {
  const added: DiagramNote[] = []
  for (const { message, isExtra } of arrows) {
    const { to, endsAt: at, kind, isLost } = message
    const node = history.nodes.find(({ name }) => name === to)
    if (!node || isExtra || isLost || kind !== 'response') continue
    const hasNote = [...notes, ...added].some((note) => note.node === to && note.at === at)
    if (hasNote || bars.some((bar) => bar.node === to && bar.to === at)) continue
    const { label, tone } = stateOf(node, at)
    if (tone !== 'changing' || label === stateOf(node, at - 1).label) continue
    if (!messagesBehind(history, node.rowAt(at), at).includes(message)) continue
    added.push({ node: to, at, row: -1, phrases: [{ text: capitalize(label), color: 'ink', isBold: true }] })
  }
  return added
}

/** Whether a state has its own color on a lifeline. Only a leader and a fault do, so that they stand out. */
export const isMarked = ({ tone }: LifelineState): boolean => tone === 'leads' || tone === 'fault'
