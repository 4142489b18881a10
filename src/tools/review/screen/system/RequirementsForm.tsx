import { useAppState } from '../../../../app/state/state.ts'
import { Requirements } from '../../../../app/sweep/Requirements.tsx'
import { labReviewOf } from '../../failures.ts'
import { useReview } from '../state/review.ts'

/** All requirements of a review. The form starts with the usual ones if the system has none. */
export default function RequirementsForm() {
  const scenario = useAppState((state) => state.draft.scenario)
  const problems = useReview((state) => state.problems)
  const texts = scenario.requirements ?? labReviewOf(scenario).usualRequirements
  return (
    <div className="part system-requirements">
      <Requirements {...{ scenario, problems, texts }} />
    </div>
  )
}
