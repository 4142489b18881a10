// The chart of a timeout as a table. It lets the keyboard open the same runs as a click in the chart.

import { formatTestedTime } from '../../../analysis/sweep/rangeWords.ts'
import { formatLongestWait } from '../../../analysis/sweep/sides/answer/context.ts'
import type { Zone } from '../../../analysis/sweep/sides/answer/zones.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { type ChartedValue, sidesChartContentOf } from '../../../drawing/chart/sides/content.ts'
import type { ShownAnswer } from './useShownSides.ts'

type Props = ShownAnswer & { readonly onOpen: ((scenario: Scenario) => void) | undefined }

export function SidesTable({ sweep, answer, onOpen }: Props) {
  const { values, limit, waitTitle } = sidesChartContentOf(sweep, answer)
  const open = (scenario: Scenario | undefined): void => scenario && onOpen?.(scenario)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
    <section className="sweep-table sides-table" aria-label="Data of the chart" tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th>{sweep.question.axes[0].input.label}</th>
            <th>Result</th>
            <th>{waitTitle}</th>
            <th>What happens</th>
          </tr>
        </thead>
        <tbody>
          {values.map(
            ({ at, wait, target }) =>
              target && (
                <tr key={at}>
                  <th scope="row">
                    <button
                      type="button"
                      className="link"
                      title="Show on the timeline"
                      disabled={!onOpen || !target.run}
                      onClick={() => open(target.run?.())}
                    >
                      {formatTestedTime(at)}
                    </button>
                  </th>
                  <td>{nameZone(target.zone)}</td>
                  <td>{formatWait(wait, limit)}</td>
                  <td>{target.describe()}</td>
                </tr>
              ),
          )}
        </tbody>
      </table>
    </section>
  )
}

const nameZone = (zone: Zone | undefined): string | undefined => (zone?.kind === 'safe' ? 'Safe' : zone?.title)

function formatWait(wait: ChartedValue['wait'], limitMs: number | undefined): string {
  if (!wait) return ''
  if (wait.isEndless) return `at least ${formatResultDuration(wait.worst)}`
  const [best, worst] = [formatResultDuration(wait.best), formatLongestWait(wait.worst, limitMs)]
  return best === worst ? worst : `${best} to ${worst}`
}
