import { useEffect } from 'react'
import { parseScope } from '../../../analysis/trials/parseRequirement.ts'
import { formatScope } from '../../../analysis/trials/requirement.ts'
import { ControlGroup } from '../../../app/controls/InputControl.tsx'
import FaultFields from '../../../app/scenario/form/FaultFields.tsx'
import { FormDialog } from '../../../app/scenario/form/FormDialog.tsx'
import { edit } from '../../../app/state/edits.ts'
import { goToFirst } from '../../../app/state/panels.ts'
import { appState, useAppState } from '../../../app/state/state.ts'
import { copyFault, removeFault, setReviewRows } from '../../../base/scenario/edit/edit.ts'
import { placementOfCopy } from '../../../base/scenario/edit/faultPlacement.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../../base/scenario/variantWorld.ts'
import { failuresIn, withOwnRow } from '../rows.ts'
import { selectRow } from './list/selection.ts'
import { useEditedFailure } from './state/editedFailure.ts'

/** Opens the form of the row that has this fault. Undefined closes it. */
export const editFailure = (fault: number | undefined): void =>
  useEditedFailure.setState({ fault, ...(fault === undefined && { without: undefined }) })

/** Adds a row with the lab's usual fault and opens its form, unless a limit is reached. */
export function addOwnFailure(): void {
  const { scenario, page } = appState().draft
  const fault = page.model.verification?.(withOnlyVariant(scenario, 0)).usualFaults[0].fault
  if (fault) edit((system) => withOwnRow(system, [fault]))
  if (appState().draft.scenario !== scenario)
    useEditedFailure.setState({ fault: scenario.world.faults.length, without: scenario })
}

/** Copies a fault within its row. A fault that `review.own` does not name is in the row of all such faults anyway. */
function withCopyInRow(system: Scenario, index: number): Scenario {
  const { faults } = system.world
  const copied = copyFault(system, index, placementOfCopy(faults[index], system))
  const own = (system.review?.own ?? []).map((text) => {
    const scope = parseScope(text, system, '')
    return 'value' in scope && scope.value?.includes(index) ? formatScope([...scope.value, faults.length]) : text
  })
  return copied === system ? system : setReviewRows(copied, { own })
}

/** The form that `editFailure` has opened, if any. */
export function EditedFailure() {
  const { fault } = useEditedFailure()
  useEffect(() => () => editFailure(undefined), [])
  return fault !== undefined && <FailureDialog fault={fault} />
}

/** The faults of one of the user's own rows. That row is the selected one. */
function FailureDialog({ fault }: { readonly fault: number }) {
  const system = useAppState((state) => state.draft.scenario)
  const { without } = useEditedFailure()
  const { faults, nodes } = system.world
  const failures = system.variants.flatMap((_, variant) => failuresIn(system, variant))
  const { id, own = [] } = failures.find((failure) => failure.own?.includes(fault)) ?? {}
  useEffect(() => (id === undefined ? undefined : selectRow(id)), [id])
  const remove = (index: number): void => {
    edit((before) => removeFault(before, index))
    if (index === fault) editFailure(own.filter((each) => each !== index)[0] - 1)
    goToFirst('.review-form select', 'nearest')
  }
  return (
    <FormDialog
      title="Your failure"
      kind="review-form"
      onClose={() => editFailure(undefined)}
      onCancel={without && (() => edit(() => without))}
    >
      <ControlGroup>
        {own.map((index) => (
          <section key={index} className="part">
            <h3>
              Fault {index + 1}
              {own.length > 1 && (
                <button
                  type="button"
                  className="link aside"
                  aria-label={`Remove fault ${index + 1}`}
                  onClick={() => remove(index)}
                >
                  Remove
                </button>
              )}
            </h3>
            <FaultFields fault={faults[index]} {...{ index, nodes }} variants={[]} />
          </section>
        ))}
      </ControlGroup>
      <p className="part">
        {own.length === 0 ? (
          'This failure was removed.'
        ) : (
          <button
            type="button"
            className="link"
            disabled={faults.length >= limits.faults}
            onClick={() => edit((before) => withCopyInRow(before, Math.max(...own)))}
          >
            Add another fault
          </button>
        )}
      </p>
    </FormDialog>
  )
}
