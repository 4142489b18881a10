// The dialog in which the user edits a failure that they have added to a review. Such a failure has one or more faults.

import { useEffect } from 'react'
import { parseScope } from '../../../analysis/trials/parseRequirement.ts'
import { formatScope } from '../../../analysis/trials/requirement.ts'
import { ControlGroup } from '../../../app/controls/InputControl.tsx'
import FaultFields from '../../../app/scenario/form/FaultFields.tsx'
import { FormDialog } from '../../../app/scenario/form/FormDialog.tsx'
import { edit } from '../../../app/state/edits.ts'
import { goToFirst } from '../../../app/state/panels.ts'
import { appState, useAppState } from '../../../app/state/state.ts'
import { copyFault, removeFault, setReviewFailures } from '../../../base/scenario/edit/edit.ts'
import { placementOfCopy } from '../../../base/scenario/edit/faultPlacement.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../../base/scenario/variantWorld.ts'
import { failuresIn, withOwnFailure } from '../failures.ts'
import { selectFailure } from './list/selection.ts'
import { useEditedFailure } from './state/editedFailure.ts'

/** Opens the form of the failure that has this fault. */
export const editFailure = (fault: number): void => useEditedFailure.setState({ fault })

const closeForm = (): void => useEditedFailure.setState({ fault: undefined, without: undefined })

/** Adds a failure with the lab's usual fault and opens its form, unless a limit is reached. */
export function addOwnFailure(): void {
  const { scenario, page } = appState().draft
  const entry = page.model.catalog?.(withOnlyVariant(scenario, 0)).entries[0]
  const fault = entry?.worldFor(entry.usual).faults[0]
  if (!fault) return
  edit((system) => withOwnFailure(system, [fault]))
  const isAdded = appState().draft.scenario !== scenario
  if (isAdded) useEditedFailure.setState({ fault: scenario.world.faults.length, without: scenario })
}

/** Copies a fault within its failure. The faults that `review.own` does not name form one failure anyway. */
function withCopyInFailure(system: Scenario, index: number): Scenario {
  const { faults } = system.world
  const copied = copyFault(system, index, placementOfCopy(faults[index], system))
  if (copied === system) return system
  const indexOfCopy = faults.length
  const own = (system.review?.own ?? []).map((text) => {
    const scope = parseScope(text, system, '')
    if ('problem' in scope || !scope.value?.includes(index)) return text
    return formatScope([...scope.value, indexOfCopy])
  })
  return setReviewFailures(copied, { own })
}

/** The form that `editFailure` has opened, if any. */
export function EditedFailure() {
  const { fault } = useEditedFailure()
  // The form closes when the user leaves the review.
  useEffect(() => closeForm, [])
  return fault !== undefined && <FailureDialog fault={fault} />
}

/** Shows the faults of the failure that has this fault, and selects that failure in the list. */
function FailureDialog({ fault }: { readonly fault: number }) {
  const system = useAppState((state) => state.draft.scenario)
  const { without: systemWithoutFailure } = useEditedFailure()
  const { faults, nodes } = system.world
  const failures = system.variants.flatMap((_, variant) => failuresIn(system, variant))
  const failure = failures.find(({ own }) => own?.includes(fault))
  const failureId = failure?.id
  const faultIndexes = failure?.own ?? []
  useEffect(() => {
    if (failureId !== undefined) selectFailure(failureId)
  }, [failureId])

  const remove = (index: number): void => {
    edit((before) => removeFault(before, index))
    // The form knows its failure by the first fault. The next one takes over, and the removal has lowered its index.
    const [nextFault] = faultIndexes.filter((other) => other !== index)
    if (index === fault) editFailure(nextFault - 1)
    goToFirst('.review-form select', 'nearest')
  }
  const copyLastFault = (): void => edit((before) => withCopyInFailure(before, Math.max(...faultIndexes)))
  const cancelAdding = systemWithoutFailure && (() => edit(() => systemWithoutFailure))
  return (
    <FormDialog title="Your failure" kind="review-form" onClose={closeForm} onCancel={cancelAdding}>
      <ControlGroup>
        {faultIndexes.map((index) => (
          <section key={index} className="part">
            <h3>
              Fault {index + 1}
              {faultIndexes.length > 1 && (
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
            <FaultFields fault={faults[index]} index={index} nodes={nodes} variants={[]} />
          </section>
        ))}
      </ControlGroup>
      <p className="part">
        {faultIndexes.length === 0 ? (
          'This failure was removed.'
        ) : (
          <button type="button" className="link" disabled={faults.length >= limits.faults} onClick={copyLastFault}>
            Add another fault
          </button>
        )}
      </p>
    </FormDialog>
  )
}
