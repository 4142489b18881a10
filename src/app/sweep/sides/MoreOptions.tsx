// What few users need while they choose a timeout: another input or range, their own faults, further requirements, and what was tested.

import { describeTests } from '../../../analysis/sweep/scope.ts'
import { describeSurvival, failureClauseOf } from '../../../analysis/sweep/sides/situationWords.ts'
import type { Sides } from '../../../analysis/sweep/sides/tradeOff.ts'
import { setQuestion } from '../../../base/scenario/edit/edit.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { withNonBreakingSpaces } from '../../controls/RichTextView.tsx'
import { edit } from '../../state/edits.ts'
import { useAppState } from '../../state/state.ts'
import { useSweep } from '../../state/sweep.ts'
import { useShowsOnlySides } from '../../state/sweepTab.ts'
import { showPicture } from '../../state/view/view.ts'
import { Requirements, usualCondition } from '../Requirements.tsx'
import { SweepSentence } from '../SweepSentence.tsx'
import { changedSides } from './editSides.ts'
import { useFinalAnswer, useShownSides } from './useShownSides.ts'

export function MoreOptions() {
  const sides = useShownSides()?.sides
  const sweep = useFinalAnswer()?.sweep
  const hasNoTabs = useShowsOnlySides()
  return (
    <section className="sides-options" aria-label="More options">
      <h3>What the chart shows</h3>
      <SweepSentence />
      {sides && sides.ownFaults.length > 0 && <FaultChoice sides={sides} />}
      <h3>Further requirements</h3>
      <FurtherRequirements />
      <h3>What was tested</h3>
      <p>{sweep ? withNonBreakingSpaces(describeTests(sweep).join(' ')) : 'The test is not complete yet.'}</p>
      {hasNoTabs && (
        <button type="button" className="link" onClick={() => showPicture('timeline')}>
          Show this system on the timeline
        </button>
      )}
    </section>
  )
}

/** The user's faults can take the place of the lab's failure, or of its delay, or of neither. */
function FaultChoice({ sides }: { readonly sides: Sides }) {
  const switchFor = (role: 'failure' | 'delay') => {
    const isOwn = sides.faultsAre === role
    return (
      <button type="button" className="link" onClick={() => edit(changedSides({ faultsAre: isOwn ? 'unused' : role }))}>
        {isOwn ? `Use a typical ${role} instead of my faults` : 'Use my faults here'}
      </button>
    )
  }
  return (
    <>
      <h3>Your faults</h3>
      <p>
        The curve shows how long the wait lasts if {failureClauseOf(sides)}. {switchFor('failure')}
      </p>
      <p>
        A value is long enough if {withNonBreakingSpaces(describeSurvival(sides))}. {switchFor('delay')}
      </p>
    </>
  )
}

function FurtherRequirements() {
  const scenario = useAppState((state) => state.draft.scenario)
  const problems = useSweep((state) => state.problems)
  if (scenario.requirements)
    return (
      <div className="sides-requirements">
        <Requirements {...{ scenario, problems }} texts={scenario.requirements} mayBeEmpty />
      </div>
    )
  return (
    <button type="button" className="link" onClick={addRequirement}>
      Add a requirement
    </button>
  )
}

/** It starts with the lab's most serious measure, which comes first. */
const addRequirement = (): void =>
  edit((before) => {
    const [id] = Object.keys(labOf(before).measures)
    return setQuestion(changedSides({})(before), { requirements: [`${id} ${usualCondition(before, id)}`] })
  })
