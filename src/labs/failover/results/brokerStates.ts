// What a broker is doing over time, for its lane.

import { detailed, type LabelSource, labelText } from '../../../base/core/lanes/label.ts'
import type { Tone } from '../../../base/core/lanes/lane.ts'
import { FAULT, HEALED } from '../../../base/core/trace/eventKinds.ts'
import { type EventIndex, fieldOf, kindOf, subjectAt, timeOf, wordAt } from '../../../base/core/trace/trace.ts'
import { effectOnBroker, type FaultState } from '../../../simulation/cluster/input/faultEffects.ts'
import {
  fromBits,
  LOCKED,
  PARTITION,
  PROCESS,
  type ProcessState,
  ROLE,
  SESSION,
  UNLOCKED,
} from '../../../simulation/cluster/trace/events.ts'
import type { FailoverRun } from './failoverRun.ts'

export type BrokerState = {
  readonly at: number
  readonly event: EventIndex
  readonly label: LabelSource
  readonly tone: Tone
  /** It serves no clients. */
  readonly isOut?: boolean
}

type Facts = {
  process: ProcessState
  isFenced: boolean
  /** Whether it thinks that it leads, and what the controller says. */
  leads: boolean
  isLeader: boolean
  isInIsr: boolean
  /** It blocks a partition until ZooKeeper answers. */
  isLocked: boolean
  readonly hasReplica: boolean
  /** By the index of each active fault, its kind. */
  readonly faults: Map<number, string>
}

const kinds = new Set([FAULT, HEALED, PROCESS, ROLE, SESSION, PARTITION, LOCKED, UNLOCKED])

/** Each state lasts until the next. Its role is that in the run's shown partition. */
export function brokerStatesOf({ trace, input, partition }: FailoverRun, broker: number): BrokerState[] {
  const replicas = input.assignments[partition]
  const [leads, hasReplica] = [replicas[0] === broker, replicas.includes(broker)]
  const facts: Facts = {
    process: 'running',
    isFenced: false,
    leads,
    isLeader: leads,
    isInIsr: true,
    isLocked: false,
    hasReplica,
    faults: new Map(),
  }
  const states: BrokerState[] = [{ at: 0, event: 0, ...styleOf(facts) }]
  for (let event = 0; event < trace.eventCount; event++) {
    const kind = kindOf(trace, event)
    if (!kinds.has(kind)) continue
    const field = (name: string): number => fieldOf(trace, event, name)
    const isOwn = subjectAt(trace, event).host === broker
    if (kind === FAULT && isOwn) facts.faults.set(field('fault'), wordAt(trace, event, 'what'))
    else if (kind === HEALED) facts.faults.delete(field('fault'))
    else if (kind === PROCESS && isOwn) facts.process = wordAt(trace, event, 'state') as ProcessState
    else if (kind === ROLE && isOwn && field('partition') === partition) facts.leads = field('leader') === broker
    else if (kind === SESSION && field('broker') === broker && wordAt(trace, event, 'state') !== 'refused')
      facts.isFenced = ['fenced', 'registered'].includes(wordAt(trace, event, 'state'))
    else if (kind === PARTITION && field('partition') === partition) {
      facts.isLeader = field('leader') === broker
      facts.isInIsr = fromBits(field('isr')).includes(broker)
    }
    if (isOwn && (kind === LOCKED || kind === UNLOCKED || facts.process === 'down')) facts.isLocked = kind === LOCKED
    const style = styleOf(facts)
    if (labelText(style.label) !== labelText(states[states.length - 1].label))
      states.push({ at: timeOf(trace, event), event, ...style })
  }
  return states
}

function styleOf({
  process,
  isFenced,
  leads,
  isLeader,
  isInIsr,
  isLocked,
  hasReplica,
  faults,
}: Facts): Pick<BrokerState, 'label' | 'tone'> {
  const faultKinds = [...faults.values()]
  const isIn = (state: FaultState): boolean => faultKinds.some((kind) => effectOnBroker(kind).state === state)
  const failed = (label: string, tone: Tone = 'fault') => ({
    label: isFenced ? detailed(label, 'fenced') : label,
    tone,
    isOut: true,
  })
  if (process === 'down') return failed('down')
  if (isIn('silent')) return failed(faultKinds.includes('pause') ? 'frozen' : 'offline')
  if (process === 'starting') return failed('starting', 'changing')
  if (process === 'stopping') return { label: 'shutting down', tone: 'changing' }
  if (isLocked) return { label: 'waits for ZooKeeper', tone: 'fault' }
  if (isIn('isolated')) return { label: leads ? detailed('isolated', 'acts as leader') : 'isolated', tone: 'fault' }
  if (leads) return isLeader ? { label: 'leader', tone: 'leads' } : { label: 'former leader', tone: 'failed' }
  if (!hasReplica) return { label: 'no replica', tone: 'plain' }
  if (isIn('cut')) return { label: detailed('cannot fetch', isInIsr ? 'in the ISR' : 'out of the ISR'), tone: 'fault' }
  return isInIsr ? { label: 'follower', tone: 'healthy' } : { label: 'out of the ISR', tone: 'plain' }
}
