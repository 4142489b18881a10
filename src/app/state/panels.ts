// Which panels, sections and dialogs are open.

import { create } from 'zustand'

export type SideTab = 'scenario' | 'why' | 'events'

type OpenPanels = {
  readonly tab: SideTab
  /** The ids of the open sections below the timeline. */
  readonly sections: readonly string[]
  readonly dialog: 'help' | 'presets' | 'scenario' | undefined
  /** Separate from `dialog`, because it opens on top of the scenario sheet. */
  readonly allSettings: boolean
}

export const usePanels = create<OpenPanels>()(() => ({
  tab: 'why',
  sections: [],
  dialog: undefined,
  allSettings: false,
}))
