import { create } from 'zustand'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import type { FailureImage } from '../../html/failureImages.ts'

/** The pictures of the failures in which `system` misses a requirement, or why they could not be drawn. */
type Printed = { readonly system?: Scenario; readonly images?: readonly FailureImage[]; readonly error?: string }

export const usePrintedPictures = create<Printed>()(() => ({}))
