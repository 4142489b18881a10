// Focus management. When the focused element is removed, the focus moves to a neighbor.

import { type RefObject, useEffect, useRef } from 'react'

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

/** Focuses the field for a scenario path and expands the sections that contain it. */
export function focusField(path: string): void {
  const [field] = document.getElementsByName(path)
  for (let fold = field?.closest('details') ?? null; fold; fold = fold.parentElement?.closest('details') ?? null)
    fold.open = true
  field?.focus()
}
