// Global keyboard shortcuts. Fields, buttons and lists keep their own keys. Letter shortcuts can be turned off.

import { focusSearch } from '../events/focusSearch.ts'
import { navigateToScreen } from '../state/addressBar.ts'
import { askForFault } from '../state/faultMenu.ts'
import { reportLoadError } from '../state/loadError.ts'
import { appState } from '../state/state.ts'
import { redo, undo } from '../state/undo.ts'
import { isPlaybackUnfinished, playOrPause, showWholeRun } from '../state/view/playback.ts'
import { toggleAxis } from '../state/view/view.ts'
import { stepBy } from '../timeline/cursor/stepping.ts'
import { centerSelection, fitAll, panBy, zoomIn, zoomOut } from '../timeline/zoom.ts'

const PAN = 0.15

type KeyAction = (event: KeyboardEvent) => void

const panEarlier: KeyAction = () => panBy(-PAN)
const panLater: KeyAction = () => panBy(PAN)

/** Shortcuts that are not letters. They are always enabled. */
const nonLetterShortcuts: { readonly [key: string]: KeyAction } = {
  '+': zoomIn,
  '=': zoomIn,
  '-': zoomOut,
  '0': fitAll,
  Home: fitAll,
  ',': () => stepBy(-1),
  '.': () => stepBy(1),
  '<': () => stepBy(-1, true),
  ';': () => stepBy(-1, true),
  '>': () => stepBy(1, true),
  ':': () => stepBy(1, true),
  '/': focusSearch,
  ' ': playOrPause,
  Enter: (event) => stepBy(event.shiftKey ? -1 : 1),
  ArrowLeft: panEarlier,
  ArrowRight: panLater,
  ArrowUp: zoomIn,
  ArrowDown: zoomOut,
}

const letterShortcuts: { readonly [key: string]: KeyAction } = {
  w: zoomIn,
  s: zoomOut,
  a: panEarlier,
  d: panLater,
  l: toggleAxis,
  f: centerSelection,
  x: () =>
    import('../results/differences.ts').then(({ goToFirstDifference }) => goToFirstDifference(), reportLoadError),
  n: () => askForFault(),
  c: () => import('../share/copies.ts').then(({ copyLinkAndReport }) => copyLinkAndReport(), reportLoadError),
  p: () => navigateToScreen('examples'),
}

/** Shortcuts that a component registers. Each overrides the default for its key while `when` returns true. */
export type ConditionalShortcuts = { readonly [key: string]: { readonly when: () => boolean; readonly act: KeyAction } }

let registeredShortcuts: ConditionalShortcuts = {}

/** Replaces the registered shortcuts. Returns a function that removes them. */
export function registerShortcuts(keys: ConditionalShortcuts): () => void {
  registeredShortcuts = keys
  return () => {
    registeredShortcuts = {}
  }
}

/** Elements that take text input or handle keys themselves. */
const FIELD_SELECTOR = 'input, select, textarea, [contenteditable], dialog, [role=listbox]'
/** Elements that Space or Enter activates. */
const BUTTON_SELECTOR = 'button, a, summary, label'

function isHandledElsewhere(event: KeyboardEvent): boolean {
  const target = event.target instanceof Element ? event.target : undefined
  if (event.defaultPrevented || document.querySelector('dialog[open]') !== null) return true
  if (target?.closest('[popover]')) return true
  const pressed = event.key === ' ' || event.key === 'Enter'
  if (pressed && target?.closest(BUTTON_SELECTOR)) return true
  const slider = target instanceof HTMLInputElement && target.type === 'range'
  if (slider) return event.key.startsWith('Arrow') || event.key === 'Home'
  return target?.closest(FIELD_SELECTOR) !== null && target !== undefined && !isIgnoredByList(event, target)
}

/** Whether a key pressed in a list box is left to the global shortcuts. */
const isIgnoredByList = (event: KeyboardEvent, target: Element): boolean =>
  target.closest('[role=listbox]') !== null && !event.key.startsWith('Arrow') && event.key !== 'Home'

/** Starts listening for shortcuts. Returns a function that stops listening. */
export function listenForShortcuts(help: () => void): () => void {
  const keyed = (event: KeyboardEvent) => {
    const act = actionFor(event, help)
    if (act === undefined) return
    event.preventDefault()
    act(event)
  }
  window.addEventListener('keydown', keyed)
  return () => window.removeEventListener('keydown', keyed)
}

function actionFor(event: KeyboardEvent, help: () => void): KeyAction | undefined {
  // Many keyboard layouts need AltGr or Option to type a bracket.
  const composed = event.altKey && (event.key === '[' || event.key === ']')
  if ((event.ctrlKey || event.metaKey) && !composed) return undoOrRedo(event)
  if ((event.altKey && !composed) || isHandledElsewhere(event)) return undefined
  if (event.key === '?') return help
  const own = Object.hasOwn(registeredShortcuts, event.key) ? registeredShortcuts[event.key] : undefined
  if (own?.when()) return own.act
  if (event.key === 'Escape') return isPlaybackUnfinished(appState()) ? showWholeRun : undefined
  const letter = appState().letters ? letterShortcuts[event.key.toLowerCase()] : undefined
  return letter ?? (Object.hasOwn(nonLetterShortcuts, event.key) ? nonLetterShortcuts[event.key] : undefined)
}

/**
 * Ctrl+Z, Ctrl+Shift+Z and Ctrl+Y use the page's undo history even inside a field. Search fields and the
 * text of a configuration keep the browser's undo.
 */
function undoOrRedo(event: KeyboardEvent, history: UndoActions = { undo, redo }): KeyAction | undefined {
  const key = event.key.toLowerCase()
  const target = event.target
  if (target instanceof HTMLInputElement && target.type === 'search') return undefined
  if (document.querySelector('.review-paste')) return undefined
  if (key === 'z') return event.shiftKey ? history.redo : history.undo
  return key === 'y' ? history.redo : undefined
}

/** An action is undefined if there is no such step. */
export type UndoActions = Record<'undo' | 'redo', (() => void) | undefined>

/** For a screen without the other shortcuts. By default, it uses the scenario's history. Returns a function that stops listening. */
export function listenForUndo(history?: UndoActions): () => void {
  const keyed = (event: KeyboardEvent): void => {
    const act = (event.ctrlKey || event.metaKey) && undoOrRedo(event, history)
    if (!act) return
    event.preventDefault()
    act(event)
  }
  addEventListener('keydown', keyed)
  return () => removeEventListener('keydown', keyed)
}
