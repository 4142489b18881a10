// Which panels, sections and dialogs are open.

import { create } from 'zustand'
import type { DocumentAddress } from '../../analysis/documents/address.ts'

export type SideTab = 'scenario' | 'why' | 'events'

export type OpenPanels = {
  /** Undefined means the first tab. */
  readonly tab: SideTab | undefined
  /** The user has hidden the column beside the picture. */
  readonly isSideFolded: boolean
  /** The ids of the open sections below the timeline. */
  readonly sections: readonly string[]
  readonly dialog: 'doctor' | 'help' | 'presets' | 'scenario' | DocumentAddress | undefined
  /** A dropped file that waits for the configuration check to load. */
  readonly fileToCheck?: File | undefined
  /** Separate from `dialog`, because it opens on top of the scenario sheet. */
  readonly allSettings: boolean
  /** The address in the course, such as `learn/record/3`, while it is shown instead of a lab. */
  readonly learn?: string | undefined
  /** A lesson or the scenario fills the screen. */
  readonly isPresenting?: boolean
}

export const usePanels = create<OpenPanels>()(() => ({
  tab: undefined,
  isSideFolded: false,
  sections: [],
  dialog: undefined,
  allSettings: false,
}))

/** Describes the first difference that the user went to, for screen readers. */
export const useFoundDifference = create<string>()(() => '')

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
    if (element && element.tabIndex < 0) element.tabIndex = -1
    element?.scrollIntoView?.({ block })
    element?.focus({ preventScroll: true })
  })
}

export function showSection(id: string): void {
  setSectionOpen(id, true)
  goToElement(id)
}

export function showTab(tab: SideTab): void {
  usePanels.setState({ tab, isSideFolded: false })
  goToElement('side-panel', 'nearest')
}

/** Opens the scenario panel: as a tab of the side column, or on a phone as a sheet. */
export const openScenarioPanel = (): void =>
  usePanels.setState(
    document.querySelector('.page.narrow') ? { dialog: 'scenario' } : { tab: 'scenario', isSideFolded: false },
  )

/** Call it in a click, because only then may the page fill the screen. Without that, it fills the window. */
export function startPresenting(): void {
  void Promise.allSettled([document.documentElement.requestFullscreen?.()])
  usePanels.setState({ isPresenting: true })
}
