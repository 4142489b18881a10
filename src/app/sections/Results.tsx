import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { chooseMainMeasure } from '../../analysis/results/mainMeasure.ts'
import { formatMeasured } from '../../analysis/results/measures.ts'
import { describeDifference, detailsOf } from '../../analysis/results/text/details.ts'
import { describeFailedWait, type Measure, type Reading } from '../../base/core/measure.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { Lazy } from '../controls/Lazy.tsx'
import { RichTextView } from '../controls/RichTextView.tsx'
import { showTab } from '../state/panels.ts'
import { bandResultsOf, comparedIn } from '../state/results.ts'
import { type StoredRun, useAppState } from '../state/state.ts'
import { selectEvent } from '../state/view/view.ts'

/** All measures of each variant, its full result with links to its events, and the difference between the compared variants. */
export default function Results() {
  const run = useAppState((state) => state.run)
  const chosen = useAppState((state) => state.view.chosen.compared)
  const VariantDetail = useAppState(({ draft }) => draft.scenario.lab === run?.scenario.lab && draft.page.VariantDetail)
  if (!run) return null
  const { scenario } = run
  const [first, second] = comparedIn(run, chosen)
  const show = (variant: number, event: EventIndex): void => {
    selectEvent(variant, event)
    showTab('why')
  }
  return (
    <div className="prose">
      <MeasureTable run={run} />
      {run.traces.map((_, index) => (
        <article key={index} aria-label={variantName(scenario, index)}>
          <h3>
            {variantName(scenario, index)}: {bandResultsOf(run)[index].figure}
          </h3>
          {detailsOf(run, index).map((text, n) => (
            <p key={n}>
              <RichTextView richText={text} onEvent={(event) => show(index, event)} />
            </p>
          ))}
          <Lazy>{VariantDetail && <VariantDetail run={run} variant={index} />}</Lazy>
        </article>
      ))}
      {second !== undefined && (
        <article aria-label="Difference">
          <h3>{labOf(scenario).measures[chooseMainMeasure(run)].label}</h3>
          <p>
            {variantName(scenario, second)} compared with {variantName(scenario, first)}:{' '}
            {describeDifference(run, first, second)}
          </p>
        </article>
      )}
    </div>
  )
}

function MeasureTable({ run }: { readonly run: StoredRun }) {
  const measures = Object.entries(labOf(run.scenario).measures).filter(([id]) => run.readings.some((each) => each[id]))
  return (
    <table className="measures">
      <thead>
        <tr>
          <th scope="col">Measure</th>
          {run.readings.map((_, variant) => (
            <th key={variant} scope="col">
              {variantName(run.scenario, variant)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {measures.map(([id, measure]) => (
          <tr key={id}>
            <th scope="row">{measure.label}</th>
            {run.readings.map(({ [id]: reading }, variant) => (
              <td key={variant}>{formatReading(measure, reading)}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

/** Returns the text of a cell, such as `30 s`, or `at least 30 s` if the run has ended first. */
function formatReading(measure: Measure, reading: Reading | undefined): string {
  if (!reading) return '–'
  const amount = formatMeasured(measure, reading.value)
  if (reading.atLeast) return `at least ${amount}`
  if (reading.fails) return describeFailedWait(reading, amount)
  return amount
}
