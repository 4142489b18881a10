// The page's keys. Fields, buttons and lists keep the keys that are theirs; letters can be switched off.

import { focusSearch } from '../events/focusSearch.ts'
import { appState } from '../state/state.ts'
import { redo, undo } from '../state/undo.ts'
import { playOrPause } from '../state/view/playback.ts'
import { toggleAxis } from '../state/view/view.ts'
import { stepBy } from '../timeline/cursor/stepping.ts'
import { centerSelection, fitAll, panBy, zoomBy } from '../timeline/zoom.ts'

const ZOOM = 1.5
const PAN = 0.15

type KeyAction = (event: KeyboardEvent) => void

const zoomIn: KeyAction = () => zoomBy(1 / ZOOM)
const zoomOut: KeyAction = () => zoomBy(ZOOM)
const panEarlier: KeyAction = () => panBy(-PAN)
const panLater: KeyAction = () => panBy(PAN)

/** Keys that are no letters. */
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
  // Scripts of their own, behind their buttons.
  x: () => document.getElementById('first-difference')?.click(),
  n: () => document.getElementById('add-fault')?.click(),
}

/** Keys of what comes behind the first picture. They act where they have something to do; else the key is what it was. */
export type ConditionalShortcuts = { readonly [key: string]: { readonly when: () => boolean; readonly act: KeyAction } }

let registeredShortcuts: ConditionalShortcuts = {}

/** Adds them; the answer takes them away. */
export function registerShortcuts(keys: ConditionalShortcuts): () => void {
  registeredShortcuts = keys
  return () => {
    registeredShortcuts = {}
  }
}

/** Where keys are typed or have a meaning of their own. */
const FIELD_SELECTOR = 'input, select, textarea, [contenteditable], dialog, [role=listbox]'
/** What space and Enter press. */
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

/** In a list, keys that are not the list's own still reach the page. */
const isIgnoredByList = (event: KeyboardEvent, target: Element): boolean =>
  target.closest('[role=listbox]') !== null && !event.key.startsWith('Arrow') && event.key !== 'Home'

/** Listens to the page's keys; the answer ends it. */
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
  // Many keyboards need AltGr or option for a bracket.
  const composed = event.altKey && (event.key === '[' || event.key === ']')
  if ((event.ctrlKey || event.metaKey) && !composed) return undoOrRedo(event)
  if ((event.altKey && !composed) || isHandledElsewhere(event)) return undefined
  if (event.key === '?') return help
  const own = Object.hasOwn(registeredShortcuts, event.key) ? registeredShortcuts[event.key] : undefined
  if (own?.when()) return own.act
  const letter = appState().letters ? letterShortcuts[event.key.toLowerCase()] : undefined
  return letter ?? (Object.hasOwn(nonLetterShortcuts, event.key) ? nonLetterShortcuts[event.key] : undefined)
}

/** Ctrl Z and its kin, also in a field of ours: there is one history, and the field shows what it says. */
function undoOrRedo(event: KeyboardEvent): KeyAction | undefined {
  const key = event.key.toLowerCase()
  const target = event.target
  if (target instanceof HTMLInputElement && target.type === 'search') return undefined
  if (key === 'z') return event.shiftKey ? redo : undo
  return key === 'y' ? redo : undefined
}
