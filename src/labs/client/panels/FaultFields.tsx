import { Choice } from '../../../app/controls/Choice.tsx'
import { OptionalField } from '../../../app/controls/OptionalField.tsx'
import { Row } from '../../../app/controls/Row.tsx'
import { faultFieldBinding, type OptionalFaultField } from '../../../app/scenario/form/faultPath.ts'
import { hasField } from '../../../scenario/faultFields.ts'
import {
  DEFAULT_EXTRA_LATENCY,
  linkDirections,
  produceErrors,
  stillServedRequests,
  unreachableBy,
} from '../../../scenario/faults.ts'
import type { FaultFieldsProps } from '../../panels.ts'
import { type ClientFaultKind, losableMessages } from '../scenario/types.ts'

const CLIENT = { lab: 'client' }

/** The fields of a broker fault other than its broker, kind and time. */
export function FaultFields({ fault, index, nodes, onChange }: FaultFieldsProps) {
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
          name="Which way"
          value={way ?? ''}
          choices={[['', 'both ways'], ...linkDirections.map((each) => [each, each] as const)]}
          onChoose={(next) => onChange({ way: next === '' ? undefined : next })}
        />
      )}
      {hasField(CLIENT, kind, 'slower') && (
        <Row name="Slower, one way">
          <OptionalField
            {...place('slower')}
            field="slower"
            label="Slower, one way"
            placeholder={String(DEFAULT_EXTRA_LATENCY)}
            value={slower}
          />
        </Row>
      )}
      {hasField(CLIENT, kind, 'by') && (
        <Choice
          name="Said by"
          value={by ?? 'ICMP host'}
          choices={unreachableBy.map((each) => [each, unreachableLabels[each]])}
          onChoose={(next) => onChange({ by: next })}
        />
      )}
      {hasField(CLIENT, kind, 'message') && (
        <Choice
          name="Which message"
          value={message ?? 'request'}
          choices={losableMessages.map((each) => [each, each])}
          onChoose={(next) => onChange({ message: next })}
        />
      )}
      {hasField(CLIENT, kind, 'nth') && (
        <Row name="The nth since then">
          <OptionalField {...place('nth')} field="nth" label="The nth since then" placeholder="1" value={nth} />
        </Row>
      )}
      {hasField(CLIENT, kind, 'resets') && (
        <Choice
          name="The next segment meets"
          value={resets ? 'RST' : 'silence'}
          choices={[
            ['silence', 'silence: a firewall forgot'],
            ['RST', 'RST: the host crashed'],
          ]}
          onChoose={(next) => onChange({ resets: next === 'RST' || undefined })}
        />
      )}
      {hasField(CLIENT, kind, 'answers') && (
        <Choice
          name="Still answered"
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
            placeholder="every one"
            value={partition}
          />
        </Row>
      )}
      {hasField(CLIENT, kind, 'error') && (
        <Choice
          name="It answers"
          value={error ?? 'NOT_ENOUGH_REPLICAS'}
          choices={produceErrors.map((each) => [each, errorLabels[each]])}
          onChoose={(next) => onChange({ error: next })}
        />
      )}
    </>
  )
}

const errorLabels: { readonly [error in (typeof produceErrors)[number]]: string } = {
  NOT_LEADER_OR_FOLLOWER: 'NOT_LEADER_OR_FOLLOWER, retried',
  REQUEST_TIMED_OUT: 'REQUEST_TIMED_OUT, retried',
  NOT_ENOUGH_REPLICAS: 'NOT_ENOUGH_REPLICAS, retried',
  INVALID_TOPIC_EXCEPTION: 'INVALID_TOPIC_EXCEPTION, final',
}

const unreachableLabels: { readonly [by in (typeof unreachableBy)[number]]: string } = {
  ARP: 'nobody answers ARP',
  'ICMP net': 'ICMP: network unreachable',
  'ICMP host': 'ICMP: host unreachable',
  'ICMP port': 'ICMP: port unreachable',
}

/** Limits the fault to one of the broker's addresses. Empty means all addresses. */
function AddressRow({ fault, index, nodes }: Omit<FaultFieldsProps, 'onChange'>) {
  const addresses = nodes[fault.node]?.addresses ?? 1
  if (addresses === 1 && fault.address === undefined) return null
  return (
    <Row name={`Only its address (1 to ${addresses})`}>
      <OptionalField
        {...faultFieldBinding(index, 'address')}
        field="faultAddress"
        label="Only its address"
        placeholder="all"
        value={fault.address}
      />
    </Row>
  )
}

/** What each kind does to an attempt, to an open connection, and to a request. */
const kindHelp: { readonly [kind in ClientFaultKind]: string } = {
  'black hole':
    'Every packet is lost, with no word: a SYN is sent again until a timeout, an open connection falls silent, requests vanish.',
  unreachable:
    'Nobody answers ARP, or a router sends an ICMP error: an attempt ends at once or after 3 s, an open connection falls silent.',
  'backlog full':
    'The accept queue of the listener is full: its kernel ignores each SYN, as if it were lost. Open connections go on.',
  refuse:
    'The port is closed: a SYN is refused at once, and so is what an open connection sends; its requests are lost with it.',
  stop: 'The process ends: open connections are reset, requests are lost, and each SYN is refused until it starts again.',
  pause:
    'As in a long garbage collection: the kernel still accepts SYNs and connections stay open, but requests wait until it ends.',
  mute: 'It accepts connections and swallows every request: nothing is ever answered, but for what it still answers.',
  stall: 'TCP comes up, but TLS or SASL never ends: a new connection never gets ready. Open ones go on.',
  'cut link': 'Packets are lost on the way, both ways or one; a connection is not closed, it falls silent.',
  'slow link': 'Packets need longer, both ways or one.',
  'lose message': 'One message is lost on the way: TCP sends it again, a SYN after 1 s, data after about 200 ms.',
  'take over': 'The broker leads a partition from then on, until the fault ends: who led before answers NOT_LEADER.',
  'no leader': 'The partitions that this broker leads have no leader: records for them wait.',
  'answer error': 'The broker answers PRODUCE with an error, and appends nothing.',
  'forget connections':
    'Connections that are open are forgotten, by a firewall or by a host that crashed: new ones work, old ones are silent or reset.',
}
