import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { storyIn } from '../../analysis/results/story/story.ts'
import { comparedIn } from '../state/results.ts'
import { type Run, useAppState } from '../state/state.ts'
import { showStory } from '../state/view/view.ts'
import { Steps } from './Steps.tsx'

type Props = { readonly run: Run; readonly variant: number; readonly onRow: (row: number) => void }

/** The story of the headline's result in a variant, with a link to that of the other compared variant. */
export function ResultStory({ run, variant, onRow }: Props) {
  const compared = useAppState((state) => comparedIn(run, state.view.chosen.compared))
  const { steps, remark } = storyIn(run, compared, variant)
  const other = compared.find((each) => each !== variant)
  return (
    <>
      <p className="why-when">
        <span>{variantName(run.scenario, variant)}</span>{' '}
        {other !== undefined && (
          <button type="button" className="link" onClick={() => showStory(other)}>
            <span className="unseen">Story of </span>
            {variantName(run.scenario, other)}&nbsp;›
          </button>
        )}
      </p>
      {steps.length > 0 && <Steps label="Story" {...{ run, variant, steps, onRow }} />}
      {(remark || steps.length === 0) && <p>{remark ?? 'Select an event in the timeline.'}</p>}
    </>
  )
}
