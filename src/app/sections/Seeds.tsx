import { formatDuration } from '../../core/text/duration.ts'
import { labOf } from '../../labs/lab.ts'
import { defaultCard } from '../../results/card.ts'
import { Badge } from '../controls/Badge.tsx'
import { seedRangeOf, variantResultsOf } from '../state/results.ts'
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
  const { card, describeMeasure } = labOf(run.scenario).results
  const { seeds } = { ...defaultCard, ...card }
  const rangeText = (variant: number): string => {
    if (!spread) return 'Computing…'
    const range = seedRangeOf(spread, variant)
    if (!range) return `No seed gives a result within ${formatDuration(run.scenario.until)}`
    return seeds(range, variantResultsOf(run)[variant]) ?? `No variation over ${range.seeds} random seeds`
  }
  return (
    <div className="prose">
      <p>Kafka makes some choices at random. The timeline shows the run with seed {run.scenario.seed}.</p>
      {describeMeasure && <p>{describeMeasure(run.scenario)}</p>}
      {run.scenario.variants.map(({ name }, index) => (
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
