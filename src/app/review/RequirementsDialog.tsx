import { FormDialog } from '../scenario/form/FormDialog.tsx'
import { useReview } from '../state/review.ts'
import { useAppState } from '../state/state.ts'
import { Requirements } from '../sweep/Requirements.tsx'

type Props = { readonly usual: readonly string[]; onClose(): void }

/** The form starts with the usual requirements if the system has none. */
export function RequirementsDialog({ usual, onClose }: Props) {
  const scenario = useAppState((state) => state.draft.scenario)
  const problems = useReview((state) => state.problems)
  return (
    <FormDialog title="Requirements" kind="review-form" onClose={onClose}>
      <div className="part">
        <Requirements {...{ scenario, problems }} texts={scenario.requirements ?? usual} />
      </div>
    </FormDialog>
  )
}
