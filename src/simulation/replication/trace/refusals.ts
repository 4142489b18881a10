// The reasons why a step can be impossible, with their codes and messages.

import { formatCount } from '../../../base/core/text/grammar.ts'
import { letterOf } from '../../../base/core/text/letter.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import { formatBrokers } from './names.ts'

/** The index is the refusal code. 0 means that the step is possible. */
export const refusals = [
  'possible',
  'no records left',
  'no leader',
  'not enough replicas',
  'is the leader',
  'not up',
  'would cut',
  'not in sync',
  'not behind',
  'position unknown',
  'no drops left',
  'falls under M',
  'caught up',
  'no moves left',
  'not preferred',
  'cannot lead',
  'no crashes left',
  'too many down',
  'repairing',
  'log is kept',
  'keeps too much',
  'still up',
  'detected already',
  'not detected yet',
  'no restarts',
  'no epochs left',
] as const

export type Refusal = (typeof refusals)[number]

/** The refusal codes by name. */
export const refusalCodes = Object.fromEntries(refusals.map((word, i) => [word, i])) as {
  readonly [word in Refusal]: number
}

/** The message for a refusal code, filled in with the broker and the values in `facts`. */
export const describeRefusal = (why: number, broker: string, facts: readonly number[]): string =>
  sentences[refusals[why] ?? 'possible'](broker, facts)

const sentences: { readonly [refusal in Refusal]: (broker: string, facts: readonly number[]) => string } = {
  possible: () => '',
  'no records left': (_, [records]) => `The limit of ${formatCount(records, 'record')} is reached.`,
  'no leader': (_, [isKnown]) =>
    `The ${isKnown === 1 ? 'partition has no leader' : 'leader is down, and the controller has not detected a crash yet'}.`,
  'not enough replicas': (_, [minIsr, ...isr]) =>
    `The ISR is ${formatBrokers(isr)}, which is too small for min.insync.replicas=${minIsr}.`,
  'is the leader': (broker) => `${broker} is the leader.`,
  'not up': (broker) => `${broker} is down.`,
  'would cut': (broker) => `${broker} must truncate its log first, and it cannot do that without the response.`,
  'not in sync': (broker, isr) => `${broker} is not in the ISR ${formatBrokers(isr)}.`,
  'not behind': (broker, [limit = NONE, most = 0]) => {
    if (limit === NONE)
      return 'This variant does not have replica.lag.max.messages. Use the step "remove slow follower".'
    const never = limit > most ? ` A simulated log has at most ${most} records.` : ''
    return `The lag of ${broker} does not exceed replica.lag.max.messages=${limit}.${never}`
  },
  'position unknown': (broker) => `${broker} has not fetched yet, so the leader does not know its offset.`,
  'no drops left': (_, [drops]) => `The bounds allow ${formatCount(drops, 'slow follower')}.`,
  'falls under M': (broker, [limit]) =>
    `${broker} exceeds replica.lag.max.messages=${limit}, so it is removed as too far behind instead.`,
  'caught up': (broker) => `${broker} has the leader’s entire log, so it stays in the ISR.`,
  'no moves left': (_, [moves]) => `The bounds allow ${formatCount(moves, 'preferred leader election')}.`,
  'not preferred': (_, [preferred = 0]) =>
    `The preferred leader is ${letterOf(preferred)}, the first replica of the assignment.`,
  'cannot lead': (broker, [isInSync]) =>
    `${broker} is not ${isInSync === 1 ? 'live' : 'in the ISR'}, so it cannot become the leader.`,
  'no crashes left': (_, [crashes]) => `The bounds allow ${formatCount(crashes, 'crash', 'crashes')}.`,
  'too many down': (_, [down]) => `At most ${formatCount(down, 'broker')} can be down at a time.`,
  repairing: () => 'All replicas must be up and fully caught up before the next crash.',
  'log is kept': () => 'The bounds do not allow a crash to lose records.',
  'keeps too much': (broker, [end, mark]) =>
    `${broker} can keep at most log end offset ${end} and high watermark ${mark}. The high watermark cannot exceed the log end offset.`,
  'still up': (broker) => `${broker} is up.`,
  'detected already': (broker) => `The controller has already marked ${broker} as failed.`,
  'not detected yet': (broker) => `The controller must mark ${broker} as failed before it can register again.`,
  'no restarts': () => 'The bounds do not allow a restart.',
  'no epochs left': (_, [epochs]) => `The simulator supports leader epochs up to ${epochs}.`,
}
