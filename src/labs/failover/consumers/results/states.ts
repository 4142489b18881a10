// What each consumer is doing over time, for its lane.

import { detailed, labelText } from '../../../../base/core/lanes/label.ts'
import { FAULT, HEALED } from '../../../../base/core/trace/eventKinds.ts'
import { kindOf, restFieldsOf, subjectOf, timeOf, wordAt } from '../../../../base/core/trace/trace.ts'
import { COORDINATOR_FOUND, COORDINATOR_LOST } from '../../../../simulation/cluster/trace/consumerEvents.ts'
import { ACTIVITY, ADDED, READING, REMOVED } from '../../../../simulation/group/trace/events.ts'
import { removesOldMember } from '../../../shared/group/trace/oldMembers.ts'
import type { BrokerState } from '../../results/brokerStates.ts'
import { consumerName } from './parts.ts'
import type { ReadRun } from './readRun.ts'

const withoutRepeats = (states: readonly BrokerState[]): BrokerState[] =>
  states.filter(({ label }, n) => n === 0 || labelText(label) !== labelText(states[n - 1].label))

const activities: { readonly [activity: string]: Pick<BrokerState, 'label' | 'tone'> | undefined } = {
  down: { label: 'down', tone: 'fault' },
  paused: { label: 'frozen', tone: 'fault' },
  processing: { label: 'long batch', tone: 'setting' },
  joining: { label: 'joining', tone: 'changing' },
  waiting: { label: 'joining', tone: 'changing' },
}

export function consumerStatesOf({ trace }: ReadRun, consumer: number): BrokerState[] {
  const own = consumerName(trace, consumer)
  const subject = trace.subjects.findIndex(({ kind, name }) => kind === 'node' && name === own)
  const facts = { activity: 'down', partitions: '', cuts: 0, isRemoved: false, hasCoordinator: true }
  const styleOf = (): Pick<BrokerState, 'label' | 'tone'> => {
    const activity = activities[facts.activity]
    if (activity) return activity
    if (facts.cuts > 0) return { label: 'cut off', tone: 'fault' }
    if (facts.isRemoved) return { label: detailed('removed', 'does not know it'), tone: 'failed' }
    if (!facts.hasCoordinator) return { label: 'no coordinator', tone: 'changing' }
    return facts.partitions
      ? { label: `partition${facts.partitions.includes(',') ? 's' : ''} ${facts.partitions}`, tone: 'healthy' }
      : { label: 'no partition', tone: 'plain' }
  }
  const states: BrokerState[] = [{ at: 0, event: 0, ...styleOf() }]
  for (let event = 0; event < trace.eventCount; event++) {
    if (subjectOf(trace, event) !== subject) continue
    const kind = kindOf(trace, event)
    if (kind === ACTIVITY) facts.activity = wordAt(trace, event, 'activity')
    else if (kind === READING) facts.partitions = restFieldsOf(trace, event).join(', ')
    else if (kind === REMOVED || kind === ADDED)
      facts.isRemoved = kind === REMOVED && facts.partitions !== '' && !removesOldMember(trace, event)
    else if (kind === COORDINATOR_LOST || kind === COORDINATOR_FOUND) facts.hasCoordinator = kind === COORDINATOR_FOUND
    else if ((kind === FAULT || kind === HEALED) && wordAt(trace, event, 'what') === 'cut link')
      facts.cuts += kind === FAULT ? 1 : -1
    else continue
    states.push({ at: timeOf(trace, event), event, ...styleOf() })
  }
  return withoutRepeats(states)
}
