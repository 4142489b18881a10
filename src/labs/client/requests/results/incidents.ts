// Says where to look if a fault that no timeout can fix has caused a bad result, and when a disconnect is harmless.

import { asNotes, type LabNote } from '../../../../analysis/results/notes/note.ts'
import { code, type RichText } from '../../../../base/core/text/richText.ts'
import { type EventIndex, eventsOfKind, hasRule, type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { isAtLeastVersion, releaseById } from '../../../../base/kafka/releases.ts'
import { keyFor } from '../../../../base/kafka/vocabulary.ts'
import { DEFAULT_IDLE_LIMIT } from '../../../../base/scenario/faults.ts'
import type { Scenario, Variant } from '../../../../base/scenario/scenario.ts'
import { isFaultEnabledIn, worldOf } from '../../../../base/scenario/variantWorld.ts'
import { DROPPED, EXPIRED, LOST, SEND } from '../../../../simulation/client/trace/events.ts'
import { BROKER_CLOSED_IDLE } from '../../../../simulation/client/trace/rules.ts'
import { formatSettingAsCode, settingInForce } from '../../../shared/client/events/settingValue.ts'
import { readCallerOutcome } from '../headline/outcome.ts'

const hints: { readonly [kind: string]: RichText } = {
  'wrong address': [
    'After its first metadata response, a client uses the advertised address instead of ',
    code('bootstrap.servers'),
    '.',
  ],
  'tls mismatch': [
    'Your application does not see a TLS error. Compare the client’s ',
    code('security.protocol'),
    ' with that of the broker’s listener.',
  ],
  'no topic': ['Brokers report UNKNOWN_TOPIC_OR_PARTITION. Check the name of the topic.'],
  'no coordinator': ['Brokers report COORDINATOR_NOT_AVAILABLE. Check the topic ', code('__consumer_offsets'), '.'],
}

/** The client of Kafka 0.8.2 has no security.protocol. It came with 0.9 (CommonClientConfigs). */
const WITHOUT_TLS = 'A client before Kafka 0.9 cannot use TLS. Upgrade it, or connect it to a listener without TLS.'

function hintFor(kind: string, variant: Variant): RichText | undefined {
  const release = releaseById(variant.kafka)
  const lacksTls = !usesLibrdkafka(variant, 'producer') && release && !isAtLeastVersion(release, '0.9.0.0')
  return kind === 'tls mismatch' && lacksTls ? [WITHOUT_TLS] : hints[kind]
}

/** A hint applies only if its fault is the only kind in a variant that fails, so that nothing else can be the cause. */
export function incidentNotes(trace: Trace, scenario: Scenario, variant: number): LabNote[] {
  const faults = scenario.world.faults.filter((fault, n) => isFaultEnabledIn(scenario.variants[variant], n, fault))
  const [kind, other] = new Set(faults.map((fault) => fault.kind))
  return asNotes([
    isBad(scenario, trace) && !other && hintFor(kind, scenario.variants[variant]),
    hasHarmlessClose(scenario, trace) && HARMLESS,
    staysInUse(trace, scenario, variant) && describeKeptOpen(trace),
  ])
}

const HARMLESS =
  'A broker closes an idle connection. That is harmless: the client logs a disconnect and connects again.'

const describeKeptOpen = (trace: Trace): RichText => [
  'Each metadata update (',
  code(keyFor(trace, 'metadata.max.age.ms')),
  ') keeps only one connection in use. The load balancer can still drop the connections to other brokers, unless ',
  code('connections.max.idle.ms'),
  ' is below its idle limit.',
]

/** Whether metadata updates keep a connection so busy that a load balancer does not drop it. */
export const staysInUse = (trace: Trace, scenario: Scenario, variant: number): boolean =>
  refreshesInTime(scenario, variant) && eventsOfKind(trace, LOST).length === 0

export const describeKeptConnection = (scenario: Scenario): RichText => [
  'The regular metadata update (',
  formatSettingAsCode(scenario, 0, 'metadata.max.age.ms'),
  ') keeps this connection in use, so the load balancer does not drop it. Other connections need a shorter ',
  code('connections.max.idle.ms'),
  '.',
]

/** The metadata request that keeps it in use, unless a record is delayed for another reason. */
export const keepingEventOf = (trace: Trace, scenario: Scenario, variant: number): EventIndex | undefined =>
  staysInUse(trace, scenario, variant) && scenario.world.faults.every(({ kind }) => kind === 'drop idle')
    ? eventsOfKind(trace, SEND).findLast((event) => wordAt(trace, event, 'api') === 'METADATA')
    : undefined

/** Whether metadata updates come before a load balancer's idle limit, but the client's own idle timeout does not. */
function refreshesInTime(scenario: Scenario, variant: number): boolean {
  const [age, idle] = ['metadata.max.age.ms', 'connections.max.idle.ms'].map((key) =>
    Number(settingInForce(scenario, variant, key)?.value),
  )
  return worldOf(scenario, variant).faults.some(
    ({ on, kind, idleFor = DEFAULT_IDLE_LIMIT }) => on && kind === 'drop idle' && age < idleFor && idleFor < idle,
  )
}

/** Whether a broker closed an idle connection, and nothing failed or timed out. */
const hasHarmlessClose = (scenario: Scenario, trace: Trace): boolean =>
  eventsOfKind(trace, DROPPED).some((event) => hasRule(trace, event, BROKER_CLOSED_IDLE)) &&
  eventsOfKind(trace, EXPIRED).length === 0 &&
  !isBad(scenario, trace)

const isBad = (scenario: Scenario, trace: Trace): boolean =>
  ['failed', 'blocked', 'pending'].includes(readCallerOutcome(trace, scenario).status)
