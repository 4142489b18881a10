// The sentences that state the results of a partition. headline/readings.ts chooses among them.

import { say, type Wording, type Wordings } from '../../base/core/wording.ts'

/** A count of 0 is no good news then, so the sentence does not state it. */
const noWriteSucceeds: Wording['clause'] = ({ mark }) => say`${mark('no write succeeds')}`

export const partitionWordings = {
  'records lost': {
    clause: ({ amount }) => say`the partition loses ${amount}`,
    clauseIfZero: ({ amount }) => say`${amount} are lost`,
    figure: ({ amount }) => say`${amount} lost`,
    pair: (a, b) => say`the partition loses ${a.amount} ${a.variant}, and ${b.amount} ${b.variant}`,
    pairWithZero: (a, b) =>
      say`the partition loses ${a.amount} ${a.variant}, but ${b.mark('does not lose any')} ${b.variant}`,
    pairWith: {
      'nothing to lose': (a, b) =>
        say`the partition loses ${a.amount} ${a.variant}, and ${b.mark('does not acknowledge any')} ${b.variant}`,
    },
  },
  'nothing to lose': { clause: noWriteSucceeds, figure: ({ amount }) => say`${amount} lost` },
  'records kept': {
    clause: ({ amount }) => say`the partition keeps ${amount}`,
    figure: ({ amount }) => say`${amount} kept`,
    pair: (a, b) => say`the partition keeps ${a.amount} ${a.variant}, and ${b.amount} ${b.variant}`,
  },
  /** Some of them are lost later, or there are none. */
  'records acknowledged': {
    clause: ({ amount }) => say`the partition has ${amount}`,
    clauseIfZero: noWriteSucceeds,
    pair: (a, b) => say`the partition has ${a.amount} ${a.variant}, and ${b.amount} ${b.variant}`,
  },

  'writes rejected': {
    clause: ({ amount }) => say`the partition rejects ${amount}`,
    clauseIfZero: ({ amount }) => say`${amount} are rejected`,
    figure: ({ amount }) => say`${amount} rejected`,
    pair: (a, b) => say`the partition rejects ${a.amount} ${a.variant}, and ${b.amount} ${b.variant}`,
    pairWithZero: (a, b) =>
      say`the partition rejects ${a.amount} ${a.variant}, but ${b.mark('does not reject any')} ${b.variant}`,
    pairWith: {
      'neither rejected nor written': (a, b) =>
        say`the partition rejects ${a.amount} ${a.variant}, and ${b.mark('no write succeeds')} ${b.variant} either`,
    },
  },
  'neither rejected nor written': { clause: noWriteSucceeds, figure: ({ amount }) => say`${amount} rejected` },
  'writes fail': {
    clause: ({ amount }) => say`the producer gets an error for ${amount} that the leader has appended`,
    clauseIfZero: ({ amount }) => say`${amount} fail after the append`,
    figure: ({ amount }) => say`${amount} failed`,
    pair: (a, b) =>
      say`the producer gets an error for ${a.amount} that the leader has appended ${a.variant}, and for ${b.amount} ${b.variant}`,
    pairWithZero: (a, b) =>
      say`the producer gets an error for ${a.amount} that the leader has appended ${a.variant}, but ${b.mark('not')} ${b.variant}`,
  },
  'writes find no leader': {
    clause: ({ amount }) => say`the partition has no leader for ${amount}`,
    clauseIfZero: ({ mark }) => say`the partition ${mark('has a leader for every write')}`,
    figure: ({ amount }) => say`${amount} without a leader`,
    pair: (a, b) => say`the partition has no leader for ${a.amount} ${a.variant}, and for ${b.amount} ${b.variant}`,
  },

  'writes stay blocked': {
    clause: ({ mark }) => say`the partition ${mark('blocks further writes')}`,
    figure: () => say`writes blocked`,
    pairWithZero: (a, b) =>
      say`the partition ${a.mark('blocks further writes')} ${a.variant}, and ${b.mark('does not stay blocked')} ${b.variant}`,
  },
  'writes resume': {
    clause: ({ mark }) => say`the partition ${mark('does not stay blocked')}`,
    figure: () => say`writes resume`,
  },
  'writes blocked temporarily': {
    clause: ({ mark }) => say`the partition ${mark('blocks writes temporarily')}`,
    figure: () => say`writes blocked temporarily`,
    pairWithZero: (a, b) =>
      say`the partition ${a.mark('blocks writes temporarily')} ${a.variant}, and ${b.mark('does not block writes')} ${b.variant}`,
  },
  'writes not blocked': {
    clause: ({ mark }) => say`the partition ${mark('does not block writes')}`,
    figure: () => say`writes not blocked`,
  },
} as const satisfies Wordings

export type PartitionWordingId = keyof typeof partitionWordings
