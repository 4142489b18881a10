import type { CSSProperties } from 'react'
import { stepName } from '../../../analysis/results/text/names.ts'
import { BROKER_NAMES } from '../simulation/brokerSet.ts'
import type { StepSnapshot } from '../simulation/snapshots.ts'
import { removedRecordsAt } from './removedRecords.ts'

type Props = {
  readonly name: string
  readonly snapshots: readonly StepSnapshot[]
  /** With acks=0, no record is shown as acknowledged. */
  readonly acks: number
  /** The ids of acknowledged or visible records that are missing from the leader's log. */
  readonly lost: ReadonlySet<number>
  readonly step: number
  /** The number of record slots to draw per log. */
  readonly slots: number
}

/** Draws the logs of the three replicas. Screen readers get the same data as a table. */
export function Logs({ name, snapshots, acks, lost, step, slots }: Props) {
  const { state } = snapshots[step]
  const members = BROKER_NAMES.filter((broker) => state.isr.includes(broker))
  const acked = new Set(acks === 0 ? [] : state.acked)
  return (
    <>
      <div className="logs" aria-hidden="true">
        <div className="log offsets">
          <span className="replica" />
          <span className="track">
            {Array.from({ length: slots }, (_, offset) => (
              <span key={offset}>{offset}</span>
            ))}
          </span>
          <b className="watermark" title="High watermark">
            HW
          </b>
          <b title="Log end offset">LEO</b>
        </div>
        {BROKER_NAMES.map((broker, index) => (
          <Log
            key={broker}
            {...{ state, broker, index, acked, lost }}
            removed={removedRecordsAt(snapshots, step, index)}
            isFirst={members[0] === broker}
            isLast={members.at(-1) === broker}
            isBeside={members.length > 1 && broker > (members[0] ?? '') && broker < (members.at(-1) ?? '')}
          />
        ))}
      </div>
      <div className="unseen">
        <LogsTable {...{ name, snapshots, step }} />
      </div>
    </>
  )
}

type State = StepSnapshot['state']

type LogProps = {
  readonly state: State
  readonly broker: string
  readonly index: number
  readonly acked: ReadonlySet<number>
  readonly lost: ReadonlySet<number>
  /** The records that this replica no longer has, by offset. */
  readonly removed: ReturnType<typeof removedRecordsAt>
  /**
   * The position in the frame around the ISR: first member, last member, or between them (`isBeside`, also for a
   * non-member).
   */
  readonly isFirst: boolean
  readonly isLast: boolean
  readonly isBeside: boolean
}

function Log({ state, broker, index, acked, lost, removed, isFirst, isLast, isBeside }: LogProps) {
  const log = state.logs[index] ?? []
  const watermark = state.highWatermarks[index] ?? 0
  const kept = [
    'log',
    ...(state.isr.includes(broker) ? ['in-isr'] : []),
    ...(isFirst ? ['isr-first'] : []),
    ...(isLast ? ['isr-last'] : []),
    ...(isBeside ? ['isr-beside'] : []),
    ...(state.elr.includes(broker) ? ['in-elr'] : []),
    ...(state.leader === broker ? ['is-leader'] : []),
    ...(state.up.includes(broker) ? [] : ['is-down']),
  ]
  return (
    <div className={kept.join(' ')}>
      <span className="replica">
        <b>
          {broker}
          {state.leader === broker && <Crown />}
        </b>
        <small>
          <span>{roleOf(state, broker)}</span> <span>{membershipOf(state, broker)}</span>
        </small>
      </span>
      <span className="track">
        {log.map(({ id, epoch }, offset) => (
          <span
            key={id}
            className={`block${offset < watermark ? ' is-committed' : ''}${lost.has(id) ? ' is-lost' : ''}`}
          >
            m{id}
            {acked.has(id) && <i>✓</i>}
            <small>e{epoch}</small>
          </span>
        ))}
        {removed.map(
          (id, offset) =>
            id !== undefined && (
              <span key={`gone ${offset}`} className="block is-gone">
                <s>m{id}</s>
              </span>
            ),
        )}
        <span className="end" style={{ '--at': log.length } as CSSProperties} />
        <span className="watermark" style={{ '--at': watermark } as CSSProperties} />
      </span>
      <b className="watermark">{watermark}</b>
      <b>{log.length}</b>
    </div>
  )
}

function Crown() {
  return (
    <svg className="crown" viewBox="0 0 16 12" aria-hidden="true">
      <path d="M1 11h14l1-8-4.500 3L8 0 4.500 6 0 3z" />
    </svg>
  )
}

function roleOf({ leader, up, live, epoch }: State, broker: string): string {
  const isUp = up.includes(broker)
  if (!isUp) return live.includes(broker) ? 'down, undetected' : 'down'
  if (leader === undefined) return 'up, no leader'
  return leader === broker ? `leader, epoch ${epoch}` : 'follower'
}

function membershipOf({ isr, elr, lastKnown }: State, broker: string): string {
  if (isr.includes(broker)) return 'in ISR'
  if (elr.includes(broker)) return 'in ELR'
  return lastKnown === broker ? 'last known leader' : 'not in ISR'
}

/** For example, ` (removed: m0)`. */
function describeRemovedRecords(removed: ReturnType<typeof removedRecordsAt>): string {
  const gone = removed.flatMap((id) => (id === undefined ? [] : [`m${id}`]))
  return gone.length === 0 ? '' : ` (removed: ${gone.join(', ')})`
}

function LogsTable({ name, snapshots, step }: Pick<Props, 'name' | 'snapshots' | 'step'>) {
  const { state } = snapshots[step]
  return (
    <table>
      <caption>
        {name}: the partition at {stepName(step)}. ISR: {[...state.isr].join(', ') || 'empty'}.
        {state.elr && ` ELR: ${[...state.elr].join(', ')}.`}
      </caption>
      <thead>
        <tr>
          {['Broker', 'Role', 'Replica', 'Log', 'Log end offset', 'High watermark', 'Known to the leader'].map(
            (head) => (
              <th key={head} scope="col">
                {head}
              </th>
            ),
          )}
        </tr>
      </thead>
      <tbody>
        {BROKER_NAMES.map((broker, index) => {
          const log = state.logs[index] ?? []
          const known = state.remoteEnds[index] ?? -1
          return (
            <tr key={broker}>
              <th scope="row">{broker}</th>
              <td>{roleOf(state, broker)}</td>
              <td>{membershipOf(state, broker)}</td>
              <td>
                {log.map(({ id, epoch }) => `m${id} of epoch ${epoch}`).join(', ') || 'empty'}
                {describeRemovedRecords(removedRecordsAt(snapshots, step, index))}
              </td>
              <td>{log.length}</td>
              <td>{state.highWatermarks[index]}</td>
              <td>{state.leader === broker ? 'is the leader' : known < 0 ? 'unknown' : `up to offset ${known}`}</td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
