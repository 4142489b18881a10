import { create } from 'zustand'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import type { RowImage } from '../../html/rowImages.ts'

/** The pictures of the failing rows of `system`, or why they could not be drawn. */
type Printed = { readonly system?: Scenario; readonly images?: readonly RowImage[]; readonly error?: string }

export const usePrintedPictures = create<Printed>()(() => ({}))
