// A sequence diagram has a vertical "lifeline" for each node. This file says which state a node is in at an instant, and
// where a change of state needs a note. For example, if a response to a pre-vote makes a node a candidate, the note
// "Candidate" stands where that arrow arrives.
//
// The states come from the cluster view, in which a node's "card" says what it believes. A "passing" state is one that
// a node is only on its way through, and has the tone `changing`. Times are in ms.

import type { Tone } from '../../../base/core/lanes/lane.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { type EventIndex, NO_EVENT } from '../../../base/core/trace/trace.ts'
import type { ClusterMessage, ClusterNode } from '../../cluster/cluster.ts'
import { longest } from '../../cluster/words.ts'
import type { MessageHistory } from '../history.ts'
import { messagesBehind } from './exchanges.ts'
import type { Arrow, DiagramNote, LifelineBar, Phrase } from './parts.ts'

export type LifelineState = { readonly label: string; readonly tone: Tone }

/** What the diagram already has. A bar is a running timer, or a request that a node holds. */
type DrawnParts = {
  readonly arrows: readonly Arrow[]
  readonly bars: readonly LifelineBar[]
  readonly notes: readonly DiagramNote[]
}

/** Returns the state of a node at an instant. A fault, such as `killed`, replaces its usual state. */
export function readLifelineState(node: ClusterNode, at: number): LifelineState {
  const card = node.cardAt(Math.max(at, 0))
  if (card.fault) return { label: longest(card.fault), tone: 'fault' }
  // `summary` is the card's wording for this diagram. `status` can have several wordings, of which we take the longest.
  return { label: card.summary ?? longest(card.status), tone: card.tone ?? 'plain' }
}

/** Returns whether a state has its own color on a lifeline. Only a leader and a fault do, so that they stand out. */
export const isMarked = ({ tone }: LifelineState): boolean => tone === 'leads' || tone === 'fault'

/** Returns a note for each passing state, such as `Candidate`, that one of the drawn responses starts. */
export function writeStateNotes(history: MessageHistory, { arrows, bars, notes }: DrawnParts): DiagramNote[] {
  const stateNotes: DiagramNote[] = []
  for (const { message, isExtra } of arrows) {
    // An extra arrow is drawn only because the user asks for all messages.
    if (isExtra || message.isLost || message.kind !== 'response') continue
    const receiver = history.nodes.find((node) => node.name === message.to)
    if (!receiver) continue

    const at = message.endsAt
    if (hasWordsAt(receiver.name, at, [...notes, ...stateNotes], bars)) continue
    const label = findStateStartedBy(message, receiver, history)
    if (label === undefined) continue
    const phrase: Phrase = { text: capitalize(label), color: 'ink', isBold: true }
    stateNotes.push({ node: receiver.name, at, event: NO_EVENT, phrases: [phrase] })
  }
  return stateNotes
}

/** Returns whether a lifeline already has a note or the end of a bar at an instant. */
function hasWordsAt(node: string, at: number, notes: readonly DiagramNote[], bars: readonly LifelineBar[]): boolean {
  if (notes.some((note) => note.node === node && note.at === at)) return true
  return bars.some((bar) => bar.node === node && bar.to === at)
}

/** Returns the label of the passing state that a message causes when it arrives, or undefined if it causes none. */
function findStateStartedBy(
  message: ClusterMessage,
  receiver: ClusterNode,
  history: MessageHistory,
): string | undefined {
  const at = message.endsAt
  const state = readLifelineState(receiver, at)
  if (state.tone !== 'changing') return undefined
  const previousState = readLifelineState(receiver, at - 1)
  if (state.label === previousState.label) return undefined

  // `eventAt` returns the event that began the state. Another cause could have changed the state in the same ms, so we check
  // that this message is among the causes of that event.
  const stateEvent: EventIndex = receiver.eventAt(at)
  const isCausedByMessage = messagesBehind(history, stateEvent, at).includes(message)
  return isCausedByMessage ? state.label : undefined
}
