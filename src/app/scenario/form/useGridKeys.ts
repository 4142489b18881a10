// Makes a table of fields one tab stop, with arrow keys inside.

import { type KeyboardEvent, type RefObject, useLayoutEffect, useRef } from 'react'

const FIELDS = 'input, select'

type GridProps = {
  readonly ref: RefObject<HTMLTableElement | null>
  readonly onKeyDownCapture: (event: KeyboardEvent<HTMLTableElement>) => void
}

/** The props for the table. `current` is the name of the field that Tab goes to. */
export function useGridKeys(current: string | undefined): GridProps {
  const ref = useRef<HTMLTableElement>(null)
  useLayoutEffect(() => {
    for (const control of ref.current?.querySelectorAll<HTMLElement>(FIELDS) ?? [])
      control.tabIndex = control.getAttribute('name') === current ? 0 : -1
  })
  return { ref, onKeyDownCapture: moveFocus }
}

function moveFocus(event: KeyboardEvent<HTMLTableElement>): void {
  const { key, target, currentTarget: table } = event
  if (!key.startsWith('Arrow') || event.shiftKey || event.altKey || event.ctrlKey || event.metaKey) return
  if (!(target instanceof HTMLElement) || !target.matches(FIELDS)) return
  const step = key === 'ArrowDown' || key === 'ArrowRight' ? 1 : -1
  const isVertical = key === 'ArrowUp' || key === 'ArrowDown'
  if (!isVertical && movesCaret(target, step)) return
  // The field would otherwise change its value.
  event.preventDefault()
  event.stopPropagation()
  const row = target.closest('tr')
  const inRow = [...(row?.querySelectorAll<HTMLElement>(FIELDS) ?? [])]
  const rows = [...table.rows].filter((each) => each.querySelector(FIELDS))
  const next = isVertical
    ? nearestField(rows[rows.indexOf(row as HTMLTableRowElement) + step], columnOf(target))
    : inRow[inRow.indexOf(target) + step]
  next?.focus({ preventScroll: true })
  next?.scrollIntoView?.({ block: 'nearest' })
  if (next instanceof HTMLInputElement) next.select()
}

/** Left and right leave a text field only at its ends, or while all of it is selected. */
function movesCaret(field: HTMLElement, step: number): boolean {
  if (!(field instanceof HTMLInputElement)) return false
  return step > 0 ? field.selectionEnd !== field.value.length : field.selectionStart !== 0
}

const columnOf = (field: HTMLElement): number => field.closest('td')?.cellIndex ?? 0

/** A release may lack a setting, so the same column may have no field. */
function nearestField(row: HTMLTableRowElement | undefined, column: number): HTMLElement | undefined {
  const distance = (field: HTMLElement): number => Math.abs(columnOf(field) - column)
  return [...(row?.querySelectorAll<HTMLElement>(FIELDS) ?? [])].sort((a, b) => distance(a) - distance(b))[0]
}
