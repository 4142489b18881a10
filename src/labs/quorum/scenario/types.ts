// What only scenarios about a KRaft quorum have.

import type { Node } from '../../../scenario/scenario.ts'
import type { QuorumBehavior } from '../behavior/behavior.ts'
import type { MessageKind, QuorumFaultKind } from './world.ts'

declare module '../../../scenario/scenario.ts' {
  interface Workloads {
    readonly quorum: Quorum
  }
  interface Switches extends Partial<QuorumBehavior> {}
}

declare module '../../../scenario/faults.ts' {
  interface FaultKinds {
    readonly quorum: QuorumFaultKind
  }
  interface LosableMessages {
    readonly quorum: MessageKind
  }
}

/**
 * A KRaft quorum, and no client: node i of the world is number i + 1 of controller.quorum.voters, or an observer. `start`: `steady`, the
 * first voter leads epoch 1 and all have just fetched; `elected`, it has just won epoch 1. `links`: one way from one node to another
 * (indices), where that is not the world's latency, in ms. `proposedBound`: beside each fetch timeout stands what a lower bound of
 * 1000 ms would refuse (KIP-1236, never released); it changes no run.
 */
export type Quorum = {
  readonly kind: 'quorum'
  readonly start: (typeof quorumStarts)[number]
  readonly links?: readonly Link[]
  readonly proposedBound?: true
}

export const quorumStarts = ['steady', 'elected'] as const

export type Link = { readonly from: number; readonly to: number; readonly latency: number }

/** A node of a quorum goes by its number in controller.quorum.voters, from 1: `n1`. */
export const defaultQuorumNode = (id: number): Node => ({ name: `n${id}`, bootstrap: true, addresses: 1 })
