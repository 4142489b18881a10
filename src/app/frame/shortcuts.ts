// The keyboard shortcuts of the whole page, such as + to zoom in and Space to play.
//
// A focused element keeps the keys that it needs. For example, Space presses a focused button and does not start playback,
// but + still zooms. The user can turn off the shortcuts that are letters.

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

type KeyAction = (event: KeyboardEvent) => void

/** An action is undefined if there is no such step. */
export type UndoActions = Record<'undo' | 'redo', (() => void) | undefined>

/** One key press moves the picture by this share of its width. */
const PAN_SHARE = 0.15

const panEarlier: KeyAction = () => panBy(-PAN_SHARE)
const panLater: KeyAction = () => panBy(PAN_SHARE)
const stepBackAlongLane: KeyAction = () => stepBy(-1, true)
const stepForwardAlongLane: KeyAction = () => stepBy(1, true)

/** Shortcuts that are not letters. They are always enabled. `stepBy` selects the previous or the next event. */
const nonLetterShortcuts: { readonly [key: string]: KeyAction } = {
  '+': zoomIn,
  '=': zoomIn,
  '-': zoomOut,
  '0': fitAll,
  Home: fitAll,
  ',': () => stepBy(-1),
  '.': () => stepBy(1),
  // Shift turns the comma and the period into < and > on some keyboards, and into ; and : on others.
  '<': stepBackAlongLane,
  ';': stepBackAlongLane,
  '>': stepForwardAlongLane,
  ':': stepForwardAlongLane,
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
  n: () => askForFault(),
  c: () => import('../share/copies.ts').then(({ copyLinkAndReport }) => copyLinkAndReport(), reportLoadError),
  p: () => navigateToScreen('examples'),
}

/** Elements that take text input or handle keys themselves. */
const FIELD_SELECTOR = 'input, select, textarea, [contenteditable], dialog'
/** Elements that Space or Enter activates. */
const BUTTON_SELECTOR = 'button, a, summary, label'

/** Starts listening for shortcuts. Returns a function that stops listening. */
export function listenForShortcuts(showHelp: () => void): () => void {
  return listenForKeys((event) => findAction(event, showHelp))
}

/**
 * Starts listening only for Undo and Redo, for a screen without the other shortcuts. By default, they use the scenario's
 * history. Returns a function that stops listening.
 */
export function listenForUndo(history?: UndoActions): () => void {
  return listenForKeys((event) => (hasCommandKey(event) ? findUndoAction(event, history) : undefined))
}

function listenForKeys(chooseAction: (event: KeyboardEvent) => KeyAction | undefined): () => void {
  function handleKey(event: KeyboardEvent): void {
    const action = chooseAction(event)
    if (!action) return
    event.preventDefault()
    action(event)
  }
  window.addEventListener('keydown', handleKey)
  return () => window.removeEventListener('keydown', handleKey)
}

/** Returns what a key does, or undefined if it is left to the browser or the focused element. */
function findAction(event: KeyboardEvent, showHelp: () => void): KeyAction | undefined {
  const { key } = event
  if (hasCommandKey(event)) return findUndoAction(event)
  if (event.altKey) return undefined
  if (isHandledElsewhere(event)) return undefined
  if (key === '?') return showHelp

  if (key === 'Escape') return isPlaybackUnfinished(appState()) ? showWholeRun : undefined
  if (Object.hasOwn(nonLetterShortcuts, key)) return nonLetterShortcuts[key]
  const areLettersOn = appState().letters
  return areLettersOn ? letterShortcuts[key.toLowerCase()] : undefined
}

/**
 * Returns the action of Ctrl+Z, Ctrl+Shift+Z or Ctrl+Y. These use the page's history even inside a field. Only search fields
 * and the text of a configuration keep the browser's undo.
 */
function findUndoAction(event: KeyboardEvent, history: UndoActions = { undo, redo }): KeyAction | undefined {
  const isInSearchField = event.target instanceof HTMLInputElement && event.target.type === 'search'
  if (isInSearchField || document.querySelector('.review-paste')) return undefined
  const key = event.key.toLowerCase()
  if (key === 'z') return event.shiftKey ? history.redo : history.undo
  return key === 'y' ? history.redo : undefined
}

/** Returns whether a dialog, a menu or the focused element needs the key. */
function isHandledElsewhere({ key, target, defaultPrevented }: KeyboardEvent): boolean {
  if (defaultPrevented || document.querySelector('dialog[open]')) return true
  if (!(target instanceof Element)) return false
  if (target.closest('[popover]')) return true

  const pressesButtons = key === ' ' || key === 'Enter'
  if (pressesButtons && target.closest(BUTTON_SELECTOR)) return true

  // Sliders and lists need only the keys that move within them.
  const isSlider = target instanceof HTMLInputElement && target.type === 'range'
  if (isSlider || target.closest('[role=listbox]')) return key.startsWith('Arrow') || key === 'Home'
  return target.closest(FIELD_SELECTOR) !== null
}

const hasCommandKey = (event: KeyboardEvent): boolean => event.ctrlKey || event.metaKey
