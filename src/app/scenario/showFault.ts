// Opens a fault's form from the timeline. The fault list may be in an inactive tab or a closed dialog.

import { openScenarioPanel } from '../state/panels.ts'

let pendingFault: number | undefined
let showInList: ((fault: number) => void) | undefined

/** Shows a fault's fields, opening the scenario panel first if needed. */
export function openFault(fault: number): void {
  if (showInList) return showInList(fault)
  pendingFault = fault
  openScenarioPanel()
}

/** Called when the fault list mounts. Shows the pending fault, if any. Returns a function to call on unmount. */
export function registerFaultList(showFault: (fault: number) => void): () => void {
  showInList = showFault
  if (pendingFault !== undefined) showFault(pendingFault)
  pendingFault = undefined
  return () => {
    showInList = undefined
  }
}
