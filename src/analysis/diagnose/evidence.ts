// Weighs the causes by all messages of a log.

import { formatCount } from '../../base/core/text/grammar.ts'
import { type CauseId, causes, type UsualCause } from './causes.ts'
import type { Occurrence } from './readLog.ts'

/** A client whose first error comes this many seconds after its creation has usually worked. */
const LONG_RUNNING = 600
const DAY = 86_400

/** The time of day in seconds. NaN if there is none. */
function secondsOf(time = ''): number {
  const [, hours, minutes, seconds] = (/(\d\d):(\d\d):(\d\d)/.exec(time) ?? []).map(Number)
  return 3600 * hours + 60 * minutes + seconds
}

const isLate = ({ createdAt, first }: Occurrence): boolean =>
  (secondsOf(first) - secondsOf(createdAt) + DAY) % DAY > LONG_RUNNING

type Weights = {
  /** More is more likely. */
  scoreOf(id: CauseId): number
  /** Why the cause comes first, as a sentence. */
  evidenceFor(id: CauseId): string
}

/** `occurrences` are in the order of the log. */
export function weigh(occurrences: readonly Occurrence[]): Weights {
  const major = occurrences.filter(({ message }) => !message.isMinor)
  // One event is often logged in several messages, which have the same causes.
  const lists = [...new Map(major.map(({ message }) => [message.causes.join(), message.causes])).values()]
  const fitting = (id: CauseId): (readonly CauseId[])[] => lists.filter((list) => list.includes(id))
  const hasWorked = major.some(({ message }) => message.hasWorked) || major.slice(0, 1).some(isLate)
  // The client has used this address to bootstrap, so it can reach it.
  const knowsAddress = major.some((each) => each.namesBootstrapServer && each.message.id === 'connection-broker')
  const isUnlikely = (id: CauseId): boolean =>
    (hasWorked && (causes[id] as UsualCause).isOfSetup === true) || (knowsAddress && id === 'advertised')
  return {
    // A cause counts for each kind of error that it explains, and a little for its place in the usual order.
    scoreOf: (id) => (isUnlikely(id) ? 0 : fitting(id).reduce((sum, list) => sum + 1 + 1 / (2 + list.indexOf(id)), 0)),
    evidenceFor(id) {
      if (lists.length > 1)
        return `It fits ${fitting(id).length} of the ${formatCount(lists.length, 'kind')} of errors.`
      return lists.flat().some(isUnlikely)
        ? 'The log suggests that the client has worked before.'
        : 'Nothing in the text favors a cause, so they are in their usual order.'
    },
  }
}
