import { Fragment } from 'react'
import { RichTextView } from '../../../app/controls/RichTextView.tsx'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { describeLossCause, paragraphOf } from '../results/outcomeSentences.ts'
import { idsOf, isFireAndForget, outcomesAt, type RecordOutcome, stepAt } from '../results/recordOutcomes.ts'
import { fullText } from '../results/sentences.ts'
import type { StepSnapshot } from '../simulation/snapshots.ts'
import { goToStep } from './cursor.ts'

type Props = {
  readonly name: string
  readonly trace: Trace
  readonly snapshots: readonly StepSnapshot[]
  readonly step: number
  readonly onRow: (row: number) => void
}

type RecordStatus = 'sent' | 'acknowledged' | 'failed' | 'unknown'

const signs: { readonly [status in RecordStatus]: string } = { sent: '…', acknowledged: '✓', failed: '✕', unknown: '?' }

const tones: { readonly [status in RecordStatus]: string } = {
  sent: '',
  acknowledged: 'good',
  failed: 'bad',
  unknown: 'unsure',
}

const lossOf = ({ lost, unseen }: RecordOutcome): number | undefined => lost ?? unseen

/** The status of a record as the producer sees it. With acks=0 there is no response. */
function recordStatus({ acked, failed, unknown }: RecordOutcome, acks: number): RecordStatus {
  if (acked !== undefined) return acks === 0 ? 'sent' : 'acknowledged'
  if (failed !== undefined) return 'failed'
  return unknown === undefined ? 'sent' : 'unknown'
}

type ProducerProps = Omit<Props, 'name' | 'snapshots'> & {
  readonly acks: number
  /** The event since which writes are blocked, or undefined if they are not blocked at this step. */
  readonly blocked: number | undefined
}

/**
 * The producer's view of each record at a step, including writes that were rejected before the append or found no
 * leader.
 */
export function Producers({ trace, step, acks, blocked, onRow }: ProducerProps) {
  const { records, refused, leaderless } = outcomesAt(trace, step)
  return (
    <>
      <b>Producer</b>
      <ul className="knows" aria-label="What the producer knows">
        {records.map((record) => {
          const status = recordStatus(record, acks)
          const why = record.failed ?? record.unknown
          return (
            <li
              key={record.id}
              className={record.lost === undefined ? tones[status] : 'bad'}
              title={why === undefined ? undefined : fullText(trace, why)}
            >
              <span className="mono">m{record.id}</span> <span aria-hidden="true">{signs[status]}</span> {status}
              {record.lost !== undefined && (
                <>
                  , <span aria-hidden="true">✕</span> lost
                </>
              )}
            </li>
          )
        })}
        {refused.map((row) => (
          <li key={row} className="bad" title={fullText(trace, row)}>
            <span aria-hidden="true">✕</span> rejected at step {stepAt(trace, row)}
          </li>
        ))}
        {leaderless.map((row) => (
          <li key={row} className="unsure" title={fullText(trace, row)}>
            <span aria-hidden="true">…</span> no leader at step {stepAt(trace, row)}
          </li>
        ))}
        {blocked !== undefined && (
          <li className="bad" title={fullText(trace, blocked)}>
            <span aria-hidden="true">✕</span> writes blocked from{' '}
            <StepLink step={stepAt(trace, blocked)} onClick={() => onRow(blocked)} />
          </li>
        )}
        {records.length + refused.length + leaderless.length === 0 && blocked === undefined && (
          <li className="quiet">has sent nothing yet</li>
        )}
      </ul>
    </>
  )
}

/**
 * Lists each sent record: when it was acknowledged, when it became visible to consumers, and when and why it was lost.
 */
export function RecordList({ name, trace, snapshots, step, onRow }: Props) {
  const { records } = outcomesAt(trace, step)
  // Records lost in the same step were lost by the same election, so the cause is shown once.
  const isLostWith = (other: number | undefined, lost: number): boolean =>
    other !== undefined && stepAt(trace, other) === stepAt(trace, lost)
  return (
    <table className="lab-table record-list">
      <caption className="unseen">{name}: records</caption>
      <thead>
        <tr>
          <th scope="col">Record</th>
          <th scope="col">Acknowledged</th>
          <th scope="col">Visible</th>
          <th scope="col">Lost</th>
        </tr>
      </thead>
      <tbody>
        {records.length === 0 && (
          <tr>
            <td colSpan={4} className="quiet">
              No record has been sent yet.
            </td>
          </tr>
        )}
        {records.map((record, nth) => {
          const lost = lossOf(record)
          const seen = snapshots.findIndex(({ state }) => state.seen.includes(record.id))
          const later = records.slice(nth + 1)
          return (
            <Fragment key={record.id}>
              <tr className={lost === undefined ? undefined : 'is-lost'}>
                <th scope="row" className="mono">
                  m{record.id}
                </th>
                <td>
                  <AckedCell record={record} trace={trace} onRow={onRow} />
                </td>
                <td>
                  {seen >= 0 && seen <= step ? <StepLink step={seen} onClick={() => goToStep(seen)} /> : <EmptyCell />}
                </td>
                <td>
                  {lost === undefined ? (
                    <EmptyCell />
                  ) : (
                    <StepLink step={stepAt(trace, lost)} onClick={() => onRow(lost)} />
                  )}
                </td>
              </tr>
              {lost !== undefined && !later.some((other) => isLostWith(lossOf(other), lost)) && (
                <tr className="is-lost">
                  <td colSpan={4}>
                    <span aria-hidden="true">✕ </span>
                    <RichTextView
                      richText={paragraphOf(
                        describeLossCause(
                          trace,
                          lost,
                          idsOf(records.filter((other) => isLostWith(lossOf(other), lost))),
                        ),
                      )}
                      onRow={onRow}
                    />
                  </td>
                </tr>
              )}
            </Fragment>
          )
        })}
      </tbody>
    </table>
  )
}

function AckedCell({ record, trace, onRow }: Pick<Props, 'trace' | 'onRow'> & { readonly record: RecordOutcome }) {
  const { acked } = record
  if (isFireAndForget(trace, record)) return <span className="quiet">not requested</span>
  return acked === undefined ? <EmptyCell /> : <StepLink step={stepAt(trace, acked)} onClick={() => onRow(acked)} />
}

const EmptyCell = () => <span className="quiet">–</span>

function StepLink({ step, onClick }: { readonly step: number; readonly onClick: () => void }) {
  return (
    <button type="button" className="link" title="Go to the step" onClick={onClick}>
      step {step}
    </button>
  )
}
