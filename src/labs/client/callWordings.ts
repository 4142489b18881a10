// The sentences that state how a call of the application ends, in the Connections lab and the Requests lab.
// A reading's `name` is that of the call: `send()`.

import { say, shortWording, type Wordings } from '../../base/core/wording.ts'

export const callWordings = {
  'call returns': {
    clause: ({ name, amount }) => say`${name} returns after ${amount}`,
    figure: ({ name, amount }) => say`${name} returned after ${amount}`,
    pair: (a, b) => say`${a.name} returns after ${a.amount} ${a.variant}, and after ${b.amount} ${b.variant}`,
  },
  /** `detail` is what the result lacks: `records`. */
  'call returns nothing': {
    clause: ({ name, detail, amount }) => say`${name} returns no ${detail} after ${amount}`,
    figure: ({ name, detail, amount }) => say`${name} returns no ${detail} after ${amount}`,
    pair: (a, b) =>
      say`${a.name} returns no ${a.detail} after ${a.amount} ${a.variant}, and after ${b.amount} ${b.variant}`,
  },
  'call does not block': {
    clause: ({ name, mark }) => say`${name} ${mark('does not block')}`,
    figure: ({ name }) => say`${name} did not block`,
  },
  'call blocks': {
    clause: ({ name, amount }) => say`${name} blocks for ${amount}`,
    figure: ({ name, amount }) => say`${name} blocks for ${amount}`,
    pair: (a, b) => say`${a.name} blocks for ${a.amount} ${a.variant}, and for ${b.amount} ${b.variant}`,
    pairWith: {
      'call returns': (a, b) =>
        say`${a.name} blocks for ${a.amount} ${a.variant}, and returns after ${b.amount} ${b.variant}`,
      'call fails': (a, b) =>
        say`${a.name} blocks for ${a.amount} ${a.variant}, and fails after ${b.amount} ${b.variant}`,
    },
  },
  'call fails': {
    clause: ({ name, amount }) => say`${name} fails after ${amount}`,
    figure: ({ name, amount }) => say`${name} failed after ${amount}`,
    pair: (a, b) => say`${a.name} fails after ${a.amount} ${a.variant}, and after ${b.amount} ${b.variant}`,
    pairWith: {
      'call returns': (a, b) =>
        say`${a.name} fails after ${a.amount} ${a.variant}, and returns after ${b.amount} ${b.variant}`,
    },
  },
  /** Only send() has two ways to report an error. */
  'send throws': {
    clause: ({ name, amount }) => say`${name} throws after ${amount}`,
    figure: ({ name, amount }) => say`${name} threw after ${amount}`,
    pair: (a, b) => say`${a.name} throws after ${a.amount} ${a.variant}, and after ${b.amount} ${b.variant}`,
  },
  /** KafkaProducer.doSend catches each ApiException, such as a TimeoutException, and passes it to the future and the callback. */
  'future fails': {
    clause: ({ name, amount }) => say`${name} returns a failed future after ${amount}`,
    figure: ({ name, amount }) => say`${name} blocked for ${amount}`,
    pair: (a, b) =>
      say`${a.name} returns a failed future after ${a.amount} ${a.variant}, and after ${b.amount} ${b.variant}`,
    pairWith: {
      'call returns': (a, b) =>
        say`${a.name} returns a failed future after ${a.amount} ${a.variant}, and returns normally after ${b.amount} ${b.variant}`,
    },
  },
  'call never returns': shortWording(({ name, mark }) => say`${name} ${mark('never returns')}`, {
    'call returns': (a, b) =>
      say`${a.name} ${a.mark('never returns')} ${a.variant}, and returns after ${b.amount} ${b.variant}`,
    'call fails': (a, b) =>
      say`${a.name} ${a.mark('never returns')} ${a.variant}, and fails after ${b.amount} ${b.variant}`,
    'future fails': (a, b) =>
      say`${a.name} ${a.mark('never returns')} ${a.variant}, and returns a failed future after ${b.amount} ${b.variant}`,
  }),
} as const satisfies Wordings
