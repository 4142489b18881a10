// The state machines of a failover: the registration of each broker, the producer's connections, and the consumers.

import { addStep, type Diagram, type Machine, type MachineStep } from '../../../analysis/results/machine.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import type { Tone } from '../../../base/core/lanes/lane.ts'
import { eventsOfKind, fieldOf, ruleOf, type Trace, timeOf, wordAt } from '../../../base/core/trace/trace.ts'
import { SESSION } from '../../../simulation/cluster/trace/events.ts'
import { connectionMachines } from '../../shared/client/events/machines.ts'
import { groupMachines } from '../../shared/group/events/machines.ts'

const STOPPING = 'controlled shutdown'
const TIMEOUT = 'session timeout'

/** Kafka: BrokerHeartbeatManager. A new process is registered, and still fenced until it has caught up. */
const kraftDiagram: Diagram = {
  registered: { unfenced: 'heartbeat', fenced: TIMEOUT },
  unfenced: { [STOPPING]: 'shutdown request', fenced: TIMEOUT },
  [STOPPING]: { fenced: 'leaders moved' },
  fenced: { registered: 'registration', unfenced: 'heartbeat' },
}
/** With ZooKeeper, a broker is registered while its ephemeral node exists. */
const zooKeeperDiagram: Diagram = {
  registered: { [STOPPING]: 'shutdown request', 'not registered': TIMEOUT },
  [STOPPING]: { 'not registered': 'leaders moved' },
  'not registered': { registered: 'new session' },
}

/** By the state of a SESSION event. */
const states: { readonly [state: string]: readonly [kraft: string, zooKeeper: string, tone: Tone] | undefined } = {
  registered: ['registered', 'registered', 'changing'],
  unfenced: ['unfenced', 'registered', 'healthy'],
  stopping: [STOPPING, STOPPING, 'changing'],
  fenced: ['fenced', 'not registered', 'failed'],
}

function registrations(trace: Trace, isKRaft: boolean): Machine[] {
  const diagram = isKRaft ? kraftDiagram : zooKeeperDiagram
  const events = groupBy(eventsOfKind(trace, SESSION), (event) => fieldOf(trace, event, 'broker'))
  return trace.subjects.flatMap(({ kind, name, host }, subject) => {
    if (kind !== 'broker' || host === undefined) return []
    const steps: MachineStep[] = [{ at: 0, event: -1, state: isKRaft ? 'unfenced' : 'registered', tone: 'healthy' }]
    for (const event of events.get(host) ?? []) {
      const names = states[wordAt(trace, event, 'state')]
      const from = steps[steps.length - 1].state
      if (!names || names[isKRaft ? 0 : 1] === from) continue
      const state = names[isKRaft ? 0 : 1]
      const isFailure = ruleOf(trace, event).owner === 'setting'
      const label = isFailure ? TIMEOUT : diagram[from][state]
      addStep(steps, diagram, { at: timeOf(trace, event), event, state, tone: names[2], label, isFailure })
    }
    return {
      title: name,
      names: [name, `broker ${host + 1}`, 'leader', 'controller'],
      subjects: [subject],
      watchedBy: ['broker-session', 'replica-lag'],
      diagram,
      steps,
    }
  })
}

/** `protocol` is that of the consumers, if there are any. */
export function failoverMachines(trace: Trace, isKRaft: boolean, protocol: string | undefined): Machine[] {
  const coordinator = trace.subjects.findIndex(({ kind }) => kind === 'node')
  return [
    ...registrations(trace, isKRaft),
    ...connectionMachines(trace, { checksVersions: true, hasSetupTimeout: true, hasRequestTimeout: true }).map(
      (machine) => ({
        ...machine,
        title: `producer’s ${machine.title}`,
        names: ['producer', 'writes', 'records'],
      }),
    ),
    ...(protocol ? groupMachines(trace, protocol, coordinator) : []).map((machine) =>
      machine.subjects.includes(coordinator)
        ? machine
        : { ...machine, names: [...machine.names, 'consumers', 'reads', 'commits', 'repeats'] },
    ),
  ]
}
