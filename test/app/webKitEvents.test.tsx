// The browser tests run in Chromium. These tests repeat the events in which WebKit differs.

import { fireEvent, render, screen } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { Field } from '../../src/app/controls/Field.tsx'
import { attachGestures } from '../../src/drawing/timeline/gestures.ts'
import { openLab } from '../support/page.ts'

test('the first press on a field selects its value, and only the second places the caret', () => {
  openLab()
  render(<Field label="Timeout" path="timeout" value={1000} unit="ms" onText={vi.fn()} />)
  const field = screen.getByRole('textbox')
  // fireEvent returns false if the default action is prevented.
  const placesCaret = () => fireEvent.mouseDown(field)
  expect(placesCaret()).toBe(false)
  expect(field).toHaveFocus()
  expect([field.selectionStart, field.selectionEnd]).toEqual([0, 4])
  expect(placesCaret()).toBe(true)
})

test('the click that ends a drag does not reach the dragged bar, but the next click does', () => {
  const plot = Object.assign(document.createElement('div'), { setPointerCapture: vi.fn() })
  const bar = plot.appendChild(Object.assign(document.createElement('button'), { onclick: vi.fn() }))
  attachGestures(plot, {
    point: ({ clientX }) => ({ x: clientX, y: 0 }),
    grab: () => ({ cursor: '', move: vi.fn(), end: vi.fn(), cancel: vi.fn() }),
    onHover: vi.fn(),
    onClick: vi.fn(),
  })
  const pressAndMoveTo = (clientX) => {
    fireEvent.pointerDown(bar, { clientX: 0 })
    fireEvent.pointerMove(bar, { clientX, buttons: 1 })
    fireEvent.pointerUp(bar, { clientX })
    fireEvent.click(bar, { detail: 1 })
  }
  pressAndMoveTo(50)
  expect(bar.onclick).not.toHaveBeenCalled()
  pressAndMoveTo(1)
  expect(bar.onclick).toHaveBeenCalledOnce()
})
