// The scenario types specific to a KRaft quorum.

import type { Node } from '../../../scenario/scenario.ts'
import type { QuorumBehavior } from '../behavior/behavior.ts'

declare module '../../../scenario/scenario.ts' {
  interface Workloads {
    readonly quorum: Quorum
  }
  interface Switches extends Partial<QuorumBehavior> {}
}

/**
 * A KRaft quorum without clients. The node at index i has id i + 1 and is a voter or an observer.
 * `start`: the first voter leads epoch 1 and all nodes have just fetched (`steady`), or it has just won epoch 1
 * (`elected`).
 * `links`: one-way latency overrides in ms, by node index.
 * `proposedBound`: marks the fetch timeouts that a lower bound of 1000 ms would reject (KIP-1236, never released). It
 * does not affect the run.
 */
export type Quorum = {
  readonly kind: 'quorum'
  readonly start: (typeof quorumStarts)[number]
  readonly links?: readonly Link[]
  readonly proposedBound?: true
}

export const quorumStarts = ['steady', 'elected'] as const

export type Link = { readonly from: number; readonly to: number; readonly latency: number }

/** A node is named after its id in controller.quorum.voters, starting with `n1`. */
export const defaultQuorumNode = (id: number): Node => ({ name: `n${id}`, bootstrap: true, addresses: 1 })
