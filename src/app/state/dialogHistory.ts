// Lets the browser's Back close a dialog. While any dialog is open, the history has one more entry.

import { type OpenPanels, usePanels } from './panels.ts'

type DialogEntry = { readonly dialog: Pick<OpenPanels, 'dialog' | 'hasSettings'>; readonly below: string }

/** The functions that close the open dialogs, innermost last. */
const open: (() => void)[] = []

/** The entry of the dialogs, while it is the current one. */
let entry: DialogEntry | undefined

/** Set while this module waits for its own step back. */
let leaving: { readonly done: Promise<void>; readonly resolve: () => void } | undefined

/** Writes the scenario to the current entry. It is set while the page keeps the URL in sync, so never in an embedded page. */
let writeUrl: (() => void) | undefined

/** Returns a function that stops. */
export function startDialogHistory(write: () => void): () => void {
  writeUrl = write
  // A dialog that is open again after a reload still has its entry.
  if (usePanels.getState().dialog && history.state?.dialog) entry = history.state
  // Otherwise the step back would undo a scroll that a dialog's button has caused.
  history.scrollRestoration = 'manual'
  return () => {
    ;[writeUrl, entry, leaving] = [undefined, undefined, undefined]
  }
}

/** Call while a dialog is open. Returns the function to call when it has closed. */
export function trackDialog(close: () => void): () => void {
  open.push(close)
  enter()
  return () => {
    open.splice(open.indexOf(close), 1)
    // Another dialog or a scenario may take over the entry.
    setTimeout(leave)
  }
}

function enter(): void {
  if (entry || leaving || open.length === 0 || !writeUrl) return
  writeUrl()
  const { dialog, hasSettings } = usePanels.getState()
  entry = { dialog: { dialog, hasSettings }, below: location.hash }
  history.pushState(entry, '')
}

function leave(): void {
  if (!entry || leaving || open.length > 0) return
  let resolve = (): void => undefined
  leaving = {
    done: new Promise((done) => {
      resolve = done
    }),
    resolve: () => resolve(),
  }
  history.back()
}

/** Resolves when a new entry can be added. Undefined if that is possible now. */
export const historyBusy = (): Promise<void> | undefined => leaving?.done

/**
 * Adds a history entry for another scenario or screen. It takes the place of a dialog's entry. Returns the fragment of
 * the entry before it.
 */
export function pushEntry(url: string, state: unknown): string {
  const before = entry?.below ?? location.hash
  if (entry) history.replaceState(state, '', url)
  else history.pushState(state, '', url)
  entry = undefined
  return before.slice(1)
}

/**
 * Handles a move in the history. Returns true if it only closed or reopened a dialog. The entry may then have an
 * outdated link, so `keepScenario` is called.
 */
export function handleDialogMove(keepScenario: () => void): boolean {
  const arrived: Partial<DialogEntry> | null = history.state
  const isBack = entry !== undefined && arrived?.dialog === undefined && location.hash === entry.below
  const isForward = entry === undefined && arrived?.dialog !== undefined
  if (entry && arrived?.dialog) return true
  const ownStep = leaving
  ;[entry, leaving] = [isForward ? (arrived as DialogEntry) : undefined, undefined]
  if (entry) usePanels.setState(entry.dialog)
  if (isBack || isForward) keepScenario()
  if (isBack && !ownStep) open.at(-1)?.()
  ownStep?.resolve()
  // An outer dialog, or one that opened during the step back, needs an entry again.
  if (isBack && open.length > Number(!ownStep)) enter()
  return isBack || isForward
}
