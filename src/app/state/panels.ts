// Which panels, sections and dialogs are open.

import { create } from 'zustand'
import { isProposal } from '../../base/scenario/edit/proposal.ts'
import { sourcePresetOf } from '../../base/scenario/findPreset.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

export type SideTab = 'inputs' | 'results' | 'why' | 'advice' | 'events'

/** `opening` counts the scenario that it was selected in. */
export type SelectedTimer = { readonly id: string; readonly variant: number; readonly opening: number }

export type OpenPanels = {
  /** Undefined means the tab that the scenario opens on. */
  readonly tab: SideTab | undefined
  /** Its help covers the tabs. */
  readonly timer?: SelectedTimer | undefined
  /** The user has hidden the column beside the picture. */
  readonly isSideFolded: boolean
  /** The user has asked for the histogram of the table's runs. */
  readonly showsRuns?: boolean
  /** The user has unfolded the state machines of a comparison. */
  readonly showsMachines?: boolean
  /** The ids of the open sections below the timeline. */
  readonly sections: readonly string[]
  readonly dialog: 'help' | undefined
  /** A dropped file that waits for the configuration check to load. */
  readonly fileToCheck?: File | undefined
  /** Whether the drawer with the settings is open. */
  readonly hasSettings: boolean
  /** The presenter has asked for the sliders and the grips, to answer a question. */
  readonly isEditingSlide?: boolean
}

export const usePanels = create<OpenPanels>()(() => ({
  tab: undefined,
  isSideFolded: false,
  sections: [],
  dialog: undefined,
  hasSettings: false,
}))

/** Closes Settings, which takes the place of the side column. */
export const NO_DRAWER = { hasSettings: false }

export const openDialog = (dialog: OpenPanels['dialog']): void => usePanels.setState({ dialog })

/** A dialog reports late that it has closed. Another one may be open by then. */
export function closeDialog(dialog: OpenPanels['dialog']): void {
  if (usePanels.getState().dialog === dialog) openDialog(undefined)
}

export const setSectionOpen = (id: string, open: boolean): void =>
  usePanels.setState(({ sections }) => ({
    sections: [...sections.filter((other) => other !== id), ...(open ? [id] : [])],
  }))

/** Scrolls to an element and focuses it, after the page has rendered pending changes. */
export const goToElement = (id: string, block?: ScrollLogicalPosition): void => goToFirst(`[id="${id}"]`, block)

/** The same for the first element that matches a selector. */
export function goToFirst(selector: string, block: ScrollLogicalPosition = 'start'): void {
  requestAnimationFrame(() => {
    const element = document.querySelector<HTMLElement>(selector)
    if (element) goTo(element, block)
  })
}

/** Without `block`, the element only gets the focus. */
export function goTo(element: HTMLElement, block: ScrollLogicalPosition | undefined): void {
  if (element.tabIndex < 0) element.tabIndex = -1
  if (block) element.scrollIntoView?.({ block })
  element.focus({ preventScroll: true })
}

export function showSection(id: string): void {
  setSectionOpen(id, true)
  goToElement(id)
}

export function showStateMachines(): void {
  usePanels.setState({ showsMachines: true })
  goToFirst('.state-machines', 'center')
}

export const openSettings = (): void => usePanels.setState({ hasSettings: true })

export const closeSettings = (): void => usePanels.setState({ hasSettings: false })

/** Returns whether a scenario is about its results, as the user's own is. An example is about their reason. */
export const opensOnResults = (scenario: Scenario): boolean =>
  sourcePresetOf(scenario) === undefined || scenario.variants.some(isProposal)
