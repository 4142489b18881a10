// The sentences that state the measures of timeoutMeasures.ts.

import { say, type Wordings } from '../../../base/core/wording.ts'

export const timeoutWordings = {
  'client count': {
    clause: ({ amount }) => say`the client has ${amount}`,
    pair: (a, b) => say`the client has ${a.amount} ${a.variant}, and ${b.amount} ${b.variant}`,
    pairWithZero: (a, b) => say`the client has ${a.amount} ${a.variant}, but ${b.amount} ${b.variant}`,
  },
} as const satisfies Wordings
