// One sentence for each event of the brokers and the controller. The client's model describes those of the producer.

import { formatDuration } from '../../../base/core/text/duration.ts'
import { capitalize, formatCount, formatList } from '../../../base/core/text/grammar.ts'
import { FAULT, HEALED } from '../../../base/core/trace/eventKinds.ts'
import {
  armedByOf,
  type EventIndex,
  fieldOf,
  hasRule,
  kindOf,
  restFieldsOf,
  subjectAt,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/cluster/trace/events.ts'
import * as rule from '../../../simulation/cluster/trace/rules.ts'
import { requestSentence } from '../../shared/client/events/requests/sentences.ts'
import { isControllerFault } from '../scenario/zones.ts'
import { brokerName, isElection, isFencedWhileHealthy, lacksMajority } from '../trace/queries.ts'

/** An event with its readers. `who` is its subject, capitalized. */
type Event = {
  readonly trace: Trace
  readonly event: EventIndex
  readonly who: string
  field(name: string): number
  has(why: number): boolean
  /** The name of the broker in a field, and the names of the set in a field. */
  broker(name: string): string
  brokers(name: string): string
}

export function sentence(trace: Trace, event: EventIndex): string {
  const field = (name: string): number => fieldOf(trace, event, name)
  const own = describers.get(kindOf(trace, event))?.({
    trace,
    event,
    who: capitalize(subjectAt(trace, event).name),
    field,
    has: (why) => hasRule(trace, event, why),
    broker: (name) => brokerName(trace, field(name)),
    brokers: (name) => formatList(kind.fromBits(field(name)).map((each) => brokerName(trace, each))) || 'empty',
  })
  return own ?? requestSentence(trace, event)
}

/** The offsets partition has the number after those of the topic. */
export const partitionAt = (trace: Trace, event: EventIndex): string =>
  trace.subjects.find(({ partition }) => partition === fieldOf(trace, event, 'partition'))?.name ??
  'the offsets partition'

const faultTexts: { readonly [what: string]: readonly [start: string, end?: string] | undefined } = {
  kill: ['is killed. Its host resets its connections.', 'may start again.'],
  'shut down': ['is told to shut down.', 'may start again.'],
  restart: ['is told to restart.'],
  'cut replication': ['cannot fetch from its leaders. It still sends heartbeats.', 'can fetch again.'],
  isolate: ['is isolated from the cluster. Clients still reach it.', 'reaches the cluster again.'],
  'kill controller': ['is killed.', 'starts again.'],
  'cut controller': ['is offline.', 'is back online.'],
}

function describeFault({ trace, event, who }: Event): string | undefined {
  const what = wordAt(trace, event, 'what')
  if (what === 'rolling restart') return 'A rolling restart begins.'
  const subject = isControllerFault({ kind: what }) ? 'A controller' : who
  const text = faultTexts[what]?.[kindOf(trace, event) === FAULT ? 0 : 1]
  return text && `${subject} ${text}`
}

function describeProcess({ trace, event, who, has }: Event): string {
  const state = wordAt(trace, event, 'state')
  if (state === 'starting') return `${who} starts.`
  if (state === 'running') return `${who} accepts clients again.`
  if (state === 'stopping') return `${who} begins a controlled shutdown.`
  if (has(rule.REGISTRATION_TIMEOUT)) return `${who} exits, because it could not register in time.`
  if (has(rule.SHUTDOWN_TIMEOUT)) return `${who} exits, because no controller has approved its shutdown in time.`
  return has(rule.OLD_NODE)
    ? `${who} exits, because its previous process is still registered in ZooKeeper.`
    : `The process of ${subjectAt(trace, event).name} ends.`
}

function describeSession({ trace, event: eventIndex, has, ...event }: Event): string {
  const broker = event.broker('broker')
  const contact = armedByOf(trace, eventIndex)
  if (isFencedWhileHealthy(trace, eventIndex))
    return `The controller fences ${broker} although it is healthy, because its heartbeat has not arrived.`
  if (has(rule.SESSION_EXPIRED) && contact >= 0 && kindOf(trace, contact) === kind.QUORUM)
    return `The new controller fences ${broker}, one full session timeout after the election.`
  if (has(rule.RENEWED_SESSION))
    return capitalize(`${broker} cannot register, because the new controller has started its old session again.`)
  const since =
    contact < 0 ? '' : `, ${formatDuration(timeOf(trace, eventIndex) - timeOf(trace, contact))} after its last`
  if (has(rule.SESSION_EXPIRED)) return `The controller fences ${broker}${since && `${since} heartbeat`}.`
  if (has(rule.ZOOKEEPER_SESSION_EXPIRED)) return `The ZooKeeper session of ${broker} ends${since && `${since} ping`}.`
  const texts: { readonly [state in kind.SessionState]: string } = {
    refused: `${broker} cannot register, because the session of its previous process has not ended.`,
    registered: `${broker} registers with the controller, but is still fenced, so it cannot lead yet.`,
    unfenced: `${broker} has a session again.`,
    stopping: `the controller prepares the shutdown of ${broker}.`,
    fenced: `the controlled shutdown of ${broker} is complete.`,
  }
  return capitalize(texts[wordAt(trace, eventIndex, 'state') as kind.SessionState])
}

function describePartition({ trace, event, field, has, broker, brokers }: Event): string {
  const partition = partitionAt(trace, event)
  const sets = `The ISR is ${brokers('isr')}.${field('elr') === 0 ? '' : ` The ELR is ${brokers('elr')}.`}`
  if (has(rule.PREFERRED_ELECTION))
    return `The controller gives ${partition} back to ${broker('leader')}, its preferred leader. ${sets}`
  const although = has(rule.CLEAN_ELECTION) ? '' : ', although it is not in the ISR'
  if (isElection(trace, event))
    return `The controller makes ${broker('leader')} the leader of ${partition}${although}. ${sets}`
  if (has(rule.NO_CANDIDATE)) return `None of the available replicas is allowed to lead ${partition}. ${sets}`
  if (has(rule.FOLLOWER_JOINS)) return `The leader of ${partition} adds ${brokers('changed')} to the ISR. ${sets}`
  if (has(rule.FOLLOWER_LAGS) || has(rule.SHRINK_RESUMES))
    return `The leader of ${partition} removes ${brokers('changed')} from the ISR because of replication lag. ${sets}`
  if (field('changed') === 0) return `The ELR of ${partition} changes. ${sets}`
  return `The controller removes ${brokers('changed')} from the ISR of ${partition}. ${sets}`
}

function describeRole({ trace, event, who, field, broker, brokers }: Event): string {
  const partition = partitionAt(trace, event)
  if (field('leader') === kind.NO_LEADER) return `${who} learns that ${partition} has no leader.`
  if (field('leader') === subjectAt(trace, event).host)
    return `${who} leads ${partition}, with ${brokers('isr')} in the ISR.`
  return `${who} follows ${broker('leader')} for ${partition}.`
}

/** What follows the name of a partition, for an event with its `state` and `broker`. */
export function writeStateText(trace: Trace, event: EventIndex): string {
  const broker = (name: string): string => brokerName(trace, fieldOf(trace, event, name))
  const texts: { readonly [state in kind.WriteState]: string } = {
    writable: 'can acknowledge writes',
    'leader failed': `is still assigned to ${broker('broker')}, which is not working`,
    'follower failed': `waits for ${broker('broker')}, which is still in the ISR`,
    election: 'waits until its replicas have applied the controller’s change',
    'no leader': 'has no leader',
    'no controller': `waits for an active controller to fence ${broker('broker')}`,
    'too few replicas': 'has fewer in-sync replicas than min.insync.replicas',
    'follower backs off': `waits for ${broker('broker')}, which pauses after a failed fetch`,
    'high watermark stuck': 'does not confirm its waiting records until another write arrives',
  }
  return texts[wordAt(trace, event, 'state') as kind.WriteState]
}

function describeQuorum({ trace, event, field, has }: Event): string {
  const name = `Controller ${field('active') + 1}`
  if (has(rule.CONTROLLER_ELECTED)) return `${name} becomes active, and restarts the session timeout of every broker.`
  if (field('active') !== kind.NO_LEADER)
    return `${name} stays active, because the controllers recover before they elect another one.`
  if (lacksMajority(trace, event))
    return `With ${field('running')} of ${formatCount(field('voters'), 'controller')}, there is no majority.`
  return 'No controller is active, so an election is needed.'
}

const describers = new Map<number, (event: Event) => string | undefined>([
  [FAULT, describeFault],
  [HEALED, describeFault],
  [kind.PROCESS, describeProcess],
  [kind.SESSION, describeSession],
  [kind.PARTITION, describePartition],
  [kind.QUORUM, describeQuorum],
  [kind.ROLE, describeRole],
  [kind.WRITES, ({ trace, event, field }) => `Partition ${field('partition')} ${writeStateText(trace, event)}.`],
  [kind.HEARTBEAT, ({ who, field }) => `${who} renews its session until ${formatDuration(field('expiresAt'))}.`],
  [
    kind.HEARTBEAT_WAITS,
    ({ who, field }) =>
      field('controller') === kind.NO_LEADER
        ? `${who} finds no active controller for its heartbeat.`
        : `${who} sends a heartbeat to controller ${field('controller') + 1}, which does not respond.`,
  ],
  [kind.HEARTBEAT_EXPIRED, ({ who }) => `${who}’s heartbeat times out.`],
  [
    kind.LOCKED,
    ({ trace, event, who, brokers }) =>
      `${who} tries to remove ${brokers('lagging')} from the ISR, and blocks ${partitionAt(trace, event)} until ZooKeeper answers.`,
  ],
  [
    kind.UNLOCKED,
    ({ trace, event, who }) =>
      `${who} reaches ZooKeeper again, and handles the requests that wait for ${partitionAt(trace, event)}.`,
  ],
  [
    kind.COPIED,
    ({ trace, event, who, field, broker }) =>
      `${who} has fetched ${formatCount(field('logEnd'), 'batch', 'batches')} of ${partitionAt(trace, event)} from ${broker('leader')}.`,
  ],
  [
    kind.HIGH_WATERMARK,
    ({ trace, event, field }) =>
      `The whole ISR has the first ${formatCount(field('offset'), 'batch', 'batches')} of ${partitionAt(trace, event)}.`,
  ],
  [
    kind.TRUNCATED,
    ({ trace, event, who }) =>
      `${who} removes ${formatCount(restFieldsOf(trace, event).length, 'batch', 'batches')} from ${partitionAt(trace, event)}, to match the leader’s log.`,
  ],
])
