// The form of one of the user's own failures in a review.

import { create } from 'zustand'
import type { Scenario } from '../../../../base/scenario/scenario.ts'

type EditedFailure = {
  /** The index of the first fault of the failure whose form is open. A failure's id changes with its faults. */
  readonly fault: number | undefined
  /** For a failure that is being added: the system without it, to which Esc returns. */
  readonly without?: Scenario | undefined
}

export const useEditedFailure = create<EditedFailure>()(() => ({ fault: undefined }))
