// From the search key to the search field, which may stand behind a tab, in a script that is still on its way.

let isFocusPending = false

/** Goes to the search of the list; where the list stands behind a tab, opens that first. */
export function focusSearch(): void {
  const field = document.getElementById('search')
  isFocusPending = field === null
  if (field === null) return document.getElementById('tab-list')?.click()
  field.scrollIntoView?.({ block: 'nearest' })
  field.focus()
}

/** The search field came into the page: it takes the focus if it was asked for. */
export function onSearchMounted(field: HTMLElement | null): void {
  if (field === null || !isFocusPending) return
  isFocusPending = false
  field.focus()
}
