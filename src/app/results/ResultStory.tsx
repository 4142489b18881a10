import { asHeading, variantName } from '../../analysis/results/headline/variantNames.ts'
import { chooseMainMeasure } from '../../analysis/results/mainMeasure.ts'
import { type TimedStep, whyOf } from '../../analysis/results/story/why.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { useAnalysis } from '../state/analysis.ts'
import { comparedIn } from '../state/results.ts'
import { type StoredRun, useAppState } from '../state/state.ts'
import { paleAfterIn } from '../state/view/hiddenFuture.ts'
import { showStory } from '../state/view/view.ts'
import { Steps } from './Steps.tsx'

/** `chosen` is the variant of the cursor and of What to set. */
type Props = {
  readonly run: StoredRun
  readonly chosen: number
  readonly onEvent: (variant: number, event: EventIndex) => void
}

/** The story of the headline's result in each compared variant. Their common beginning is told once. */
export function ResultStory({ run, chosen, onEvent }: Props) {
  const compared = useAppState((state) => comparedIn(run, state.view.chosen.compared))
  const { beginning, stories } = whyOf(run, compared, chosen)
  const allSteps = [...beginning, ...stories.flatMap(({ steps }) => steps)]
  const timeLength = Math.max(0, ...allSteps.map(({ time }) => time.length))
  // This changes only when playback passes a step.
  const paleFrom = useAppState((state) => firstAfter(allSteps, paleAfterIn(state)))
  // A remark is about the whole run, such as a wait that never ends.
  const isPlayed = useAppState((state) => paleAfterIn(state) < Infinity)
  const list = (label: string, variant: number, steps: readonly TimedStep[]) => (
    <Steps {...{ label, run, variant, steps, timeLength, paleFrom }} onEvent={(event) => onEvent(variant, event)} />
  )

  const race = useAnalysis((state) => state.analysis?.tested?.race)
  const primer = labOf(run.scenario).measures[chooseMainMeasure(run)]?.primer
  return (
    <>
      {primer && <p className="story-remark">{primer}</p>}
      {beginning.length > 0 && (
        <div className="story">
          <p className="why-when">{stories.length > 2 ? 'All' : 'Both'}</p>
          {list('Shared steps', chosen, beginning)}
        </div>
      )}
      {stories.map(({ variant, steps, remark }) => {
        const name = asHeading(variantName(run.scenario, variant))
        return (
          <div key={variant} className="story">
            <p className="why-when">
              {stories.length > 1 ? (
                <button
                  type="button"
                  title="Choose this variant for What to set"
                  aria-pressed={variant === chosen}
                  onClick={() => showStory(variant)}
                >
                  <span className="unseen">Story of </span>
                  {name}
                </button>
              ) : (
                name
              )}
            </p>
            {steps.length > 0 && list('Story', variant, steps)}
            {(remark || steps.length === 0) && (
              <p className={isPlayed ? 'later' : undefined}>{remark ?? 'Select an event in the timeline.'}</p>
            )}
          </div>
        )
      })}
      {race && <p className="story-remark">{race}</p>}
    </>
  )
}

/** Returns the time in ms of the earliest step after `instant`, or Infinity if there is none. */
const firstAfter = (steps: readonly TimedStep[], instant: number): number =>
  Math.min(...steps.map(({ at }) => at).filter((at) => at > instant))
