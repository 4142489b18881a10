import { Choice } from '../../../app/controls/Choice.tsx'
import { OptionalField } from '../../../app/controls/OptionalField.tsx'
import { Row } from '../../../app/controls/Row.tsx'
import { faultFieldBinding } from '../../../app/scenario/form/faultPath.ts'
import { hasField, losableMessagesIn } from '../../../scenario/faultFields.ts'
import type { FaultKind } from '../../../scenario/faults.ts'
import { DEFAULT_EXTRA_LATENCY, messageLabel } from '../../../scenario/faults.ts'
import type { FaultFieldsProps } from '../../panels.ts'
import type { QuorumFaultKind } from '../scenario/world.ts'

const QUORUM = { lab: 'quorum' }

/** The fault fields specific to a quorum, such as the peer, the message and how a pause ends. */
export default function FaultFields({ fault, index, nodes, onChange }: FaultFieldsProps) {
  const { kind, way, message, slower, nth, resumes } = fault
  const node = nodes[fault.node]?.name ?? `n${fault.node + 1}`
  return (
    <>
      <p className="quiet kind-help">{isQuorumFault(kind) && kindHelp[kind]}</p>
      {hasField(QUORUM, kind, 'message') && (
        <Choice
          name="Message"
          value={message ?? 'Fetch'}
          choices={losableMessagesIn(QUORUM).map((each) => [each, messageLabel(each)] as const)}
          onChoose={(next) => onChange({ message: next })}
        />
      )}
      {hasField(QUORUM, kind, 'peer') && <PeerRow fault={fault} nodes={nodes} onChange={onChange} />}
      {hasField(QUORUM, kind, 'way') && (
        <Choice
          name="Direction"
          value={way ?? ''}
          choices={[
            ['', 'both'],
            ['to broker', `to ${node}`],
            ['from broker', `from ${node}`],
          ]}
          onChoose={(next) => onChange({ way: next === '' ? undefined : next })}
        />
      )}
      {hasField(QUORUM, kind, 'slower') && (
        <Row name="Extra latency, one way">
          <OptionalField
            {...faultFieldBinding(index, 'slower')}
            field="slower"
            label="Extra latency, one way"
            placeholder={String(DEFAULT_EXTRA_LATENCY)}
            value={slower}
          />
        </Row>
      )}
      {hasField(QUORUM, kind, 'nth') && (
        <Row name="Message number">
          <OptionalField
            {...faultFieldBinding(index, 'nth')}
            field="nth"
            label="Message number"
            placeholder="1"
            value={nth}
          />
        </Row>
      )}
      {hasField(QUORUM, kind, 'toldAfter') && !message?.endsWith(' answer') && (
        <Row name={`${node} gets an error after`}>
          <OptionalField
            {...faultFieldBinding(index, 'toldAfter')}
            field="toldAfter"
            label={`${node} gets an error after`}
            placeholder="never"
            value={fault.toldAfter}
          />
        </Row>
      )}
      {hasField(QUORUM, kind, 'resumes') && (
        <Choice
          name="Handles first"
          value={resumes ?? 'timers'}
          choices={[
            ['timers', 'timers'],
            ['inbox', 'messages'],
          ]}
          onChoose={(next) => onChange({ resumes: next === 'timers' ? undefined : next })}
        />
      )}
    </>
  )
}

function PeerRow({ fault, nodes, onChange }: Omit<FaultFieldsProps, 'index'>) {
  const { kind, node, peer } = fault
  const others = nodes.map(({ name }, index): [string, string] => [String(index), name]).filter((_, i) => i !== node)
  const gone: [string, string][] = peer === undefined || nodes[peer] ? [] : [[String(peer), `missing node ${peer + 1}`]]
  return (
    <Choice
      name={kind === 'lose message' ? 'To' : 'Link to'}
      value={peer === undefined ? '' : String(peer)}
      choices={[['', kind === 'lose message' ? 'each node' : 'all others'], ...others, ...gone]}
      onChoose={(next) => onChange({ peer: next === '' ? undefined : Number(next) })}
    />
  )
}

const isQuorumFault = (kind: FaultKind): kind is QuorumFaultKind => Object.hasOwn(kindHelp, kind)

const kindHelp: { readonly [kind in QuorumFaultKind]: string } = {
  'lose message':
    'One message from this node is lost, counted from the start of the fault. The sender gets no error, or BROKER_NOT_AVAILABLE as after a connection reset. For a lost TCP packet, use a slow link, because TCP retransmits it.',
  'cut link': 'Messages on these links are lost in one or both directions. The sender gets no error.',
  'slow link': 'Messages on these links take longer in one or both directions.',
  pause:
    'The process pauses, as in a long garbage collection. Incoming messages and waiting Fetch requests are handled after the pause.',
  stop: 'The process exits and loses its timers and its waiting and in-flight requests. After a restart, it still has its log and its vote.',
  'shut down': 'The node shuts down gracefully and does not restart. A leader resigns first.',
  resign: 'The leader resigns and sends EndQuorumEpoch. This has no effect if the node is not the leader.',
  append:
    'The leader appends a record and responds to the waiting Fetch requests. This has no effect if the node is not the leader.',
}
