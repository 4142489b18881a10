import { asHeading, variantName } from '../../analysis/results/headline/variantNames.ts'
import { isExactIn } from '../../analysis/results/measures.ts'
import { storyIn } from '../../analysis/results/story/story.ts'
import { formatInstantColumn } from '../../analysis/results/text/instantText.ts'
import { comparedIn } from '../state/results.ts'
import { type Run, useAppState } from '../state/state.ts'
import { showStory } from '../state/view/view.ts'
import { Steps } from './Steps.tsx'

/** `chosen` is the variant of the state machine and of What to set. */
type Props = { readonly run: Run; readonly chosen: number; readonly onEvent: (variant: number, row: number) => void }

/** The story of the headline's result in each compared variant. */
export function ResultStory({ run, chosen, onEvent }: Props) {
  const compared = useAppState((state) => comparedIn(run, state.view.chosen.compared))
  const variants = [...new Set([...compared, chosen])].filter((variant) => variant !== undefined)
  const stories = variants.map((variant) => storyIn(run, compared, variant))
  const instants = stories.flatMap(({ steps }) => steps.map(({ at }) => at))
  return variants.map((variant, n) => {
    const { remark } = stories[n]
    const own = stories[n].steps.map(({ at }) => at)
    // In the unit of a much longer story, each step of the first second would be at 0 s.
    const column = own.every((at) => at < 1000) ? own : instants
    const times = formatInstantColumn(run.scenario, column, isExactIn(run.scenario))
    const steps = stories[n].steps.map((step) => ({ ...step, time: times[column.indexOf(step.at)] }))
    const name = asHeading(variantName(run.scenario, variant))
    return (
      <div key={variant} className="story">
        <p className="why-when">
          {variants.length > 1 ? (
            <button
              type="button"
              title="Show its state machine and what to set"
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
        {steps.length > 0 && (
          <Steps label="Story" {...{ run, variant, steps }} onRow={(row) => onEvent(variant, row)} />
        )}
        {(remark || steps.length === 0) && <p>{remark ?? 'Select an event in the timeline.'}</p>}
      </div>
    )
  })
}
