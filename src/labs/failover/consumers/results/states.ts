// What the coordinator and each consumer are doing over time, for their lanes.

import { detailed, labelText } from '../../../../base/core/lanes/label.ts'
import { FAULT, HEALED } from '../../../../base/core/trace/eventKinds.ts'
import {
  fieldOf,
  hasKind,
  kindOf,
  restFieldsOf,
  rowsOfKind,
  subjectOf,
  timeOfRow,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import {
  COORDINATOR_FOUND,
  COORDINATOR_LOST,
  COORDINATOR_MOVED,
} from '../../../../simulation/cluster/trace/consumerEvents.ts'
import { ACTIVITY, ADDED, READING, REMOVED, STATE } from '../../../../simulation/group/trace/events.ts'
import { removesOldMember } from '../../../shared/group/trace/oldMembers.ts'
import { type BrokerState, brokerStatesOf } from '../../results/brokerStates.ts'
import { brokerName } from '../../trace/rows.ts'
import { consumerName } from './parts.ts'
import type { ReadRun } from './readRun.ts'

/** Each state lasts until the next. */
export function coordinatorStatesOf(run: ReadRun): BrokerState[] {
  const { trace, input } = run
  if (input.group.world.lacksOffsetsTopic) return [{ at: 0, row: 0, label: 'none', tone: 'failed' }]
  const ofBrokers = input.brokers.map((broker) =>
    input.group.offsetsReplicas.includes(broker) ? brokerStatesOf(run, broker) : [],
  )
  const rows = [...ofBrokers.flat().map(({ row }) => row), ...rowsOfKind(trace, STATE, COORDINATOR_MOVED)].sort(
    (a, b) => a - b,
  )
  let [broker] = input.group.offsetsReplicas
  let state = 'Stable'
  return withoutRepeats(
    rows.map((row): BrokerState => {
      if (hasKind(trace, row, COORDINATOR_MOVED)) broker = fieldOf(trace, row, 'broker')
      if (hasKind(trace, row, STATE)) state = wordAt(trace, row, 'state')
      const [at, name] = [timeOfRow(trace, row), brokerName(trace, broker)]
      if (ofBrokers[broker].findLast((each) => each.row <= row)?.isOut)
        return { at, row, label: 'none', tone: 'failed' }
      if (state === 'Stable' || state === 'Empty') return { at, row, label: name, tone: 'leads' }
      return { at, row, label: detailed(state === 'Loading' ? 'loading' : 'rebalance', name), tone: 'changing' }
    }),
  )
}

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
  const states: BrokerState[] = [{ at: 0, row: 0, ...styleOf() }]
  for (let row = 0; row < trace.rows; row++) {
    if (subjectOf(trace, row) !== subject) continue
    const kind = kindOf(trace, row)
    if (kind === ACTIVITY) facts.activity = wordAt(trace, row, 'activity')
    else if (kind === READING) facts.partitions = restFieldsOf(trace, row).join(', ')
    else if (kind === REMOVED || kind === ADDED)
      facts.isRemoved = kind === REMOVED && facts.partitions !== '' && !removesOldMember(trace, row)
    else if (kind === COORDINATOR_LOST || kind === COORDINATOR_FOUND) facts.hasCoordinator = kind === COORDINATOR_FOUND
    else if ((kind === FAULT || kind === HEALED) && wordAt(trace, row, 'what') === 'cut link')
      facts.cuts += kind === FAULT ? 1 : -1
    else continue
    states.push({ at: timeOfRow(trace, row), row, ...styleOf() })
  }
  return withoutRepeats(states)
}
