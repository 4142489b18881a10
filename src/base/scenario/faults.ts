// The common fields of the faults of a broker, node or link. The labs define the kinds and their effects.

import { type Field, refuse, type ValuesOf } from './fields/field.ts'
import { choice, count, duration, index } from './fields/scalars.ts'
import { limits } from './limits.ts'

/** The name to show for a stored message type: `Fetch response` for `Fetch answer`. */
export const messageLabel = (message: string): string => message.replace(/answer$/, 'response')

/** The direction of a one-way link fault, relative to the fault's node. */
export const linkDirections = ['to broker', 'from broker'] as const

/** The default extra one-way latency of a slow link, in ms. */
export const DEFAULT_EXTRA_LATENCY = 100

/** The default idle time after which a load balancer drops a connection, in ms. */
export const DEFAULT_IDLE_LIMIT = 240_000

/** The fields that the kinds of several labs have, or that shared code reads. */
export const linkFields = {
  peer: index({
    name: 'The other node of a fault',
    label: 'Link to',
    help: 'The index of the node at the other end of the link.',
    max: limits.nodes - 1,
    whenEmpty: 'all others',
    check: (peer, place) =>
      peer !== place.siblings?.node
        ? peer
        : refuse(place, 'A node has no link to itself.', 'Use another node, or omit this field for all other nodes.'),
  }),
  way: choice(linkDirections, {
    label: 'Direction',
    help: 'The direction of the link that the fault affects.',
    whenEmpty: 'both',
  }),
  slower: duration({
    name: 'The extra latency',
    label: 'Extra latency',
    note: 'one way',
    min: 1,
    max: limits.slowerMs,
    usual: DEFAULT_EXTRA_LATENCY,
    isFactor: true,
  }),
  nth: count({
    name: 'The message number',
    label: 'Message number',
    help: 'Which message of this type is lost, counted from the start of the fault.',
    min: 1,
    max: limits.nth,
    usual: 1,
  }),
}

export const lostMessageField = (types: readonly string[], usual: string): Field<string> =>
  choice(types, {
    label: 'Message',
    help: 'The type of the lost message. An "answer" is a response.',
    labelOf: messageLabel,
    usual,
  })

export const faultTimes = {
  at: duration({
    name: 'The start of a fault',
    isInSeconds: true,
    label: 'Start',
    help: 'When the fault starts. If you move the start in the page, the fault keeps its length.',
    default: 0,
  }),
  until: duration({
    name: 'The end of a fault',
    isInSeconds: true,
    label: 'End',
    help: 'When the fault ends.',
    min: 1,
    whenEmpty: 'no end',
    check(until, place) {
      const at = Number(place.siblings?.at)
      const hint = `Use a time after ${at} ms, or start the fault earlier. Leave the end out if the fault never ends.`
      return until > at ? until : refuse(place, 'A fault must end after it starts.', hint)
    },
  }),
}

/** People can give it in place of the end. A scenario stores only the end. */
export const faultLengthField = duration({
  name: 'The length of a fault',
  isInSeconds: true,
  label: 'Length',
  help: 'How long the fault lasts.',
  min: 1,
  whenEmpty: 'no end',
  check(length, place) {
    const most = limits.untilMs - Number(place.siblings?.at)
    return length <= most
      ? length
      : refuse(place, 'The fault would end later than the longest possible run.', `Use at most ${most} ms.`)
  },
})

export const faultAddressField = count({
  name: 'The address',
  label: 'Address',
  help: 'Which of the broker’s addresses the fault affects. The first address is 1.',
  min: 1,
  max: limits.addresses,
  whenEmpty: 'all',
})

/**
 * A fault of one node. `node` is an index into world.nodes. If that node does not exist, the fault is kept but has no
 * effect. A lab adds the fields of its kinds by declaration merging.
 */
export interface FaultValues extends ValuesOf<typeof faultTimes & typeof linkFields> {
  /** A key of the lab's `faults`. Kinds are stored in links and files, so they never change. */
  readonly kind: string
  readonly node: number
  readonly address?: number
  readonly message?: string
  readonly on: boolean
}

export type Fault = Readonly<FaultValues>

/** The fields of a fault's kind, for a compiled fault that has its own names for the common ones. */
export type KindValues = Omit<Fault, 'kind' | 'node' | 'at' | 'until' | 'on'>

export const isLinkFault = ({ kind }: Pick<Fault, 'kind'>): boolean => kind === 'cut link' || kind === 'slow link'
