import { labOf } from '../../labs/index.ts'
import { formatMeasured, measureOf } from '../../results/measures.ts'
import { variantNamesOf } from '../../results/variantNames.ts'
import { Badge } from '../controls/Badge.tsx'
import { isTooLongForSeeds } from '../state/run.ts'
import { useAppState } from '../state/state.ts'
import { useSeeds } from './useSeeds.ts'
/** How the result of each variant varies with the random seed. */
export default function Seeds() {
  const run = useAppState((state) => state.run)
  const spread = useSeeds()
  if (!run) return null
  if (isTooLongForSeeds(run))
    return <p>This run has too many events to repeat. Shorten it, or change the seed in All settings.</p>
  const id = measureOf(run)
  const measure = labOf(run.scenario).measures[id]
  const rangeText = (variant: number): string => {
    if (!spread) return 'Computing…'
    const all = spread.readings[variant]
    const readings = all.flatMap((each) => each[id] ?? []).sort((a, b) => a.value - b.value)
    if (readings.length === 0) return 'It does not apply to this variant'
    const [least, most] = [readings[0], readings[readings.length - 1]].map(
      ({ value, atLeast }) => `${atLeast ? 'at least ' : ''}${formatMeasured(measure, value)}`,
    )
    return least === most
      ? `No variation over ${all.length} random seeds`
      : `${all.length} random seeds: ${least} to ${most}`
  }
  return (
    <div className="prose">
      <p>Kafka makes some choices at random. The timeline shows the run with seed {run.scenario.seed}.</p>
      <p>Measure: {measure.label}.</p>
      {variantNamesOf(run.scenario).map((name, index) => (
        <div key={index}>
          <h3>
            <Badge index={index} /> {name}
          </h3>
          <p className="seeds">{rangeText(index)}</p>
        </div>
      ))}
    </div>
  )
}
