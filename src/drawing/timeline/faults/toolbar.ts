// The toolbar above the band of the selected fault.

import type { Axis } from '../axis/axis.ts'
import { createElementWithClass, type FaultBand } from './band.ts'

/** The actions on the selected fault. */
type ToolbarActions = Readonly<Record<'turn' | 'copy' | 'open' | 'remove' | 'leave', () => void>> & {
  readonly become: (kind: string) => void
}

export class FaultToolbar {
  private readonly bar = createElementWithClass('div', 'timeline-fault-tools')
  private readonly kind = createElementWithClass('select', '')
  private readonly switch: HTMLButtonElement
  private width = 0
  private offered: readonly string[] = []

  /** @param kinds returns the available fault kinds, as the same array while they are unchanged */
  constructor(
    private readonly kinds: () => readonly string[],
    private readonly labelOf: (kind: string) => string,
    acts: ToolbarActions,
  ) {
    this.kind.setAttribute('aria-label', 'Fault type')
    this.switch = button('', 'Enable or disable the fault in all variants (Space)', acts.turn)
    this.bar.setAttribute('role', 'toolbar')
    this.bar.append(
      this.kind,
      this.switch,
      button('Copy', 'Copy the fault (Ctrl+D)', acts.copy),
      button('Edit', 'Edit the fault (Enter)', acts.open),
      button('×', 'Remove the fault (Delete)', acts.remove, 'Remove'),
    )
    this.kind.addEventListener('change', () => acts.become(this.kind.value))
    this.bar.addEventListener('keydown', (event) => {
      if (event.key !== 'Escape') return
      event.preventDefault()
      event.stopPropagation()
      acts.leave()
    })
    // A press on the toolbar must not reach the marks behind it.
    for (const name of ['pointerdown', 'dblclick'] as const) {
      this.bar.addEventListener(name, (event) => event.stopPropagation())
    }
  }

  /** Attaches the toolbar to a band. Undefined removes it. */
  show(band: FaultBand | undefined): void {
    if (!band) return this.bar.remove()
    const { of, element } = band
    this.bar.setAttribute('aria-label', of.words)
    this.updateKindOptions()
    if (this.kind.value !== of.kind) this.kind.value = of.kind
    this.switch.textContent = of.on.some(Boolean) ? 'Disable' : 'Enable'
    if (this.bar.parentElement !== element) {
      element.append(this.bar)
      this.width = this.bar.offsetWidth
    }
  }

  private updateKindOptions(): void {
    const kinds = this.kinds()
    if (kinds === this.offered) return
    this.offered = kinds
    this.kind.replaceChildren(...kinds.map((kind) => new Option(this.labelOf(kind), kind)))
  }

  /**
   * Aligns the toolbar with the end of its band, or with the start if the band is too narrow. It stays within the plot.
   */
  place(band: FaultBand, axis: Axis): void {
    const extent = band.extent(axis)
    if (!extent) return
    const room = extent.right - extent.left
    const left = Math.max(0, Math.min(extent.left + Math.max(room - this.width, 0), axis.width - this.width))
    this.bar.style.left = `${Math.round(left - extent.left)}px`
  }

  focus(): void {
    this.kind.focus({ preventScroll: true })
  }

  contains(target: EventTarget | null): boolean {
    return this.bar.contains(target as Node)
  }
}

function button(text: string, title: string, act: () => void, label?: string): HTMLButtonElement {
  const made = createElementWithClass('button', '')
  made.type = 'button'
  made.textContent = text
  made.title = title
  if (label) made.setAttribute('aria-label', label)
  made.addEventListener('click', act)
  return made
}
