// Writes the title of a scenario whose steps the user has edited.

import { formatList } from '../../../base/core/text/grammar.ts'
import { letterOf } from '../../../base/core/text/letter.ts'
import { brokerOf, CRASH, DROP_BEHIND, DROP_SLOW, kindOf } from '../../../simulation/replication/input/schedule.ts'
import { stepsOf } from './scheduleText.ts'

/**
 * Returns a title such as `Broker A crashes`. A release can skip the step that removes a follower from the ISR, so the title
 * says only that the follower falls behind.
 */
export function titleOfSchedule(schedule: string): string {
  const steps = stepsOf(schedule)
  const listBrokers = (...kinds: number[]): string[] => {
    const brokers = steps.filter((step) => kinds.includes(kindOf(step))).map(brokerOf)
    return [...new Set(brokers)].map(letterOf)
  }
  const clauses: string[] = []
  const slow = listBrokers(DROP_SLOW, DROP_BEHIND)
  if (slow.length > 0) clauses.push(slow.length === 1 ? `${slow[0]} falls behind` : `${formatList(slow)} fall behind`)
  const crashed = listBrokers(CRASH)
  if (crashed.length > 0) clauses.push(crashed.length === 1 ? `${crashed[0]} crashes` : `${formatList(crashed)} crash`)
  if (clauses.length === 0) return 'No broker crashes or falls behind'
  const firstBrokers = slow.length > 0 ? slow : crashed
  return `${firstBrokers.length === 1 ? 'Broker' : 'Brokers'} ${clauses.join(', and ')}`
}
