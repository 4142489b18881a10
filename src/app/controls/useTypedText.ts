import { useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { beforeKeeping } from '../state/reload.ts'

/** How long typing must pause before the text counts as complete. */
const PAUSE_MS = 600

/**
 * Holds back text while it is typed, so that the 5 of 50 is never simulated. `onText` gets it after a pause, on `flush`,
 * before a reload, or when the field disappears. Until then, the root element has `data-typing`, for scripts that wait
 * for the result.
 */
export function useTypedText(onText: (text: string) => void): {
  type(text: string): void
  flush(): void
  cancel(): void
} {
  const latest = useRef(onText)
  latest.current = onText
  const [typed] = useState(() => {
    let waiting: { readonly text: string; readonly timer: ReturnType<typeof setTimeout> } | undefined
    const cancel = (): void => {
      if (!waiting) return
      clearTimeout(waiting.timer)
      waiting = undefined
      delete document.documentElement.dataset.typing
    }
    const flush = (): void => {
      const text = waiting?.text
      cancel()
      if (text !== undefined) latest.current(text)
    }
    const type = (text: string): void => {
      cancel()
      waiting = { text, timer: setTimeout(flush, PAUSE_MS) }
      document.documentElement.dataset.typing = ''
    }
    return { type, flush, cancel }
  })
  useEffect(() => typed.flush, [typed])
  useEffect(() => beforeKeeping(() => flushSync(typed.flush)), [typed])
  return typed
}
