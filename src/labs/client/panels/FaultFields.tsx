import { Choice } from '../../../app/controls/Choice.tsx'
import { OptionalField } from '../../../app/controls/OptionalField.tsx'
import { Row } from '../../../app/controls/Row.tsx'
import { faultFieldBinding, type OptionalFaultField } from '../../../app/scenario/form/faultPath.ts'
import { hasField } from '../../../scenario/faultFields.ts'
import {
  DEFAULT_EXTRA_LATENCY,
  linkDirections,
  messageLabel,
  produceErrors,
  stillServedRequests,
  unreachableBy,
} from '../../../scenario/faults.ts'
import type { FaultFieldsProps } from '../../panels.ts'
import { type ClientFaultKind, losableMessages } from '../scenario/types.ts'

const CLIENT = { lab: 'client' }

/** The fields of a broker fault other than its broker, kind and time. */
export default function FaultFields({ fault, index, nodes, onChange }: FaultFieldsProps) {
  return (
    <>
      <p className="quiet kind-help">{kindHelp[fault.kind as ClientFaultKind]}</p>
      <KindSpecificRows fault={fault} index={index} onChange={onChange} />
      <AddressRow fault={fault} index={index} nodes={nodes} />
    </>
  )
}

function KindSpecificRows({ fault, index, onChange }: Omit<FaultFieldsProps, 'nodes'>) {
  const { kind, way, by, message, resets, slower, nth, answers, partition, error } = fault
  const place = (name: OptionalFaultField) => faultFieldBinding(index, name)
  return (
    <>
      {hasField(CLIENT, kind, 'way') && (
        <Choice
          name="Direction"
          value={way ?? ''}
          choices={[['', 'both'], ...linkDirections.map((each) => [each, each] as const)]}
          onChoose={(next) => onChange({ way: next === '' ? undefined : next })}
        />
      )}
      {hasField(CLIENT, kind, 'slower') && (
        <Row name="Extra latency, one way">
          <OptionalField
            {...place('slower')}
            field="slower"
            label="Extra latency, one way"
            placeholder={String(DEFAULT_EXTRA_LATENCY)}
            value={slower}
          />
        </Row>
      )}
      {hasField(CLIENT, kind, 'by') && (
        <Choice
          name="Reported by"
          value={by ?? 'ICMP host'}
          choices={unreachableBy.map((each) => [each, unreachableLabels[each]])}
          onChoose={(next) => onChange({ by: next })}
        />
      )}
      {hasField(CLIENT, kind, 'message') && (
        <Choice
          name="Message"
          value={message ?? 'request'}
          choices={losableMessages.map((each) => [each, messageLabel(each)])}
          onChoose={(next) => onChange({ message: next })}
        />
      )}
      {hasField(CLIENT, kind, 'nth') && (
        <Row name="Message number">
          <OptionalField {...place('nth')} field="nth" label="Message number" placeholder="1" value={nth} />
        </Row>
      )}
      {hasField(CLIENT, kind, 'resets') && (
        <Choice
          name="Next segment"
          value={resets ? 'RST' : 'silence'}
          choices={[
            ['silence', 'dropped (firewall)'],
            ['RST', 'gets RST (crash)'],
          ]}
          onChoose={(next) => onChange({ resets: next === 'RST' || undefined })}
        />
      )}
      {hasField(CLIENT, kind, 'answers') && (
        <Choice
          name="Still responds to"
          value={answers ?? ''}
          choices={[['', 'nothing'], ...stillServedRequests.map((each) => [each, each] as const)]}
          onChoose={(next) => onChange({ answers: next === '' ? undefined : next })}
        />
      )}
      {hasField(CLIENT, kind, 'partition') && (
        <Row name="Leads partition">
          <OptionalField
            {...place('partition')}
            field="faultPartition"
            label="Leads partition"
            placeholder="all"
            value={partition}
          />
        </Row>
      )}
      {hasField(CLIENT, kind, 'error') && (
        <Choice
          name="Error"
          value={error ?? 'NOT_ENOUGH_REPLICAS'}
          choices={produceErrors.map((each) => [each, errorLabels[each]])}
          onChoose={(next) => onChange({ error: next })}
        />
      )}
    </>
  )
}

const errorLabels: { readonly [error in (typeof produceErrors)[number]]: string } = {
  NOT_LEADER_OR_FOLLOWER: 'NOT_LEADER_OR_FOLLOWER (retriable)',
  REQUEST_TIMED_OUT: 'REQUEST_TIMED_OUT (retriable)',
  NOT_ENOUGH_REPLICAS: 'NOT_ENOUGH_REPLICAS (retriable)',
  INVALID_TOPIC_EXCEPTION: 'INVALID_TOPIC_EXCEPTION (not retriable)',
}

const unreachableLabels: { readonly [by in (typeof unreachableBy)[number]]: string } = {
  ARP: 'ARP timeout',
  'ICMP net': 'ICMP: network unreachable',
  'ICMP host': 'ICMP: host unreachable',
  'ICMP port': 'ICMP: port unreachable',
}

/** Limits the fault to one of the broker's addresses. Empty means all addresses. */
function AddressRow({ fault, index, nodes }: Omit<FaultFieldsProps, 'onChange'>) {
  const addresses = nodes[fault.node]?.addresses ?? 1
  if (addresses === 1 && fault.address === undefined) return null
  return (
    <Row name={`Address (1 to ${addresses})`}>
      <OptionalField
        {...faultFieldBinding(index, 'address')}
        field="faultAddress"
        label="Address"
        placeholder="all"
        value={fault.address}
      />
    </Row>
  )
}

/** What each kind does to an attempt, to an open connection, and to a request. */
const kindHelp: { readonly [kind in ClientFaultKind]: string } = {
  'black hole':
    'All packets are lost without an error. SYNs are retransmitted until a timeout. Requests on open connections get no response.',
  unreachable:
    'ARP gets no response, or a router sends an ICMP error. A connection attempt fails immediately or after 3 s. Open connections get no response.',
  'backlog full': 'The listener’s accept queue is full, so the kernel ignores each SYN. Open connections still work.',
  refuse:
    'The port is closed, so a SYN is refused immediately. An open connection is reset when it sends data, and its requests are lost.',
  stop: 'The process exits. Open connections are reset and their requests are lost. New connections are refused until it restarts.',
  pause:
    'The process pauses, as in a long garbage collection. The kernel still accepts connections and keeps them open. Requests wait until the pause ends.',
  mute: 'The broker accepts connections and reads requests. It responds only to the requests selected below.',
  stall: 'TCP connects, but the TLS or SASL handshake never completes. Open connections still work.',
  'cut link': 'Packets are lost in one or both directions. Connections are not closed.',
  'slow link': 'Packets take longer in one or both directions.',
  'lose message':
    'One message is lost, counted from the start of the fault. TCP retransmits a SYN after 1 s and data after about 200 ms.',
  'take over':
    'The broker leads the partition until the fault ends. The previous leader responds with NOT_LEADER_OR_FOLLOWER.',
  'no leader': 'The partitions of this broker have no leader. Their records wait in the producer.',
  'answer error': 'The broker responds to PRODUCE requests with an error and appends nothing.',
  'forget connections':
    'A firewall or a crashed host loses the state of open connections. They get no response or are reset. New connections work.',
}
