// The sentences that state the results of the Connections lab. results/readings.ts chooses among them.

import { say, shortWording, type Wording, type Wordings } from '../../base/core/wording.ts'
import { timeoutWordings } from '../shared/client/wordings.ts'
import { callWordings } from './callWordings.ts'

const detects: Wording = {
  clause: ({ amount }) => say`the client detects the failed connection after ${amount}`,
  pair: (a, b) =>
    say`the client detects the failed connection after ${a.amount} ${a.variant}, and after ${b.amount} ${b.variant}`,
}

export const connectionWordings = {
  ...timeoutWordings,
  'waits for metadata': {
    clause: ({ amount }) => say`the client waits ${amount} for metadata`,
    pair: (a, b) => say`the client waits ${a.amount} for metadata ${a.variant}, and ${b.amount} ${b.variant}`,
  },
  'never gets metadata': shortWording(({ mark }) => say`the client ${mark('never gets metadata')}`, {
    'waits for metadata': (a, b) =>
      say`the client ${a.mark('never gets metadata')} ${a.variant}, and waits ${b.amount} for metadata ${b.variant}`,
  }),

  'stays connected': {
    clause: ({ amount }) => say`the client has a stable connection to its leader after ${amount}`,
    pair: (a, b) =>
      say`the client has a stable connection to its leader after ${a.amount} ${a.variant}, and after ${b.amount} ${b.variant}`,
  },
  connects: {
    clause: ({ amount }) => say`the client connects to its leader after ${amount}`,
    pair: (a, b) =>
      say`the client connects to its leader after ${a.amount} ${a.variant}, and after ${b.amount} ${b.variant}`,
  },
  'not connected': { clause: ({ amount }) => say`the client has no connection to its leader for ${amount}` },
  'never connects': shortWording(({ mark }) => say`the client ${mark('never connects to its leader')}`, {
    connects: (a, b) =>
      say`the client ${a.mark('never connects to its leader')} ${a.variant}, and connects after ${b.amount} ${b.variant}`,
  }),
  detects,
  'detects first failure': { ...detects, figure: ({ amount }) => say`first failure after ${amount}` },
  reconnects: {
    clause: ({ amount }) => say`the client reconnects to its leader at ${amount}`,
    pair: (a, b) =>
      say`the client reconnects to its leader at ${a.amount} ${a.variant}, and at ${b.amount} ${b.variant}`,
    pairWith: {
      'stays connected': (a, b) =>
        say`the client reconnects to its leader at ${a.amount} ${a.variant}, and has a stable connection to its leader after ${b.amount} ${b.variant}`,
    },
  },
  'not reconnected': { clause: ({ amount }) => say`the client has not reconnected after ${amount}` },
  'never reconnects': shortWording(({ mark }) => say`the client ${mark('never reconnects to its leader')}`),

  'send succeeds': {
    clause: ({ amount }) => say`send() succeeds after ${amount}`,
    figure: () => say`send() succeeded`,
    pair: (a, b) => say`send() succeeds after ${a.amount} ${a.variant}, and after ${b.amount} ${b.variant}`,
  },
  'future fails': {
    ...callWordings['future fails'],
    figure: ({ amount }) => say`record failed after ${amount}`,
    pairWith: {
      'send succeeds': (a, b) =>
        say`send() returns a failed future after ${a.amount} ${a.variant}, and succeeds after ${b.amount} ${b.variant}`,
    },
  },
  'send blocks': { ...callWordings['call blocks'], figure: () => say`send() is still blocked` },
  'call never returns': callWordings['call never returns'],
  'queued record fails': {
    clause: ({ amount }) => say`the record fails in the queue after ${amount}`,
    figure: ({ amount }) => say`record failed after ${amount}`,
    pair: (a, b) =>
      say`the record fails in the queue after ${a.amount} ${a.variant}, and after ${b.amount} ${b.variant}`,
  },

  'gets producer ID': {
    clause: ({ amount }) => say`the client waits ${amount} for its producer ID`,
    figure: ({ amount }) => say`producer ID after ${amount}`,
    pair: (a, b) => say`the client waits ${a.amount} for its producer ID ${a.variant}, and ${b.amount} ${b.variant}`,
  },
  'waits for producer ID': {
    clause: ({ amount }) => say`the client waits ${amount} for its producer ID`,
    figure: () => say`no producer ID`,
  },
  'never gets producer ID': shortWording(({ mark }) => say`the client ${mark('never gets its producer ID')}`),

  'first attempts': {
    clause: ({ amount }) => say`the client starts with ${amount}`,
    pair: (a, b) => say`the client starts with ${a.amount} ${a.variant}, and ${b.amount} ${b.variant}`,
  },
  'attempt lasts': {
    clause: ({ amount }) => say`the longest connection attempt lasts ${amount}`,
    figure: ({ amount }) => say`${amount} per attempt`,
    pair: (a, b) => say`the longest connection attempt lasts ${a.amount} ${a.variant}, and ${b.amount} ${b.variant}`,
  },
  'no failed attempt': {
    clause: ({ mark }) => say`the client ${mark('has no failed attempt')}`,
    figure: () => say`no failed attempt`,
  },
} as const satisfies Wordings

export type ConnectionWordingId = keyof typeof connectionWordings
