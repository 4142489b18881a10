import { variantName } from '../../../../analysis/results/headline/variantNames.ts'
import { DottedName } from '../../../../app/controls/RichTextView.tsx'
import type { Run } from '../../../../app/state/state.ts'
import { selectEvent } from '../../../../app/state/view/view.ts'
import { formatNumber } from '../../../../base/core/text/number.ts'
import { groupTimeShares, type RunLifetimes } from '../timeSpent/lifetimes.ts'
import {
  decidedByLabel,
  describeOutcome,
  formatLifetime,
  intervalKindLabel,
  lifetimeGroupName,
} from './timeSpentTexts.ts'

type Props = { readonly run: Run; readonly variant: number; readonly lifetimes: RunLifetimes }

/** The table view of the time spent by each record, group of similar records, or call. */
export function TimeSpentTable({ run, variant, lifetimes }: Props) {
  const isCall = lifetimes.groups.some(({ call }) => call !== undefined)
  return (
    <table className="lab-table">
      <caption className="unseen">
        Where the time {isCall ? 'of the call' : 'of each record'} went, {variantName(run.scenario, variant)}, in ms
      </caption>
      <thead>
        <tr>
          <th scope="col">{isCall ? 'Call' : 'Record'}</th>
          <th scope="col">State</th>
          <th scope="col">Decided by</th>
          <th scope="col">Count</th>
          <th scope="col">ms</th>
        </tr>
      </thead>
      {lifetimes.groups.map((each) => (
        <tbody key={each.records[0]}>
          {groupTimeShares(each).map((share, index) => (
            <tr key={index}>
              <th scope="row">
                {index === 0 ? lifetimeGroupName(each) : <span className="unseen">{lifetimeGroupName(each)}</span>}
              </th>
              <td>{intervalKindLabel(run.traces[variant], share)}</td>
              <td>
                <code>
                  <DottedName text={decidedByLabel(run.traces[variant], share.rule)} />
                </code>
              </td>
              <td className="mono">{share.count}</td>
              <td className="mono">
                <button
                  type="button"
                  className="link"
                  title="Show the longest interval"
                  onClick={() => selectEvent(variant, share.row)}
                >
                  {formatNumber(share.total)}
                </button>
              </td>
            </tr>
          ))}
          <tr className="total">
            <th scope="row">
              <span className="unseen">{lifetimeGroupName(each)}</span>
            </th>
            <td colSpan={3}>{describeOutcome(each)}</td>
            <td className="mono">{formatLifetime(each).replace(' ms', '')}</td>
          </tr>
        </tbody>
      ))}
    </table>
  )
}
