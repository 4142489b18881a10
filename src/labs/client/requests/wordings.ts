// The sentences that state the results of the Requests lab. headline/readings.ts chooses among them.

import { type ResultWords, say, shortWording, type Wording, type Wordings } from '../../../base/core/wording.ts'
import { timeoutWordings } from '../../shared/client/wordings.ts'
import { callWordings } from '../callWordings.ts'

/** The two values of `name` in the reading of a record's time. */
export const THE_RECORD = 'the record'
export const SLOWEST_RECORD = 'the slowest record'

/** Returns the figure of a record, and says so if that is only the slowest of several. */
const recordFigure = (name: string, figure: ResultWords): ResultWords =>
  name === SLOWEST_RECORD ? ['slowest ', ...figure] : figure

/** Returns the name of an exception in parentheses. It is empty if the records fail with different ones. */
const inParentheses = (exception: string): string => exception && ` (${exception})`

const recordWordings = {
  'record delivered': {
    clause: ({ name, amount }) => say`${name} is delivered after ${amount}`,
    figure: ({ name, amount }) => recordFigure(name, say`delivered after ${amount}`),
    pair: (a, b) => say`${a.name} is delivered after ${a.amount} ${a.variant}, and after ${b.amount} ${b.variant}`,
    pairWith: {
      'record fails': (a, b) =>
        say`${a.name} is delivered after ${a.amount} ${a.variant}, and fails after ${b.amount} ${b.variant}`,
    },
    commonName: SLOWEST_RECORD,
  },
  'record duplicated': {
    clause: ({ name, amount }) => say`${name} is duplicated after ${amount}`,
    figure: ({ amount }) => say`duplicated after ${amount}`,
    pair: (a, b) => say`${a.name} is duplicated after ${a.amount} ${a.variant}, and after ${b.amount} ${b.variant}`,
    pairWith: {
      'record delivered': (a, b) =>
        say`${a.name} is duplicated after ${a.amount} ${a.variant}, and is delivered after ${b.amount} ${b.variant}`,
    },
  },
  'record fails': {
    clause: ({ name, amount }) => say`${name} fails after ${amount}`,
    figure: ({ name, amount }) => recordFigure(name, say`failed after ${amount}`),
    pair: (a, b) => say`${a.name} fails after ${a.amount} ${a.variant}, and after ${b.amount} ${b.variant}`,
    pairWith: {
      'record delivered': (a, b) =>
        say`${a.name} fails after ${a.amount} ${a.variant}, and is delivered after ${b.amount} ${b.variant}`,
    },
    commonName: SLOWEST_RECORD,
  },
  'record gets no memory': {
    clause: ({ name, amount }) => say`${name} gets no buffer memory and fails after ${amount}`,
    figure: ({ name, amount }) => recordFigure(name, say`failed after ${amount}`),
    pair: (a, b) =>
      say`${a.name} gets no buffer memory and fails after ${a.amount} ${a.variant}, and after ${b.amount} ${b.variant}`,
  },
  'record unwritten': {
    clause: ({ name, amount }) => say`${name} succeeds after ${amount} without being written`,
    figure: ({ name }) => recordFigure(name, say`unwritten`),
  },
  'record blocked': {
    clause: ({ name, amount }) => say`${name} waits in send() for ${amount}`,
    figure: ({ name, amount }) => recordFigure(name, say`blocked for ${amount}`),
  },
  'record pending': {
    clause: ({ name, amount }) => say`${name} is pending for ${amount}`,
    figure: ({ name, amount }) => recordFigure(name, say`pending for ${amount}`),
    pairWith: {
      'record fails': (a, b) =>
        say`${a.name} is pending for ${a.amount} ${a.variant}, and fails after ${b.amount} ${b.variant}`,
      'record delivered': (a, b) =>
        say`${a.name} is pending for ${a.amount} ${a.variant}, and is delivered after ${b.amount} ${b.variant}`,
    },
    commonName: SLOWEST_RECORD,
  },
  'record waits forever': {
    ...shortWording(({ name, mark }) => say`${name} ${mark('waits forever')}`, {
      'record fails': (a, b) =>
        say`${a.name} ${a.mark('waits forever')} ${a.variant}, and fails after ${b.amount} ${b.variant}`,
      'record delivered': (a, b) =>
        say`${a.name} ${a.mark('waits forever')} ${a.variant}, and is delivered after ${b.amount} ${b.variant}`,
      'record pending': (a, b) =>
        say`${a.name} ${a.mark('waits forever')} ${a.variant}, and is pending for ${b.amount} ${b.variant}`,
    }),
    commonName: SLOWEST_RECORD,
  },
} as const satisfies Wordings

const failedRecords: Omit<Wording, 'clause'> = {
  clauseIfZero: ({ amount }) => say`${amount} fail`,
  figure: ({ amount }) => say`${amount} failed`,
}

/** In these, `detail` is the exception. */
const failureWordings = {
  'records not sent': {
    ...failedRecords,
    clause: ({ amount, detail }) => say`the producer fails to send ${amount}${inParentheses(detail)}`,
    pair: (a, b) =>
      say`the producer fails to send ${a.amount}${inParentheses(a.detail)} ${a.variant}, and ${b.amount}${inParentheses(b.detail)} ${b.variant}`,
  },
  /** The log has some of them. */
  'records reported as failed': {
    ...failedRecords,
    clause: ({ amount, detail }) => say`the producer reports ${amount} as failed${inParentheses(detail)}`,
    pair: (a, b) =>
      say`the producer reports ${a.amount} as failed${inParentheses(a.detail)} ${a.variant}, and ${b.amount}${inParentheses(b.detail)} ${b.variant}`,
  },
} as const satisfies Wordings

export const requestWordings = {
  ...timeoutWordings,
  ...callWordings,
  ...recordWordings,
  ...failureWordings,
  /** `detail` is the exception, and `name` has its article too. */
  'record gets error': {
    clause: ({ name, mark }) => say`the record ${mark(`gets ${name}`)}`,
    figure: ({ detail }) => say`${detail}`,
  },
  'no records sent': {
    clause: ({ mark }) => say`the producer ${mark('does not send any records')}`,
    figure: () => say`no records sent`,
  },
  'records unwritten': {
    clause: ({ amount }) => say`the producer reports success for ${amount} missing from the log`,
    clauseIfZero: ({ mark }) => say`${mark('every record')} that succeeds is in the log`,
    figure: ({ amount }) => say`${amount} unwritten`,
  },
  'records pending': {
    clause: ({ amount }) => say`the producer still waits for ${amount}`,
    clauseIfZero: ({ amount }) => say`${amount} are pending`,
    figure: ({ amount }) => say`${amount} pending`,
    pair: (a, b) => say`the producer still waits for ${a.amount} ${a.variant}, and for ${b.amount} ${b.variant}`,
  },
  'records duplicated': {
    clause: ({ amount }) => say`the producer duplicates ${amount}`,
    clauseIfZero: ({ mark }) => say`the log has ${mark('no duplicates')}`,
    figure: ({ amount }) => say`${amount} duplicated`,
    pair: (a, b) => say`the producer duplicates ${a.amount} ${a.variant}, and ${b.amount} ${b.variant}`,
    pairWithZero: (a, b) =>
      say`the producer duplicates ${a.amount} ${a.variant}, but ${b.mark('does not duplicate any')} ${b.variant}`,
  },
  'call makes attempts': {
    clause: ({ name, amount }) => say`${name} makes ${amount}`,
    pair: (a, b) => say`${a.name} makes ${a.amount} ${a.variant}, and ${b.amount} ${b.variant}`,
  },
} as const satisfies Wordings

export type RequestWordingId = keyof typeof requestWordings
