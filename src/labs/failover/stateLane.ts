// The lane of state: who leads the partition behind the result. The bar of a rolling restart does not say when each
// broker is down, so a small cluster then has a row for each broker. If a follower stalls or several replicas fail, the ISR
// has a row.

import { Labels, TrackColumns } from '../../base/core/lanes/columns.ts'
import { detailed, labelText } from '../../base/core/lanes/label.ts'
import type { Lane, NodeLane, Tone, Track } from '../../base/core/lanes/lane.ts'
import type { Trace } from '../../base/core/trace/trace.ts'
import { effectOnBroker } from '../../simulation/cluster/input/faultEffects.ts'
import { effectiveMinIsr, type FailoverInput } from '../../simulation/cluster/input/world.ts'
import { NO_LEADER } from '../../simulation/cluster/trace/events.ts'
import { zoneOf } from '../shared/zones.ts'
import { type BrokerState, brokerStatesOf } from './results/brokerStates.ts'
import { controllerStatesOf } from './results/controllerStates.ts'
import type { FailoverRun } from './results/failoverRun.ts'
import { isrStatesOf } from './results/isrStates.ts'
import { joinPeriods, type Period } from './results/periods.ts'
import { brokerName } from './trace/queries.ts'

const MAX_ROWS = 5

export const hasRollingRestart = ({ faults }: FailoverInput): boolean =>
  faults.some(({ kind }) => kind === 'rolling restart')

export function stateLane(run: FailoverRun): Lane {
  const { input, partition } = run
  const labels = new Labels()
  const about = input.assignments.length > 1 ? `partition ${partition}` : ''
  const laneOf = (name: string, tracks: Track[]): Lane => ({ id: 'state', name, about, labels: labels.all, tracks })
  if (hasRollingRestart(input) && input.brokers.length <= MAX_ROWS)
    return laneOf(
      'Leader',
      input.brokers.map((broker) => brokerTrack(run, broker, labels)),
    )
  if (!isAboutIsr(input, partition)) return laneOf('Leader', [leaderTrack(run, labels)])
  return laneOf('Partition', [{ ...leaderTrack(run, labels), name: 'leader' }, isrTrack(run, labels)])
}

/** Returns what each broker does, and where the controller is if it can fail. */
export function nodeStatesOf(run: FailoverRun, partition: number = run.partition): NodeLane[] {
  const { trace, input } = run
  const { zones } = input.workload
  const brokers = input.brokers.map((broker) => {
    const about = zones > 1 ? `zone ${zoneOf(broker, zones)}` : ''
    const state = toNodeLane(trace, brokerName(trace, broker), brokerStatesOf({ ...run, partition }, broker))
    return { ...state, id: `broker ${broker + 1}`, about }
  })
  return input.controllers ? [...brokers, toNodeLane(trace, 'controller', controllerStatesOf(run))] : brokers
}

export function toNodeLane(trace: Trace, node: string, states: readonly BrokerState[]): NodeLane {
  const labels = new Labels()
  return { id: node, node, about: '', labels: labels.all, tracks: [trackOfStates(trace, states, labels)] }
}

/** The faults decide this, and not the run, so that the lane keeps its height while a slider moves. */
function isAboutIsr(input: FailoverInput, partition: number): boolean {
  if (hasRollingRestart(input)) return false
  const hasFault = (replica: number): boolean => input.faults.some(({ broker }) => broker === replica)
  const replicas = input.assignments[partition]
  // A stalled follower changes only the ISR, so the leader alone would show nothing.
  if (input.faults.some(({ kind, broker }) => effectOnBroker(kind).state === 'cut' && replicas.includes(broker)))
    return true
  const failing = replicas.filter(hasFault)
  // If all replicas fail at once, as in a cluster with one zone, the ISR explains nothing.
  const startTimes = new Set(input.faults.map(({ at }) => at))
  const allFailAtOnce = failing.length === replicas.length && startTimes.size === 1
  return failing.length > 1 && !allFailAtOnce
}

function isrTrack(run: FailoverRun, labels: Labels): Track {
  const { trace, input, partition } = run
  const needed = effectiveMinIsr(input, partition, input.assignments[partition].length)
  const spans = new TrackColumns('span', labels)
  for (const { from, to, isr, event } of isrStatesOf(run, partition)) {
    const isComplete = isr.length === input.assignments[partition].length
    if (isr.length >= needed) spans.push(from, to, isComplete ? 'healthy' : 'changing', `${isr.length} in sync`, event)
    else
      spans.push(
        from,
        to,
        'failed',
        detailed(`${isr.length} in sync`, `min.insync.replicas=${input.config.minIsr}`),
        event,
      )
  }
  return { ...spans.finish(trace.until), name: 'ISR' }
}

function leaderTrack({ trace, periods, partition }: FailoverRun, labels: Labels): Track {
  const styleOf = ({ leader, state }: Period): [Tone, string] => {
    if (leader !== NO_LEADER) return ['leads', brokerName(trace, leader)]
    if (state === 'leader failed') return ['plain', 'unavailable']
    return [state === 'election' ? 'changing' : 'fault', state]
  }
  const spans = new TrackColumns('span', labels)
  for (const period of joinPeriods(periods[partition], (each) => styleOf(each)[1]))
    spans.push(period.from, period.to, ...styleOf(period), period.startEvent)
  return spans.finish(trace.until)
}

function brokerTrack(run: FailoverRun, broker: number, labels: Labels): Track {
  const { trace } = run
  const states = brokerStatesOf(run, broker)
    .map((state) => (state.isOut ? { ...state, label: 'down', tone: 'fault' as const } : state))
    .filter(({ label }, n, all) => n === 0 || labelText(label) !== labelText(all[n - 1].label))
  return { ...trackOfStates(trace, states, labels), name: brokerName(trace, broker) }
}

function trackOfStates(trace: Trace, states: readonly BrokerState[], labels: Labels): Track {
  const spans = new TrackColumns('span', labels)
  for (const [n, { at, event, label, tone }] of states.entries()) {
    const to = states[n + 1]?.at ?? trace.until
    if (to > at) spans.push(at, to, tone, label, event)
  }
  return spans.finish(trace.until)
}
