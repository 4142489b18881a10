// Loads a lab with its React panels, for the page: one lazy import per lab.

import { importLabFile, labs } from './index.ts'
import { addLab, type Lab } from './lab.ts'
import type { LabPanels } from './panels.ts'

const files = import.meta.glob<{ readonly lab: Lab; readonly panels: LabPanels }>('./*/**/panels/index.tsx')
const loadedPanels = new Map<string, LabPanels>()

/** Rejects if the script of the lab cannot be fetched. */
export async function loadLabPage(name: string): Promise<void> {
  const { lab, panels } = await importLabFile(files, name, 'panels/index.tsx')
  addLab(lab)
  loadedPanels.set(name, panels)
}

export async function loadAllLabPages(): Promise<void> {
  await Promise.all(labs.map(({ name }) => loadLabPage(name)))
}

/** The panels of a scenario's lab, or undefined if it is not loaded. */
export const panelsOf = ({ lab }: { readonly lab: string }): LabPanels | undefined => loadedPanels.get(lab)
