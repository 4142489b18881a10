import { type ReactNode, useLayoutEffect, useRef } from 'react'
import './sentence.css'

/** The id of the message about the invalid text at a path. */
export const errorIdOf = (path: string): string => `system-error-${path}`

type Props = {
  /** A text field or a drop-down list. */
  readonly children: ReactNode
  /** The word after the value. */
  readonly noun?: string
  /** Replaces the text of a drop-down list. */
  readonly text?: string
  readonly isAssumed?: boolean
}

/** A control inside a sentence. It lies over a copy of its text, so that it is as wide as that text in each browser. */
export function InlineValue({ children, noun, text, isAssumed }: Props) {
  const box = useRef<HTMLSpanElement>(null)
  const fit = (): void => {
    const field = box.current?.querySelector('input')
    box.current?.setAttribute('data-text', text ?? (field?.value || field?.placeholder) ?? '')
  }
  useLayoutEffect(fit)
  // The field formats its text when it is left, without a render of this component.
  const fitAfterRender = (): void => void requestAnimationFrame(fit)
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: the children are the control.
    <label
      className={isAssumed ? 'system-value assumed' : 'system-value'}
      title={isAssumed ? 'This value is assumed, because your files do not state it.' : undefined}
      onInput={fit}
      onBlur={fitAfterRender}
    >
      <span ref={box} className="system-control">
        {children}
      </span>
      {noun && ` ${noun}`}
      {isAssumed && <sup aria-hidden="true">?</sup>}
    </label>
  )
}
