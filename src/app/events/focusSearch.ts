// Focuses the search field, which may be in an inactive tab and not mounted yet.

let isFocusPending = false

/** Focuses the search field, opening the Events tab first if needed. */
export function focusSearch(): void {
  const field = document.getElementById('search')
  isFocusPending = field === null
  if (field === null) return document.getElementById('tab-list')?.click()
  field.scrollIntoView?.({ block: 'nearest' })
  field.focus()
}

/** Ref callback of the search field. Focuses the field if that was requested before it mounted. */
export function onSearchMounted(field: HTMLElement | null): void {
  if (field === null || !isFocusPending) return
  isFocusPending = false
  field.focus()
}
