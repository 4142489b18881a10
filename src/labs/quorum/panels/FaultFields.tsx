import { Choice } from '../../../app/controls/Choice.tsx'
import { OptionalField } from '../../../app/controls/OptionalField.tsx'
import { Row } from '../../../app/controls/Row.tsx'
import { faultFieldBinding } from '../../../app/scenario/form/faultPath.ts'
import { hasField, losableMessagesIn } from '../../../scenario/faultFields.ts'
import type { FaultKind } from '../../../scenario/faults.ts'
import { DEFAULT_EXTRA_LATENCY } from '../../../scenario/faults.ts'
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
          name="Which message"
          value={message ?? 'Fetch'}
          choices={losableMessagesIn(QUORUM).map((each) => [each, each] as const)}
          onChoose={(next) => onChange({ message: next })}
        />
      )}
      {hasField(QUORUM, kind, 'peer') && <PeerRow fault={fault} nodes={nodes} onChange={onChange} />}
      {hasField(QUORUM, kind, 'way') && (
        <Choice
          name="Which way"
          value={way ?? ''}
          choices={[
            ['', 'both ways'],
            ['to broker', `to ${node}`],
            ['from broker', `from ${node}`],
          ]}
          onChoose={(next) => onChange({ way: next === '' ? undefined : next })}
        />
      )}
      {hasField(QUORUM, kind, 'slower') && (
        <Row name="Slower, one way">
          <OptionalField
            {...faultFieldBinding(index, 'slower')}
            field="slower"
            label="Slower, one way"
            placeholder={String(DEFAULT_EXTRA_LATENCY)}
            value={slower}
          />
        </Row>
      )}
      {hasField(QUORUM, kind, 'nth') && (
        <Row name="The nth since then">
          <OptionalField
            {...faultFieldBinding(index, 'nth')}
            field="nth"
            label="The nth since then"
            placeholder="1"
            value={nth}
          />
        </Row>
      )}
      {hasField(QUORUM, kind, 'toldAfter') && !message?.endsWith(' answer') && (
        <Row name={`${node} learns of it after`}>
          <OptionalField
            {...faultFieldBinding(index, 'toldAfter')}
            field="toldAfter"
            label={`${node} learns of it after`}
            placeholder="never"
            value={fault.toldAfter}
          />
        </Row>
      )}
      {hasField(QUORUM, kind, 'resumes') && (
        <Choice
          name="It then takes first"
          value={resumes ?? 'timers'}
          choices={[
            ['timers', 'its timers'],
            ['inbox', 'its inbox'],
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
  const gone: [string, string][] =
    peer === undefined || nodes[peer] ? [] : [[String(peer), `no such node (n${peer + 1})`]]
  return (
    <Choice
      name={kind === 'lose message' ? 'To' : 'Its link with'}
      value={peer === undefined ? '' : String(peer)}
      choices={[['', kind === 'lose message' ? 'each other node' : 'all others'], ...others, ...gone]}
      onChoose={(next) => onChange({ peer: next === '' ? undefined : Number(next) })}
    />
  )
}

const isQuorumFault = (kind: FaultKind): kind is QuorumFaultKind => Object.hasOwn(kindHelp, kind)

const kindHelp: { readonly [kind in QuorumFaultKind]: string } = {
  'lose message':
    'The nth message of a kind that this node sends, counted from then on, is lost for good and without a word, as with a connection that dies silently; or its sender is told BROKER_NOT_AVAILABLE, as by a connection that resets. A lost TCP packet is no such thing: it is sent again, and the message is late. That is a slow link.',
  'cut link': 'What is sent on these links is lost, both ways or one. Nobody is told.',
  'slow link': 'Messages need longer on these links, both ways or one.',
  pause:
    'As in a long garbage collection: the whole process stands still, messages wait in its inbox, and what is parked at it waits too.',
  stop: 'The process ends: what it had parked, its timers and its slots are gone. When it starts again it has its log and its vote.',
  'shut down': 'It leaves in good order: a leader resigns first, and nobody comes back.',
  resign: 'A leader resigns and sends EndQuorumEpoch; nothing happens to one who does not lead.',
  append: 'A record is handed to the leader, which answers the Fetches that are parked; nothing happens elsewhere.',
}
