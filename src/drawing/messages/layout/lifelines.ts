// Divides the lifelines into stretches, by the states that their nodes have at the moments of a diagram.

import type { Tone } from '../../../base/core/lanes/lane.ts'
import type { Excerpt } from '../excerpt.ts'
import { isMarked, readLifelineState } from '../parts/states.ts'
import type { DiagramEntry } from './entries.ts'
import type { DiagramRow } from './layout.ts'

/** A part of the lifeline with this index. `top` and `bottom` are in pixels. */
export type LifelineStretch = {
  readonly lifeline: number
  readonly tone: Tone
  readonly top: number
  readonly bottom: number
}

/** A new tone, from the entry with this index on. -1 stands for the top of the diagram. */
type Change = { readonly entry: number; readonly tone: Tone }

/** Reads the states once. Returns a function that gives the stretches for the rows of these entries. */
export function stretchesOf(
  { nodes }: Excerpt,
  entries: readonly DiagramEntry[],
): (rows: readonly DiagramRow[], bottom: number) => LifelineStretch[] {
  const instants = [...new Set(entries.map(({ at }) => at))]
  const changesByNode = nodes.map((node) => {
    const toneAt = (at: number): Tone => {
      const state = readLifelineState(node, at)
      return isMarked(state) ? state.tone : 'plain'
    }
    const changes: Change[] = [{ entry: -1, tone: toneAt((instants.at(0) ?? 0) - 1) }]
    for (const at of instants) {
      const tone = toneAt(at)
      if (tone !== changes[changes.length - 1].tone)
        changes.push({ entry: entryOfChange(entries, node.name, at), tone })
    }
    return changes
  })
  return (rows, bottom) =>
    changesByNode.flatMap((changes, lifeline) => {
      const tops = changes.map(({ entry }) => (entry < 0 ? 0 : rows[entry].y))
      return changes.map(({ tone }, n) => ({ lifeline, tone, top: tops[n], bottom: tops.at(n + 1) ?? bottom }))
    })
}

/** Returns the index of the node's note at an instant, or else that of the instant's first entry. */
function entryOfChange(entries: readonly DiagramEntry[], node: string, at: number): number {
  const note = entries.findIndex((entry) => entry.at === at && entry.kind === 'note' && entry.note.node === node)
  return note >= 0 ? note : entries.findIndex((entry) => entry.at === at)
}
