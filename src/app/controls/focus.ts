// Focus management. When the focused element is removed, the focus moves to a neighbor.

import { type MouseEvent, type RefObject, useEffect, useRef } from 'react'
import { usePanels } from '../state/panels.ts'
import { clearSettingsSearch, useSettingsSearch } from '../state/settingsSearch.ts'

/**
 * Restores the focus after an item is removed from a list. The focus goes to the item now at that index, else to the
 * last item, else to the `elsewhere` selector. Call the returned function with the removed index. No call is needed
 * when undo removes the focused item.
 */
export function useFocusAfterRemoval(
  section: RefObject<HTMLElement | null>,
  items: string,
  elsewhere = 'h3 button',
): (index: number) => void {
  const gone = useRef<number>(undefined)
  const held = useRef<{ readonly element: Element; readonly index: number }>(undefined)
  useEffect(() => {
    const element = section.current
    const focused = ({ target }: FocusEvent) => {
      const all = [...(element?.querySelectorAll(items) ?? [])]
      const index = all.findIndex((each) => (each.closest('li') ?? each).contains(target as Node))
      held.current = index < 0 ? undefined : { element: target as Element, index }
    }
    element?.addEventListener('focusin', focused)
    return () => element?.removeEventListener('focusin', focused)
  }, [section, items])
  useEffect(() => {
    const lost = held.current && !held.current.element.isConnected && document.activeElement === document.body
    if (lost) gone.current ??= held.current?.index
    if (lost) held.current = undefined
    if (gone.current === undefined) return
    const left = [...(section.current?.querySelectorAll<HTMLElement>(items) ?? [])]
    const next = left[gone.current] ?? left.at(-1) ?? section.current?.querySelector<HTMLElement>(elsewhere)
    gone.current = undefined
    next?.focus()
  })
  return (index) => {
    gone.current = index
  }
}

/** On a touch device, the keyboard would cover a dialog. Waits for the dialog, which moves the focus when it opens. */
export function focusUnlessTouch(field: HTMLElement | null, isWanted = (): boolean => true): void {
  if (!window.matchMedia?.('(pointer: coarse)').matches) requestAnimationFrame(() => isWanted() && field?.focus())
}

let requestedPath: string | undefined

/** Focuses the field for a scenario path. Opens the drawer if the field is not on screen. */
export function focusField(path: string): void {
  // Everything behind the last modal dialog is inert.
  const scope = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document
  // A field of the drawer can stand for several variants, and has the path of the first as its name.
  const shared = [...document.querySelectorAll<HTMLElement>('[data-paths]')]
    .filter(({ dataset }) => dataset.paths?.split(' ').includes(path))
    .flatMap((each) => each.querySelector<HTMLElement>('input, select') ?? [])
  const field = [...document.getElementsByName(path), ...shared].findLast(
    (each) => scope.contains(each) && !each.closest('[hidden]'),
  )
  if (field === undefined && (!usePanels.getState().hasSettings || useSettingsSearch.getState())) {
    requestedPath = path
    clearSettingsSearch()
    usePanels.setState({ hasSettings: true })
  }
  revealAndFocus(field)
}

/** Opens the details elements around a control and focuses it. */
export function revealAndFocus(field: HTMLElement | undefined): void {
  for (let fold = field?.closest('details') ?? null; fold; fold = fold.parentElement?.closest('details') ?? null)
    fold.open = true
  field?.focus()
}

/** Focuses the field that the drawer was opened for, if any. */
export function focusRequestedField(): void {
  if (requestedPath !== undefined) focusField(requestedPath)
  requestedPath = undefined
}

/**
 * Handles the mouse press on a field that selects its text when it gets the focus. WebKit would place the caret after
 * that, so typing 3 over 6 would give 36. A second click places the caret as usual.
 */
export function focusWithoutCaret(event: MouseEvent<HTMLElement>): void {
  if (document.activeElement === event.currentTarget) return
  event.preventDefault()
  event.currentTarget.focus()
}
