// What the upper part of the tab Results remembers while it is shown.

import { create } from 'zustand'
import type { VariantPair } from '../../base/scenario/inputs/variantDifferences.ts'

type ComparePanelState = {
  /** The ids of the inputs that have a row although their values may be equal, because the user has chosen or edited them. */
  readonly keptIds: readonly string[]
  /** The pair of the latest proposal. It stands in for the drawn pair until the run with that proposal has arrived. */
  readonly addedPair: VariantPair | undefined
  /** The path of a field that gets the focus as soon as the panel shows it. */
  readonly focusedPath: string | undefined
  /** The field for a further difference gets the focus as soon as the panel shows it. */
  readonly isEntryAsked: boolean
  /** The paths of the values that have a field in the table of differences. Their errors are shown there. */
  readonly shownPaths: readonly string[]
}

const AT_FIRST: ComparePanelState = {
  keptIds: [],
  addedPair: undefined,
  focusedPath: undefined,
  isEntryAsked: false,
  shownPaths: [],
}

export const useComparePanel = create<ComparePanelState>()(() => AT_FIRST)

export const resetComparePanel = (): void => useComparePanel.setState(AT_FIRST)

export function keepRows(ids: readonly string[]): void {
  useComparePanel.setState(({ keptIds }) => ({ keptIds: [...new Set([...keptIds, ...ids])] }))
}
