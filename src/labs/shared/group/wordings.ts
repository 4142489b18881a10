// The sentences that state what happens to a consumer group, in any lab.

import { say, type Wordings } from '../../../base/core/wording.ts'

export const sharedGroupWordings = {
  'group count': {
    clause: ({ amount }) => say`the group has ${amount}`,
    pair: (a, b) => say`the group has ${a.amount} ${a.variant}, and ${b.amount} ${b.variant}`,
    pairWithZero: (a, b) => say`the group has ${a.amount} ${a.variant}, but ${b.amount} ${b.variant}`,
  },
  'processed twice': {
    clause: ({ amount }) => say`the group processes ${amount} twice`,
    clauseIfZero: ({ amount }) => say`${amount} are processed twice`,
    figure: ({ amount }) => say`${amount} processed twice`,
    pair: (a, b) => say`the group processes ${a.amount} twice ${a.variant}, and ${b.amount} ${b.variant}`,
    pairWithZero: (a, b) =>
      say`the group processes ${a.amount} twice ${a.variant}, but ${b.mark('does not repeat any')} ${b.variant}`,
  },
  skipped: {
    clause: ({ amount }) => say`the group skips ${amount}`,
    clauseIfZero: ({ amount }) => say`${amount} are skipped`,
    figure: ({ amount }) => say`${amount} skipped`,
    pair: (a, b) => say`the group skips ${a.amount} ${a.variant}, and ${b.amount} ${b.variant}`,
    pairWithZero: (a, b) =>
      say`the group skips ${a.amount} ${a.variant}, but ${b.mark('does not skip any')} ${b.variant}`,
  },
} as const satisfies Wordings
