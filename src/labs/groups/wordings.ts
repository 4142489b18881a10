// The sentences that state the results of a consumer group. results/readings.ts chooses among them.

import {
  type PairSlots,
  type ResultWords,
  say,
  shortWording,
  type Wording,
  type Wordings,
} from '../../base/core/wording.ts'
import { sharedGroupWordings } from '../shared/group/wordings.ts'

const compareGaps = (a: PairSlots, b: PairSlots): ResultWords =>
  say`reading stops for ${a.amount} ${a.variant}, and for ${b.amount} ${b.variant}`

const readingStops: Wording = {
  clause: ({ amount }) => say`reading stops for ${amount}`,
  pair: compareGaps,
  pairWith: {
    'reading stops': compareGaps,
    'reading stops repeatedly': compareGaps,
    'always read': (a, b) =>
      say`reading stops for ${a.amount} ${a.variant}, and ${b.mark('does not stop')} ${b.variant}`,
  },
}

/** `detail` is the number of unread partitions: `2 partitions`. */
const neverResumesOrStops = (a: PairSlots, b: PairSlots): ResultWords =>
  say`reading ${a.mark('never resumes')} on ${a.detail} ${a.variant}, and stops for ${b.amount} ${b.variant}`

export const groupWordings = {
  ...sharedGroupWordings,
  'reading stops': { ...readingStops, figure: ({ amount }) => say`${amount} without reading` },
  'reading stops repeatedly': { ...readingStops, figure: ({ amount }) => say`up to ${amount} without reading` },
  'reading never resumes': shortWording(({ mark, detail }) => say`reading ${mark('never resumes')} on ${detail}`, {
    'reading stops': neverResumesOrStops,
    'reading stops repeatedly': neverResumesOrStops,
  }),
  'always read': {
    clause: ({ mark }) => say`every partition ${mark('is always read')}`,
    figure: () => say`reading does not stop`,
  },

  'no removal': {
    clause: ({ mark }) => say`${mark('no consumer')} times out`,
    figure: ({ amount }) => say`${amount} removed`,
  },
  'one removal': {
    clause: ({ amount }) => say`${amount} times out`,
    figure: ({ amount }) => say`${amount} removed`,
    pairWithZero: (a, b) => say`${a.amount} times out ${a.variant}, but ${b.mark('not')} ${b.variant}`,
  },
  /** The same consumer can be removed again and again. */
  'several removals': {
    clause: ({ amount }) => say`a consumer times out ${amount}`,
    figure: ({ amount }) => say`removed ${amount}`,
    pair: (a, b) => say`a consumer times out ${a.amount} ${a.variant}, and ${b.amount} times ${b.variant}`,
    pairWithZero: (a, b) => say`a consumer times out ${a.amount} ${a.variant}, but ${b.mark('never')} ${b.variant}`,
    pairWith: {
      'one removal': (a, b) => say`a consumer times out ${a.amount} ${a.variant}, and ${b.mark('once')} ${b.variant}`,
    },
  },
  'never stops rebalancing': shortWording(({ mark }) => say`the group ${mark('never stops rebalancing')}`, {
    'group count': (a, b) =>
      say`the group ${a.mark('never stops rebalancing')} ${a.variant}, and has ${b.amount} ${b.variant}`,
  }),

  'others stop': {
    clause: ({ amount }) => say`other consumers stop for ${amount}`,
    figure: ({ amount }) => say`others stop for ${amount} in total`,
    pair: (a, b) => say`other consumers stop for ${a.amount} ${a.variant}, and for ${b.amount} ${b.variant}`,
    pairWithZero: (a, b) =>
      say`other consumers stop for ${a.amount} ${a.variant}, and ${b.mark('never stop')} ${b.variant}`,
  },
  'others never stop': {
    clause: ({ mark }) => say`other consumers ${mark('never stop')}`,
    figure: () => say`others never stop`,
  },

  'keeps up': { clause: ({ mark }) => say`the group ${mark('keeps up')}`, figure: () => say`keeps up` },
  'falls behind': {
    clause: ({ amount }) => say`the group falls behind by ${amount} per minute`,
    figure: ({ amount }) => say`lag grows by ${amount} per minute`,
    pair: (a, b) => say`the group falls behind by ${a.amount} per minute ${a.variant}, and by ${b.amount} ${b.variant}`,
    pairWith: {
      'keeps up': (a, b) =>
        say`the group falls behind by ${a.amount} per minute ${a.variant}, and ${b.mark('keeps up')} ${b.variant}`,
    },
  },
  /** With repeated batches, the growth of the lag depends on where the run ends. */
  'keeps rebalancing': {
    clause: ({ mark }) => say`the group ${mark('rebalances again and again')}`,
    figure: ({ amount }) => say`lag grows by ${amount} per minute`,
    pairWith: {
      'keeps up': (a, b) =>
        say`the group ${a.mark('rebalances again and again')} ${a.variant}, and ${b.mark('keeps up')} ${b.variant}`,
    },
  },
  'ends with lag': {
    clauseIfGrowing: 'the lag keeps growing',
    clause: ({ amount }) => say`the group ends with a lag of ${amount}`,
    figure: ({ amount }) => say`lag of ${amount}`,
    pair: (a, b) => say`the group ends with a lag of ${a.amount} ${a.variant}, and ${b.amount} ${b.variant}`,
    pairWith: {
      'keeps up': (a, b) =>
        say`the group ends with a lag of ${a.amount} ${a.variant}, and ${b.mark('keeps up')} ${b.variant}`,
    },
  },
} as const satisfies Wordings

export type GroupWordingId = keyof typeof groupWordings
