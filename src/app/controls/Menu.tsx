import {
  type KeyboardEvent,
  type ReactNode,
  startTransition,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { EffectsBeforePaint } from './EffectsBeforePaint.tsx'
import './menu.css'

type MenuProps = {
  /** The accessible name of the button. It must contain the visible text. */
  readonly label: string
  readonly button: ReactNode
  readonly className?: string
  /** The button's `aria-current`, in a menu that leads to other screens. */
  readonly current?: 'page' | true | undefined
  /** The edge of the button at which the panel is aligned. */
  readonly align?: 'start' | 'end'
  /** The contents are loaded on demand, and the menu opens when they arrive. Put such a menu inside `Lazy`. */
  readonly isLazy?: boolean
  /** Buttons and fields. They are mounted while the menu is open. */
  readonly children: (close: () => void) => ReactNode
}

/** The smallest distance from the edge of the window, in pixels. */
const MARGIN = 8

/** A button that opens a panel of controls. Escape, or a click or focus elsewhere, closes the panel. */
export function Menu({ label, button, className, current, align = 'end', isLazy, children }: MenuProps) {
  const [open, setOpen] = useState(false)
  const root = useRef<HTMLDivElement>(null)
  const opener = useRef<HTMLButtonElement>(null)
  const panel = useRef<HTMLFieldSetElement>(null)
  const close = (): void => {
    setOpen(false)
    opener.current?.focus({ preventScroll: true })
  }
  useLayoutEffect(() => {
    if (open) panel.current?.showPopover()
    place(panel.current, opener.current, align)
  }, [open, align])
  useEffect(() => {
    if (!open) return undefined
    const listeners = new AbortController()
    const options = { signal: listeners.signal, capture: true }
    for (const type of ['pointerdown', 'focusin'])
      addEventListener(type, ({ target }) => root.current?.contains(target as Node) || setOpen(false), options)
    for (const type of ['scroll', 'resize'])
      addEventListener(type, () => place(panel.current, opener.current, align), options)
    // A panel above its button must move up when it grows.
    const resized = new ResizeObserver(() => requestAnimationFrame(() => place(panel.current, opener.current, align)))
    if (panel.current) resized.observe(panel.current)
    return () => {
      listeners.abort()
      resized.disconnect()
    }
  }, [open, align])
  const onKeyDown = (event: KeyboardEvent): void => {
    if (!open) return
    if (event.key === 'Escape') close()
    else if (!moveFocus(event, panel.current)) return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <div className="dropdown" ref={root}>
      <button
        type="button"
        ref={opener}
        className={className}
        aria-label={label}
        aria-expanded={open}
        aria-current={current}
        onClick={() => (isLazy && !open ? startTransition(() => setOpen(true)) : setOpen(!open))}
        onKeyDown={onKeyDown}
      >
        {button}
      </button>
      {open && (
        <fieldset
          className="dropdown-panel"
          popover="manual"
          aria-label={label}
          ref={panel}
          // A click on a label focuses the nearest focusable ancestor first. That must be inside the menu.
          tabIndex={-1}
          onKeyDown={onKeyDown}
        >
          {children(close)}
          <EffectsBeforePaint />
        </fieldset>
      )}
    </div>
  )
}

/** Places the panel below its button, or above it if there is more room. */
function place(panel: HTMLElement | null, opener: HTMLElement | null, align: MenuProps['align']): void {
  if (!panel || !opener) return
  const { top, left, right, bottom } = opener.getBoundingClientRect()
  const fitsBelow = bottom + panel.offsetHeight + MARGIN <= innerHeight
  const below = fitsBelow || innerHeight - bottom >= top
  panel.style.maxHeight = `${(below ? innerHeight - bottom : top) - MARGIN}px`
  const wanted = align === 'start' ? left : right - panel.offsetWidth
  panel.style.left = `${Math.max(Math.min(wanted, innerWidth - panel.offsetWidth - MARGIN), MARGIN)}px`
  panel.style.top = `${below ? bottom + 4 : top - 4 - panel.offsetHeight}px`
}

/** Handles the up and down keys on buttons and checkboxes. Returns false for any other key or control. */
export function moveFocus({ key, target }: KeyboardEvent, panel: HTMLElement | null): boolean {
  const items = 'button:enabled, [type=checkbox]'
  if (!panel || !/^Arrow(Up|Down)$/.test(key) || !(target instanceof HTMLElement) || !target.matches(items))
    return false
  const all = [...panel.querySelectorAll<HTMLElement>(items)]
  const index = all.indexOf(target)
  all.at(key === 'ArrowDown' ? (index + 1) % all.length : Math.max(index, 0) - 1)?.focus()
  return true
}
