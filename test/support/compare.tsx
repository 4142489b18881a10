import { fireEvent, screen } from '@testing-library/react'

export const compareField = () => screen.getByRole<HTMLInputElement>('textbox', { name: /^What (else )?is different/ })

/** Types a text into the field of Compare, and presses Enter. */
export function propose(text: string): void {
  const field = document.querySelector<HTMLInputElement>('.compare-entry input')
  fireEvent.change(field, { target: { value: text } })
  fireEvent.submit(field.form)
}
